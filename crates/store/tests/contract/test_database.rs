//! A database for one test, with a manual clock.

use std::time::Duration;

use deskbell_domain::settings::NotificationSettings;
use deskbell_domain::{Clock, ConversationId, ManualClock, Timestamp};
use deskbell_store::model::settings_and_audit::AuditEntry;
use deskbell_store::{SettingsChange, Store, StoreOptions};
use deskbell_testkit::{TestDatabase, shared_servers};
use diesel::QueryableByName;
use diesel::sql_types::{BigInt, Text};
use diesel_async::{AsyncConnection as _, AsyncPgConnection, SimpleAsyncConnection as _};
use tempfile::TempDir;

use crate::fixtures::event;

pub const START: Timestamp = Timestamp::from_micros(1_780_000_000_123_456);

pub struct Db {
    pub store: Store,
    pub clock: ManualClock,
    location: Location,
}

enum Location {
    File(TempDir),
    Server(TestDatabase),
}

/// An open transaction, rolled back on drop.
pub enum Lock {
    Sqlite(diesel::SqliteConnection),
    Postgres(Box<AsyncPgConnection>),
}

impl Lock {
    /// Runs a last statement, and commits.
    pub async fn finish(self, sql: &str) {
        let statements = format!("{sql}; COMMIT");
        match self {
            Self::Postgres(mut connection) => connection.batch_execute(&statements).await.unwrap(),
            Self::Sqlite(mut connection) => {
                use diesel::connection::SimpleConnection as _;
                connection.batch_execute(&statements).unwrap();
            }
        }
    }
}

#[derive(QueryableByName)]
struct IntRow {
    #[diesel(sql_type = BigInt)]
    value: i64,
}

#[derive(QueryableByName)]
struct TextRow {
    #[diesel(sql_type = Text)]
    value: String,
}

impl Db {
    pub fn sqlite() -> Self {
        let folder = TempDir::new().unwrap();
        shared_servers::create_sqlite(&folder.path().join("deskbell.sqlite"), |file| {
            deskbell_store::migrate_sqlite_file(file).unwrap();
        });
        Self::open(Location::File(folder))
    }

    pub async fn postgres() -> Self {
        let migrate = async |url: &str| {
            Store::open(&StoreOptions::new(url)).unwrap().migrate().await.unwrap();
        };
        Self::open(Location::Server(shared_servers::database_from_template("migrated", migrate).await))
    }

    pub fn empty_sqlite() -> Self {
        Self::open(Location::File(TempDir::new().unwrap()))
    }

    pub fn empty_postgres() -> Self {
        Self::open(Location::Server(shared_servers::database()))
    }

    fn open(location: Location) -> Self {
        let store = Store::open(&StoreOptions::new(location.url())).unwrap();
        Self { store, clock: ManualClock::new(START), location }
    }

    pub fn url(&self) -> String {
        self.location.url()
    }

    pub fn is_postgres(&self) -> bool {
        matches!(self.location, Location::Server(_))
    }

    /// A second store on the same database, like that of another process.
    pub fn open_second_store(&self) -> Store {
        Store::open(&StoreOptions::new(self.url())).unwrap()
    }

    pub fn now(&self) -> Timestamp {
        self.clock.now()
    }

    pub fn in_s(&self, seconds: u64) -> Timestamp {
        self.now().plus(Duration::from_secs(seconds))
    }

    pub fn advance_s(&self, seconds: u64) {
        self.clock.advance(Duration::from_secs(seconds));
    }

    pub fn audit_entry(&self, action: &str) -> AuditEntry {
        let target = "everything".to_owned();
        AuditEntry { target, ..AuditEntry::new(&self.clock, "ann@example.com", action) }
    }

    /// Returns the new version, or `None` on a version conflict.
    pub async fn save_settings(&self, settings: &NotificationSettings, version: i64) -> Option<i64> {
        let audit_entry = &self.audit_entry("settings.update");
        let event = &event(self, "settings_changed");
        let now = self.now();
        let lease_until = self.in_s(30);
        let change = SettingsChange { settings, version, entry: audit_entry, event, now, lease_until };
        self.store.update_settings(&change).await.unwrap()
    }

