//! Follows the Twilio numbers' settings and registration, and logs the first problem with them.

use std::sync::Arc;
use std::time::Duration;

use deskbell_doctor::{Doctor, Status, TwilioMonitor};
use deskbell_runtime::{Schedule, Tasks};

use crate::state::AppState;

pub(super) fn start(tasks: &mut Tasks, app: &AppState, interval: Duration) {
    let doctor = app.site.doctor.clone();
    let monitor = TwilioMonitor::new(doctor.clone(), app.store.clone(), Arc::clone(&app.clock));
    let schedule = Schedule::every(interval).starting_now().interruptible();
    tasks.every("Twilio settings check", schedule, &Arc::new((monitor, doctor)), refresh);
}

async fn refresh((monitor, doctor): &(TwilioMonitor, Doctor)) -> anyhow::Result<()> {
    monitor.refresh().await?;
    match doctor.last_number_checks().into_iter().find(|check| check.status == Status::Failed) {
        Some(check) => anyhow::bail!("{}. {}", check.title, check.remedy.unwrap_or_default()),
        None => Ok(()),
    }
}
