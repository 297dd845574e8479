use std::path::Path;

use anyhow::{Context as _, ensure};
use deskbell_backup::{InUseError, Snapshot, SqliteFile};
use deskbell_runtime::Settings;
use deskbell_runtime::connections::FILE_NAME;
use deskbell_store::{CopiedTable, Store, StoreError, StoreOptions};
use tokio_util::sync::CancellationToken;

use super::{open_database, print_line};

const STILL_RUNNING: &str =
    "This was a trial run. Deskbell is still running on SQLite, so new data won't be in PostgreSQL.
To finish the move, stop Deskbell and run this command again.";

pub(super) async fn execute(
    settings: &Settings,
    url: String,
    shutdown: &CancellationToken,
) -> anyhow::Result<()> {
    ensure!(
        ["postgres://", "postgresql://"].iter().any(|scheme| url.starts_with(scheme)),
        "--to must be a URL such as postgres://user:password@host/database"
    );
    let file = open_database::existing_file(settings)?
        .context("DATABASE_URL already points to PostgreSQL; set it to the SQLite file you want to move")?;
    let lock = match file.lock() {
        Err(error) if error.is::<InUseError>() => None,
        lock => Some(lock?),
    };
    let source = deskbell_relay::open_store_unchecked(settings, shutdown).await?;
    let target = open_target(url).await.context("--to")?;
    for store in [&source, &target] {
        let is_known = store.migrations().await?.unknown.is_empty();
        ensure!(
            is_known,
            "a newer release has upgraded one of these databases; use that release to run this command"
        );
    }
    let upgraded = upgraded_copy(&source, &file).await.context("nothing was moved")?;
    let path = upgraded.as_ref().map_or(file.path(), Snapshot::path);
    let copied = shutdown.run_until_cancelled(target.replace_with(path)).await;
    let copied = copied.context("interrupted; nothing was moved")?.context("nothing was moved")?;
    print_line(format_args!("{:<20} {:>10} {:>10}", "Rows", "SQLite", "PostgreSQL"))?;
    for CopiedTable { name, in_sqlite, in_postgres } in copied.iter().filter(|table| table.in_sqlite > 0) {
        print_line(format_args!("{name:<20} {in_sqlite:>10} {in_postgres:>10}"))?;
    }

    if lock.is_none() {
        return print_line(format_args!("\n{STILL_RUNNING}"));
    }

    print_line("\nThe database was copied to PostgreSQL. Next steps:")?;
    for (number, step) in (1..).zip(next_steps(settings)) {
        print_line(format_args!("{number}. {step}"))?;
    }
    print_line("The SQLite file is unchanged. Delete it and its backups once you've verified the move.")
}

/// The saved accounts and the attachments stay beside the SQLite file, so their settings come before the first start.
fn next_steps(settings: &Settings) -> Vec<String> {
    let connections = &settings.connections;
    let saved_in = connections.file.as_deref().unwrap_or(Path::new(FILE_NAME)).display();
    let mut steps = Vec::new();

    if settings.twilio_connection().is_some() {
        steps.push(format!(
            "Set TWILIO_ACCOUNT_SID, TWILIO_AUTH_TOKEN, and TWILIO_PHONE_NUMBER, or no texts will be sent. \
             The values are in {saved_in}, which only works with SQLite."
        ));
    }
    for former in connections.saved.receive_only_numbers() {
        steps.push(format!(
            "Check Twilio's log for texts and calls to your former number {} while Deskbell is stopped, because they \
             won't be recovered. Later ones arrive only if it's in the same Twilio account.",
            former.phone_number
        ));
    }
    if connections.saved.email.is_some() && connections.email_set_by.is_none() {
        steps.push(format!(
            "Set MAIL_URL and MAIL_FROM, or no emails will be sent. The values are in {saved_in}."
        ));
    }
    if let Some(folder) = settings.file_folder() {
        steps.push(format!(
            "Attachments weren't moved. Keep their folder, back it up, and set DESKBELL__FILES__STORE={}",
            folder.display()
        ));
    }

    let always = [
        "Set DATABASE_URL to the --to URL and start Deskbell.",
        "Run `deskbell doctor`.",
        "Set up backups as in deploy/postgres/README.md. With PostgreSQL, the server doesn't make them by itself.",
        "After each upgrade, run `deskbell migrate` before starting Deskbell.",
    ];
    steps.extend(always.map(str::to_owned));
    steps
}

/// Migrates a temporary copy of an older release's file, which leaves the original usable as a backup.
async fn upgraded_copy(source: &Store, file: &SqliteFile) -> anyhow::Result<Option<Snapshot>> {
    let migrations = source.migrations().await?;
    ensure!(!migrations.is_empty, "{} contains no Deskbell data", file.path().display());
    if migrations.pending.is_empty() {
        return Ok(None);
    }
    let copy = file.snapshot_next_to(file)?;
    deskbell_store::migrate_sqlite_file(copy.path())?;
    Ok(Some(copy))
}

async fn open_target(url: String) -> anyhow::Result<Store> {
    let target = Store::open(&StoreOptions::new(url)).map_err(|error| match error {
        // The default message would wrongly blame DATABASE_URL.
        StoreError::BadUrl(detail) => anyhow::anyhow!(detail),
        other => other.into(),
    })?;
    target.ping().await?;
    target.migrate().await.context(
        "the target must be an empty database owned by the connecting user (createdb --encoding=UTF8 \
         --template=template0 --owner=USER NAME)",
    )?;
    Ok(target)
}
