use std::path::Path;
use std::time::Duration;

use deskbell_backup::{NightlyBackups, SqliteFile};
use deskbell_domain::{Clock as _, SystemClock, Timestamp};
use deskbell_store::Store;
use deskbell_store::model::backup::NightlyStatus;

use crate::{Check, Doctor, Status, Subject};

/// One day, plus time for a retry.
const LATE_AFTER_HOURS: u64 = 26;
const FAILED_AFTER_HOURS: u64 = 48;

impl Doctor {
    /// Checks the age of the last nightly backup. `None` for a PostgreSQL database that Deskbell doesn't back up.
    pub async fn check_backup(&self, store: &Store) -> Option<Check> {
        let folder = self.backup.folder.as_deref();
        let turned_off = Check::ok(Subject::Backup, "nightly backups are turned off");
        // The backups are dated by the system clock.
        let now = SystemClock.now();

        let Some(file) = store.file() else {
            let folder = folder?;
            if self.backup.days == 0 {
                return Some(turned_off);
            }
            let advice = "Make sure that the backup service is running, with `deploy/up.sh`, and read \
                          `docker compose logs backup`. Without Compose, run `deskbell nightly-backups`.";
            return Some(evaluate(&store.nightly_status().await.ok()?, folder, advice, now));
        };

        let Some(nightly) = NightlyBackups::new(&SqliteFile::new(file), folder, self.backup.days.into())
        else {
            return Some(turned_off);
        };
        let advice = format!(
            "Backups run nightly while Deskbell is running. Make sure {} is writable and the disk has free space. \
             Check the server log for errors.",
            nightly.folder().display()
        );
        Some(evaluate(&nightly_status(&nightly), nightly.folder(), &advice, now))
    }
}

/// What the folder says about the newest backup.
pub fn nightly_status(backups: &NightlyBackups) -> NightlyStatus {
    backups.newest().map_or_default(|backup| NightlyStatus {
        created_at: Some(backup.created_at),
        is_incomplete: backup.is_incomplete(),
        error: None,
    })
}

pub(crate) fn describe_age(age: Duration) -> String {
    match age.as_secs() / 3_600 {
        0 => "less than an hour old".to_owned(),
        1 => "an hour old".to_owned(),
        hours @ ..48 => format!("{hours} hours old"),
        hours => format!("{} days old", hours / 24),
    }
}

pub(crate) fn status_for_age(age: Option<Duration>) -> Status {
    match age.map(|age| age.as_secs() / 3_600) {
        Some(..LATE_AFTER_HOURS) => Status::Ok,
        Some(FAILED_AFTER_HOURS..) => Status::Failed,
        _ => Status::Warning,
    }
}

fn evaluate(nightly: &NightlyStatus, folder: &Path, advice: &str, now: Timestamp) -> Check {
    let folder = folder.display();
    let age = nightly.created_at.map(|at| now.since(at));
    let status = status_for_age(age);

    if nightly.is_incomplete && status == Status::Ok {
        return Check::warning(
            Subject::Backup,
            "the last backup includes chats but is missing some attachments",
        )
        .with_remedy(format!("Free up space in {folder}. Deskbell will retry automatically."));
    }

    let title = match age {
        None => "no backups yet".to_owned(),
        Some(age) => format!("the last backup is {} (saved in {folder})", describe_age(age)),
    };
    let check = Check { status, ..Check::ok(Subject::Backup, title) };
    match &nightly.error {
        Some(error) => Check { status: status.max(Status::Warning), ..check }
            .with_remedy(format!("The last attempt failed: {error}. Deskbell will retry automatically.")),
        None if status == Status::Ok => check,
        None => check.with_remedy(advice),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn missed_nightly_backup_warns() {
        for (hours, status, expected) in [
            (Some(25), Status::Ok, "25 hours old"),
            (Some(26), Status::Warning, "26 hours old"),
            (Some(80), Status::Failed, "3 days old"),
            (None, Status::Warning, "no backup"),
        ] {
            let now = Timestamp::from_utc_day(20_000);
            let created_at = hours.map(|hours| now.minus(Duration::from_hours(hours)));
            let nightly = NightlyStatus { created_at, ..NightlyStatus::default() };
            let check = evaluate(&nightly, Path::new("backups"), "", now);
            assert!(check.status == status && check.title.contains(expected), "{check:?}");
        }
    }
}
