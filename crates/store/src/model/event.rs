use deskbell_domain::{DeadLetterId, EventId, Timestamp};
use diesel::prelude::*;

use crate::schema::{dead_letters, outbox};

#[derive(Clone, Debug, PartialEq, Eq, Queryable, Selectable)]
#[diesel(table_name = outbox)]
pub struct OutboxEvent {
    pub id: EventId,
    /// Also its routing key.
    pub name: String,
    pub payload: Vec<u8>,
}

#[derive(Clone, Debug, PartialEq, Eq, Queryable, Selectable)]
#[diesel(table_name = dead_letters)]
pub struct DeadLetter {
    pub id: DeadLetterId,
    pub received_at: Timestamp,
    /// `None` if it could not be parsed.
    pub event_id: Option<EventId>,
    pub name: String,
    pub reason: String,
    pub payload: Vec<u8>,
}
