use bytes::Bytes;
use pbjson_types::Timestamp;
use prost::Message;
use uuid::Uuid;

use crate::EventName;
use crate::v1::{Envelope, Event};

/// The largest envelope that Deskbell itself writes is about 6 KiB.
pub const MAX_ENVELOPE_BYTES: usize = 256 * 1024;

const MICROS_PER_SECOND: i64 = 1_000_000;
const NANOS_PER_MICRO: i32 = 1_000;

/// All of these are permanent; a retry will not help.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum DecodeError {
    /// Longer than [`MAX_ENVELOPE_BYTES`]; not parsed.
    #[error("the envelope is {bytes} bytes; the limit is {MAX_ENVELOPE_BYTES}")]
    TooLarge { bytes: usize },
    #[error("the envelope is malformed: {0}")]
    Malformed(#[from] prost::DecodeError),
    /// Without a valid id, duplicates cannot be detected.
    #[error("the envelope's event_id is not a UUID")]
    InvalidEventId,
    /// A valid envelope with an event unknown to this build. Acknowledge and keep it; do not raise an alarm.
    #[error("event {event_id} has a type that this version doesn't support")]
    UnknownEvent { event_id: Uuid },
}

impl Envelope {
    pub fn new(event_id: Uuid, occurred_at_micros: i64, event: Event) -> Self {
        Self {
            event_id: event_id.to_string(),
            occurred_at: Some(timestamp(occurred_at_micros)),
            traceparent: String::new(),
            event: Some(event),
        }
    }

    /// Adds the W3C trace context of the request that caused the event.
    #[must_use]
    pub fn with_traceparent(mut self, traceparent: impl Into<String>) -> Self {
        self.traceparent = traceparent.into();
        self
    }

    /// Decodes untrusted bytes, skipping unknown fields. An `Ok` has a valid [`id`](Self::id) and a known event.
    pub fn decode(bytes: &[u8]) -> Result<Self, DecodeError> {
        if bytes.len() > MAX_ENVELOPE_BYTES {
            return Err(DecodeError::TooLarge { bytes: bytes.len() });
        }
        let envelope = <Self as Message>::decode(bytes)?;
        let event_id = envelope.id().ok_or(DecodeError::InvalidEventId)?;
        if envelope.event.is_none() {
            return Err(DecodeError::UnknownEvent { event_id });
        }
        Ok(envelope)
    }

    /// Deterministic: the same envelope always gives the same bytes.
    pub fn encode_to_bytes(&self) -> Bytes {
        self.encode_to_vec().into()
    }

    /// `None` unless the field is a hyphenated UUID.
    pub fn id(&self) -> Option<Uuid> {
        const HYPHENATED_LEN: usize = 36;
        if self.event_id.len() != HYPHENATED_LEN {
            return None;
        }
        Uuid::try_parse(&self.event_id).ok()
    }

    /// `None` if the event is missing or unknown to this build.
    pub fn name(&self) -> Option<EventName> {
        self.event.as_ref().map(Event::name)
    }

    /// Microseconds since the Unix epoch; `None` if unset or out of range.
    pub fn occurred_at_micros(&self) -> Option<i64> {
        let at = self.occurred_at.as_ref()?;
        let within_second = i64::from(at.nanos / NANOS_PER_MICRO);
        at.seconds.checked_mul(MICROS_PER_SECOND)?.checked_add(within_second)
    }
}

fn timestamp(micros: i64) -> Timestamp {
    let within_second =
        i32::try_from(micros.rem_euclid(MICROS_PER_SECOND)).expect("remainder is below one million");
    Timestamp { seconds: micros.div_euclid(MICROS_PER_SECOND), nanos: within_second * NANOS_PER_MICRO }
}