    /// The query must return one column named `value`.
    pub async fn query_i64(&self, sql: &str) -> i64 {
        match &self.location {
            Location::Server(database) => query_i64_on_postgres(database.url(), sql).await,
            Location::File(_) => {
                use diesel::RunQueryDsl as _;
                diesel::sql_query(sql).get_result::<IntRow>(&mut self.sqlite_connection()).unwrap().value
            }
        }
    }

    pub async fn count(&self, table_and_filter: &str) -> i64 {
        self.query_i64(&format!("SELECT count(*) AS value FROM {table_and_filter}")).await
    }

    /// The query must return one column named `value`.
    pub async fn query_strings(&self, sql: &str) -> Vec<String> {
        let rows = match &self.location {
            Location::Server(database) => {
                use diesel_async::RunQueryDsl as _;
                let mut connection = AsyncPgConnection::establish(database.url()).await.unwrap();
                diesel::sql_query(sql).load::<TextRow>(&mut connection).await.unwrap()
            }
            Location::File(_) => {
                use diesel::RunQueryDsl as _;
                diesel::sql_query(sql).load::<TextRow>(&mut self.sqlite_connection()).unwrap()
            }
        };
        rows.into_iter().map(|row| row.value).collect()
    }

    pub async fn execute(&self, sql: &str) {
        match &self.location {
            Location::Server(database) => {
                let mut connection = AsyncPgConnection::establish(database.url()).await.unwrap();
                connection.batch_execute(sql).await.unwrap();
            }
            Location::File(_) => {
                use diesel::connection::SimpleConnection as _;
                self.sqlite_connection().batch_execute(sql).unwrap();
            }
        }
    }

    /// Blocks all other writes to conversations until the lock is dropped.
    pub async fn lock_for_writing(&self) -> Lock {
        match &self.location {
            Location::Server(database) => {
                let mut connection = AsyncPgConnection::establish(database.url()).await.unwrap();
                connection.batch_execute("BEGIN; LOCK conversations IN EXCLUSIVE MODE").await.unwrap();
                Lock::Postgres(Box::new(connection))
            }
            Location::File(_) => {
                use diesel::connection::SimpleConnection as _;
                let mut connection = self.sqlite_connection();
                connection.batch_execute("BEGIN IMMEDIATE").unwrap();
                Lock::Sqlite(connection)
            }
        }
    }

    /// Holds a row lock until dropped. PostgreSQL only.
    pub async fn lock_conversation(&self, id: ConversationId) -> Lock {
        let mut connection = AsyncPgConnection::establish(&self.url()).await.unwrap();
        let lock = format!("BEGIN; SELECT FROM conversations WHERE id = '{id}' FOR UPDATE");
        connection.batch_execute(&lock).await.unwrap();
        Lock::Postgres(Box::new(connection))
    }

    fn sqlite_connection(&self) -> diesel::SqliteConnection {
        use diesel::Connection as _;
        use diesel::connection::SimpleConnection as _;
        let path = self.url().replace("sqlite://", "");
        let mut connection = diesel::SqliteConnection::establish(&path).unwrap();
        connection.batch_execute("PRAGMA busy_timeout = 5000").unwrap();
        connection
    }
}

/// Like [`Db::query_i64`], for any PostgreSQL URL.
pub async fn query_i64_on_postgres(url: &str, sql: &str) -> i64 {
    use diesel_async::RunQueryDsl as _;
    let mut connection = AsyncPgConnection::establish(url).await.unwrap();
    diesel::sql_query(sql).get_result::<IntRow>(&mut connection).await.unwrap().value
}

impl Location {
    fn url(&self) -> String {
        match self {
            Self::File(folder) => format!("sqlite://{}", folder.path().join("deskbell.sqlite").display()),
            Self::Server(database) => database.url().to_owned(),
        }
    }
}
