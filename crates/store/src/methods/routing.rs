//! Store methods for rotations, groups, and auto-assignment.

use std::collections::HashMap;

use deskbell_domain::phone::Country;
use deskbell_domain::routing::Routing;
use deskbell_domain::team::recipient::Recipient;
use deskbell_domain::{Clock, ConversationId, DeliveryId, GroupId, Timestamp, UserId};

use crate::backend::methods;
use crate::model::conversation::Conversation;
use crate::model::event::OutboxEvent;
use crate::model::settings_and_audit::AuditEntry;

methods! {
    in routing:

    /// Whether [`Self::notify_on_call`] has anything to do.
    pub read has_on_call_changed(now: Timestamp) -> bool => shift_notices;
    /// Plans one notice for each person whose shift has started or is now covered by someone else.
    pub change notify_on_call(clock: &dyn Clock, default_country: Country) -> () => shift_notices;
    /// Notifies people who gain or lose an upcoming shift because `author` changed time off. `before` is the
    /// previous recipient list.
    pub change notify_substitutes(
        before: &[Recipient], author: UserId, clock: &dyn Clock, default_country: Country,
    ) -> () => shift_notices;

    /// Returns the skipped texts to send because a waiting chat's notice failed for everyone on call.
    pub read failover_texts(now: Timestamp) -> Vec<DeliveryId> => failover;
    pub change schedule_failover(ids: &[DeliveryId], now: Timestamp) -> usize => failover;

    /// Unassigns the conversation and writes the event that notifies the group. Returns `None` if it's closed
    /// or missing.
    pub change transfer_to_group(
        id: ConversationId, group: GroupId, event: &OutboxEvent, entry: &AuditEntry, lease_until: Timestamp,
        default_country: Country,
    ) -> Option<Conversation> => groups;

    /// Returns the conversations whose offer has changed.
    pub change auto_assign(routing: &Routing, online_users: &[UserId], now: Timestamp) -> Vec<ConversationId> => auto_assignment;
    /// Returns the user each conversation is offered to, and since when.
    pub read open_offers() -> HashMap<ConversationId, (UserId, Timestamp)> => auto_assignment;
}
