//! All exchanges, queues and bindings.
//!
//! `deploy/rabbitmq/definitions.json` repeats them for brokers whose users may not declare; a test compares the two.
//! A queue's arguments cannot be changed in place, so changing them requires a new queue name.

use lapin::ExchangeKind;

pub const EVENTS_EXCHANGE: &str = "deskbell.events";
pub const DEAD_EXCHANGE: &str = "deskbell.dead";
pub const LIVE_EXCHANGE: &str = "deskbell.live";

pub const EVENTS_QUEUE: &str = "sms-notifier.events";
/// Events that the notifier rejected or retried too often.
pub const DEAD_QUEUE: &str = "sms-notifier.dead";

/// Each instance has its own queue for hints.
pub const LIVE_QUEUE_PREFIX: &str = "deskbell.live.";

/// Requeues before an event is dead-lettered.
pub const DELIVERY_LIMIT: u32 = 20;
/// Effectively unlimited. Reading a dead letter requeues it, and by default newer brokers would drop it after
/// twenty reads.
const DEAD_DELIVERY_LIMIT: i64 = 1_000_000;
/// Further events are rejected and stay with their publishers.
const MAX_EVENTS: i64 = 1_000_000;
/// Further dead letters stay in the queue they came from.
const MAX_DEAD_LETTERS: i64 = 100_000;
/// Per instance; the oldest are dropped first.
pub const MAX_LIVE_HINTS: i64 = 1_000;

#[derive(Debug, Clone)]
pub struct Exchange {
    pub name: &'static str,
    pub kind: ExchangeKind,
    pub durable: bool,
}

/// A durable quorum queue.
#[derive(Debug, Clone)]
pub struct Queue {
    pub name: &'static str,
    pub arguments: &'static [(&'static str, Argument)],
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Argument {
    Text(&'static str),
    Number(i64),
}

#[derive(Debug, Clone)]
pub struct Binding {
    pub exchange: &'static str,
    pub queue: &'static str,
    pub routing_key: &'static str,
}

pub const EXCHANGES: [Exchange; 3] = [
    Exchange { name: EVENTS_EXCHANGE, kind: ExchangeKind::Topic, durable: true },
    Exchange { name: DEAD_EXCHANGE, kind: ExchangeKind::Topic, durable: true },
    Exchange { name: LIVE_EXCHANGE, kind: ExchangeKind::Fanout, durable: false },
];

pub const QUEUES: [Queue; 2] = [
    Queue {
        name: EVENTS_QUEUE,
        arguments: &[
            ("x-queue-type", Argument::Text("quorum")),
            ("x-delivery-limit", Argument::Number(DELIVERY_LIMIT as i64)),
            ("x-dead-letter-exchange", Argument::Text(DEAD_EXCHANGE)),
            ("x-dead-letter-strategy", Argument::Text("at-least-once")),
            ("x-overflow", Argument::Text("reject-publish")),
            ("x-max-length", Argument::Number(MAX_EVENTS)),
        ],
    },
    Queue {
        name: DEAD_QUEUE,
        arguments: &[
            ("x-queue-type", Argument::Text("quorum")),
            ("x-delivery-limit", Argument::Number(DEAD_DELIVERY_LIMIT)),
            ("x-overflow", Argument::Text("reject-publish")),
            ("x-max-length", Argument::Number(MAX_DEAD_LETTERS)),
        ],
    },
];

pub const BINDINGS: [Binding; 2] = [
    Binding { exchange: EVENTS_EXCHANGE, queue: EVENTS_QUEUE, routing_key: "#" },
    Binding { exchange: DEAD_EXCHANGE, queue: DEAD_QUEUE, routing_key: "#" },
];
