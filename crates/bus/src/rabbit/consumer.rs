use std::sync::Arc;

use futures_util::StreamExt;
use lapin::options::{BasicConsumeOptions, BasicQosOptions};
use lapin::types::FieldTable;
use lapin::{Channel, message};
use tokio::sync::watch;
use tokio::task::JoinHandle;

use super::acknowledge::RabbitDelivery;
use super::open_connection::OpenConnection;
use super::{Shared, properties};
use crate::ReceivedEvent;
use crate::received_event::Settlement;

/// Consumes one queue on its own channel, resubscribing in each new session.
#[derive(Debug)]
pub(crate) struct RabbitConsumer {
    bus: Arc<Shared>,
    connections: watch::Receiver<Option<Arc<OpenConnection>>>,
    queue: &'static str,
    /// Runs as a task so it can't be canceled halfway, which would leave an orphaned consumer on the broker.
    subscribing: Option<JoinHandle<Option<Subscription>>>,
    subscription: Option<Subscription>,
}

#[derive(Debug)]
struct Subscription {
    connection: Arc<OpenConnection>,
    channel: Channel,
    deliveries: lapin::Consumer,
}

impl RabbitConsumer {
    pub(super) fn new(bus: Arc<Shared>, queue: &'static str) -> Self {
        Self { connections: bus.connections.clone(), bus, queue, subscribing: None, subscription: None }
    }

    pub(crate) async fn next(&mut self) -> Option<ReceivedEvent> {
        loop {
            if self.subscription.is_none() {
                self.subscription = Some(self.subscribe().await?);
            }
            let subscription = self.subscription.as_mut()?;
            match subscription.deliveries.next().await {
                Some(Ok(delivery)) => {
                    return Some(to_received_event(delivery, &subscription.channel, &self.bus));
                }
                Some(Err(error)) => subscription.connection.fail(&error),
                None => subscription.connection.fail(&"the broker canceled the consumer"),
            }
            self.subscription = None;
        }
    }

    /// Cancel safe.
    async fn subscribe(&mut self) -> Option<Subscription> {
        let connections = &self.connections;
        let prefetch = self.bus.consume.prefetch;
        let subscribing = self
            .subscribing
            .get_or_insert_with(|| tokio::spawn(subscribe(connections.clone(), self.queue, prefetch)));
        let subscription = subscribing.await;
        self.subscribing = None;
        subscription.ok()?
    }
}

/// Retries in each new session. `None` once the bus is closed.
async fn subscribe(
    mut connections: watch::Receiver<Option<Arc<OpenConnection>>>,
    queue: &'static str,
    prefetch: u16,
) -> Option<Subscription> {
    let usable = |connection: &Option<Arc<OpenConnection>>| {
        connection.as_ref().is_some_and(|connection| connection.is_usable())
    };
    loop {
        let connection = connections.wait_for(usable).await.ok()?.clone()?;
        match subscribe_on(&connection, queue, prefetch).await {
            Ok((channel, deliveries)) => return Some(Subscription { connection, channel, deliveries }),
            Err(error) => connection.fail(&error),
        }
    }
}

async fn subscribe_on(
    connection: &OpenConnection,
    queue: &str,
    prefetch: u16,
) -> lapin::Result<(Channel, lapin::Consumer)> {
    let channel = connection.create_channel().await?;
    channel.basic_qos(prefetch, BasicQosOptions::default()).await?;
    let tag = "".into();
    let options = BasicConsumeOptions::default();
    let deliveries = channel.basic_consume(queue.into(), tag, options, FieldTable::default()).await?;
    Ok((channel, deliveries))
}

fn to_received_event(delivery: message::Delivery, channel: &Channel, bus: &Shared) -> ReceivedEvent {
    let consume = &bus.consume;
    let delivery_count = properties::delivery_count(&delivery.properties);
    let routing_key = delivery.routing_key.to_string();
    let event_name =
        delivery.properties.kind().as_ref().map_or_else(|| routing_key.clone(), ToString::to_string);
    let retry_delay = consume.retry.delay(delivery_count);

    ReceivedEvent {
        message_id: delivery.properties.message_id().as_ref().map(ToString::to_string),
        routing_key,
        event_name,
        redelivered: delivery.redelivered,
        delivery_count,
        death_reason: properties::death_reason(&delivery.properties),
        body: delivery.data.into(),
        settlement: Settlement::Rabbit(RabbitDelivery::new(
            delivery.acker,
            channel.clone(),
            retry_delay,
            consume.settle_timeout,
        )),
    }
}
