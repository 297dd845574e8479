use tokio::sync::broadcast;
use tokio::time::Instant;

use crate::consumer::Source;
use crate::memory::MemoryBus;
use crate::rabbit::RabbitBus;
use crate::settings::Endpoint;
use crate::{
    BusSettings, BusSettingsError, Event, EventConsumer, Health, Hint, MAX_EVENT_BODY_BYTES, PublishError,
    hint,
};

/// Clones share one connection, which closes when the last is dropped.
#[derive(Debug, Clone)]
pub enum Bus {
    /// In-process; its contents are lost when the process exits.
    Memory(MemoryBus),
    Rabbit(RabbitBus),
}

impl Bus {
    /// Connects in the background and retries forever, so this succeeds while the broker is down. See
    /// [`wait_connected`](Self::wait_connected) and [`health`](Self::health).
    ///
    /// # Panics
    /// Outside of a Tokio runtime.
    pub fn open(settings: &BusSettings) -> Result<Self, BusSettingsError> {
        Ok(match settings.endpoint()? {
            Endpoint::Memory => Self::Memory(MemoryBus::open(settings)),
            Endpoint::Rabbit(uri) => Self::Rabbit(RabbitBus::open(*uri, settings)),
        })
    }

    /// Returns `Ok` only once the event is durably queued. Takes no longer than the publish timeout.
    ///
    /// The other end is `run` in `services/sms-notifier/src/consumer.rs`.
    pub async fn publish(&self, event: &Event) -> Result<(), PublishError> {
        let started = Instant::now();
        let result = if event.body.len() > MAX_EVENT_BODY_BYTES {
            Err(PublishError::TooLarge)
        } else {
            match self {
                Self::Memory(bus) => bus.publish(event),
                Self::Rabbit(bus) => bus.publish(event).await,
            }
        };
        let outcome = result.err().map_or("ok", PublishError::as_str);
        metrics::histogram!("bus_publish_seconds", "outcome" => outcome).record(started.elapsed());
        result
    }

    pub fn events(&self) -> EventConsumer {
        EventConsumer(match self {
            Self::Memory(bus) => Source::Memory(bus.events()),
            Self::Rabbit(bus) => Source::Rabbit(Box::new(bus.events())),
        })
    }

    /// A retried dead letter stays in the dead-letter queue.
    pub fn dead_letters(&self) -> EventConsumer {
        EventConsumer(match self {
            Self::Memory(bus) => Source::Memory(bus.dead_letters()),
            Self::Rabbit(bus) => Source::Rabbit(Box::new(bus.dead_letters())),
        })
    }

    /// Broadcasts to every process, including this one. Never blocks; drops the hint if it can't be sent
    /// immediately.
    pub fn send_hint(&self, hint: Hint) {
        if !hint.is_sendable() {
            hint::count_dropped();
            return;
        }
        match self {
            Self::Memory(bus) => bus.send_hint(hint),
            Self::Rabbit(bus) => bus.send_hint(hint),
        }
    }

    /// A lagging receiver has missed hints and must reload its state.
    pub fn hints(&self) -> broadcast::Receiver<Hint> {
        match self {
            Self::Memory(bus) => bus.hints(),
            Self::Rabbit(bus) => bus.hints(),
        }
    }

    pub fn health(&self) -> Health {
        match self {
            Self::Memory(bus) => bus.health(),
            Self::Rabbit(bus) => bus.health(),
        }
    }

    /// Has no timeout.
    pub async fn wait_connected(&self) {
        match self {
            Self::Memory(_) => {}
            Self::Rabbit(bus) => bus.wait_connected().await,
        }
    }

    /// Closes the session gracefully. Later publishes fail and consumers end.
    pub async fn close(&self) {
        match self {
            Self::Memory(bus) => bus.close(),
            Self::Rabbit(bus) => bus.close().await,
        }
    }
}
