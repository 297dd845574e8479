//! `deskbell doctor`: checks the installation and suggests fixes.

use std::time::Duration;

use anyhow::bail;
use deskbell_backup::SqliteFile;
use deskbell_doctor::{
    Check, Doctor, Status, database_not_yet, no_broker, no_database, not_running, unusable_database,
};
use deskbell_domain::{Clock as _, SystemClock, Timestamp};
use deskbell_relay::{open_bus, open_store_unchecked};
use deskbell_runtime::Settings;
use deskbell_store::Store;
use tokio::time::{sleep, timeout};
use tokio_util::sync::CancellationToken;

use super::{healthcheck, say};

/// Kept short so that an unavailable database is reported quickly.
const DATABASE_TIMEOUT_MS: u64 = 5_000;
const STARTS_WITHIN: Duration = Duration::from_secs(3);
const ASK_EVERY: Duration = Duration::from_millis(100);

pub(super) async fn execute(settings: &Settings, shutdown: &CancellationToken) -> anyhow::Result<()> {
    let doctor = Doctor::new(settings);
    let store = open(settings, shutdown).await;
    let mut is_running = false;
    let mut checks = match &store {
        Ok(store) => {
            let now = store.time().await.unwrap_or_else(|_| SystemClock.now());
            let database = doctor.database(store, now).await;
            let services = services(&doctor, settings, store, now).await;
            is_running = services.as_ref().is_some_and(|check| check.status == Status::Ok);
            let others = [
                services,
                doctor.clock(store).await,
                doctor.backup(store, now),
                Some(doctor.files(store).await),
            ];
            std::iter::once(database).chain(others.into_iter().flatten()).collect()
        }
        Err(check) => vec![check.clone()],
    };
    checks.push(broker(&doctor, settings).await);
    checks.extend(doctor.settings());
    if is_running {
        checks.extend(doctor.try_addresses().await);
    }
    checks.extend(doctor.sms().await);
    if let Ok(store) = &store {
        checks.extend(doctor.calls(store).await);
    }
    checks.extend(doctor.mail().await);
    if let Ok(store) = &store {
        checks.push(doctor.alerts(store).await);
        checks.extend(deskbell_doctor::connections(store, SystemClock.now()).await.ok().flatten());
        checks.extend(doctor.content(store, SystemClock.now()).await);
    }
    for check in &checks {
        show(check)?;
    }
    match checks.iter().filter(|check| check.status == Status::Failed).count() {
        0 => Ok(()),
        bad => bail!("{bad} of these checks failed. Fix the items marked FAIL, then run this command again"),
    }
}

/// On failure, returns the database check to report.
async fn open(settings: &Settings, shutdown: &CancellationToken) -> Result<Store, Check> {
    let file = settings.database.file().map(SqliteFile::at);
    if let Some(file) = &file {
        if !file.exists() {
            return Err(database_not_yet(format!("no database at {} yet", file.path().display())));
        }
        file.check_before_opening()
            .and_then(|()| file.examine())
            .map_err(|error| unusable_database(format_args!("{error:#}")))?;
    }
    let mut impatient = settings.clone();
    impatient.process.startup_timeout_ms = DATABASE_TIMEOUT_MS.min(settings.process.startup_timeout_ms);
    let store = open_store_unchecked(&impatient, shutdown)
        .await
        .map_err(|error| no_database(format_args!("{error:#}")))?;
    if file.is_some() && store.migrations().await.is_ok_and(|migrations| !migrations.pending.is_empty()) {
        return Err(database_not_yet("migrations are pending"));
    }
    store.check_schema().await.map_err(unusable_database)?;
    Ok(store)
}

/// Heartbeats outlive their process, and doctor often runs right after a restart. With SQLite the process is
/// local, so probe it too.
async fn services(doctor: &Doctor, settings: &Settings, store: &Store, now: Timestamp) -> Option<Check> {
    let check = doctor.services(store, now).await?;
    if !settings.database.is_sqlite() || check.status != Status::Ok {
        return Some(check);
    }
    let comes_up = async {
        while healthcheck::execute(settings).await.is_err() {
            sleep(ASK_EVERY).await;
        }
    };
    Some(timeout(STARTS_WITHIN, comes_up).await.map_or_else(|_| not_running(), |()| check))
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
    let (name, title) = (check.label(), &check.title);
    match &check.remedy {
        Some(remedy) => say(format_args!("{mark}  {name}: {title}. {remedy}")),
        None => say(format_args!("{mark}  {name}: {title}")),
    }
}
