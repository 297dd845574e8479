use bytes::Bytes;

/// The limit of an AMQP routing key.
pub const MAX_HINT_TOPIC_BYTES: usize = 255;

/// Small, because a hint says what to reload and does not carry the data.
pub const MAX_HINT_BODY_BYTES: usize = 16 * 1024;

/// A best-effort broadcast to every process that something in the database has changed.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Hint {
    pub topic: String,
    /// Small JSON.
    pub body: Bytes,
}

impl Hint {
    const RESYNC: &'static str = "bus.resync";

    /// Delivered locally after a reconnect, since hints may have been missed.
    pub(crate) fn resync() -> Self {
        Self { topic: Self::RESYNC.to_owned(), body: Bytes::new() }
    }

    /// Whether hints may have been missed, in which case receivers must reload their state.
    pub fn is_resync(&self) -> bool {
        self.topic == Self::RESYNC
    }

    pub(crate) fn is_sendable(&self) -> bool {
        !self.is_resync()
            && self.topic.len() <= MAX_HINT_TOPIC_BYTES
            && self.body.len() <= MAX_HINT_BODY_BYTES
    }
}

pub(crate) fn count_dropped() {
    metrics::counter!("bus_hints_dropped_total").increment(1);
}
