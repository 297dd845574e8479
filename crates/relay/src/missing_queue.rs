//! Tells Health that the broker's queue is missing, which admin-api can't see for itself. The consumer notices as soon
//! as the queue is deleted. Only a publisher notices a deleted binding.

use std::sync::Arc;
use std::time::Duration;

use deskbell_bus::Bus;
use deskbell_domain::Clock;
use deskbell_runtime::{Schedule, Tasks};
use deskbell_store::model::marker::Marker;
use deskbell_store::{Store, StoreResult};

const SCHEDULE: Schedule = Schedule::every(Duration::from_secs(5));

struct Watch {
    store: Store,
    bus: Bus,
    clock: Arc<dyn Clock>,
}

/// For the consumer.
pub fn watch_queue(tasks: &mut Tasks, store: &Store, bus: &Bus, clock: &Arc<dyn Clock>) {
    let watch = Watch { store: store.clone(), bus: bus.clone(), clock: Arc::clone(clock) };
    tasks.every("queue check", SCHEDULE, &Arc::new(watch), check);
}

async fn check(Watch { store, bus, clock }: &Watch) -> StoreResult<()> {
    if bus.health().is_topology_missing() { report(store, &**clock).await } else { Ok(()) }
}

pub(crate) async fn report(store: &Store, clock: &dyn Clock) -> StoreResult<()> {
    store.set_marker(Marker::QueueMissing, Some(clock.now())).await
}
