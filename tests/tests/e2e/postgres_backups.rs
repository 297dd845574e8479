//! Nightly dumps outlive the database that they were made from.

use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::time::UNIX_EPOCH;

use deskbell_e2e::{Deployment, EVENTUALLY, Mode, Setup};
use deskbell_testkit::{Process, postgres_program, shared_servers};

/// With one backup to keep, any dump that counts as this installation's is pruned.
async fn site() -> Deployment {
    let setup =
        Setup::standard().with("DESKBELL__BACKUP__FOLDER", "dumps").with("DESKBELL__BACKUP__DAYS", "1");
    let mut deskbell = Deployment::prepare(Mode::Services, setup).await;
    let pg_dump = postgres_program("pg_dump").expect("PostgreSQL is installed");
    deskbell.set_env("PATH", &Path::new(pg_dump.get_program()).with_file_name("").to_string_lossy());
    fs::create_dir(deskbell.folder().join("dumps")).expect("the folder is created");
    add_data(&deskbell);
    deskbell
}

/// An empty database isn't backed up.
fn add_data(deskbell: &Deployment) {
    deskbell.run(&["admin", "create", "olga@example.com"]).expect("the admin is created");
}

/// Returns today's dump.
fn back_up(deskbell: &Deployment) -> PathBuf {
    let mut process = Process::spawn("backup", deskbell.command("deskbell").arg("nightly-backups"));
    process.wait_for_line("backed up the database", EVENTUALLY);
    process.terminate(EVENTUALLY);

    let [dump] = &dumps_in(&deskbell.folder().join("dumps"))[..] else { panic!("one dump is kept") };
    dump.clone()
}

fn dumps_in(folder: &Path) -> Vec<PathBuf> {
    let paths = fs::read_dir(folder).into_iter().flatten().flatten().map(|entry| entry.path());
    paths.filter(|path| path.extension().is_some_and(|extension| extension == "dump")).collect()
}

fn dumps_in_subfolders(deskbell: &Deployment) -> Vec<PathBuf> {
    let entries = fs::read_dir(deskbell.folder().join("dumps")).expect("the folder exists").flatten();
    entries.flat_map(|entry| dumps_in(&entry.path())).collect()
}

fn backdate(dump: &Path) {
    fs::rename(dump, dump.with_file_name("deskbell-2020-01-01.dump")).expect("the dump is renamed");
}

#[tokio::test(flavor = "multi_thread")]
async fn lost_database_is_not_replaced_by_an_empty_one() {
    let mut deskbell = site().await;
    back_up(&deskbell);
    let empty = shared_servers::database();
    deskbell.use_database(empty.url());

    let error = deskbell.run(&["migrate"]).unwrap_err();

    assert!(error.contains("deploy/restore.sh --nightly") && error.contains("--start-over"), "{error}");
    assert!(deskbell.run(&["migrate"]).is_err(), "the refusal created no tables");
}

#[tokio::test(flavor = "multi_thread")]
async fn another_installations_dumps_are_kept() {
    let mut deskbell = site().await;
    let original = fs::read(back_up(&deskbell)).unwrap();

    let other = shared_servers::database();
    deskbell.use_database(other.url());
    let migrated =
        deskbell.command("deskbell").env_remove("DESKBELL__BACKUP__FOLDER").arg("migrate").output();
    assert!(migrated.unwrap().status.success());
    add_data(&deskbell);
    backdate(&back_up(&deskbell));
    back_up(&deskbell);

    let [kept] = &dumps_in_subfolders(&deskbell)[..] else {
        panic!("only the first database's dump is kept")
    };
    assert!(fs::read(kept).unwrap() == original);
}

#[tokio::test(flavor = "multi_thread")]
async fn dumps_with_no_id_are_adopted_unless_they_are_older_than_the_database() {
    let deskbell = site().await;
    let [older, _newer] = ["deskbell-2020-01-01.dump", "deskbell-2020-01-02.dump"]
        .map(|name| File::create(deskbell.folder().join("dumps").join(name)).unwrap());
    older.set_modified(UNIX_EPOCH).unwrap();

    back_up(&deskbell);

    let [kept] = &dumps_in_subfolders(&deskbell)[..] else { panic!("only the older dump is kept") };
    assert!(kept.ends_with("deskbell-2020-01-01.dump"));
}

#[tokio::test(flavor = "multi_thread")]
async fn restored_dump_with_no_id_keeps_the_folders() {
    let deskbell = site().await;
    backdate(&back_up(&deskbell));
    let database = deskbell.database();
    database.execute("DELETE FROM settings WHERE section = 'installation'").await;
    database
        .execute("UPDATE settings SET value = value || '{\"restored_at\": 1}' WHERE section = 'epoch'")
        .await;

    back_up(&deskbell);

    assert_eq!(dumps_in_subfolders(&deskbell), [] as [PathBuf; 0]);
}
