//! Dependency checks for `/readyz` and `/statusz`.

use std::sync::Arc;
use std::time::Duration;

use anyhow::ensure;
use deskbell_doctor::{is_sending_broken, services_silent_for};
use deskbell_http::{Dependency, Probes};

use crate::background::staff_reachability;
use crate::openapi;
use crate::state::AppState;

/// Longer than a restart takes.
const SERVICE_SILENCE_MAX: Duration = Duration::from_secs(60);
/// Longer than an interrupted text takes to be looked up and resent.
const OVERDUE_MAX: Duration = Duration::from_secs(5 * 60);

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

/// Fails if a new chat might not reach the team. Quiet hours, one bad number, and texts to customers don't count.
async fn check_notifications(state: &AppState) -> anyhow::Result<()> {
    let (store, now) = (&state.store, state.now());
    let silent = services_silent_for(SERVICE_SILENCE_MAX, &store.heartbeats().await?, now);
    ensure!(silent.is_empty(), "not running: {}", silent.join(", "));
    let overdue_at = now.minus(OVERDUE_MAX);
    ensure!(store.oldest_unrecorded(overdue_at).await?.is_none(), "sms-notifier isn't processing events");
    ensure!(!store.has_overdue_notice(overdue_at).await?, "a text or email is overdue");
    let (health, _) = staff_reachability::read_with_health(state).await?;
    if !health.is_dry_run {
        ensure!(health.over_cap == 0, "the daily limit was reached");
        ensure!(!is_sending_broken(&health), "texts are failing");
        ensure!(!health.is_nobody_reachable, "no recipient can be texted");
    }
    Ok(())
}
