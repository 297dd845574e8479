//! Opening and migrating a database.

use std::assert_matches;
use std::fs::Permissions;
use std::os::unix::fs::PermissionsExt as _;
use std::time::Duration;

use deskbell_store::{Store, StoreError, StoreOptions};
use deskbell_testkit::wait_until;
use futures_util::future::join_all;
use tempfile::TempDir;

use crate::cancel_after::cancel_after;
use crate::fixtures::{append, expect_created, start};
use crate::test_database::Db;

on_both_databases![
    migrate_is_idempotent,
    schema_of_a_newer_release_is_rejected,
    ping_succeeds_and_debug_omits_url,
];

fn open_error(url: &str) -> StoreError {
    Store::open(&StoreOptions::new(url)).expect_err("the URL should be rejected")
}

#[test]
fn unknown_scheme_error_names_setting() {
    for url in ["mysql://root@localhost/x", "http://example.com", "deskbell.sqlite", "", "POSTGRES"] {
        let error = open_error(url);
        assert_matches!(error, StoreError::UnknownScheme(_), "{url}: {error}");
        assert!(error.to_string().contains("DATABASE_URL"), "{error}");
        assert!(!error.is_transient());
    }
    assert!(
        !open_error("user:password@host").to_string().contains("password"),
        "errors must not leak secrets"
    );
}

#[test]
fn malformed_url_error_omits_password() {
    for url in [
        "postgres://deskbell:p@ss?secret77@host/db",
        "postgres://deskbell:p@secret77@host/db",
        "postgres://deskbell:p@/secret77@host/db",
        "postgres://deskbell:p@#secret77@host/db",
        "postgres://deskbell:12?secret77@host/db",
        "postgres://deskbell:?secret77=1@host/db",
        "postgres://deskbell:secret77",
        "postgres://deskbell:1?secret77",
        "postgres://deskbell@host/db?password=a&secret77=b",
    ] {
        let message = open_error(url).to_string();
        assert!(message.contains("DATABASE_URL") && message.contains("%40"), "{url}: {message}");
        assert!(!message.contains("77") && !message.contains("ss?"), "{url}: {message}");
    }
    let misspelled = open_error("postgres://deskbell:x@host/db?sslmod=require").to_string();
    assert!(misspelled.contains("sslmod"), "{misspelled}");
    for url in ["postgres://u:p/#%x@host/db", "postgres://u:p%40%3F@host/db?application_name=a@b"] {
        Store::open(&StoreOptions::new(url)).unwrap();
    }
}

#[tokio::test]
async fn new_sqlite_file_is_owner_only() {
    let folder = TempDir::new().unwrap();
    let file = |name: &str| folder.path().join(name);
    let mode = |name: &str| std::fs::metadata(file(name)).unwrap().permissions().mode() & 0o777;
    let open = async || {
        let url = format!("sqlite://{}", file("x.sqlite").display());
        let store = Store::open(&StoreOptions::new(url)).unwrap();
        store.migrate().await.unwrap();
        store.ping().await.unwrap();
        store
    };
    let store = open().await;
    assert_eq!(["x.sqlite", "x.sqlite-wal", "x.sqlite-shm"].map(mode), [0o600; 3]);
    drop(store);

    std::fs::set_permissions(file("x.sqlite"), Permissions::from_mode(0o644)).unwrap();
    open().await;
    assert_eq!(mode("x.sqlite"), 0o644, "existing permissions are preserved");
}

#[test]
fn invalid_path_error_names_setting() {
    let folder = TempDir::new().unwrap();
    std::fs::write(folder.path().join("file"), "").unwrap();
    let below_a_file = format!("sqlite://{}/file/below/x.sqlite", folder.path().display());
    for url in ["sqlite://", "sqlite:", "sqlite://x?mode=ro", "sqlite:///tmp/a#b", &below_a_file] {
        let error = open_error(url);
        assert_matches!(error, StoreError::BadUrl(_), "{url}: {error}");
        assert!(error.to_string().contains("DATABASE_URL"), "{error}");
    }
}

