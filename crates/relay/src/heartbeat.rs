use std::sync::Arc;
use std::time::Duration;

use anyhow::Context as _;
use deskbell_domain::Clock;
use deskbell_runtime::{Schedule, Tasks};
use deskbell_store::Store;

/// Bounds how stale `/readyz` can be.
const INTERVAL: Duration = Duration::from_secs(8);
/// Shorter, so that the service is ready again soon after a failure.
const RETRY_INTERVAL: Duration = Duration::from_secs(1);

/// Periodically records that the service is running, which also checks that the database accepts writes.
pub fn start_heartbeat(tasks: &mut Tasks, store: &Store, clock: &Arc<dyn Clock>, service: &'static str) {
    let schedule = Schedule::every(INTERVAL).starting_now().retry_after(RETRY_INTERVAL);
    let context = Arc::new(Heartbeat { store: store.clone(), clock: Arc::clone(clock), service });
    tasks.every(&format!("{service} heartbeat"), schedule, &context, beat);
}

struct Heartbeat {
    store: Store,
    clock: Arc<dyn Clock>,
    service: &'static str,
}

async fn beat(Heartbeat { store, clock, service }: &Heartbeat) -> anyhow::Result<()> {
    match store.heartbeat(service, clock.now()).await {
        Err(error) if error.is_transaction_pooling() => Err(error.into()),
        result => result.context(
            "couldn't write to the database; check that it's running and has free disk space, and that \
             DATABASE_URL points to a writable server",
        ),
    }
}
