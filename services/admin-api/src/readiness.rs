//! Dependency checks for `/readyz`.

use deskbell_bus::Bus;
use deskbell_http::{Dependency, Probes};
use deskbell_store::Store;

use crate::openapi;

pub(crate) fn probes(store: &Store, bus: &Bus) -> Probes {
    let store = store.clone();
    let database = Dependency::new(
        "database",
        "fix the reported error, and check that the database at DATABASE_URL is running; after an update run `deskbell migrate`",
        move || {
            let store = store.clone();
            async move { store.check_schema().await.and_then(|()| store.check_writes()) }
        },
    );
    let bus = bus.clone();
    let broker = Dependency::new(
        "broker",
        "check that RabbitMQ is running with enough memory and disk space, and that AMQP_URL is correct; \
         events are queued in the meantime",
        move || {
            let health = bus.health();
            async move {
                match (health.connected, health.blocked, health.last_error) {
                    (true, None, _) => Ok(()),
                    (true, Some(reason), _) => Err(format!("not accepting messages: {reason}")),
                    (false, _, error) => Err(error.unwrap_or_else(|| "not connected yet".to_owned())),
                }
            }
        },
    )
    .non_critical();
    Probes::new("admin-api", vec![database, broker], &openapi::document())
}
