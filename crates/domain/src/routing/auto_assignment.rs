//! Decides which agent is offered each chat. An offer doesn't affect the wait: the chat is unassigned until
//! someone acts.

use std::time::Duration;

use super::AutoAssignment;
use crate::ids::{ConversationId, UserId};
use crate::time::Timestamp;

/// A user who has the admin panel open and isn't away.
#[derive(Clone, Copy, Debug)]
pub struct AvailableAgent {
    pub user: UserId,
    /// The agent's active chats, excluding offers.
    pub chats: usize,
    pub last_offer_at: Option<Timestamp>,
}

#[derive(Clone, Debug)]
pub struct UnclaimedChat {
    pub id: ConversationId,
    pub is_urgent: bool,
    pub since: Timestamp,
    /// The agent the chat is currently offered to, and since when.
    pub offer: Option<(UserId, Timestamp)>,
    /// Agents who were already offered the chat during this wait, or who belong only to other groups.
    pub excluded: Vec<UserId>,
}

impl AutoAssignment {
    pub fn offer_ends_at(self, offered_at: Timestamp) -> Timestamp {
        offered_at.plus(Duration::from_secs(u64::from(self.reassign_after_min) * 60))
    }

    /// Returns each chat whose offer changes, with its new agent.
    pub fn update_offers(
        self,
        mut waiting: Vec<UnclaimedChat>,
        mut agents: Vec<AvailableAgent>,
        now: Timestamp,
    ) -> Vec<(ConversationId, Option<UserId>)> {
        waiting.sort_by_key(|chat| (!chat.is_urgent, chat.since, chat.id));
        waiting.retain(|chat| {
            let offer = chat.offer.filter(|(_, at)| now < self.offer_ends_at(*at) && !at.is_ahead_of(now));
            let agent = offer.and_then(|(user, _)| agents.iter_mut().find(|agent| agent.user == user));
            let Some(agent) = agent else { return true };
            agent.chats += 1;
            false
        });

        let changes = waiting.iter().filter_map(|chat| {
            let is_free = |agent: &&mut AvailableAgent| {
                agent.chats < self.max_chats.into() && !chat.excluded.contains(&agent.user)
            };
            let next = agents
                .iter_mut()
                .filter(is_free)
                .min_by_key(|agent| (agent.chats, agent.last_offer_at, agent.user));

            let to = next.map(|agent| {
                agent.chats += 1;
                agent.last_offer_at = Some(now);
                agent.user
            });
            (to.is_some() || chat.offer.is_some()).then_some((chat.id, to))
        });
        changes.collect()
    }
}
