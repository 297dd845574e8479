//! `deskbell doctor`: checks what an installation needs and says how to fix what is missing.

use anyhow::bail;
use deskbell_doctor::{Check, Doctor, Status, no_broker, no_database};
use deskbell_domain::{Clock as _, SystemClock};
use deskbell_relay::{open_bus, open_store};
use deskbell_runtime::Settings;
use tokio_util::sync::CancellationToken;

use super::say;

/// Short, so that an unavailable database is reported and not waited for.
const DATABASE_TIMEOUT_MS: u64 = 5_000;

pub(super) async fn execute(settings: &Settings, shutdown: &CancellationToken) -> anyhow::Result<()> {
    let doctor = Doctor::new(settings);
    let mut impatient = settings.clone();
    impatient.process.startup_timeout_ms = DATABASE_TIMEOUT_MS.min(settings.process.startup_timeout_ms);
    let store = open_store(&impatient, shutdown).await;
    let mut checks = match &store {
        Ok(store) => {
            let now = store.time().await.unwrap_or_else(|_| SystemClock.now());
            let database = doctor.database(store, now).await;
            let others = [doctor.services(store, now).await, doctor.clock(store).await];
            std::iter::once(database).chain(others.into_iter().flatten()).collect()
        }
        Err(error) => vec![no_database(format_args!("{error:#}"))],
    };
    checks.push(broker(&doctor, settings).await);
    checks.extend(doctor.settings());
    checks.extend(doctor.sms().await);
    checks.extend(doctor.mail().await);
    if let Ok(store) = &store {
        checks.extend(doctor.content(store, SystemClock.now()).await);
    }
    for check in &checks {
        show(check)?;
    }
    match checks.iter().filter(|check| check.status == Status::Failed).count() {
        0 => Ok(()),
        bad => bail!("{bad} of these must be mended before Deskbell can do its job"),
    }
}

async fn broker(doctor: &Doctor, settings: &Settings) -> Check {
    match open_bus(settings, "doctor", deskbell_bus::Role::LiveOnly) {
        Ok(bus) => {
            let check = doctor.broker(&bus).await;
            bus.close().await;
            check
        }
        Err(error) => no_broker(format_args!("{error:#}")),
    }
}

fn show(check: &Check) -> anyhow::Result<()> {
    let mark = match check.status {
        Status::Ok => "ok  ",
        Status::Warning => "note",
        Status::Failed => "FAIL",
    };
    let Check { name, title, .. } = check;
    match &check.remedy {
        Some(remedy) => say(format_args!("{mark}  {name}: {title}. {remedy}")),
        None => say(format_args!("{mark}  {name}: {title}")),
    }
}
