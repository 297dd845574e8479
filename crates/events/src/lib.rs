//! The events that travel over the broker: their generated types, and how each is built and read.
//!
//! The contract is `proto-schemas/`; this crate does no I/O. [`v1::Envelope::decode`] takes untrusted bytes: it
//! limits their size and never panics.
//!
//! Decoding skips fields newer than this build, so always forward the received bytes, never a re-encoded envelope.

pub mod admin;
pub mod chat;
mod decoded_event;
mod envelope;
mod fields;
mod name;
mod new_event;

pub use decoded_event::{DecodedEvent, InvalidEvent, decode_event, read_event_id};
pub use envelope::{DecodeError, MAX_ENVELOPE_BYTES};
pub use name::EventName;
pub use new_event::NewEvent;

/// Version 1 of the schema, generated from `proto-schemas/deskbell/events/v1`.
#[expect(clippy::useless_borrows_in_formatting, reason = "pbjson generates them")]
pub mod v1 {
    pub use self::envelope::Event;

    include!(concat!(env!("OUT_DIR"), "/deskbell.events.v1.rs"));
    include!(concat!(env!("OUT_DIR"), "/deskbell.events.v1.serde.rs"));
}
