//! Turns, groups, and chats that are offered at desks.

use std::collections::HashMap;

use deskbell_domain::people::recipient::Recipient;
use deskbell_domain::phone::Country;
use deskbell_domain::routing::Routing;
use deskbell_domain::{Clock, ConversationId, DeliveryId, GroupId, Timestamp, UserId};

use crate::backend::methods;
use crate::model::admin::AuditEntry;
use crate::model::conversation::Conversation;
use crate::model::event::OutboxEvent;

methods! {
    in routing:

    /// Whether [`Self::tell_of_duty`] has anything to do.
    pub read has_duty_changed(now: Timestamp) -> bool = duties::has_changed;
    /// Plans the notices for those whose turn has begun or was taken over, once.
    pub change tell_of_duty(clock: &dyn Clock, default_country: Country) -> () = duties::tell;
    /// Plans the notices for those who get or lose a coming turn because `author` has changed the absences of `before`.
    pub change tell_stand_ins(
        before: &[Recipient], author: UserId, clock: &dyn Clock, default_country: Country,
    ) -> () = duties::tell_stand_ins;

    /// The texts to send after all, because a waiting chat's notice has failed for all whose turn it was.
    pub read next_in_line(now: Timestamp) -> Vec<DeliveryId> = passed_over::find;
    pub change tell_next_in_line(ids: &[DeliveryId], now: Timestamp) -> usize = passed_over::make_due;

    /// Makes the conversation nobody's, and writes the event that tells the group. `None` if it is closed or gone.
    pub change pass_on(
        id: ConversationId, group: GroupId, event: &OutboxEvent, entry: &AuditEntry, lease_until: Timestamp,
    ) -> Option<Conversation> = groups::pass_on;

    /// Returns the conversations whose offer has changed.
    pub change hand_out(routing: &Routing, at_desks: &[UserId], now: Timestamp) -> Vec<ConversationId> = offers::hand_out;
    /// Whom they are offered, and since when.
    pub read open_offers() -> HashMap<ConversationId, (UserId, Timestamp)> = offers::open;
}
