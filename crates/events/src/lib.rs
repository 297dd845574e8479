//! The events that travel over the broker: generated types, their envelope and their names.
//!
//! The contract is `proto-schemas/`; this crate does no I/O. [`v1::Envelope::decode`] takes untrusted bytes: it
//! limits their size and never panics.
//!
//! Decoding skips fields newer than this build, so always forward the received bytes, never a re-encoded envelope.

mod envelope;
mod name;

pub use envelope::{DecodeError, MAX_ENVELOPE_BYTES};
pub use name::EventName;

/// Version 1 of the schema, generated from `proto-schemas/deskbell/events/v1`.
pub mod v1 {
    pub use self::envelope::Event;

    include!(concat!(env!("OUT_DIR"), "/deskbell.events.v1.rs"));
    include!(concat!(env!("OUT_DIR"), "/deskbell.events.v1.serde.rs"));
}
