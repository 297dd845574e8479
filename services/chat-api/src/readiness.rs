//! Dependency checks for `/readyz`.

use deskbell_bus::Bus;
use deskbell_http::{Dependency, Probes};
use deskbell_store::Store;

use crate::openapi;

pub(crate) fn probes(store: &Store, bus: &Bus) -> Probes {
    let dependencies = vec![database(store.clone()), broker(bus.clone())];
    Probes::new("chat-api", dependencies, openapi::document)
}

fn database(store: Store) -> Dependency {
    let remedy = "fix the reported error, and check that the database at DATABASE_URL is running; until then messages are rejected";
    Dependency::new("database", remedy, move || {
        let store = store.clone();
        async move { store.ping().await.and_then(|()| store.check_writes()) }
    })
}

fn broker(bus: Bus) -> Dependency {
    let remedy = "check that RabbitMQ is running with enough memory and disk space, and that AMQP_URL is \
                  correct; messages are still accepted, and their events are queued in the outbox";
    Dependency::new("broker", remedy, move || std::future::ready(bus.health().check())).non_critical()
}
