use std::fmt::Display;
use std::sync::{Arc, OnceLock};

use lapin::{Channel, Connection};
use tokio::sync::{mpsc, oneshot};
use tokio_util::sync::CancellationToken;

use super::publisher::{Job, PublishLimits, Publisher};
use crate::{Event, PublishError};

/// An open connection with a verified topology. Replaced, never repaired.
#[derive(Debug)]
pub(super) struct OpenConnection {
    connection: Arc<Connection>,
    publisher: mpsc::Sender<Job>,
    failure: Arc<FailureSignal>,
}

#[derive(Debug, Default)]
pub(super) struct FailureSignal {
    reason: OnceLock<String>,
    signal: CancellationToken,
}

impl OpenConnection {
    pub(super) fn new(connection: Connection, limits: PublishLimits) -> Self {
        let connection = Arc::new(connection);
        let failure = Arc::<FailureSignal>::default();
        let publisher = Publisher::spawn(Arc::clone(&connection), Arc::clone(&failure), limits);
        Self { connection, publisher, failure }
    }

    pub(super) fn connection(&self) -> &Connection {
        &self.connection
    }

    /// Queues the event for `Publisher::run` in `publisher.rs`, and waits for its confirm.
    pub(super) async fn publish(&self, event: &Event) -> Result<(), PublishError> {
        let (done, result) = oneshot::channel();
        let job = Job { event: event.clone(), done };
        self.publisher.send(job).await.map_err(|_closed| PublishError::NotConnected)?;
        result.await.unwrap_or(Err(PublishError::ConnectionLost))
    }

    pub(super) async fn create_channel(&self) -> lapin::Result<Channel> {
        self.connection.create_channel().await
    }

    /// Ends the session, so that the supervisor opens another one.
    pub(super) fn fail(&self, reason: &impl Display) {
        self.failure.report(reason);
    }

    pub(super) fn is_usable(&self) -> bool {
        !self.failure.signal.is_cancelled() && self.connection.status().connected()
    }

    /// Waits for [`Self::fail`] and returns its reason.
    pub(super) async fn failure(&self) -> String {
        self.failure.wait().await
    }

    pub(super) async fn close(&self) -> lapin::Result<()> {
        const REPLY_SUCCESS: u16 = 200;
        self.connection.close(REPLY_SUCCESS, "closing".into()).await
    }
}

impl FailureSignal {
    /// Only the first reason is kept.
    pub(super) fn report(&self, reason: &impl Display) {
        self.reason.get_or_init(|| reason.to_string());
        self.signal.cancel();
    }

    pub(super) async fn wait(&self) -> String {
        self.signal.cancelled().await;
        self.reason.get().cloned().unwrap_or_default()
    }
}
