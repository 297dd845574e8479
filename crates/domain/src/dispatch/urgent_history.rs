//! What the earlier notices about an urgent chat say about the one that's due.

use std::collections::HashMap;

use crate::delivery::{Delivery, DeliveryState};
use crate::ids::ConversationId;

/// The recent urgent deliveries of some chats, in any state and on any channel.
#[derive(Debug, Default)]
pub struct UrgentHistory(HashMap<ConversationId, Vec<Delivery>>);

impl UrgentHistory {
    pub fn new(urgent: Vec<Delivery>) -> Self {
        let mut history = Self::default();
        for delivery in urgent {
            if let Some(chat) = delivery.conversation_id {
                history.0.entry(chat).or_default().push(delivery);
            }
        }
        history
    }

    /// Whether the chat was one of its network's first urgent chats of the day. A reminder doesn't say so itself.
    pub(super) fn is_networks_first(&self, notice: &Delivery) -> bool {
        self.of_chat(notice)
            .filter(|other| other.facts.is_hazard() == notice.facts.is_hazard())
            .any(|other| other.facts.quota_usage().is_available())
    }

    /// Whether the recipient has yet to hear of the chat's current emergency on this channel. That may be true of a
    /// repeat, which can reach more people or replace a first notice that was held back.
    pub(super) fn is_new_to_recipient(&self, notice: &Delivery) -> bool {
        let starts = self.of_chat(notice).filter(|other| starts_emergency(other));
        let began_at = starts.map(|start| start.created_at).max();

        !self.of_chat(notice).any(|other| {
            let is_to_same_place =
                other.recipient_id == notice.recipient_id && other.channel() == notice.channel();
            let is_current = began_at.is_none_or(|began_at| other.created_at >= began_at);
            is_to_same_place && is_current && was_sent(other)
        })
    }

    /// The notice itself, as it is now, and the others about its chat.
    fn of_chat<'a>(&'a self, notice: &'a Delivery) -> impl Iterator<Item = &'a Delivery> {
        let stored = notice.conversation_id.and_then(|chat| self.0.get(&chat)).into_iter().flatten();
        stored.filter(|other| other.id != notice.id).chain([notice])
    }
}

/// An urgent message, or a pass, which tells everyone that the emergency needs someone again.
fn starts_emergency(notice: &Delivery) -> bool {
    let is_pass = notice.facts.passed_by().is_some() && !notice.facts.is_overdue();
    notice.facts.occasion().is_none() || is_pass
}

fn was_sent(notice: &Delivery) -> bool {
    use DeliveryState::{Failed, Ready, Suppressed, Undelivered, Unknown};
    notice.bundled_with.is_some()
        || !matches!(notice.state, Ready | Suppressed | Failed | Undelivered | Unknown)
}
