//! Dependency checks for `/readyz` and `/statusz`.

use std::sync::Arc;

use deskbell_http::{Dependency, Probes};

use crate::openapi;
use crate::state::AppState;

pub(crate) fn probes(state: &Arc<AppState>) -> Probes {
    let store = state.store.clone();
    let database = Dependency::new(
        "database",
        "fix the reported error, and check that the database at DATABASE_URL is running; after an update run `deskbell migrate`",
        move || {
            let store = store.clone();
            async move { store.check_schema().await.and_then(|()| store.check_writes()) }
        },
    );

    let bus = state.bus.clone();
    let broker = Dependency::new(
        "broker",
        "check that RabbitMQ is running with enough memory and disk space, and that AMQP_URL is correct; \
         events are queued in the meantime",
        move || std::future::ready(bus.health().check()),
    );

    let state = Arc::clone(state);
    let notifications =
        Dependency::new("notifications", "see Settings > Health in the admin panel", move || {
            let state = Arc::clone(&state);
            async move { check_notifications(&state).await }
        });

    Probes::new("admin-api", vec![database.clone(), broker.clone().non_critical()], openapi::document)
        .with_status(vec![database, broker, notifications])
}

async fn check_notifications(state: &AppState) -> anyhow::Result<()> {
    match state.find_outage().await {
        Some(outage) => anyhow::bail!(outage.check.title),
        None => Ok(()),
    }
}
