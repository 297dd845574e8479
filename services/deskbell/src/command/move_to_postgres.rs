use anyhow::{Context as _, ensure};
use deskbell_backup::InUse;
use deskbell_runtime::Settings;
use deskbell_store::{CopiedTable, Store, StoreError, StoreOptions};
use tokio_util::sync::CancellationToken;

use super::{database, say};

const STILL_RUNNING: &str =
    "That was a trial: Deskbell still runs on SQLite, and PostgreSQL lacks what is written from now on.
Stop Deskbell, and run this command again.";
const NEXT: &str = "Everything is in PostgreSQL. Next:
1. Set DATABASE_URL to the address that you gave here, and start Deskbell. One process needs nothing else.
2. Back it up with pg_dump: the nightly backups are for SQLite only.
3. After each upgrade, run `deskbell migrate` before the start.
The SQLite file is unchanged. Delete it and its backups when all is well.";

pub(super) async fn execute(
    settings: &Settings,
    url: String,
    shutdown: &CancellationToken,
) -> anyhow::Result<()> {
    ensure!(
        ["postgres://", "postgresql://"].iter().any(|scheme| url.starts_with(scheme)),
        "--to takes postgres://user:password@host/database"
    );
    let file = database::existing_file(settings)?
        .context("DATABASE_URL names PostgreSQL already: it has to name the SQLite file that is moved")?;
    let lock = match file.lock() {
        Err(error) if error.is::<InUse>() => None,
        lock => Some(lock?),
    };
    let source = deskbell_relay::open_store(settings, shutdown).await?;
    let target = open_target(url).await.context("--to")?;
    for store in [&source, &target] {
        let is_known = store.migrations().await?.unknown.is_empty();
        ensure!(is_known, "a newer release has worked on one of the two databases: move with that release");
    }
    let copied = shutdown.run_until_cancelled(target.replace_with(file.path())).await;
    let copied = copied.context("stopped, and nothing was moved")?.context("nothing was moved")?;
    say(format_args!("{:<20} {:>10} {:>10}", "Rows", "SQLite", "PostgreSQL"))?;
    for CopiedTable { name, in_sqlite, in_postgres } in copied.iter().filter(|table| table.in_sqlite > 0) {
        say(format_args!("{name:<20} {in_sqlite:>10} {in_postgres:>10}"))?;
    }
    if lock.is_none() {
        return say(format_args!("\n{STILL_RUNNING}"));
    }
    say(format_args!("\n{NEXT}"))?;
    settings.file_folder().map_or(Ok(()), |folder| {
        say(format_args!(
            "Photos and files stay in their folder. Keep it, back it up, and set DESKBELL__FILES__STORE={}",
            folder.display()
        ))
    })
}

async fn open_target(url: String) -> anyhow::Result<Store> {
    let target = Store::open(&StoreOptions::new(url)).map_err(|error| match error {
        // Its own words would blame DATABASE_URL.
        StoreError::BadUrl(detail) => anyhow::anyhow!(detail),
        other => other.into(),
    })?;
    target.ping().await?;
    target.migrate().await.context(
        "it has to be an empty database that its user owns (createdb --encoding=UTF8 --template=template0 --owner=USER NAME)",
    )?;
    Ok(target)
}
