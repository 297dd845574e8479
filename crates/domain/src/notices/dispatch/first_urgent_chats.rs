//! Reminders don't carry the customer's network, so this looks up whether their chat qualified for the urgent
//! reserve.

use std::collections::HashSet;

use super::LeaseRequest;
use crate::delivery::Delivery;
use crate::ids::{ConversationId, RecipientId};
use crate::notices::network_hash::UrgentQuotaUsage;
use crate::notices::priority::Priority;

type Key = (ConversationId, Priority);

/// The chats that were their network's first urgent chat of the day at their priority.
#[derive(Debug, Default)]
pub struct FirstUrgentChats {
    chats: HashSet<Key>,
    /// Who has already been notified on the channel being leased.
    notified: HashSet<(Key, RecipientId)>,
}

impl FirstUrgentChats {
    /// Takes the chats' recent urgent deliveries, in any state and on any channel.
    pub fn from_deliveries(urgent: &[Delivery], request: &LeaseRequest<'_>) -> Self {
        let first = urgent.iter().filter(|delivery| delivery.facts.quota_usage().is_available());
        let sent = urgent.iter().filter(|delivery| {
            request.is_same_channel(delivery) && (delivery.attempts > 0 || delivery.bundled_with.is_some())
        });
        Self {
            chats: first.filter_map(key).collect(),
            notified: sent.filter_map(|delivery| key(delivery).zip(delivery.recipient_id)).collect(),
        }
    }

    /// Treats a reminder like the chat's first notification if it's the first that this recipient gets.
    pub(super) fn restore_quota(&self, delivery: &mut Delivery) {
        let Some(key) = key(delivery) else { return };
        let Some(recipient) = delivery.recipient_id else { return };

        let is_first_to_recipient = self.chats.contains(&key) && !self.notified.contains(&(key, recipient));
        if is_first_to_recipient && let Some(chat) = delivery.facts.chat_mut() {
            chat.emergency.quota_usage = UrgentQuotaUsage::Available;
        }
    }

    pub(super) fn contains(&self, delivery: &Delivery) -> bool {
        delivery.facts.quota_usage().is_available()
            || key(delivery).is_some_and(|key| self.chats.contains(&key))
    }
}

fn key(delivery: &Delivery) -> Option<Key> {
    Some((delivery.conversation_id?, delivery.kind.priority(&delivery.facts)))
}
