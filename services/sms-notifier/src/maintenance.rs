//! Periodic checks: postponed notices, expired leases, ambiguous attempts, late notices, unreachable recipients.

use std::time::Duration;

use tokio_util::sync::CancellationToken;

use crate::engine::{Engine, StepError};

const INTERVAL: Duration = Duration::from_secs(1);
const ANNOUNCE_INTERVAL: Duration = Duration::from_secs(10);

pub(crate) async fn run(engine: Engine, oldest_due_alarm: Duration, shutdown: CancellationToken) {
    while let Err(error) = engine.ensure_push_key().await.and(engine.announce().await) {
        tracing::error!(name: "retry", error = %error, "failed to register sender; retrying");
        if shutdown.run_until_cancelled(tokio::time::sleep(INTERVAL)).await.is_none() {
            return;
        }
    }
    let watch = |watch| every(&engine, watch, &shutdown);
    // Separate loops: a slow provider must not delay the lease check.
    tokio::join!(
        watch(Watch::PutOff),
        watch(Watch::MailServer),
        watch(Watch::Leases),
        watch(Watch::Ambiguous),
        watch(Watch::Unconfirmed),
        watch(Watch::Unreachable),
        watch(Watch::Lateness(oldest_due_alarm))
    );
}

/// For the email and push engines. The SMS engine runs all other checks on their behalf.
pub(crate) async fn run_beside_texts(engine: Engine, shutdown: CancellationToken) {
    every(&engine, Watch::Ambiguous, &shutdown).await;
}

pub(crate) async fn run_for_calls(engine: Engine, shutdown: CancellationToken) {
    while let Err(error) = engine.announce_calling().await {
        tracing::error!(name: "retry", error = %error, "failed to register calling number; retrying");
        if shutdown.run_until_cancelled(tokio::time::sleep(INTERVAL)).await.is_none() {
            return;
        }
    }
    tokio::join!(every(&engine, Watch::Ambiguous, &shutdown), every(&engine, Watch::Unconfirmed, &shutdown));
}

#[derive(Clone, Copy)]
enum Watch {
    MailServer,
    PutOff,
    Leases,
    Ambiguous,
    Unconfirmed,
    Unreachable,
    Lateness(Duration),
}

async fn every(engine: &Engine, watch: Watch, shutdown: &CancellationToken) {
    let interval = if matches!(watch, Watch::MailServer) { ANNOUNCE_INTERVAL } else { INTERVAL };
    while shutdown.run_until_cancelled(tokio::time::sleep(interval)).await.is_some() {
        let result = match watch {
            Watch::MailServer => engine.announce_mail().await,
            Watch::PutOff => engine.reschedule().await.map(|_| ()),
            Watch::Leases => engine.expire().await.map(|_| ()),
            Watch::Ambiguous => engine.reconcile().await.map(|_| ()),
            Watch::Unconfirmed => engine.ask().await.map(|_| ()),
            Watch::Unreachable => engine.tell_of_unreachable().await.map(|_| ()),
            Watch::Lateness(alarm) => measure(engine, alarm).await,
        };
        if let Err(error) = result {
            tracing::error!(name: "retry", error = %error, "notification maintenance failed; retrying");
        }
    }
}

/// Publishes queue health, including whether the oldest due notice is late. `/readyz` and the admin panel
/// report it too.
async fn measure(engine: &Engine, oldest_due_alarm: Duration) -> Result<(), StepError> {
    let now = engine.clock().now();
    let health = engine.store().notice_health(now).await?;
    let age = health.oldest_due_at.map(|due_at| now.since(due_at)).unwrap_or_default();
    metrics::gauge!("notices_oldest_due_seconds").set(age.as_secs_f64());
    let mail_age = health.oldest_mail_due_at.map(|due_at| now.since(due_at)).unwrap_or_default();
    metrics::gauge!("mails_oldest_due_seconds").set(mail_age.as_secs_f64());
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
