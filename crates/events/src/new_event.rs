//! An event on its way to the outbox.

use deskbell_domain::{EventId, Timestamp};
use prost::Message as _;

use crate::EventName;
use crate::v1::{Envelope, Event};

#[derive(Clone, Debug)]
pub struct NewEvent {
    /// Consumers skip an ID that they've seen.
    pub id: EventId,
    occurred_at: Timestamp,
    event: Event,
    traceparent: String,
}

impl NewEvent {
    pub const fn new(id: EventId, occurred_at: Timestamp, event: Event) -> Self {
        Self { id, occurred_at, event, traceparent: String::new() }
    }

    /// Adds the W3C trace context of the request that caused the event.
    #[must_use]
    pub fn traced(self, traceparent: String) -> Self {
        Self { traceparent, ..self }
    }

    /// Sets the sequence number of the message that a chat event is about.
    #[must_use]
    pub fn with_seq(mut self, seq: i64) -> Self {
        if let Some(chat) = self.event.chat_mut() {
            chat.seq = seq.unsigned_abs();
            if let Some(own) = chat.quotes.last_mut() {
                own.seq = chat.seq;
            }
        }
        self
    }

    pub const fn name(&self) -> EventName {
        self.event.name()
    }

    /// The inverse of [`decode_event`](crate::decode_event).
    pub fn encode(self) -> Vec<u8> {
        let envelope = Envelope::new(self.id.as_uuid(), self.occurred_at.as_micros(), self.event);
        envelope.with_traceparent(self.traceparent).encode_to_vec()
    }
}
