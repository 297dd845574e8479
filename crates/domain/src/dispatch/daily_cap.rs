//! Decides what happens to a text that doesn't fit the daily cap. Each phone still gets a one-segment text about a new
//! emergency at once, and then at most one every ten minutes. New messages in claimed emergencies have ten minutes of their
//! own. Everything else waits for tomorrow.

use std::time::Duration;

use super::{Bundle, Dispatch, RecheckContext, Unsent};
use crate::delivery::{Delivery, DeliveryReason, hold_back, suppress};
use crate::notice_facts::TextLength;
use crate::notices::budget::{Admission, SpacedText, Spacing};
use crate::priority::Priority;

/// How long a notice waits for room under the daily cap. Only a tiny cap makes it wait more than a day.
const MAX_CAP_WAIT: Duration = Duration::from_secs(3 * 86_400);
/// The texts that may exceed the cap, most important first.
const SLOTS: [Spacing; 3] =
    [Spacing::OverCap(Priority::Hazard), Spacing::OverCap(Priority::Emergency), Spacing::FollowUpOverCap];

impl Dispatch<'_> {
    pub(super) fn dispatch_over_cap(&mut self, text: Bundle, context: &RecheckContext) {
        self.is_cap_reached = true;

        // Calls have their own limits, and a cap of 0 means no texts.
        let may_exceed_cap =
            !text.delivery.is_call() && self.request.rules(&self.business.settings).daily_cap > 0;
        let mut notices: Vec<_> = text.into_deliveries().collect();

        if may_exceed_cap {
            for spacing in SLOTS {
                let sharing =
                    notices.extract_if(.., |notice| slot(notice, context) == Some(spacing)).collect();
                if let Some(text) = Bundle::of(sharing) {
                    self.dispatch_in_slot(text, spacing, context);
                }
            }
        }
        for notice in notices {
            self.hold_until_tomorrow(notice);
        }
    }

    fn dispatch_in_slot(&mut self, mut text: Bundle, spacing: Spacing, context: &RecheckContext) {
        let now = self.request.now;
        let Some(to) = text.delivery.recipient_id else {
            return text.into_deliveries().for_each(|notice| self.hold_until_tomorrow(notice));
        };

        if let Some(until) = self.budget.spaced_texts.waits_until(to, spacing, now) {
            let unsent = Unsent::held_back(hold_back(DeliveryReason::DailyCap, until, now));
            return text.into_deliveries().for_each(|notice| self.record_unsent(notice, &unsent));
        }
        if self.is_full() {
            return self.leave_for_next_batch(text, now);
        }

        let attempt = self.compose(&mut text, TextLength::OverLimit, context);
        let admission =
            self.admit(&text, |budget, rules| budget.admit_uncapped(attempt.segments, rules, now));
        if let Admission::Wait(until) = admission {
            self.wait_until = Some(until);
            return self.leave_for_next_batch(text, until);
        }

        self.budget.spaced_texts.record(SpacedText { to, spacing, attempt: attempt.id, at: now });
        self.grant(text, attempt);
    }

    fn hold_until_tomorrow(&mut self, notice: Delivery) {
        let now = self.request.now;
        let is_useful_tomorrow = notice.kind.rules().can_wait && now.since(notice.created_at) < MAX_CAP_WAIT;

        let unsent = if is_useful_tomorrow {
            let tomorrow = self.business.settings.day_at(now).ends_at;
            Unsent::held_back(hold_back(DeliveryReason::DailyCap, tomorrow, now))
        } else {
            Unsent::dropped(suppress(DeliveryReason::DailyCap))
        };
        self.record_unsent(notice, &unsent);
    }
}

/// `None` if the notice waits for tomorrow.
fn slot(notice: &Delivery, context: &RecheckContext) -> Option<Spacing> {
    if !notice.kind.is_urgent() {
        return None;
    }
    if context.urgent_history.is_new_to_recipient(notice) {
        return Some(Spacing::OverCap(notice.kind.priority(&notice.facts)));
    }

    // A repeat has new words if it replaces a message that was held back, or brings a teammate the customer's question.
    let has_new_words = !context.latest.is_repeated_by(notice);
    (notice.facts.is_claimed() && has_new_words).then_some(Spacing::FollowUpOverCap)
}
