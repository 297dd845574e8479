//! Notices for additional customer messages during a wait.
//!
//! The recipient handling the chat by phone gets all of them: "my mother is still inside" can't wait for a
//! reminder. Messages are batched, and the delay grows with the number forwarded but still unread.
//!
//! Everyone is notified if an urgent chat claimed in the admin panel goes unread, or if a customer returns
//! when no reminder is pending.

use std::time::Duration;

use super::{Wait, WaitNotice, after_gap, minutes};
use crate::notices::kind::NoticeType;
use crate::notices::quiet_hours::is_company_quiet;
use crate::settings::NotificationSettings;
use crate::time::{CLOCK_SKEW_MAX, Timestamp};

/// The initial batching delay for the recipient handling the chat.
const MOMENT: Duration = Duration::from_secs(10);
const MOMENT_MAX: Duration = minutes(60);
/// The longest time from one check to the next.
pub const ADDED_LOOK_MAX: Duration = MOMENT_MAX.saturating_add(CLOCK_SKEW_MAX);
/// The number of unread messages per doubling of the delay: `[normal, urgent]`.
const DOUBLES_AFTER: [u32; 2] = [4, 8];
/// A customer who writes again this long into a wait counts as returning.
const COMES_BACK_AFTER: Duration = minutes(15);

#[derive(Clone, Copy, Debug)]
pub struct AddedWords {
    /// When the first additional message was sent.
    pub since: Timestamp,
    /// Earlier messages that raised a notice and are still unread.
    pub told_unread: u32,
    /// Whether a reminder is still pending.
    pub is_reminder_due: bool,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct AddedLook {
    pub notice: Option<WaitNotice>,
    pub again_at: Option<Timestamp>,
    /// The deadline for reminding everyone.
    pub remind_at: Option<Timestamp>,
}

impl Wait {
    pub fn look_at_added(
        &self,
        added: AddedWords,
        settings: &NotificationSettings,
        now: Timestamp,
    ) -> AddedLook {
        let is_urgent = self.urgent_since.is_some() && settings.types.contains(&NoticeType::UrgentChat);
        let is_wanted = is_urgent || settings.types.contains(&NoticeType::CustomerReply);
        if self.is_read || !is_wanted {
            return AddedLook::default();
        }
        let taker = self.taken_by_phone.filter(|_| is_urgent || !is_company_quiet(settings, now));
        let is_shared =
            self.answered_by_phone.is_some_and(|(answerer, _)| taker.is_some_and(|taker| taker != answerer));
        let only = self.in_conversation(added.since).or(taker).filter(|_| !is_shared);
        let reminds = added.is_reminder_due && (is_urgent || settings.reminds());
        let comes_back = !reminds && added.since.since(self.since) >= COMES_BACK_AFTER;
        let is_everybodys = comes_back || is_shared || (is_urgent && self.is_taken);
        if only.is_none() && !is_everybodys {
            return AddedLook::default();
        }
        let moment = match only {
            Some(_) => MOMENT,
            None => Duration::from_secs(settings.customer_reply_after_s.into()),
        };
        let moment = moment
            .saturating_mul(1 << (added.told_unread / DOUBLES_AFTER[usize::from(is_urgent)]).min(16))
            .min(MOMENT_MAX);
        let told_at = added.since.plus(moment);
        if now < told_at {
            return AddedLook { again_at: Some(told_at), ..AddedLook::default() };
        }
        let gap =
            if is_urgent { settings.urgent_repeats()[0] } else { settings.unassigned_reminder_interval(0) };
        AddedLook {
            notice: Some(WaitNotice { kind: NoticeType::CustomerReply, only, is_urgent }),
            again_at: None,
            remind_at: (is_urgent || comes_back).then(|| after_gap(now, gap)),
        }
    }
}
