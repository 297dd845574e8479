//! The RabbitMQ bus.
//!
//! A supervisor runs one session at a time: connect, declare or verify the topology, run until any error, back off,
//! start again. lapin's own recovery is off because it leaves pending confirms hanging after a disconnect. Publishers
//! and consumers never repair a session: they report it broken ([`open_connection::OpenConnection::fail`]) and use the next one.

mod acknowledge;
mod consumer;
mod declare;
mod hints;
mod live;
mod open_connection;
mod properties;
mod publisher;
mod supervisor;
pub mod topology;

use std::sync::Arc;
use std::time::Duration;

use lapin::uri::AMQPUri;
use tokio::sync::{broadcast, mpsc, watch};
use tokio::time::timeout;
use tokio_util::sync::{CancellationToken, DropGuard};

use crate::backoff::Backoff;
use crate::{BusSettings, Event, Health, Hint, PublishError, hint};
pub(crate) use acknowledge::RabbitDelivery;
pub(crate) use consumer::RabbitConsumer;
use open_connection::OpenConnection;
use supervisor::{SessionSenders, Supervisor};

/// How many hints may wait for the connection before further ones are dropped.
const OUTGOING_HINTS: usize = 256;

/// A RabbitMQ connection that reconnects automatically.
#[derive(Debug, Clone)]
pub struct RabbitBus(Arc<Shared>);

/// Held by every handle and consumer; the supervisor stops when the last one is dropped.
#[derive(Debug)]
struct Shared {
    connections: watch::Receiver<Option<Arc<OpenConnection>>>,
    health: watch::Receiver<Health>,
    hints: broadcast::Sender<Hint>,
    outgoing_hints: mpsc::Sender<Hint>,
    publish_timeout: Duration,
    consume: ConsumeSettings,
    closed: CancellationToken,
    _close_on_drop: DropGuard,
}

#[derive(Debug, Clone, Copy)]
struct ConsumeSettings {
    prefetch: u16,
    retry: Backoff,
    settle_timeout: Duration,
}

impl RabbitBus {
    pub(crate) fn open(uri: AMQPUri, settings: &BusSettings) -> Self {
        let closed = CancellationToken::new();
        let hints = broadcast::Sender::new(settings.hint_capacity);
        let (outgoing_hints, hints_to_send) = mpsc::channel(OUTGOING_HINTS);
        let (connection_sender, connections) = watch::channel(None);
        let (health_sender, health) =
            watch::channel(Health { connected: false, blocked: None, last_error: None });

        let senders =
            SessionSenders { connections: connection_sender, health: health_sender, hints: hints.clone() };
        let supervisor = Supervisor::new(uri, settings, senders, hints_to_send, closed.clone());
        tokio::spawn(supervisor.run());

        Self(Arc::new(Shared {
            connections,
            health,
            hints,
            outgoing_hints,
            publish_timeout: settings.publish_timeout,
            consume: ConsumeSettings {
                prefetch: settings.prefetch,
                retry: Backoff { min: settings.retry_delay_min, max: settings.retry_delay_max },
                settle_timeout: settings.publish_timeout,
            },
            _close_on_drop: closed.clone().drop_guard(),
            closed,
        }))
    }

    pub(crate) async fn publish(&self, event: &Event) -> Result<(), PublishError> {
        if self.0.health.borrow().blocked.is_some() {
            return Err(PublishError::Blocked);
        }
        let connection = self.0.connections.borrow().clone().ok_or(PublishError::NotConnected)?;
        timeout(self.0.publish_timeout, connection.publish(event)).await.unwrap_or(Err(PublishError::Timeout))
    }

    pub(crate) fn events(&self) -> RabbitConsumer {
        RabbitConsumer::new(Arc::clone(&self.0), topology::EVENTS_QUEUE)
    }

    pub(crate) fn dead_letters(&self) -> RabbitConsumer {
        RabbitConsumer::new(Arc::clone(&self.0), topology::DEAD_QUEUE)
    }

    pub(crate) fn send_hint(&self, hint: Hint) {
        if self.0.outgoing_hints.try_send(hint).is_err() {
            hint::count_dropped();
        }
    }

    pub(crate) fn hints(&self) -> broadcast::Receiver<Hint> {
        self.0.hints.subscribe()
    }

    pub(crate) fn health(&self) -> Health {
        self.0.health.borrow().clone()
    }

    pub(crate) async fn wait_connected(&self) {
        // Fails only when the bus is closed.
        let _ = self.0.connections.clone().wait_for(Option::is_some).await;
    }

    pub(crate) async fn close(&self) {
        self.0.closed.cancel();
        // Returns an error once the supervisor drops its sender, which is what this waits for.
        let _ = self.0.connections.clone().wait_for(|_| false).await;
    }
}
