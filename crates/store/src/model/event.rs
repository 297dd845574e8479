use deskbell_domain::{DeadLetterId, EventId, Timestamp};
use deskbell_events::NewEvent;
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

impl From<NewEvent> for OutboxEvent {
    fn from(event: NewEvent) -> Self {
        Self { id: event.id, name: event.name().as_str().to_owned(), payload: event.encode() }
    }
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
