//! Gives each phone at most one ordinary and one urgent text an hour about the chats from a blocked chat's network. The
//! rest are combined into the next one rather than dropped, because real customers share addresses with spammers.

use super::{Bundle, Dispatch, Unsent};
use crate::delivery::{Delivery, DeliveryReason, NewAttempt, hold_back};
use crate::ids::RecipientId;
use crate::notices::budget::{SpacedText, Spacing};

impl Dispatch<'_> {
    /// Returns what's left of the text.
    pub(super) fn hold_blocked_networks(&mut self, text: Bundle) -> Option<Bundle> {
        let now = self.request.now;

        let mut remaining = Vec::new();
        for notice in text.into_deliveries() {
            let is_retry = notice.attempts > 0;
            let until = spacing(&notice)
                .and_then(|(to, spacing)| self.budget.spaced_texts.waits_until(to, spacing, now));
            match until {
                Some(until) if !is_retry => {
                    self.record_unsent(
                        notice,
                        &Unsent::held_back(hold_back(DeliveryReason::ManyChats, until, now)),
                    );
                }
                _ => remaining.push(notice),
            }
        }
        Bundle::of(remaining)
    }

    pub(super) fn record_blocked_networks(&mut self, text: &Bundle, attempt: &NewAttempt) {
        let at = self.request.now;
        for (to, spacing) in text.deliveries().filter_map(spacing) {
            self.budget.spaced_texts.record(SpacedText { to, spacing, attempt: attempt.id, at });
        }
    }
}

fn spacing(notice: &Delivery) -> Option<(RecipientId, Spacing)> {
    let network = notice.facts.blocked_network()?;
    let spacing = if notice.kind.is_urgent() {
        Spacing::UrgentFromBlockedNetwork(network)
    } else {
        Spacing::BlockedNetwork(network)
    };
    Some((notice.recipient_id?, spacing))
}
