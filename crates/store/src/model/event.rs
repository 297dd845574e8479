use deskbell_domain::{DeadLetterId, EventId, Timestamp};
use deskbell_events::{EventName, NewEvent, read_event_id};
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

impl DeadLetter {
    /// The event to publish again, or why it can't be. It keeps its ID, so that no one is notified twice.
    pub fn to_replay(&self) -> Result<OutboxEvent, String> {
        // The name is the routing key, so an unknown one would reach no queue.
        if let Err(error) = self.name.parse::<EventName>() {
            return Err(format!("unknown event type {:?}: {error}", self.name));
        }
        // Without an ID in the payload, no consumer could record it, and the outbox would publish it forever.
        let id = read_event_id(&self.payload).map_err(|reason| {
            format!("it has no event ID ({reason}); dismiss it, and have its publisher send a valid event")
        })?;
        Ok(OutboxEvent { id, name: self.name.clone(), payload: self.payload.clone() })
    }
}
