//! Which desk is offered a chat. An offer changes nothing about the wait: until a person acts, the chat is nobody's.

use std::time::Duration;

use super::Sharing;
use crate::ids::{ConversationId, UserId};
use crate::time::Timestamp;

/// Somebody who has the panel open and is not away.
#[derive(Clone, Copy, Debug)]
pub struct Desk {
    pub user: UserId,
    /// The chats that they have and that are going on, without offers.
    pub chats: usize,
    pub last_offer_at: Option<Timestamp>,
}

/// A customer for whom nobody is there.
#[derive(Clone, Debug)]
pub struct Unclaimed {
    pub id: ConversationId,
    pub is_urgent: bool,
    pub since: Timestamp,
    /// Whom it is offered now, and since when.
    pub offer: Option<(UserId, Timestamp)>,
    /// All who were offered it in this wait, or belong to other groups only.
    pub not_for: Vec<UserId>,
}

impl Sharing {
    pub fn offer_ends_at(self, offered_at: Timestamp) -> Timestamp {
        offered_at.plus(Duration::from_secs(u64::from(self.back_after_min) * 60))
    }

    /// The chats whose offer changes, each with whom it is offered from now on.
    pub fn hand_out(
        self,
        mut waiting: Vec<Unclaimed>,
        mut desks: Vec<Desk>,
        now: Timestamp,
    ) -> Vec<(ConversationId, Option<UserId>)> {
        waiting.sort_by_key(|chat| (!chat.is_urgent, chat.since, chat.id));
        waiting.retain(|chat| {
            let offer = chat.offer.filter(|(_, at)| now < self.offer_ends_at(*at) && !at.is_ahead_of(now));
            let desk = offer.and_then(|(user, _)| desks.iter_mut().find(|desk| desk.user == user));
            desk.map(|desk| desk.chats += 1).is_none()
        });
        let changes = waiting.iter().filter_map(|chat| {
            let is_free =
                |desk: &&mut Desk| desk.chats < self.most.into() && !chat.not_for.contains(&desk.user);
            let next = desks
                .iter_mut()
                .filter(is_free)
                .min_by_key(|desk| (desk.chats, desk.last_offer_at, desk.user));
            let to = next.map(|desk| {
                (desk.chats, desk.last_offer_at) = (desk.chats + 1, Some(now));
                desk.user
            });
            (to.is_some() || chat.offer.is_some()).then_some((chat.id, to))
        });
        changes.collect()
    }
}
