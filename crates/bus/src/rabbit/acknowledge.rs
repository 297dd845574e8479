use std::time::Duration;

use lapin::options::{BasicAckOptions, BasicRejectOptions};
use lapin::{Acker, Channel};
use tokio::time::timeout;

use crate::SettleError;

/// An unsettled delivery. Dropping it requeues it after `retry_delay`.
#[derive(Debug)]
pub(crate) struct RabbitDelivery {
    acker: Option<Acker>,
    /// Keeps the channel open after its consumer is gone: closing it would return the delivery.
    channel: Channel,
    retry_delay: Duration,
    settle_timeout: Duration,
}

impl RabbitDelivery {
    pub(super) fn new(
        acker: Acker,
        channel: Channel,
        retry_delay: Duration,
        settle_timeout: Duration,
    ) -> Self {
        Self { acker: Some(acker), channel, retry_delay, settle_timeout }
    }

    pub(crate) async fn ack(mut self) -> Result<(), SettleError> {
        let acker = self.acker.take().ok_or(SettleError)?;
        settle(self.settle_timeout, acker.ack(BasicAckOptions::default())).await
    }

    pub(crate) async fn reject(mut self) -> Result<(), SettleError> {
        let acker = self.acker.take().ok_or(SettleError)?;
        let options = BasicRejectOptions { requeue: false };
        settle(self.settle_timeout, acker.reject(options)).await
    }
}

impl Drop for RabbitDelivery {
    fn drop(&mut self) {
        let Some(acker) = self.acker.take() else { return };
        // No runtime means the process is exiting; the broker requeues on disconnect.
        let Ok(runtime) = tokio::runtime::Handle::try_current() else { return };
        let channel = self.channel.clone();
        let delay = self.retry_delay;
        runtime.spawn(async move {
            tokio::time::sleep(delay).await;
            // If this fails the session is over, and the broker has already requeued the delivery.
            let _ = acker.reject(BasicRejectOptions { requeue: true }).await;
            drop(channel);
        });
    }
}

/// lapin returns `Ok(false)` when the acker's channel is gone, so only `Ok(true)` reached the broker.
async fn settle(limit: Duration, rpc: impl Future<Output = lapin::Result<bool>>) -> Result<(), SettleError> {
    match timeout(limit, rpc).await {
        Ok(Ok(true)) => Ok(()),
        Ok(Ok(false) | Err(_)) | Err(_) => Err(SettleError),
    }
}
