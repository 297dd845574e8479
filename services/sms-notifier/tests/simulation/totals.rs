//! Counts each fault, so a run can't pass just because a fault never occurred.

use std::ops::AddAssign;

use deskbell_sms_notifier::faults::FaultPoint;

#[derive(Clone, Copy, Debug, Default)]
pub struct Totals {
    pub notices: usize,
    pub texts: usize,
    pub ambiguous: usize,
    pub limited: usize,
    pub silent: usize,
    pub early: usize,
    pub crashes: [usize; FaultPoint::ALL.len()],
    pub lost_disks: usize,
    pub strangers: usize,
    pub capped: usize,
    pub told_together: usize,
    pub flagged: usize,
    pub days_waited: usize,
    pub followed: usize,
    pub mailed: usize,
    pub failed_alerts: usize,
    /// Texts canceled because the recipient viewed the chat.
    pub taken_back: usize,
}

impl Totals {
    pub fn all_faults_happened(&self) -> bool {
        let counts = [
            self.ambiguous,
            self.limited,
            self.silent,
            self.early,
            self.lost_disks,
            self.strangers,
            self.capped,
            self.told_together,
            self.flagged,
            self.days_waited,
            self.followed,
            self.mailed,
            self.failed_alerts,
            self.taken_back,
        ];
        counts.iter().chain(&self.crashes).all(|count| *count > 0)
    }
}

impl AddAssign for Totals {
    fn add_assign(&mut self, other: Self) {
        self.notices += other.notices;
        self.texts += other.texts;
        self.ambiguous += other.ambiguous;
        self.limited += other.limited;
        self.silent += other.silent;
        self.early += other.early;
        self.lost_disks += other.lost_disks;
        self.strangers += other.strangers;
        self.capped += other.capped;
        self.told_together += other.told_together;
        self.flagged += other.flagged;
        self.days_waited += other.days_waited;
        self.mailed += other.mailed;
        self.failed_alerts += other.failed_alerts;
        self.taken_back += other.taken_back;
        self.followed += other.followed;
        for (sum, more) in self.crashes.iter_mut().zip(other.crashes) {
            *sum += more;
        }
    }
}
