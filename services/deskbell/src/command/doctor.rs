//! `deskbell doctor`: checks the installation and suggests fixes.

use std::time::Duration;

use anyhow::{anyhow, bail};
use clap::Args;
use deskbell_backup::SqliteFile;
use deskbell_bus::Health;
use deskbell_doctor::{
    Check, Doctor, Status, database_pending, database_unreachable, not_running, unusable_database,
};
use deskbell_domain::{Clock as _, SystemClock, Timestamp};
use deskbell_relay::{open_bus, open_store_unchecked};
use deskbell_runtime::Settings;
use deskbell_store::Store;
use tokio::time::{sleep, timeout};
use tokio_util::sync::CancellationToken;

use super::{healthcheck, print_line};

/// Kept short so that an unavailable database is reported quickly.
const DATABASE_TIMEOUT_MS: u64 = 5_000;
const STARTUP_TIMEOUT: Duration = Duration::from_secs(3);
const POLL_INTERVAL: Duration = Duration::from_millis(100);

#[derive(Clone, Copy, Debug, Args)]
pub(super) struct DoctorArgs {
    /// First point your Twilio numbers' webhooks to Deskbell, if they're empty or still Twilio's demo.
    #[arg(long)]
    fix: bool,
}

pub(super) async fn execute(
    args: DoctorArgs,
    settings: &Settings,
    shutdown: &CancellationToken,
) -> anyhow::Result<()> {
    let doctor = Doctor::new(settings);
    let failed_fixes = if args.fix { fix_webhooks(&doctor).await? } else { 0 };

    let store = open_database(settings, shutdown).await;
    let mut is_running = false;
    let mut checks = match &store {
        Ok(store) => {
            let now = store.time().await.unwrap_or_else(|_| SystemClock.now());
            let database = doctor.check_database(store, now).await;
            let services = check_services(&doctor, settings, store, now).await;
            is_running = services.as_ref().is_some_and(|check| check.status == Status::Ok);
            let others = [
                services,
                doctor.check_clock(store).await,
                doctor.check_backup(store).await,
                doctor.check_offsite_backup(store).await,
                Some(doctor.check_files(store).await),
            ];
            std::iter::once(database).chain(others.into_iter().flatten()).collect()
        }
        Err(check) => vec![check.clone()],
    };

    checks.extend(doctor.probe_backup_bucket().await);
    checks.extend(doctor.check_disk());
    let broker = probe_broker(&doctor, settings).await;
    checks.push(doctor.check_broker(&broker));
    checks.extend(doctor.check_settings());
    if is_running {
        checks.extend(doctor.probe_public_urls().await);
        checks.extend(doctor.probe_upload_limit().await);
    }

    checks.extend(doctor.check_sms().await);
    if let Ok(store) = &store {
        // Brings the Health page up to date. If this database user may not, sms-notifier soon does.
        let _optional = doctor.save_twilio_report(store).await;
        checks.extend(doctor.check_calls(store).await);
    }
    checks.extend(doctor.check_email_server().await);

    if let Ok(store) = &store {
        checks.push(doctor.check_push(store).await);
        checks.extend(deskbell_doctor::check_integrations(store, SystemClock.now()).await.ok().flatten());
        let now = store.time().await.unwrap_or_else(|_| SystemClock.now());
        doctor.add_data_checks(&mut checks, store, broker, now).await;
    }

    for check in &checks {
        print_check(check)?;
    }

    let failures = checks.iter().filter(|check| check.status == Status::Failed).count() + failed_fixes;
    if failures > 0 {
        bail!("{failures} of these checks failed. Fix the items marked FAIL, then run this command again");
    }
    Ok(())
}

/// Prints each change and returns how many failed.
async fn fix_webhooks(doctor: &Doctor) -> anyhow::Result<usize> {
    let changes =
        doctor.fix_webhooks().await.map_err(|reason| anyhow!("can't set Twilio's webhooks: {reason}"))?;
    if changes.is_empty() {
        print_line(format_args!("No Twilio settings were changed."))?;
    }
    changes.iter().try_for_each(print_check)?;
    print_line(format_args!(""))?;
    Ok(changes.iter().filter(|change| change.status == Status::Failed).count())
}

/// On failure, returns the database check to report.
async fn open_database(settings: &Settings, shutdown: &CancellationToken) -> Result<Store, Check> {
    let file = settings.database.file().map(SqliteFile::new);
    if let Some(file) = &file {
        file.check_not_lost(settings.backup.folder.as_deref()).map_err(unusable_database)?;
        if !file.exists() {
            return Err(database_pending(format!("no database at {} yet", file.path().display())));
        }
        file.check_before_opening()
            .and_then(|()| file.check_integrity())
            .map_err(|error| unusable_database(format_args!("{error:#}")))?;
    }

    let mut short_timeout = settings.clone();
    short_timeout.process.startup_timeout_ms = DATABASE_TIMEOUT_MS.min(settings.process.startup_timeout_ms);
    let store = open_store_unchecked(&short_timeout, shutdown)
        .await
        .map_err(|error| database_unreachable(format_args!("{error:#}")))?;

    if let Some(file) = &file
        && store.migrations().await.is_ok_and(|migrations| !migrations.pending.is_empty())
    {
        return Err(try_migrations(file));
    }
    store.check_schema().await.map_err(unusable_database)?;
    Ok(store)
}

/// Migrations are pending both before the first start and after a failed one, so they're tried on a copy.
fn try_migrations(file: &SqliteFile) -> Check {
    let copy = match file.snapshot_next_to(file) {
        Ok(copy) => copy,
        Err(error) => {
            return unusable_database(format_args!(
                "migrations are pending, and couldn't be tested: {error:#}"
            ));
        }
    };

    match deskbell_store::migrate_sqlite_file(copy.path()) {
        Ok(_) => database_pending("migrations are pending"),
        Err(error) => unusable_database(format_args!("Deskbell can't start, because {error}")),
    }
}

/// Heartbeats outlive their process, and doctor often runs right after a restart. With SQLite the process is
/// local, so probe it too.
async fn check_services(
    doctor: &Doctor,
    settings: &Settings,
    store: &Store,
    now: Timestamp,
) -> Option<Check> {
    let check = doctor.check_services(store, now).await?;
    if !settings.database.is_sqlite() || check.status != Status::Ok {
        return Some(check);
    }
    let wait_until_healthy = async {
        while healthcheck::execute(settings).await.is_err() {
            sleep(POLL_INTERVAL).await;
        }
    };
    Some(timeout(STARTUP_TIMEOUT, wait_until_healthy).await.map_or_else(|_| not_running(), |()| check))
}

async fn probe_broker(doctor: &Doctor, settings: &Settings) -> Health {
    match open_bus(settings, "doctor", deskbell_bus::Role::LiveOnly) {
        Ok(bus) => {
            let health = doctor.probe_broker(&bus).await;
            bus.close().await;
            health
        }
        Err(error) => Health { connected: false, blocked: None, last_error: Some(format!("{error:#}")) },
    }
}

fn print_check(check: &Check) -> anyhow::Result<()> {
    let mark = match check.status {
        Status::Ok => "ok  ",
        Status::Warning => "note",
        Status::Failed => "FAIL",
    };
    let name = check.subject.label();
    let title = &check.title;
    match &check.remedy {
        Some(remedy) => print_line(format_args!("{mark}  {name}: {title}. {remedy}")),
        None => print_line(format_args!("{mark}  {name}: {title}")),
    }
}
