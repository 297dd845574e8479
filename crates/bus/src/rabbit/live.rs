//! The channel that hints travel on. Events don't depend on it.

use std::time::Duration;

use futures_util::StreamExt as _;
use lapin::options::{BasicConsumeOptions, BasicPublishOptions};
use lapin::types::FieldTable;
use lapin::{BasicProperties, Channel, Connection, Consumer};
use tokio::time::timeout;

use super::declare;
use super::hints::{decode, encode};
use super::topology::LIVE_EXCHANGE;
use crate::Hint;

const SEND_TIMEOUT: Duration = Duration::from_secs(1);

pub(super) struct Live {
    channel: Channel,
    deliveries: Consumer,
}

impl Live {
    pub(super) async fn open(connection: &Connection, connection_name: &str) -> lapin::Result<Self> {
        let channel = declare::open_live_channel(connection).await?;
        let queue = declare::declare_live_queue(&channel, connection_name).await?;
        let options = BasicConsumeOptions { no_ack: true, exclusive: true, ..Default::default() };
        let deliveries =
            channel.basic_consume(queue.into(), "".into(), options, FieldTable::default()).await?;
        Ok(Self { channel, deliveries })
    }

    /// `None` when the consumer has ended.
    pub(super) async fn receive(&mut self) -> Option<Vec<Hint>> {
        Some(decode(self.deliveries.next().await?.ok()?.data.into()))
    }

    /// Returns whether the hints were sent.
    pub(super) async fn send(&self, hints: &[Hint]) -> bool {
        let body = encode(hints);
        let options = BasicPublishOptions::default();
        let publish = self.channel.basic_publish(
            LIVE_EXCHANGE.into(),
            "".into(),
            options,
            &body,
            BasicProperties::default(),
        );
        matches!(timeout(SEND_TIMEOUT, publish).await, Ok(Ok(_)))
    }
}
