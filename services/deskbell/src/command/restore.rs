mod from_bucket;

use std::path::{Path, PathBuf};

use anyhow::{Context as _, ensure};
use clap::Args;
use deskbell_backup::{FileCounts, Lock, RestoreOutcome, SqliteFile};
use deskbell_domain::{Clock as _, SystemClock};
use deskbell_runtime::Settings;
use tokio_util::sync::CancellationToken;

use super::print_line;

#[derive(Debug, Args)]
pub(super) struct RestoreArgs {
    /// A backup file, or s3://bucket for an off-site backup.
    file: PathBuf,
    /// List the bucket's backups without restoring one.
    #[arg(long)]
    list: bool,
    /// Which of the bucket's backups to restore. Defaults to the newest.
    #[arg(long, value_name = "ID")]
    backup: Option<String>,
    /// For PostgreSQL: restore the bucket's attachments, and save its database to this file for pg_restore.
    #[arg(long, value_name = "FILE")]
    download_to: Option<PathBuf>,
}

pub(super) async fn execute(
    args: RestoreArgs,
    settings: &Settings,
    shutdown: &CancellationToken,
) -> anyhow::Result<()> {
    if let Some(url) = args.file.to_str().filter(|url| url.starts_with("s3://")) {
        let restored = shutdown.run_until_cancelled(from_bucket::restore(url, &args, settings)).await;
        return restored.context(
            "the restore was interrupted, and the database wasn't changed. Run it again to continue",
        )?;
    }

    ensure!(
        !args.list && args.backup.is_none() && args.download_to.is_none(),
        "these options need a bucket, such as s3://my-backups"
    );

    let lock = live_file(settings)?.lock()?;
    let attachments = replace_database(settings, &lock, &args.file, &args.file.to_string_lossy())?;

    // The rest of an unfinished download is in the bucket, not in a folder.
    if attachments.missing > 0 && !args.file.exists() {
        print_line(format_args!("Missing attachments: {}.", attachments.missing))?;
    } else if attachments.missing > 0 {
        print_line(format_args!(
            "Missing attachments: {}. If you have the backup's attachments folder, move it to {} and \
             restore again.",
            attachments.missing,
            SqliteFile::new(&args.file).files_dir().display()
        ))?;
    }
    Ok(())
}

fn live_file(settings: &Settings) -> anyhow::Result<SqliteFile> {
    settings.database.file().map(SqliteFile::new).context(
        "with Docker Compose, run deploy/restore.sh. For another PostgreSQL server, use pg_restore. See \
         \"Restoring\" in deploy/postgres/README.md",
    )
}

fn replace_database(settings: &Settings, lock: &Lock, from: &Path, name: &str) -> anyhow::Result<FileCounts> {
    let now = jiff::Timestamp::from_microsecond(SystemClock.now().as_micros())?;
    let migrate = |path: &Path| Ok(deskbell_store::migrate_sqlite_file(path).map(drop)?);
    let RestoreOutcome { replaced, files, carried_over } =
        lock.restore(from, settings.file_folder().as_deref(), now, &migrate)?;
    let file = live_file(settings)?;
    let _may_not_exist = std::fs::remove_dir_all(from_bucket::download_folder(&file));

    print_line(format_args!("Restored {} from {name}. You can start Deskbell now.", file.path().display()))?;
    print_line("Everyone has to log in again, and links that were sent to your team have expired.")?;
    match carried_over {
        Ok(access_changes) => {
            print_line("Opt-outs, blocked numbers, and changes of access since the backup still apply.")?;
            access_changes.iter().try_for_each(|change| print_line(format_args!("- {change}")))?;
        }
        Err(error) => print_line(format_args!(
            "Warning: couldn't carry over changes made since the backup ({error:#}). Make any changes to users, \
             recipients, webhooks, API tokens, blocks, and opt-outs again. Deskbell will read texted opt-outs from \
             Twilio before it texts any customer."
        ))?,
    }

    if deskbell_doctor::Doctor::new(settings).is_dry_run() {
        print_line(
            "Backups don't include your Twilio and email accounts. Connect them in Settings > Twilio and email.",
        )?;
    }
    if let Some(previous) = replaced {
        print_line(format_args!(
            "The previous database was saved as {}. Once you've verified the restore, delete it and any \
             files or folders that start with that name.",
            previous.display()
        ))?;
    }
    Ok(files)
}
