//! Declares the topology, or verifies it if the broker user may not declare.

use lapin::options::{ExchangeDeclareOptions, QueueBindOptions, QueueDeclareOptions};
use lapin::types::{AMQPValue, FieldTable};
use lapin::{Channel, Connection, ErrorKind, ExchangeKind, Result};
use uuid::Uuid;

use super::topology::{
    Argument, BINDINGS, EVENTS_EXCHANGE, EXCHANGES, LIVE_EXCHANGE, LIVE_QUEUE_PREFIX, MAX_LIVE_HINTS, QUEUES,
};
use crate::Role;

// AMQP reply codes.
const ACCESS_REFUSED: u16 = 403;
const NOT_FOUND: u16 = 404;

pub(super) async fn ensure_topology(connection: &Connection, role: Role) -> Result<()> {
    match declare_all(&connection.create_channel().await?).await {
        // The access error closed the channel, so verifying needs a new one.
        Err(error) if has_code(&error, ACCESS_REFUSED) => {
            verify(&connection.create_channel().await?, role).await
        }
        result => result,
    }
}

/// The exchange isn't durable, so a restart of the broker deletes it. Fails if it's missing and this user may not
/// declare it.
pub(super) async fn open_live_channel(connection: &Connection) -> Result<Channel> {
    let declare = async |passive| {
        let channel = connection.create_channel().await?;
        let options = ExchangeDeclareOptions { passive, ..Default::default() };
        channel
            .exchange_declare(LIVE_EXCHANGE.into(), ExchangeKind::Fanout, options, FieldTable::default())
            .await?;
        Ok(channel)
    };
    match declare(false).await {
        Err(_) => declare(true).await,
        declared => declared,
    }
}

/// Declares this instance's own queue for hints and returns its name.
pub(super) async fn declare_live_queue(channel: &Channel, connection_name: &str) -> Result<String> {
    let name = format!("{LIVE_QUEUE_PREFIX}{connection_name}.{}", Uuid::new_v4());
    let options = QueueDeclareOptions { exclusive: true, auto_delete: true, ..Default::default() };
    let arguments = table(&[("x-max-length", Argument::Number(MAX_LIVE_HINTS))]);
    channel.queue_declare(name.as_str().into(), options, arguments).await?;
    bind(channel, &name, LIVE_EXCHANGE, "").await?;
    Ok(name)
}

async fn declare_all(channel: &Channel) -> Result<()> {
    for exchange in EXCHANGES.into_iter().filter(|exchange| exchange.name != LIVE_EXCHANGE) {
        let options = ExchangeDeclareOptions { durable: exchange.durable, ..Default::default() };
        channel.exchange_declare(exchange.name.into(), exchange.kind, options, FieldTable::default()).await?;
    }
    for queue in QUEUES {
        let options = QueueDeclareOptions { durable: true, ..Default::default() };
        channel.queue_declare(queue.name.into(), options, table(queue.arguments)).await?;
    }
    for binding in BINDINGS {
        bind(channel, binding.queue, binding.exchange, binding.routing_key).await?;
    }
    Ok(())
}

async fn verify(channel: &Channel, role: Role) -> Result<()> {
    let needs_exchange = |name| name == EVENTS_EXCHANGE && role != Role::LiveOnly;
    for exchange in EXCHANGES.into_iter().filter(|exchange| needs_exchange(exchange.name)) {
        let options = ExchangeDeclareOptions { passive: true, ..Default::default() };
        channel.exchange_declare(exchange.name.into(), exchange.kind, options, FieldTable::default()).await?;
    }
    for queue in QUEUES.into_iter().filter(|_| role == Role::Consumer) {
        let options = QueueDeclareOptions { passive: true, ..Default::default() };
        channel.queue_declare(queue.name.into(), options, FieldTable::default()).await?;
    }
    Ok(())
}

async fn bind(channel: &Channel, queue: &str, exchange: &str, routing_key: &str) -> Result<()> {
    let options = QueueBindOptions::default();
    channel
        .queue_bind(queue.into(), exchange.into(), routing_key.into(), options, FieldTable::default())
        .await
}

fn table(arguments: &[(&'static str, Argument)]) -> FieldTable {
    let mut table = FieldTable::default();
    for &(name, value) in arguments {
        let value = match value {
            Argument::Text(text) => AMQPValue::LongString(text.into()),
            Argument::Number(number) => AMQPValue::LongLongInt(number),
        };
        table.insert(name.into(), value);
    }
    table
}

pub(super) fn is_not_found(error: &lapin::Error) -> bool {
    has_code(error, NOT_FOUND)
}

fn has_code(error: &lapin::Error, code: u16) -> bool {
    matches!(error.kind(), ErrorKind::ProtocolError(error) if error.get_id() == code)
}
