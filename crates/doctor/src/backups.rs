use std::time::{Duration, UNIX_EPOCH};

use deskbell_backup::{NightlyBackups, SqliteFile};
use deskbell_domain::Timestamp;
use deskbell_runtime::settings::BackupSettings;

use crate::{Check, Status, Subject};

/// One day, plus time for a retry.
const LATE_AFTER_HOURS: u64 = 26;
const FAILED_AFTER_HOURS: u64 = 48;

pub(crate) fn check(database: &SqliteFile, settings: &BackupSettings, now: Timestamp) -> Check {
    let Some(nightly) = NightlyBackups::new(database, settings.folder.as_deref(), settings.days.into())
    else {
        return Check::ok(Subject::Backup, "nightly backups are turned off");
    };

    if nightly.newest().is_some_and(|backup| backup.is_incomplete()) {
        let remedy =
            format!("Free up space in {}. Deskbell will retry automatically.", nightly.folder().display());
        return Check::warning(
            Subject::Backup,
            "the last backup includes chats but is missing some attachments",
        )
        .with_remedy(remedy);
    }

    let age = nightly.newest().map(|backup| {
        let created_at = backup.created_at.duration_since(UNIX_EPOCH).unwrap_or_default();
        now.since(Timestamp::from_micros(0).plus(created_at))
    });
    check_age(age, &nightly.folder().display().to_string())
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

fn check_age(age: Option<Duration>, folder: &str) -> Check {
    let title = match age {
        None => "no backups yet".to_owned(),
        Some(age) => format!("the last backup is {} (saved in {folder})", describe_age(age)),
    };
    let status = status_for_age(age);
    if status == Status::Ok {
        return Check::ok(Subject::Backup, title);
    }
    Check { status, ..Check::ok(Subject::Backup, title) }.with_remedy(format!(
        "Backups run nightly while Deskbell is running. Make sure {folder} is writable and the disk has \
         free space. Check the server log for errors."
    ))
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
            let check = check_age(hours.map(Duration::from_hours), "backups");
            assert!(check.status == status && check.title.contains(expected), "{check:?}");
        }
    }
}
