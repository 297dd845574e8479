//! File-level failure cases. The e2e tests repeat them on a large database under write load.

use std::fs;
use std::os::unix::fs::{MetadataExt as _, PermissionsExt as _};
use std::path::{Path, PathBuf};

use deskbell_backup::{InUseError, NightlyBackups, SqliteFile};
use diesel::connection::SimpleConnection as _;
use diesel::dsl::sql;
use diesel::sql_types::Text;
use diesel::{Connection as _, RunQueryDsl as _, SqliteConnection};
use jiff::Timestamp;
use tempfile::TempDir;

const NOW: Timestamp = Timestamp::UNIX_EPOCH;
const NOTES: &str = "SELECT group_concat(note) FROM notes";
const EPOCH: &str = "SELECT value FROM settings";

struct Fixture {
    folder: TempDir,
    database: SqliteFile,
}

impl Fixture {
    /// Also returns an open connection, like the one a running Deskbell holds.
    fn running() -> (Self, SqliteConnection) {
        let folder =
            tempfile::Builder::new().prefix("a 100% #1 é?").tempdir().expect("temp dir should be created");
        let database = SqliteFile::new(&folder.path().join("deskbell.sqlite"));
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

fn query_text(path: &Path, query: &str) -> String {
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
fn backup_is_private_and_only_overwrites_backups() {
    let (fixture, mut connection) = Fixture::running();
    let backup = fixture.file("backup");
    fixture.database.back_up(&backup, &[]).unwrap().1.unwrap();
    write_late(&mut connection);
    fixture.database.back_up(&backup, &[]).unwrap().1.unwrap();
    assert_eq!(query_text(&backup, NOTES), "early,late");
    assert_eq!(fs::metadata(&backup).unwrap().permissions().mode() & 0o777, 0o600);

    fs::write(fixture.file(".env"), "TWILIO_AUTH_TOKEN=secret").unwrap();
    std::os::unix::fs::symlink(fixture.database.path(), fixture.file("link")).unwrap();
    open(&fixture.file("shop.db")).batch_execute("CREATE TABLE orders (id)").unwrap();
    for (name, expected) in [
        (".env", "isn't a backup"),
        ("shop.db", "isn't a backup"),
        ("deskbell.sqlite", "is part of a live database"),
        ("deskbell.sqlite-wal", "is part of a live database"),
        ("link", "is part of a live database"),
        ("", "is a folder"),
        ("missing/backup", "couldn't write to the folder"),
    ] {
        let error = fixture.database.back_up(&fixture.file(name), &[]).unwrap_err().to_string();
        assert!(error.contains(expected), "{name}: {error}");
    }
}

#[test]
fn restore_starts_new_epoch_flags_queued_notices_and_keeps_old_database() {
    let (fixture, mut connection) = Fixture::running();
    fixture.database.back_up(&fixture.file("backup"), &[]).unwrap().1.unwrap();
    write_late(&mut connection);
    let lock = fixture.database.lock().unwrap();
    assert!(fixture.database.lock().unwrap_err().is::<InUseError>());
    fixture.kill(connection);

    let kept = lock.restore(&fixture.file("backup"), None, NOW, &|_| Ok(())).unwrap().replaced.unwrap();
    fixture.database.check_before_opening().unwrap();
    let restored = fixture.database.path();
    let epoch = query_text(fixture.database.path(), EPOCH);
    assert_eq!(query_text(restored, NOTES), "early");
    assert_ne!(epoch, "first");
    assert_eq!(
        query_text(restored, "SELECT group_concat(state) FROM deliveries WHERE resend NOT NULL"),
        "ready"
    );

    lock.restore(&kept, None, NOW, &|_| Ok(())).unwrap();
    assert_eq!(query_text(restored, NOTES), "early,late", "includes rows that were only in the WAL");
    assert_eq!(
        query_text(&kept, NOTES),
        "early,late",
        "a second restore doesn't overwrite the first archive"
    );
    assert_ne!(query_text(restored, EPOCH), epoch);
}

#[test]
fn invalid_backup_changes_nothing() {
    let (fixture, connection) = Fixture::running();
    fs::copy(fixture.database.path(), fixture.file("before-a-checkpoint")).unwrap();
    fixture.database.back_up(&fixture.file("cut"), &[]).unwrap().1.unwrap();
    drop(connection);
    fs::write(fixture.file("cut"), &fs::read(fixture.file("cut")).unwrap()[..6_000]).unwrap();
    fs::write(fixture.file("packed"), [0x1f, 0x8b, 8, 0]).unwrap();
    let lock = fixture.database.lock().unwrap();
    let before = names_in(fixture.folder.path());
    for (name, expected) in [
        ("before-a-checkpoint", "contains no Deskbell data"),
        ("cut", "nothing was changed"),
        ("packed", "decompress it"),
        ("missing", "couldn't read"),
        ("deskbell.sqlite", "is the live database"),
    ] {
        let error = lock.restore(&fixture.file(name), None, NOW, &|_| Ok(())).unwrap_err().to_string();
        assert!(error.contains(expected), "{name}: {error}");
    }
    assert_eq!(names_in(fixture.folder.path()), before);
    assert_eq!(query_text(fixture.database.path(), EPOCH), "first");
}

#[test]
fn manual_copy_is_complete_after_checkpoint_and_rejected_with_stale_wal() {
    let (fixture, mut connection) = Fixture::running();
    let lock = fixture.database.lock().unwrap();
    lock.checkpoint().unwrap();
    fs::copy(fixture.database.path(), fixture.file("copy")).unwrap();
    lock.checkpoint().unwrap();
    write_late(&mut connection);
    fixture.kill(connection);
    fixture.database.check_before_opening().expect("a crash should not be mistaken for a restore");

    fs::copy(fixture.file("copy"), fixture.database.path()).unwrap();
    let error = fixture.database.check_before_opening().unwrap_err().to_string();
    assert!(error.contains("deskbell.sqlite-wal"), "{error}");

    fs::remove_file(fixture.file("deskbell.sqlite-wal")).unwrap();
    fixture.database.check_before_opening().unwrap();
    let epoch = query_text(fixture.database.path(), EPOCH);
    assert_eq!(query_text(fixture.database.path(), NOTES), "early");
    assert_ne!(epoch, "first");
    fixture.database.check_before_opening().unwrap();
    assert_eq!(query_text(fixture.database.path(), EPOCH), epoch, "the restore is detected only once");
}

#[test]
fn nightly_backup_runs_once_per_day_and_keeps_newest() {
    let (fixture, _connection) = Fixture::running();
    let nightly = NightlyBackups::new(&fixture.database, None, 3).unwrap();
    let run_at = |time: &str| {
        nightly.create_if_due(&format!("{time}[America/New_York]").parse().unwrap(), None).unwrap()
    };
    assert!(run_at("2099-01-01T12:00").is_some(), "the clock is set far ahead");
    assert!(run_at("2027-01-01T12:00").is_some());
    assert!(run_at("2027-01-02T02:59").is_none());
    for other in [
        "deskbell-2027-01-01T10.sqlite",
        "deskbell-2026-12-31.sqlite.4194305.deskbell-unfinished",
        "other-2020-01-01.sqlite",
    ] {
        fs::write(nightly.folder().join(other), "").unwrap();
    }
    for day in 2..=4 {
        assert!(run_at(&format!("2027-01-0{day}T03:00")).is_some());
    }
    let days = ["01T10", "02", "03", "04"].map(|day| format!("deskbell-2027-01-{day}.sqlite"));
    assert_eq!(names_in(nightly.folder()), [&days[..], &["other-2020-01-01.sqlite".to_owned()]].concat());
    assert_eq!(query_text(&nightly.newest().unwrap().path, NOTES), "early");
    assert!(NightlyBackups::new(&fixture.database, None, 0).is_none());
}

#[test]
fn corruption_errors_suggest_restore() {
    let (fixture, connection) = Fixture::running();
    drop(connection);
    fixture.database.check_integrity().unwrap();
    let mut content = fs::read(fixture.database.path()).unwrap();
    content[3 * 4_096..].fill(0xff);
    fs::write(fixture.database.path(), &content).unwrap();
    let mut errors = vec![
        fixture.database.check_integrity().unwrap_err(),
        fixture.database.back_up(&fixture.file("backup"), &[]).unwrap_err(),
    ];
    content[..100].fill(0);
    fs::write(fixture.database.path(), &content).unwrap();
    errors.push(fixture.database.check_before_opening().unwrap_err());
    assert!(errors.iter().all(|error| error.to_string().contains("`deskbell restore FILE`")), "{errors:?}");
}

const ATTACHMENT: &str = "00000000-0000-0000-0000-000000000007.full";

/// Returns the folder of live attachments.
fn add_attachment(fixture: &Fixture, connection: &mut SqliteConnection) -> PathBuf {
    let files = fixture.file("files");
    fs::create_dir(&files).expect("folder should be created");
    fs::write(files.join(ATTACHMENT), "a PDF").expect("file should be writable");
    let table = "CREATE TABLE files AS SELECT x'00000000000000000000000000000007' AS key, 0 AS small_bytes, \
        'application/pdf' AS media_type, 1 AS conversation_id, NULL AS keep_until";
    connection.batch_execute(table).expect("schema should be valid");
    files
}

/// Changing the owner of a hard link would change the live file's too.
#[test]
fn manual_backup_shares_no_file_with_the_site() {
    let (fixture, mut connection) = Fixture::running();
    let files = add_attachment(&fixture, &mut connection);
    let backup = fixture.file("copy");
    let copy = SqliteFile::new(&backup).files_dir().join(ATTACHMENT);
    let links = || fs::metadata(files.join(ATTACHMENT)).unwrap().nlink();

    fixture.database.back_up(&backup, &[&files]).unwrap().1.unwrap();
    assert_eq!((links(), &*fs::read_to_string(&copy).unwrap()), (1, "a PDF"));

    fs::remove_file(&copy).unwrap();
    fs::hard_link(files.join(ATTACHMENT), &copy).unwrap();
    fixture.database.back_up(&backup, &[&files]).unwrap().1.unwrap();
    assert_eq!(links(), 1, "a link that an earlier release made is replaced");
}

#[test]
fn nightly_backups_hard_link_attachments_and_age_out_deleted_ones() {
    let (fixture, mut connection) = Fixture::running();
    let files = add_attachment(&fixture, &mut connection);
    let name = ATTACHMENT;
    let nightly = NightlyBackups::new(&fixture.database, None, 2).unwrap();
    let run_on_day = |day: u8| {
        nightly
            .create_if_due(&format!("2027-01-0{day}T03:00[UTC]").parse().unwrap(), Some(&files))
            .unwrap()
            .unwrap()
    };
    let first = SqliteFile::new(&run_on_day(1).0);
    fs::remove_file(first.files_dir().join(name)).unwrap();
    fs::write(first.files_dir().join("incomplete"), "").unwrap();
    assert!(nightly.newest().unwrap().is_incomplete());
    assert_eq!(
        (run_on_day(1).1.found, nightly.newest().unwrap().is_incomplete()),
        (1, false),
        "an interrupted backup is redone"
    );
    let kept = SqliteFile::new(&run_on_day(2).0).files_dir().join(name);
    assert_eq!(fs::metadata(&kept).unwrap().nlink(), 3, "one file with three hard links");

    connection.batch_execute("DELETE FROM files").unwrap();
    fs::remove_file(files.join(name)).unwrap();
    run_on_day(3);
    assert_eq!(fs::read_to_string(kept).unwrap(), "a PDF");
    run_on_day(4);
    assert_eq!(names_in(nightly.folder()), ["deskbell-2027-01-03.sqlite", "deskbell-2027-01-04.sqlite"]);
}

#[test]
fn scrub_removes_stale_rows_once_per_deletion() {
    let (fixture, mut connection) = Fixture::running();
    let lock = fixture.database.lock().unwrap();
    let mut handled = 0;
    connection.batch_execute("CREATE TABLE audit (action, at)").unwrap();
    for (action, remains) in [("user.update", true), ("customer.delete", false), ("user.update", true)] {
        let stale_copy = "INSERT INTO notes VALUES ('from Marisol'); DELETE FROM notes WHERE note <> 'early'";
        connection.batch_execute(&format!("{stale_copy}; INSERT INTO audit VALUES ('{action}', 1)")).unwrap();
        handled = lock.scrub(handled).unwrap();
        lock.checkpoint().unwrap();
        assert_eq!(
            String::from_utf8_lossy(&fs::read(fixture.database.path()).unwrap()).contains("Marisol"),
            remains,
            "{action}"
        );
    }
}

#[test]
fn backup_before_an_upgrade_is_replaced_by_a_later_try_and_expires() {
    let (fixture, mut connection) = Fixture::running();
    let nightly = NightlyBackups::new(&fixture.database, None, 3).unwrap();
    let path = nightly.create_before_upgrade("7").unwrap();
    connection.batch_execute("DELETE FROM notes; INSERT INTO notes VALUES ('since going back')").unwrap();
    nightly.create_before_upgrade("7").unwrap();
    assert_eq!(sql::<Text>(NOTES).get_result::<String>(&mut open(&path)).unwrap(), "since going back");

    fs::File::open(&path).unwrap().set_modified(std::time::UNIX_EPOCH).unwrap();
    for (day, is_kept) in [(3, true), (4, false)] {
        nightly.create_if_due(&format!("1970-01-0{day}T12:00[UTC]").parse().unwrap(), None).unwrap();
        assert_eq!(path.exists(), is_kept, "day {day}");
    }
}
