//! Periodic checks: postponed notices, expired leases, ambiguous attempts, late notices, unreachable recipients.

use std::time::Duration;

use tokio_util::sync::CancellationToken;

use crate::engine::{Engine, StepError};

const INTERVAL: Duration = Duration::from_secs(1);
const REGISTER_INTERVAL: Duration = Duration::from_secs(10);

pub(crate) async fn run(engine: Engine, oldest_due_alarm: Duration, shutdown: CancellationToken) {
    while let Err(error) = engine.ensure_push_key().await.and(engine.register_sender().await) {
        tracing::error!(name: "retry", error = %error, "failed to register sender; retrying");
        if shutdown.run_until_cancelled(tokio::time::sleep(INTERVAL)).await.is_none() {
            return;
        }
    }
    let check = |check| run_periodically(&engine, check, &shutdown);
    // Separate loops: a slow provider must not delay the lease check.
    tokio::join!(
        check(Check::Postponed),
        check(Check::EmailServer),
        check(Check::Leases),
        check(Check::Ambiguous),
        check(Check::Unconfirmed),
        check(Check::Unreachable),
        check(Check::Lateness(oldest_due_alarm))
    );
}

/// For the email and push engines. The SMS engine runs all other checks on their behalf.
pub(crate) async fn run_reconciliation(engine: Engine, shutdown: CancellationToken) {
    run_periodically(&engine, Check::Ambiguous, &shutdown).await;
}

pub(crate) async fn run_for_calls(engine: Engine, shutdown: CancellationToken) {
    while let Err(error) = engine.register_call_capability().await {
        tracing::error!(name: "retry", error = %error, "failed to register calling number; retrying");
        if shutdown.run_until_cancelled(tokio::time::sleep(INTERVAL)).await.is_none() {
            return;
        }
    }
    tokio::join!(
        run_periodically(&engine, Check::Ambiguous, &shutdown),
        run_periodically(&engine, Check::Unconfirmed, &shutdown)
    );
}

#[derive(Clone, Copy)]
enum Check {
    EmailServer,
    Postponed,
    Leases,
    Ambiguous,
    Unconfirmed,
    Unreachable,
    Lateness(Duration),
}

async fn run_periodically(engine: &Engine, check: Check, shutdown: &CancellationToken) {
    let interval = if matches!(check, Check::EmailServer) { REGISTER_INTERVAL } else { INTERVAL };
    while shutdown.run_until_cancelled(tokio::time::sleep(interval)).await.is_some() {
        let result = match check {
            Check::EmailServer => engine.register_email_sender().await,
            Check::Postponed => engine.reschedule().await.map(|_| ()),
            Check::Leases => engine.expire_leases().await.map(|_| ()),
            Check::Ambiguous => engine.reconcile().await.map(|_| ()),
            Check::Unconfirmed => engine.poll_statuses().await.map(|_| ()),
            Check::Unreachable => engine.warn_about_unreachable().await.map(|_| ()),
            Check::Lateness(alarm) => record_metrics(engine, alarm).await,
        };
        if let Err(error) = result {
            tracing::error!(name: "retry", error = %error, "notification maintenance failed; retrying");
        }
    }
}

/// Publishes queue health, including whether the oldest due notice is late. `/readyz` and the admin panel
/// report it too.
async fn record_metrics(engine: &Engine, oldest_due_alarm: Duration) -> Result<(), StepError> {
    let now = engine.clock().now();
    let health = engine.store().notice_health(now).await?;
    let age = health.oldest_due_at.map(|due_at| now.since(due_at)).unwrap_or_default();
    metrics::gauge!("notices_oldest_due_seconds").set(age.as_secs_f64());
    let email_age = health.oldest_email_due_at.map(|due_at| now.since(due_at)).unwrap_or_default();
    metrics::gauge!("mails_oldest_due_seconds").set(email_age.as_secs_f64());
    metrics::gauge!("notices_late").set(if age > oldest_due_alarm { 1.0 } else { 0.0 });
    for (name, count) in [
        ("notices_unsettled", health.unsettled),
        ("notices_over_cap", health.over_cap),
        ("notices_unknown", health.unknown),
        ("recipients_unreachable", health.unreachable),
        ("dead_letters", health.dead_letters),
        ("outbox_unpublished", health.unpublished),
    ] {
        metrics::gauge!(name).set(f64::from(i32::try_from(count).unwrap_or(i32::MAX)));
    }
    metrics::gauge!("sms_circuit_open").set(if health.circuit_until.is_some() { 1.0 } else { 0.0 });
    metrics::gauge!("recipients_none_reachable").set(if health.is_nobody_reachable { 1.0 } else { 0.0 });
    Ok(())
}
