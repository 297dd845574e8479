//! Reads the Twilio numbers' settings and registration for the health conditions, which must not wait for Twilio.

use std::sync::Arc;
use std::sync::atomic::{AtomicU32, Ordering};
use std::time::Duration;

use deskbell_doctor::Status;
use deskbell_runtime::{Schedule, Tasks};

use crate::state::AppState;

/// A failure is rechecked on every run, whoever found it.
const RUNS_PER_CHECK: u32 = 10;
/// A failed text prompts a check, because only a cause that was seen can be seen to end.
const RECENT_FAILURE: Duration = Duration::from_mins(2);

struct Monitor {
    app: Arc<AppState>,
    runs: AtomicU32,
}

pub(super) fn start(tasks: &mut Tasks, app: &Arc<AppState>, interval: Duration) {
    let monitor = Arc::new(Monitor { app: Arc::clone(app), runs: AtomicU32::new(0) });
    let schedule = Schedule::every(interval).starting_now().interruptible();
    tasks.every("Twilio settings check", schedule, &monitor, refresh);
}

async fn refresh(Monitor { app, runs }: &Monitor) -> anyhow::Result<()> {
    let doctor = &app.site.doctor;
    let is_due = runs.fetch_add(1, Ordering::Relaxed).is_multiple_of(RUNS_PER_CHECK);
    let failure = app.store.notice_health(app.now()).await?.failure;
    let did_text_fail = failure.is_some_and(|failure| app.now().since(failure.at) < RECENT_FAILURE);
    if is_due || did_text_fail || doctor.did_twilio_check_fail() {
        doctor.check_numbers().await;
    }
    doctor.record_sender_status(&app.store, app.now()).await?;
    match doctor.last_number_checks().into_iter().find(|check| check.status == Status::Failed) {
        Some(check) => anyhow::bail!("{}. {}", check.title, check.remedy.unwrap_or_default()),
        None => Ok(()),
    }
}