#[tokio::test]
async fn missing_parent_directories_are_created() {
    let folder = TempDir::new().unwrap();
    let url = format!("sqlite://{}/new/folder/x.sqlite", folder.path().display());
    let store = Store::open(&StoreOptions::new(url)).unwrap();
    store.migrate().await.unwrap();
    assert!(folder.path().join("new/folder/x.sqlite").is_file());
}

#[tokio::test]
async fn directory_path_fails_to_connect() {
    let folder = TempDir::new().unwrap();
    let store = Store::open(&StoreOptions::new(format!("sqlite://{}", folder.path().display()))).unwrap();
    assert!(store.ping().await.is_err());
    assert!(store.migrate().await.is_err());
}

#[tokio::test]
async fn in_memory_databases_are_isolated() {
    let [one, other] = [(); 2].map(|()| Store::open(&StoreOptions::new("sqlite::memory:")).unwrap());
    one.migrate().await.unwrap();
    one.check_schema().await.unwrap();
    assert!(other.check_schema().await.is_err());
    assert_eq!(one.count_users().await.unwrap(), 0);
}

#[tokio::test]
async fn in_memory_database_survives_canceled_request() {
    let db = Db::empty_sqlite();
    let store = Store::open(&StoreOptions::new("sqlite::memory:")).unwrap();
    store.migrate().await.unwrap();
    let chat = start(&db, "Hello");
    expect_created(store.start_conversation(chat.clone()).await);
    for polls in 1..6 {
        cancel_after(polls, store.append_message(append(&db, &chat, "dropped"))).await;
        // In-memory SQLite fails immediately on a lock instead of waiting.
        let found =
            async || store.conversation(chat.conversation_id).await.is_ok_and(|found| found.is_some());
        wait_until("the conversation is readable", Duration::from_secs(20), found).await;
    }
}

#[tokio::test]
async fn empty_sqlite_database_needs_migration() {
    assert_needs_migration(&Db::empty_sqlite()).await;
}

#[tokio::test]
async fn empty_postgres_database_needs_migration() {
    assert_needs_migration(&Db::empty_postgres()).await;
}

async fn assert_needs_migration(db: &Db) {
    let error = db.store.check_schema().await.unwrap_err();
    assert_matches!(error, StoreError::Schema(_), "{error}");
    assert!(error.to_string().contains("`deskbell migrate`"), "{error}");
    db.store.migrate().await.unwrap();
    db.store.check_schema().await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn concurrent_sqlite_migrations_apply_once() {
    for _ in 0..5 {
        assert_migrates_once(&Db::empty_sqlite()).await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn concurrent_postgres_migrations_apply_once() {
    assert_migrates_once(&Db::empty_postgres()).await;
}

/// Uses separate stores, like processes that start at the same time.
async fn assert_migrates_once(db: &Db) {
    let migrate = async |_| db.open_second_store().migrate().await.unwrap();
    let mut applied = join_all((0..8).map(migrate)).await;
    applied.retain(|versions| !versions.is_empty());
    assert_eq!(applied.len(), 1, "exactly one store applies the migrations");
    db.store.check_schema().await.unwrap();
}

async fn migrate_is_idempotent(db: Db) {
    assert_eq!(db.store.migrate().await.unwrap(), Vec::<String>::new());
    db.store.check_schema().await.unwrap();
}

async fn schema_of_a_newer_release_is_rejected(db: Db) {
    db.execute("INSERT INTO __diesel_schema_migrations (version) VALUES ('29990101000001')").await;
    let error = db.store.check_schema().await.unwrap_err().to_string();
    assert!(error.contains("29990101000001") && error.contains("newer release"), "{error}");
}

async fn ping_succeeds_and_debug_omits_url(db: Db) {
    db.store.ping().await.unwrap();
    let name = if db.is_postgres() { "Store(PostgreSQL)" } else { "Store(SQLite)" };
    assert_eq!(format!("{:?}", db.store), name, "the URL may contain a password");
}
