use bytes::Bytes;

use crate::{memory, rabbit};

/// A received event, to be settled with [`ack`](Self::ack), [`retry`](Self::retry) or [`reject`](Self::reject).
/// Dropping it unsettled, for instance in a panic, retries it.
#[derive(Debug)]
#[must_use = "a dropped delivery is redelivered"]
pub struct ReceivedEvent {
    /// The encoded envelope, as it arrived.
    pub body: Bytes,
    /// The AMQP `message_id`, unvalidated.
    pub message_id: Option<String>,
    pub routing_key: String,
    /// The AMQP `type`, or the routing key where the publisher set none.
    pub event_name: String,
    /// Whether it may have been delivered before.
    pub redelivered: bool,
    /// Number of previous deliveries, as counted by the broker.
    pub delivery_count: u32,
    /// Why it was dead-lettered: `rejected`, `delivery_limit`, `expired` or `maxlen`.
    pub death_reason: Option<String>,
    pub(crate) settlement: Settlement,
}

/// Retries the delivery when dropped.
#[derive(Debug)]
pub(crate) enum Settlement {
    Memory(memory::MemoryDelivery),
    Rabbit(rabbit::RabbitDelivery),
}

/// The delivery's session has ended, so the broker will redeliver it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("the broker session ended; the event will be redelivered")]
pub struct SettleError;

impl ReceivedEvent {
    /// Removes the event from the queue. Call it after the transaction that records the event has committed.
    pub async fn ack(self) -> Result<(), SettleError> {
        match self.settlement {
            Settlement::Memory(unsettled) => {
                unsettled.ack();
                Ok(())
            }
            Settlement::Rabbit(unsettled) => unsettled.ack().await,
        }
    }

    /// Requeues the event after a delay that grows with [`delivery_count`](Self::delivery_count); until then it
    /// holds a prefetch slot. It is dead-lettered after [`DELIVERY_LIMIT`](crate::topology::DELIVERY_LIMIT) retries,
    /// so wait out a temporary outage, such as the database's, instead of retrying.
    pub fn retry(self) {
        drop(self);
    }

    /// Dead-letters the event.
    pub async fn reject(self) -> Result<(), SettleError> {
        match self.settlement {
            Settlement::Memory(unsettled) => {
                unsettled.reject();
                Ok(())
            }
            Settlement::Rabbit(unsettled) => unsettled.reject().await,
        }
    }
}
