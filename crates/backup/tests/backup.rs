//! File-level failure cases. The e2e tests repeat them on a large database under write load.

use std::fs;
use std::os::unix::fs::{MetadataExt as _, PermissionsExt as _};
use std::path::{Path, PathBuf};

use deskbell_backup::{InUse, NightlyBackups, SqliteFile};
use diesel::connection::SimpleConnection as _;
use diesel::dsl::sql;
use diesel::sql_types::Text;
use diesel::{Connection as _, RunQueryDsl as _, SqliteConnection};
use jiff::Timestamp;
use tempfile::TempDir;

const NOW: Timestamp = Timestamp::UNIX_EPOCH;
const NOTES: &str = "SELECT group_concat(note) FROM notes";
const EPOCH: &str = "SELECT value FROM settings";

struct Site {
    folder: TempDir,
    database: SqliteFile,
}

impl Site {
    /// Also returns an open connection, like the one a running Deskbell holds.
    fn running() -> (Self, SqliteConnection) {
        let folder =
            tempfile::Builder::new().prefix("a 100% #1 é?").tempdir().expect("temp dir should be created");
        let database = SqliteFile::at(&folder.path().join("deskbell.sqlite"));
        let mut connection = open(database.path());
        let schema = "PRAGMA journal_mode = WAL; CREATE TABLE settings (section, value, version); \
            CREATE TABLE deliveries (state, resend); CREATE TABLE notes (note); INSERT INTO notes VALUES ('early'); \
            INSERT INTO settings VALUES ('epoch', 'first', 1); INSERT INTO deliveries VALUES ('ready', NULL), ('sent', NULL)";
        connection.batch_execute(schema).expect("schema should be valid");
        (Self { folder, database }, connection)
    }

    fn file(&self, name: &str) -> PathBuf {
        self.folder.path().join(name)
    }

    /// Leaves the files as `kill -9` does.
    fn kill(&self, connection: SqliteConnection) {
        let files = ["deskbell.sqlite", "deskbell.sqlite-wal"].map(|name| self.file(name));
        let contents = files.each_ref().map(|file| fs::read(file).expect("file should exist"));
        drop(connection);
        for (file, content) in files.iter().zip(contents) {
            fs::write(file, content).expect("file should be writable");
        }
    }
}

fn open(path: &Path) -> SqliteConnection {
    SqliteConnection::establish(&path.to_string_lossy()).expect("database should open")
}

fn ask(path: &Path, query: &str) -> String {
    sql::<Text>(query).get_result(&mut open(path)).expect("query should succeed")
}

fn write_late(connection: &mut SqliteConnection) {
    connection.batch_execute("INSERT INTO notes VALUES ('late')").expect("insert should succeed");
}

fn names_in(folder: &Path) -> Vec<String> {
    let entries = fs::read_dir(folder).expect("folder should be readable").flatten();
    let mut names: Vec<_> = entries.map(|entry| entry.file_name().to_string_lossy().into_owned()).collect();
    names.sort();
    names
}

#[test]
fn a_backup_is_private_and_replaces_only_a_backup() {
    let (site, mut connection) = Site::running();
    let backup = site.file("backup");
    site.database.back_up(&backup, &[]).unwrap().1.unwrap();
    write_late(&mut connection);
    site.database.back_up(&backup, &[]).unwrap().1.unwrap();
    assert_eq!(ask(&backup, NOTES), "early,late");
    assert_eq!(fs::metadata(&backup).unwrap().permissions().mode() & 0o777, 0o600);

    fs::write(site.file(".env"), "TWILIO_AUTH_TOKEN=secret").unwrap();
    std::os::unix::fs::symlink(site.database.path(), site.file("link")).unwrap();
    open(&site.file("shop.db")).batch_execute("CREATE TABLE orders (id)").unwrap();
    for (name, said) in [
        (".env", "isn't a backup"),
        ("shop.db", "isn't a backup"),
        ("deskbell.sqlite", "is part of a live database"),
        ("deskbell.sqlite-wal", "is part of a live database"),
        ("link", "is part of a live database"),
        ("", "is a folder"),
        ("missing/backup", "couldn't write to the folder"),
    ] {
        let error = site.database.back_up(&site.file(name), &[]).unwrap_err().to_string();
        assert!(error.contains(said), "{name}: {error}");
    }
}

