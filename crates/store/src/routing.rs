//! Store methods for rotations, groups, and auto-assignment.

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

    /// Whether [`Self::notify_on_call`] has anything to do.
    pub read has_duty_changed(now: Timestamp) -> bool = duties::has_changed;
    /// Plans one notice for each person whose shift has started or is now covered by someone else.
    pub change tell_of_duty(clock: &dyn Clock, default_country: Country) -> () = duties::tell;
    /// Notifies people who gain or lose an upcoming shift because `author` changed time off. `before` is the
    /// previous recipient list.
    pub change tell_stand_ins(
        before: &[Recipient], author: UserId, clock: &dyn Clock, default_country: Country,
    ) -> () = duties::tell_stand_ins;

    /// Returns the skipped texts to send because a waiting chat's notice failed for everyone on call.
    pub read next_in_line(now: Timestamp) -> Vec<DeliveryId> = passed_over::find;
    pub change tell_next_in_line(ids: &[DeliveryId], now: Timestamp) -> usize = passed_over::make_due;

    /// Unassigns the conversation and writes the event that notifies the group. Returns `None` if it's closed
    /// or missing.
    pub change pass_on(
        id: ConversationId, group: GroupId, event: &OutboxEvent, entry: &AuditEntry, lease_until: Timestamp,
    ) -> Option<Conversation> = groups::pass_on;

    /// Returns the conversations whose offer has changed.
    pub change hand_out(routing: &Routing, at_desks: &[UserId], now: Timestamp) -> Vec<ConversationId> = offers::hand_out;
    /// Returns the user each conversation is offered to, and since when.
    pub read open_offers() -> HashMap<ConversationId, (UserId, Timestamp)> = offers::open;
}
