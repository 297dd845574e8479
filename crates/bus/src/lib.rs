//! Message bus for at-least-once events and best-effort hints.
//!
//! [`Bus`] is either RabbitMQ or, for a single process, an in-memory queue with the same semantics. An event
//! counts as published only once the broker confirms it is in a durable queue, and is redelivered until a
//! consumer settles it. Hints are broadcast and may be lost; the database is the source of truth. Event
//! bodies are opaque bytes here.

mod backoff;
mod bus;
mod consumer;
mod event;
mod health;
mod hint;
mod memory;
mod publish;
mod rabbit;
mod received_event;
mod settings;

pub use bus::Bus;
pub use consumer::EventConsumer;
pub use event::Event;
pub use health::Health;
pub use hint::{Hint, MAX_HINT_BODY_BYTES, MAX_HINT_TOPIC_BYTES};
pub use publish::{ConfirmOutcome, MAX_EVENT_BODY_BYTES, PublishError, check_confirm};
pub use rabbit::topology;
pub use received_event::{ReceivedEvent, SettleError};
pub use settings::{BusSettings, BusSettingsError, Role};
