use std::time::Duration;

use deskbell_bus::{Event, PublishError};
use deskbell_domain::{Clock, EventId};
use deskbell_store::model::event::OutboxEvent;
use deskbell_store::{Store, decision_log};
use futures_util::stream::{FuturesUnordered, StreamExt as _};

use crate::{missing_queue, to_bus_event};

/// How soon a sweeper may retry a failed publish.
const RETRY_AFTER: Duration = Duration::from_secs(1);

/// Publishes a batch and returns how many events the broker confirmed. The rest stay in the outbox for the sweeper.
///
/// `publish` is [`Bus::publish`](deskbell_bus::Bus::publish), except in simulations.
pub async fn publish_batch<F, Fut>(
    store: &Store,
    clock: &dyn Clock,
    batch: Vec<OutboxEvent>,
    publish: F,
) -> usize
where
    F: Fn(Event) -> Fut,
    Fut: Future<Output = Result<(), PublishError>>,
{
    let mut results: FuturesUnordered<_> = batch
        .into_iter()
        .map(|event| {
            let id = event.id;
            let event = to_bus_event(event);
            let published = publish(event.clone());
            async move {
                let result = published.await;
                if result.is_ok() {
                    decision_log::event_published(&event.name, &event.body);
                }
                (id, result)
            }
        })
        .collect();

    let mut confirmed = Vec::new();
    let mut failed = Vec::new();
    while let Some((id, result)) = results.next().await {
        match result {
            Ok(()) => confirmed.push(id),
            Err(error) => failed.push((id, error)),
        }
    }

    record_results(store, clock, &confirmed, &failed).await;
    confirmed.len()
}

/// If the database fails here, the events are merely published twice.
async fn record_results(
    store: &Store,
    clock: &dyn Clock,
    confirmed: &[EventId],
    failed: &[(EventId, PublishError)],
) {
    metrics::counter!("outbox_published_total").increment(u64::try_from(confirmed.len()).unwrap_or(u64::MAX));
    if !confirmed.is_empty()
        && let Err(error) = store.mark_published(confirmed, clock.now()).await
    {
        tracing::warn!(
            error = %error,
            events = confirmed.len(),
            "failed to mark events as published; they will be republished"
        );
    }

    let Some((_, error)) = failed.first() else { return };
    metrics::counter!("outbox_publish_failed_total")
        .increment(u64::try_from(failed.len()).unwrap_or(u64::MAX));
    let message = "failed to publish events; they remain in the outbox";
    match error {
        // The bus has already logged this.
        PublishError::NotConnected | PublishError::Blocked | PublishError::ConnectionLost => {
            tracing::debug!(error = %error, events = failed.len(), message);
        }
        _ => tracing::warn!(error = %error, events = failed.len(), message),
    }

    if *error == PublishError::Unroutable {
        let _repeated_with_the_next_retry = missing_queue::report(store, clock).await;
    }

    let ids: Vec<EventId> = failed.iter().map(|(id, _)| *id).collect();
    if let Err(error) = store.release_outbox(&ids, clock.now().plus(RETRY_AFTER)).await {
        tracing::warn!(
            error = %error,
            "failed to release the lease on unpublished events; waiting for it to expire"
        );
    }
}
