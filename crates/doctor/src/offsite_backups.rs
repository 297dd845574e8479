use std::time::Duration;

use deskbell_domain::{Clock as _, SystemClock, Timestamp};
use deskbell_offsite::OffsiteBackups;
use deskbell_store::Store;
use deskbell_store::model::backup::OffsiteStatus;

use crate::backups::{describe_age, status_for_age};
use crate::{Check, Doctor, Status, Subject};

const PROBE_TIMEOUT: Duration = Duration::from_secs(15);
const GUIDE: &str = "See \"Off-site backups\" in docs/backup-and-restore.md.";

impl Doctor {
    /// Reports the age of the last upload, without contacting the bucket. `None` if the database can't be read.
    pub async fn check_offsite_backup(&self, store: &Store) -> Option<Check> {
        if self.backup.declines_offsite() {
            return Some(Check::ok(Subject::OffsiteBackup, "off-site backups are turned off"));
        }
        Some(evaluate(&store.offsite_status().await.ok()?, SystemClock.now()))
    }

    /// `None` if this process has no bucket for backups.
    pub async fn probe_backup_bucket(&self) -> Option<Check> {
        let bucket = self.backup.bucket()?;
        let name = bucket.name.clone();
        let probe =
            async { tokio::time::timeout(PROBE_TIMEOUT, OffsiteBackups::open(bucket)?.probe()).await? };
        Some(match probe.await {
            Ok(()) => Check::ok(Subject::OffsiteBackup, format!("the bucket {name} accepts backups")),
            Err(error) => Check::failed(Subject::OffsiteBackup, format!("the bucket {name} failed a test ({error:#})")).with_remedy(
                "Check the DESKBELL__BACKUP__ settings. The bucket must exist, and the key must be allowed to \
                 list, read, write, and delete.",
            ),
        })
    }
}

fn evaluate(status: &OffsiteStatus, now: Timestamp) -> Check {
    let age = status.uploaded_at.map(|at| now.since(at));
    let title = match age {
        Some(age) => format!("the last off-site backup is {}", describe_age(age)),
        None => "there is no off-site backup, so losing this server would lose every chat".to_owned(),
    };
    let check = Check { status: status_for_age(age), ..Check::ok(Subject::OffsiteBackup, title) };

    if let Some(error) = &status.error {
        let status = if age.is_some() { check.status.max(Status::Warning) } else { Status::Failed };
        return Check { status, ..check }.with_remedy(format!(
            "The last attempt failed: {error}. The next successful upload clears this. {GUIDE}"
        ));
    }

    if let Some(skipped) = &status.first_skipped
        && check.status == Status::Ok
    {
        return Check::warning(
            Subject::OffsiteBackup,
            format!("{}, but some files couldn't be read", check.title),
        )
        .with_remedy(format!(
            "The first was {skipped}. Check its permissions, and that the bucket doesn't archive old files."
        ));
    }
    match check.status {
        Status::Ok if status.other_folders.is_empty() => check,
        Status::Ok => check.with_remedy(format!(
            "The bucket also has backups of earlier databases. Delete these folders once you no longer need them: {}.",
            status.other_folders.join(", ")
        )),
        _ if age.is_none() => check.with_remedy(format!("Send nightly backups to an S3 bucket. {GUIDE}")),
        _ => check.with_remedy(format!("Check the DESKBELL__BACKUP__ settings and, with PostgreSQL, the backup service. {GUIDE}")),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn fails_after_two_days_or_if_no_upload_ever_worked() {
        let now = Timestamp::from_utc_day(20_000);
        let status = |hours: Option<u64>, error: Option<&str>| {
            let uploaded_at = hours.map(|hours| now.minus(Duration::from_hours(hours)));
            let error = error.map(str::to_owned);
            evaluate(&OffsiteStatus { uploaded_at, error, ..OffsiteStatus::default() }, now).status
        };
        assert_eq!(status(None, None), Status::Warning);
        assert_eq!(status(None, Some("403")), Status::Failed);
        assert_eq!(status(Some(25), None), Status::Ok);
        assert_eq!(status(Some(25), Some("503")), Status::Warning);
        assert_eq!(status(Some(48), None), Status::Failed);
    }
}
