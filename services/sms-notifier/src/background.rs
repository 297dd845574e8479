//! The notifier's periodic jobs. Each has its own task, so a slow provider can't delay the lease check.

use std::sync::Arc;
use std::time::Duration;

use deskbell_doctor::TwilioMonitor;
use deskbell_domain::delivery::Channel;
use deskbell_live::WorkHints;
use deskbell_live::hint::Work;
use deskbell_runtime::{Schedule, Tasks};
use tokio::sync::Mutex;

use crate::engine::{Engine, OutageWatch, StepError};
use crate::mms::MmsFetcher;
use crate::providers::NativePush;

/// Includes passing a failed emergency text to the next person.
const RESCHEDULING: Schedule = Schedule::every(Duration::from_secs(1));
/// For following up on requests that went wrong or have no final status, which is rare and already takes a while.
const FOLLOW_UP: Schedule = Schedule::every(Duration::from_secs(2));

/// About as often as Prometheus scrapes.
const METRICS: Schedule = Schedule::every(Duration::from_secs(15)).starting_now();

pub(crate) fn start(tasks: &mut Tasks, engine: &Engine, oldest_due_alarm: Duration) {
    let channel = engine.channel();
    let engine = &Arc::new(engine.clone());
    tasks.every(&format!("{channel} reconciliation"), FOLLOW_UP, engine, Engine::reconcile);
    if channel.has_status_lookup() {
        tasks.every(&format!("{channel} status polling"), FOLLOW_UP, engine, Engine::poll_statuses);
    }
    if channel == Channel::Voice {
        tasks.every("call registration", Schedule::ONCE, engine, Engine::register_call_capability);
    }

    // These jobs cover all channels, so only one engine runs them.
    if channel == Channel::Sms {
        let renewal = Schedule::every(Duration::from_secs(10)).retry_after(Duration::from_secs(1));
        tasks.every("push key creation", Schedule::ONCE, engine, Engine::ensure_push_key);
        tasks.every("sender registration", Schedule::ONCE, engine, Engine::register_sender);
        tasks.every("email registration", renewal, engine, Engine::register_email_sender);
        tasks.every("credential registration", renewal.starting_now(), engine, Engine::register_credentials);
        tasks.every("rescheduling", RESCHEDULING, engine, Engine::reschedule);
        tasks.every("lease expiry", FOLLOW_UP, engine, Engine::expire_leases);
        tasks.every("unreachable recipients", FOLLOW_UP, engine, Engine::warn_about_unreachable);
        let with_alarm = Arc::new(QueueMonitor { engine: Arc::clone(engine), oldest_due_alarm });
        tasks.every("notification metrics", METRICS, &with_alarm, record_metrics);
    }
}

/// The jobs that belong to no engine.
pub(crate) fn start_provider_jobs(
    tasks: &mut Tasks,
    work: &WorkHints,
    mms: Option<MmsFetcher>,
    native_push: Option<Arc<NativePush>>,
) {
    if let Some(mms) = mms {
        let schedule = Schedule::POLL.interruptible();
        let text_arrives = work.wakeup_for(Work::IncomingText);
        tasks.every_or_when("MMS downloads", schedule, text_arrives, &Arc::new(mms), MmsFetcher::fetch_due);
    }
    if let Some(push) = native_push {
        let schedule = Schedule::every(Duration::from_secs(5)).retry_after(Duration::from_secs(60));
        tasks.every("push receipts", schedule.interruptible(), &push, NativePush::check_receipts);
    }
}

pub(crate) fn start_twilio_monitor(tasks: &mut Tasks, monitor: TwilioMonitor, interval: Duration) {
    let schedule = Schedule::every(interval).starting_now().interruptible();
    tasks.every("Twilio report", schedule, &Arc::new(monitor), TwilioMonitor::check_and_save);
}

pub(crate) fn start_outage_watch(tasks: &mut Tasks, engine: &Engine, interval: Duration) {
    let schedule = Schedule::every(interval).starting_now().interruptible();
    let watch = Arc::new((engine.clone(), Mutex::default()));
    tasks.every("database outage check", schedule, &watch, check_for_outage);

    // Another replica may store the owner's answer, so the log can't wait for the next check.
    tasks.every("outage text log", RESCHEDULING, &Arc::new(engine.clone()), Engine::record_outage_texts);
}

async fn check_for_outage((engine, watch): &(Engine, Mutex<OutageWatch>)) -> Result<(), StepError> {
    engine.check_for_outage(&mut *watch.lock().await).await
}

struct QueueMonitor {
    engine: Arc<Engine>,
    oldest_due_alarm: Duration,
}

/// Publishes queue health, including whether the oldest due notice is late. `/readyz` and the admin panel
/// report it too.
async fn record_metrics(QueueMonitor { engine, oldest_due_alarm }: &QueueMonitor) -> Result<(), StepError> {
    let now = engine.clock().now();
    let health = engine.store().notice_health(now).await?;

    let age = health.oldest_due_at.map_or_default(|due_at| now.since(due_at));
    metrics::gauge!("notices_oldest_due_seconds").set(age.as_secs_f64());
    let email_age = health.oldest_email_due_at.map_or_default(|due_at| now.since(due_at));
    metrics::gauge!("mails_oldest_due_seconds").set(email_age.as_secs_f64());
    metrics::gauge!("notices_late").set(if age > *oldest_due_alarm { 1.0 } else { 0.0 });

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