#[test]
fn a_restore_begins_an_epoch_flags_what_waited_and_keeps_what_it_replaces() {
    let (site, mut connection) = Site::running();
    site.database.back_up(&site.file("backup"), &[]).unwrap().1.unwrap();
    write_late(&mut connection);
    let lock = site.database.lock().unwrap();
    assert!(site.database.lock().unwrap_err().is::<InUse>());
    site.kill(connection);

    let kept = lock.restore(&site.file("backup"), None, NOW, &|_| Ok(())).unwrap().replaced.unwrap();
    site.database.check_before_opening().unwrap();
    let (restored, epoch) = (site.database.path(), ask(site.database.path(), EPOCH));
    assert_eq!(ask(restored, NOTES), "early");
    assert_ne!(epoch, "first");
    assert_eq!(ask(restored, "SELECT group_concat(state) FROM deliveries WHERE resend NOT NULL"), "ready");

    lock.restore(&kept, None, NOW, &|_| Ok(())).unwrap();
    assert_eq!(ask(restored, NOTES), "early,late", "includes rows that were only in the WAL");
    assert_eq!(ask(&kept, NOTES), "early,late", "a second restore doesn't overwrite the first archive");
    assert_ne!(ask(restored, EPOCH), epoch);
}

#[test]
fn a_bad_backup_changes_nothing() {
    let (site, connection) = Site::running();
    fs::copy(site.database.path(), site.file("before-a-checkpoint")).unwrap();
    site.database.back_up(&site.file("cut"), &[]).unwrap().1.unwrap();
    drop(connection);
    fs::write(site.file("cut"), &fs::read(site.file("cut")).unwrap()[..6_000]).unwrap();
    fs::write(site.file("packed"), [0x1f, 0x8b, 8, 0]).unwrap();
    let lock = site.database.lock().unwrap();
    let before = names_in(site.folder.path());
    for (name, said) in [
        ("before-a-checkpoint", "contains no Deskbell data"),
        ("cut", "nothing was changed"),
        ("packed", "decompress it"),
        ("missing", "couldn't read"),
        ("deskbell.sqlite", "is the live database"),
    ] {
        let error = lock.restore(&site.file(name), None, NOW, &|_| Ok(())).unwrap_err().to_string();
        assert!(error.contains(said), "{name}: {error}");
    }
    assert_eq!(names_in(site.folder.path()), before);
    assert_eq!(ask(site.database.path(), EPOCH), "first");
}

#[test]
fn a_copy_by_hand_is_whole_after_a_checkpoint_and_is_not_opened_beside_the_old_log() {
    let (site, mut connection) = Site::running();
    let lock = site.database.lock().unwrap();
    lock.checkpoint().unwrap();
    fs::copy(site.database.path(), site.file("copy")).unwrap();
    lock.checkpoint().unwrap();
    write_late(&mut connection);
    site.kill(connection);
    site.database.check_before_opening().expect("a crash should not be mistaken for a restore");

    fs::copy(site.file("copy"), site.database.path()).unwrap();
    let error = site.database.check_before_opening().unwrap_err().to_string();
    assert!(error.contains("deskbell.sqlite-wal"), "{error}");

    fs::remove_file(site.file("deskbell.sqlite-wal")).unwrap();
    site.database.check_before_opening().unwrap();
    let epoch = ask(site.database.path(), EPOCH);
    assert_eq!(ask(site.database.path(), NOTES), "early");
    assert_ne!(epoch, "first");
    site.database.check_before_opening().unwrap();
    assert_eq!(ask(site.database.path(), EPOCH), epoch, "the restore is detected only once");
}

