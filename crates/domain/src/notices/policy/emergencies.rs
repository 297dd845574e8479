//! An emergency repeats until its wait ends, a claim is confirmed, or it's marked not urgent. Reading it doesn't stop that.

use std::time::Duration;

use super::timing::after_gap;
use super::{Audience, CustomerMessage, Intent, Occasion, Wait, WaitNotice};
use crate::conversations::owner::CLAIM_CHECK;
use crate::settings::NotificationSettings;
use crate::time::Timestamp;

pub(super) const EMERGENCY_LIFETIME: Duration = Duration::from_hours(12);
/// For this long after an urgent message, further ones belong to the same emergency.
const SAME_EMERGENCY: Duration = Duration::from_mins(30);
const SECOND_REPEAT: Duration = Duration::from_mins(10);
const THIRD_REPEAT: Duration = Duration::from_mins(30);
/// This soon after a reply or claim, a statement is probably an address, and its reader is driving there.
const JUST_HANDLED: Duration = Duration::from_mins(15);

/// Whether a further urgent message raises `urgent_chat`, which was last raised at `urgent_since`.
pub fn should_raise_urgent(urgent_since: Option<Timestamp>, now: Timestamp) -> bool {
    urgent_since.is_none_or(|raised_at| now.since(raised_at) >= SAME_EMERGENCY || raised_at.is_ahead_of(now))
}

pub fn stays_urgent(urgent_since: Timestamp, now: Timestamp) -> bool {
    now.since(urgent_since) < EMERGENCY_LIFETIME
}

impl Wait {
    /// Whether an emergency's repeats concern only its handler.
    pub fn is_winding_down(&self, settings: &NotificationSettings, now: Timestamp) -> bool {
        let steps = self.since.into_iter().flat_map(|since| self.steps_after_claim(since, settings));
        self.owner(now).is_claimed()
            && steps.map(|step| step.audience).all(|audience| audience == Audience::Handler)
    }

    pub(super) fn escalation(
        &self,
        since: Timestamp,
        settings: &NotificationSettings,
        now: Timestamp,
    ) -> Vec<WaitNotice> {
        let mut steps = if self.owner(now).is_claimed() {
            self.steps_after_claim(since, settings)
        } else {
            let restarts = [self.urgent_since, self.handling.restarted_at];
            let mut steps =
                steps_from(restarts.into_iter().flatten().fold(since, Ord::max), Audience::Team, settings);
            // Unlike an urgent message, a teammate's mark has no notice of its own.
            let marked_at = self.handling.marked_urgent_at.filter(|at| Some(*at) == self.urgent_since);
            steps.extend(marked_at.map(|at| urgent(at, Occasion::MarkedUrgent, Audience::Team)));
            steps
        };
        steps.retain(|step| self.is_urgent(step.at));
        steps
    }

    /// Escalation starts over if the claimant ignores either a pressing message or the check on their claim.
    fn steps_after_claim(&self, since: Timestamp, settings: &NotificationSettings) -> Vec<WaitNotice> {
        let claimed_at = self.handling.handled_at;
        let later = || self.requests.iter().filter(|message| Some(message.seq) > self.handling.claimed_seq);
        // The emergency's own wait is over, so this is a later one.
        let was_reached =
            self.handling.is_confirmed && Some(since) > self.urgent_since && !self.has_undelivered_reply;
        let is_late = |message: &&CustomerMessage| message.at.since(claimed_at) > JUST_HANDLED;
        let is_pressing = |message: &&CustomerMessage| {
            message.intent != Intent::Statement || (is_late(message) && !was_reached)
        };
        let pressing_at = later().find(is_pressing).map(|message| message.at.max(claimed_at));
        let check_at = (!self.handling.is_confirmed).then(|| after_gap(claimed_at, CLAIM_CHECK).max(since));

        let mut steps =
            Vec::from_iter(check_at.map(|at| urgent(at, Occasion::ClaimCheck, Audience::Handler)));
        let repeat_at =
            |message: &CustomerMessage| after_gap(message.at.max(claimed_at), settings.first_urgent_gap());
        if let Some(message) = later().find(|message| !is_late(message)) {
            steps.push(urgent(repeat_at(message), Occasion::HandlerReminder, Audience::Handler));
        }
        // A late statement may be "All dry now" or "My wife is on oxygen". Each rings once, or joins a pending call.
        let mut call_at = Timestamp::default();
        for message in later().filter(is_late) {
            if message.at >= call_at {
                call_at = repeat_at(message);
                steps.push(urgent(call_at, Occasion::HandlerCall, Audience::Handler));
            }
        }
        if let Some(from) = pressing_at.into_iter().chain(check_at).min() {
            steps.retain(|step| step.at <= from);
            steps.extend(steps_from(from, Audience::Handler, settings));
        }
        steps
    }
}

/// After 3, 10, and 30 minutes, then hourly.
fn steps_from(from: Timestamp, first_audience: Audience, settings: &NotificationSettings) -> Vec<WaitNotice> {
    let step = |gap, occasion, audience| WaitNotice {
        escalates_from: Some(from),
        ..urgent(after_gap(from, gap), occasion, audience)
    };
    let mut steps = vec![
        step(settings.first_urgent_gap(), Occasion::Escalation, first_audience),
        step(SECOND_REPEAT, Occasion::Escalation, Audience::Team),
        step(THIRD_REPEAT, Occasion::Escalation, Audience::Team),
    ];
    let hourly = (1..)
        .map(|hours| THIRD_REPEAT + Duration::from_hours(hours))
        .take_while(|gap| *gap < EMERGENCY_LIFETIME);
    steps.extend(hourly.map(|gap| step(gap, Occasion::HourlyRepeat, Audience::Team)));
    steps
}

const fn urgent(at: Timestamp, occasion: Occasion, audience: Audience) -> WaitNotice {
    WaitNotice { is_urgent: true, ..WaitNotice::new(at, occasion, audience) }
}
