//! Every way to load a backup that the current release hasn't migrated.

use std::fs;
use std::path::Path;

use deskbell_e2e::{Database, Deployment, Mode, Setup};
use deskbell_testkit::postgres_roles::apply_roles;
use deskbell_testkit::{postgres_program, shared_servers};
use diesel::connection::SimpleConnection as _;
use diesel::{Connection as _, SqliteConnection};
use serde_json::{Value, json};

use super::{read_tables, unpack};

const SQL_FOLDER: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../deploy/postgres");

/// A stopped deployment whose database is the release's SQLite file.
async fn install_sqlite(release: &Path) -> Deployment {
    let deskbell = Deployment::prepare(Mode::Embedded, Setup::standard()).await;
    fs::copy(release.join("deskbell.sqlite"), deskbell.folder().join("deskbell.sqlite")).unwrap();
    deskbell
}

async fn migrations(database: &Database) -> Vec<Value> {
    database.rows("'version', version", "FROM __diesel_schema_migrations ORDER BY version").await
}

pub(super) async fn sqlite_backup_restores_to_sqlite(release: &Path) {
    let deskbell = install_sqlite(release).await;
    let stored = read_tables(&deskbell.database()).await;
    deskbell.run(&["migrate"]).unwrap();

    let report = deskbell.run(&["restore", release.join("deskbell.sqlite").to_str().unwrap()]).unwrap();

    assert!(report.contains("since the backup still apply"), "{report}");
    assert_eq!(read_tables(&deskbell.database()).await, stored);
}

/// The steps of `deploy/restore.sh BACKUP.sqlite`.
pub(super) async fn sqlite_backup_restores_to_postgres(release: &Path) {
    let deskbell = install_sqlite(release).await;
    let stored = read_tables(&deskbell.database()).await;
    let applied = migrations(&deskbell.database()).await;
    let target = shared_servers::database();

    deskbell.run(&["move", "--to", target.url()]).unwrap();
    target.execute_file(&Path::new(SQL_FOLDER).join("restored.sql")).unwrap();

    assert_eq!(read_tables(&Database::from_url(target.url())).await, stored);
    assert_eq!(migrations(&deskbell.database()).await, applied, "the backup isn't migrated");
    for file in fs::read_dir(deskbell.folder()).unwrap() {
        let name = file.unwrap().file_name();
        assert!(!name.to_str().unwrap().contains("unfinished"), "{name:?} was left behind");
    }
}

/// The steps of `deploy/restore.sh BACKUP_FOLDER`.
pub(super) async fn postgres_dump_restores(release: &Path) {
    let mut deskbell = Deployment::prepare(Mode::Embedded, Setup::standard()).await;
    let replaced = shared_servers::database();
    deskbell.use_database(replaced.url());
    deskbell.run(&["migrate"]).unwrap();
    replaced.execute("INSERT INTO blocked_numbers VALUES ('+14155550123', now())").unwrap();

    let restored = shared_servers::database();
    restored.execute_file(&unpack(release, "postgres.sql")).unwrap();
    deskbell.use_database(restored.url());
    let stored = read_tables(&deskbell.database()).await;
    deskbell.run(&["migrate"]).unwrap();
    restored.execute_file(&Path::new(SQL_FOLDER).join("restored.sql")).unwrap();
    let carry_over = postgres_program("psql")
        .unwrap()
        .args(["--no-psqlrc", "--dbname", replaced.url()])
        .arg(format!("--set=restored={}", restored.url()))
        .arg(format!("--file={SQL_FOLDER}/carry-over.sql"))
        .output()
        .unwrap();
    assert!(carry_over.status.success(), "{carry_over:?}");
    apply_roles(restored.url());

    assert_eq!(read_tables(&deskbell.database()).await, stored);
    let blocked: Vec<Value> = deskbell.database().rows("'phone', phone", "FROM blocked_numbers").await;
    assert!(blocked.contains(&json!({ "phone": "+14155550123" })), "{blocked:?}");
}

/// Migrating such a file would give it empty tables, and a restore would replace the live data with them.
#[tokio::test]
async fn another_programs_database_is_not_moved() {
    let deskbell = Deployment::prepare(Mode::Embedded, Setup::standard()).await;
    let file = deskbell.folder().join("deskbell.sqlite");
    let mut other = SqliteConnection::establish(file.to_str().unwrap()).unwrap();
    other.batch_execute("CREATE TABLE invoices (id INTEGER)").unwrap();

    let error = deskbell.run(&["move", "--to", shared_servers::database().url()]).unwrap_err();

    assert!(error.contains("contains no Deskbell data"), "{error}");
}