#[test]
fn each_night_has_one_backup_and_the_last_ones_are_kept() {
    let (site, _connection) = Site::running();
    let nightly = NightlyBackups::of(&site.database, None, 3).unwrap();
    let made_at = |time: &str| {
        nightly.make_if_due(&format!("{time}[America/New_York]").parse().unwrap(), None).unwrap()
    };
    assert!(made_at("2099-01-01T12:00").is_some(), "the clock is set far ahead");
    assert!(made_at("2027-01-01T12:00").is_some());
    assert!(made_at("2027-01-02T02:59").is_none());
    for other in [
        "deskbell-2027-01-01T10.sqlite",
        "deskbell-2026-12-31.sqlite.4194305.deskbell-unfinished",
        "other-2020-01-01.sqlite",
    ] {
        fs::write(nightly.folder().join(other), "").unwrap();
    }
    for day in 2..=4 {
        assert!(made_at(&format!("2027-01-0{day}T03:00")).is_some());
    }
    let days = ["01T10", "02", "03", "04"].map(|day| format!("deskbell-2027-01-{day}.sqlite"));
    assert_eq!(names_in(nightly.folder()), [&days[..], &["other-2020-01-01.sqlite".to_owned()]].concat());
    assert_eq!(ask(&nightly.newest().unwrap().path, NOTES), "early");
    assert!(NightlyBackups::of(&site.database, None, 0).is_none());
}

#[test]
fn a_damaged_database_is_told_to_be_restored() {
    let (site, connection) = Site::running();
    drop(connection);
    site.database.examine().unwrap();
    let mut content = fs::read(site.database.path()).unwrap();
    content[3 * 4_096..].fill(0xff);
    fs::write(site.database.path(), &content).unwrap();
    let mut errors = vec![
        site.database.examine().unwrap_err(),
        site.database.back_up(&site.file("backup"), &[]).unwrap_err(),
    ];
    content[..100].fill(0);
    fs::write(site.database.path(), &content).unwrap();
    errors.push(site.database.check_before_opening().unwrap_err());
    assert!(errors.iter().all(|error| error.to_string().contains("`deskbell restore FILE`")), "{errors:?}");
}

#[test]
fn nightly_backups_share_their_files_and_forget_deleted_ones_in_time() {
    let (site, mut connection) = Site::running();
    let (files, name) = (site.file("files"), "00000000-0000-0000-0000-000000000007.full");
    fs::create_dir(&files).unwrap();
    fs::write(files.join(name), "a PDF").unwrap();
    let table = "CREATE TABLE files AS SELECT x'00000000000000000000000000000007' AS key, 0 AS small_bytes, \
        'application/pdf' AS media_type, 1 AS conversation_id, NULL AS keep_until";
    connection.batch_execute(table).unwrap();
    let nightly = NightlyBackups::of(&site.database, None, 2).unwrap();
    let night = |day: u8| {
        nightly
            .make_if_due(&format!("2027-01-0{day}T03:00[UTC]").parse().unwrap(), Some(&files))
            .unwrap()
            .unwrap()
    };
    let first = SqliteFile::at(&night(1).0);
    fs::remove_file(first.files().join(name)).unwrap();
    fs::write(first.files().join("incomplete"), "").unwrap();
    assert!(nightly.newest().unwrap().lacks_files());
    assert_eq!((night(1).1.found, first.lacks_files()), (1, false), "an interrupted backup is redone");
    let kept = SqliteFile::at(&night(2).0).files().join(name);
    assert_eq!(fs::metadata(&kept).unwrap().nlink(), 3, "one file with three hard links");

    connection.batch_execute("DELETE FROM files").unwrap();
    fs::remove_file(files.join(name)).unwrap();
    night(3);
    assert_eq!(fs::read_to_string(kept).unwrap(), "a PDF");
    night(4);
    assert_eq!(names_in(nightly.folder()), ["deskbell-2027-01-03.sqlite", "deskbell-2027-01-04.sqlite"]);
}

#[test]
fn stale_copies_of_rows_are_removed_once_after_a_deletion() {
    let (site, mut connection) = Site::running();
    let (lock, mut handled) = (site.database.lock().unwrap(), 0);
    connection.batch_execute("CREATE TABLE audit (action, at)").unwrap();
    for (action, remains) in [("user.update", true), ("customer.delete", false), ("user.update", true)] {
        let stale_copy = "INSERT INTO notes VALUES ('from Marisol'); DELETE FROM notes WHERE note <> 'early'";
        connection.batch_execute(&format!("{stale_copy}; INSERT INTO audit VALUES ('{action}', 1)")).unwrap();
        handled = lock.scrub(handled).unwrap();
        lock.checkpoint().unwrap();
        assert_eq!(
            String::from_utf8_lossy(&fs::read(site.database.path()).unwrap()).contains("Marisol"),
            remains,
            "{action}"
        );
    }
}
