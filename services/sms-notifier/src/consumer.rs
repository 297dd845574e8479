//! Consumes events. Each batch is recorded in one transaction, along with any attempts that can start
//! immediately, and is acknowledged after the commit.

use std::sync::Arc;
use std::time::Duration;

use deskbell_bus::topology::DELIVERY_LIMIT;
use deskbell_bus::{Bus, EventConsumer, ReceivedEvent};
use futures_util::FutureExt as _;
use futures_util::future::join_all;
use tokio::sync::Notify;
use tokio_util::sync::CancellationToken;

use crate::dispatcher::Lane;
use crate::engine::{ConsumedBatch, Engine, RawEvent, StepError};

const BATCH_MAX: usize = 64;
/// Retry delay after a database error; the events stay unacknowledged meanwhile.
const RETRY_DELAY: Duration = Duration::from_millis(500);
/// Maximum deliveries of an event, including those before it was dead-lettered (newer brokers keep counting).
/// Bounded because the event itself may be crashing the process.
const DELIVERY_COUNT_MAX: u32 = DELIVERY_LIMIT + 4;

/// Sends notices that are already due through `lane`, and signals `wake` if any remain. The events come from
/// [`Bus::publish`], which each service's relay calls.
pub(crate) async fn run(
    engine: Engine,
    bus: Bus,
    lane: Arc<Lane>,
    wake: Arc<Notify>,
    shutdown: CancellationToken,
) {
    let mut events = bus.events();
    while let Some(Some(first)) = shutdown.run_until_cancelled(events.next()).await {
        let mut slots = lane.slots_for_events().await;
        // Limit the batch to the free slots. If there are none, still record a full batch.
        let limit = if slots.num_permits() == 0 { BATCH_MAX } else { slots.num_permits().min(BATCH_MAX) };
        let batch = collect_batch(first, &mut events, limit);

        let consumed = loop {
            let error = match consume_batch(&engine, &batch, slots.num_permits()).await {
                Ok(consumed) => break consumed,
                Err(error) => error,
            };
            tracing::error!(
                name: "retry", error = %error, events = batch.len(),
                "failed to record events; retrying"
            );
            // Retry without leasing, so a failing lease neither blocks recording nor holds slots.
            slots = lane.no_slots();
            if shutdown.run_until_cancelled(tokio::time::sleep(RETRY_DELAY)).await.is_none() {
                return;
            }
        };

        lane.start(consumed.attempts, slots);
        if consumed.has_unleased {
            wake.notify_waiters();
        }
        acknowledge(batch).await;
    }
}

pub fn collect_batch(first: ReceivedEvent, events: &mut EventConsumer, limit: usize) -> Vec<ReceivedEvent> {
    let mut batch = vec![first];
    while batch.len() < limit {
        match events.next().now_or_never() {
            Some(Some(delivery)) => batch.push(delivery),
            _ => break,
        }
    }
    batch
}

/// Records a batch and leases up to `slots` due notices. Acknowledge only after this succeeds.
pub async fn consume_batch(
    engine: &Engine,
    batch: &[ReceivedEvent],
    slots: usize,
) -> Result<ConsumedBatch, StepError> {
    let events: Vec<RawEvent<'_>> =
        batch.iter().map(|delivery| RawEvent { name: &delivery.event_name, body: &delivery.body }).collect();
    engine.consume(&events, slots).await
}

pub async fn acknowledge(batch: Vec<ReceivedEvent>) {
    // If the session is gone the broker redelivers, and `consumed_events` deduplicates.
    let _ack_result = join_all(batch.into_iter().map(ReceivedEvent::ack)).await;
}

/// Retries events that the broker gave up on, since the cause may have passed. Those that still fail are stored
/// as dead letters for inspection and replay.
pub(crate) async fn run_dead_letters(
    engine: Engine,
    bus: Bus,
    wake: Arc<Notify>,
    shutdown: CancellationToken,
) {
    let mut dead_letters = bus.dead_letters();
    while let Some(Some(delivery)) = shutdown.run_until_cancelled(dead_letters.next()).await {
        while let Err(error) = consume_dead_letter(&engine, &delivery).await {
            tracing::error!(name: "retry", error = %error, "failed to consume dead letter; retrying");
            if shutdown.run_until_cancelled(tokio::time::sleep(RETRY_DELAY)).await.is_none() {
                return;
            }
        }

        let _ack_result = delivery.ack().await;
        wake.notify_waiters();
    }
}

/// Records the event, or else stores it as a dead letter. Acknowledge only after this succeeds.
pub async fn consume_dead_letter(engine: &Engine, delivery: &ReceivedEvent) -> Result<(), StepError> {
    let event = RawEvent { name: &delivery.event_name, body: &delivery.body };
    if delivery.delivery_count < DELIVERY_COUNT_MAX {
        match engine.consume(&[event], 0).await {
            Err(error) if !error.is_transient() => {
                tracing::warn!(error = %error, "failed to record event");
            }
            recorded => return recorded.map(drop),
        }
    }
    let reason = delivery.death_reason.as_deref().unwrap_or("rejected");
    engine.dead_letter(&event, &format!("the broker stopped trying to deliver this event ({reason})")).await
}
