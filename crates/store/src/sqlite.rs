//! SQLite: one writer, several readers, write-ahead log. Every change is synced before it is acknowledged.

mod connection;
mod ingest;
mod lease;
mod statement_thread;

pub(crate) use connection::{Conn, PooledConnection, transaction};
pub(crate) use ingest::{
    STARTS_ARE_ONE_STATEMENT, append_optimistically, insert_starts, lock_conversations, write_appends,
};
pub(crate) use lease::Access;
use lease::Changes;
use statement_thread::StatementThread;
pub(crate) use statement_thread::run_slow;

use std::fs::OpenOptions;
use std::os::unix::fs::{MetadataExt as _, OpenOptionsExt as _, fchown};
use std::path::Path;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};

use deskbell_domain::conversations::search::{Term, TermGroup};
use deskbell_domain::{EventId, Timestamp};
use diesel::connection::SimpleConnection as _;
use diesel::{
    Connection as _, ConnectionError, ExpressionMethods as _, QueryDsl as _, QueryResult, SqliteConnection,
};
use diesel_async::pooled_connection::deadpool::Pool;
use diesel_async::pooled_connection::{AsyncDieselConnectionManager, ManagerConfig, RecyclingMethod};
use diesel_async::{AsyncConnection as _, SimpleAsyncConnection as _};
use diesel_migrations::{EmbeddedMigrations, MigrationHarness as _, embed_migrations};
use tokio::time::sleep;

use crate::backend::StoreOptions;
use crate::error::{StoreError, StoreResult, migration_failed};
use crate::schema::outbox;

#[derive(Clone)]
pub(crate) struct SqlitePools {
    writer: Pool<Conn>,
    reader: Pool<Conn>,
    pub(crate) changes: Arc<Changes>,
    path: String,
    /// Keeps an in-memory database alive; it vanishes with its last connection.
    _anchor: Option<Arc<Mutex<SqliteConnection>>>,
}

macro_rules! in_transaction {
    ($conn:expr, $work:expr) => {
        $crate::sqlite::transaction($conn, $work)
    };
}

pub(crate) type Db = diesel::sqlite::Sqlite;

/// Runs queries one after the other: there is no round trip to save.
macro_rules! run_all {
    ($conn:ident, $($query:expr),+ $(,)?) => {
        async { diesel::QueryResult::Ok(($($query.await?),+)) }.await
    };
}

/// No-op: there is only one write transaction at a time.
macro_rules! locked {
    ($query:expr) => {
        $query
    };
}

/// No-op, like [`locked`].
macro_rules! skip_locked {
    ($query:expr) => {
        $query
    };
}

/// Inserts rows, ignoring conflicts, and returns the inserted keys. Row by row: diesel-async has no multi-row
/// insert for SQLite, and without a network there is little to gain.
macro_rules! insert_rows {
    ($conn:expr, $table:path, $rows:expr, $key:path as $id:ty) => {{
        let mut inserted = Vec::new();
        for row in $rows {
            let statement = diesel::insert_into($table).values(row).on_conflict_do_nothing().returning($key);
            let key = diesel_async::RunQueryDsl::get_result::<$id>(statement, $conn);
            inserted.extend(diesel::OptionalExtension::optional(key.await)?);
        }
        diesel::QueryResult::Ok(inserted)
    }};
}

/// Updates rows by their ids.
macro_rules! update_rows {
    ($conn:expr, $table:path, $rows:expr) => {{
        for row in $rows {
            let update = $crate::statement_cache::Prepared(diesel::update($table.find(row.id)).set(row));
            diesel_async::RunQueryDsl::execute(update, $conn).await?;
        }
        Ok(())
    }};
}

/// The infix operator for pattern matching.
pub(crate) const MATCHES_SQL: &str = "GLOB";

/// A pattern that matches consecutive characters, one from each set, anywhere in a text.
pub(crate) fn contains_pattern(char_sets: &[Vec<char>]) -> String {
    let class = |chars: &Vec<char>| match chars[..] {
        // Inside brackets, `^` would negate the class.
        ['^'] => "^".to_owned(),
        _ => format!("[{}]", String::from_iter(chars)),
    };
    format!("*{}*", char_sets.iter().map(class).collect::<String>())
}

/// SQL before and after a [`word_query`], as a condition on `search_documents`.
pub(crate) const WORD_INDEX_SQL: (&str, &str) =
    ("search_documents.id IN (SELECT rowid FROM search_words(", "))");
/// The type of `search_documents.words`.
pub(crate) const WORDS_TYPE_SQL: &str = "text";
/// The collation with which `lower` changes only ASCII letters, in any locale.
pub(crate) const ASCII_COLLATION_SQL: &str = "BINARY";
/// The function that finds its second argument in its first.
pub(crate) const FIND_SQL: &str = "instr";

/// Requires all terms.
pub(crate) fn word_query(groups: &[TermGroup]) -> String {
    let term = |term: &Term| format!("\"{}\"{}", term.as_str(), if term.is_prefix() { "*" } else { "" });
    groups.iter().map(|group| group.to_query(term, " AND ", " OR ")).collect::<Vec<_>>().join(" AND ")
}

/// No-op: there is only one write transaction at a time.
pub(crate) async fn lock_name(_: &mut Conn, _: &str) -> QueryResult<()> {
    Ok(())
}

/// Not needed: every write takes disk space for the log.
pub(crate) const DISK_PROBE_SQL: &[&str] = &[];

pub(crate) const NOW_SQL: &str = "CAST(unixepoch('subsec') * 1000000 AS INTEGER)";

/// SQL before and after the bytes to find in a payload.
pub(crate) const PAYLOAD_CONTAINS_SQL: (&str, &str) = ("instr(payload, ", ") > 0");

/// A conversation's page URL without its query string or fragment.
pub(crate) const PAGE_SQL: &str = "substr(conversations.page_url, 1, \
    min(instr(conversations.page_url || '?', '?'), instr(conversations.page_url || '#', '#')) - 1)";

/// Converts a timestamp column to Unix seconds.
pub(crate) fn seconds_sql(column: &str) -> String {
    format!("({column} / 1000000)")
}

/// A timestamp literal for the given Unix time.
pub(crate) fn instant_sql(seconds: i64) -> String {
    format!("{seconds}000000")
}

/// A chat's first response time in seconds, rounded up and never negative. Null without a reply.
pub(crate) fn wait_sql(until: &str) -> String {
    format!("max(0, ({until} - conversations.created_at + 999999) / 1000000)")
}

pub(crate) fn uuid_sql(id: uuid::Uuid) -> String {
    format!("x'{}'", id.simple())
}

#[expect(clippy::duplicate_mod, reason = "written once, compiled for each database")]
#[path = "queries/mod.rs"]
pub(crate) mod queries;

pub(crate) const MIGRATIONS: EmbeddedMigrations = embed_migrations!("migrations/sqlite");
const READERS: usize = 4;
/// `synchronous=FULL`: a commit survives a power failure (SQLite, PRAGMA synchronous). `secure_delete` overwrites deleted rows.
const SETUP_SQL: &str = "PRAGMA busy_timeout = 5000; PRAGMA journal_mode = WAL; PRAGMA synchronous = FULL; \
                      PRAGMA foreign_keys = ON; PRAGMA trusted_schema = OFF; PRAGMA secure_delete = ON;";

const SETUP_TIMEOUT: Duration = Duration::from_secs(5);
const SETUP_RETRY_INTERVAL: Duration = Duration::from_millis(10);

pub(crate) fn open(options: &StoreOptions) -> StoreResult<SqlitePools> {
    let path = path_from_url(&options.url)?;
    let in_memory = in_memory(&path);
    if !in_memory {
        let absolute_path = std::path::absolute(&path).unwrap_or_else(|_| (&path).into());
        tracing::info!("using database {}", absolute_path.display());
        make_private(&absolute_path);
    }

    let pool = |size| {
        let mut config = ManagerConfig::default();
        config.recycling_method = RecyclingMethod::Fast;
        config.custom_setup = Box::new(|url| Box::pin(connect(url.to_owned())));
        Pool::builder(AsyncDieselConnectionManager::<Conn>::new_with_config(&path, config))
            .max_size(size)
            .wait_timeout(Some(options.connect_timeout))
            .runtime(deadpool::Runtime::Tokio1)
            .build()
            .map_err(|error| StoreError::BadUrl(error.to_string()))
    };
    let writer = pool(1)?;
    let reader = if in_memory { writer.clone() } else { pool(READERS)? };

    let anchor = in_memory.then(|| SqliteConnection::establish(&path)).transpose();
    let anchor = anchor.map_err(|error| StoreError::BadUrl(error.to_string()))?;
    let anchor = anchor.map(|anchor| Arc::new(Mutex::new(anchor)));

    Ok(SqlitePools { writer, reader, changes: Arc::new(Changes::new()), path, _anchor: anchor })
}

/// `sqlite://data/x.sqlite` and `sqlite:///var/x.sqlite` name a file, `sqlite::memory:` an in-memory database.
fn path_from_url(url: &str) -> StoreResult<String> {
    static IN_MEMORY: AtomicU64 = AtomicU64::new(0);
    if url == "sqlite::memory:" {
        let number = IN_MEMORY.fetch_add(1, Ordering::Relaxed);
        return Ok(format!("file:deskbell-{number}?mode=memory&cache=shared"));
    }

    let path = url.strip_prefix("sqlite://").or_else(|| url.strip_prefix("sqlite:")).unwrap_or_default();
    if path.is_empty() || path.contains(['?', '#']) {
        return Err(StoreError::BadUrl(
            "expected sqlite://path/to/file.sqlite (three slashes for an absolute path), with no ? or #"
                .to_owned(),
        ));
    }

    if let Some(folder) = Path::new(path).parent().filter(|folder| !folder.as_os_str().is_empty()) {
        std::fs::create_dir_all(folder).map_err(|error| {
            StoreError::BadUrl(format!("failed to create directory {}: {error}", folder.display()))
        })?;
    }
    Ok(path.to_owned())
}

/// Creates the file readable by its owner only; SQLite gives the `-wal` and `-shm` files the same mode. An
/// existing world-readable file only gets a warning, since a backup may depend on it.
fn make_private(path: &Path) {
    let created = OpenOptions::new().write(true).create_new(true).mode(0o600).open(path);
    if let (Ok(file), Some(Ok(folder))) = (&created, path.parent().map(std::fs::metadata)) {
        // After `sudo deskbell migrate`, the service's own user has to open it.
        let _requires_root = fchown(file, Some(folder.uid()), Some(folder.gid()));
    }
    // If the file cannot be created, SQLite reports why when it tries next.
    let is_public = || std::fs::metadata(path).is_ok_and(|file| file.is_file() && file.mode() & 0o004 != 0);
    if created.is_err() && is_public() {
        tracing::warn!(
            "database is readable by all users on this machine; unless backups require that, run: chmod o= \
             {}*",
            path.display()
        );
    }
}

fn in_memory(path: &str) -> bool {
    path.starts_with("file:")
}

impl SqlitePools {
    pub(crate) fn file(&self) -> Option<&Path> {
        (!in_memory(&self.path)).then(|| Path::new(&self.path))
    }
}

async fn connect(path: String) -> Result<Conn, ConnectionError> {
    let mut connection = if in_memory(&path) {
        Conn::with_runtime(SqliteConnection::establish(&path)?, StatementThread::Inline)
    } else {
        Conn::establish(&path).await?
    };

    let deadline = Instant::now() + SETUP_TIMEOUT;
    loop {
        match connection.batch_execute(SETUP_SQL).await {
            Ok(()) => return Ok(connection),
            // Connections that switch a new file to WAL at the same time would deadlock, so SQLite fails all but
            // one at once, regardless of `busy_timeout` (SQLite, `sqlite3_busy_handler`).
            Err(error) if error.to_string().contains("database is locked") && Instant::now() < deadline => {
                sleep(SETUP_RETRY_INTERVAL).await;
            }
            Err(error) => return Err(ConnectionError::CouldntSetupConfiguration(error)),
        }
    }
}

pub(crate) async fn migrate(pools: &SqlitePools) -> StoreResult<Vec<String>> {
    // Hold the writer, so that nothing else in this process writes during the migration.
    let writer = PooledConnection::acquire(&pools.writer).await?;
    let path = pools.path.clone();
    let work = tokio::task::spawn_blocking(move || migrate_sqlite_file(path.as_ref()));
    let applied = work.await.map_err(|error| StoreError::Schema(error.to_string()))?;
    writer.release();
    applied
}

/// Migrates a file that no [`Store`](crate::Store) has open. Blocks.
pub fn migrate_sqlite_file(path: &Path) -> StoreResult<Vec<String>> {
    run_migrations(&path.to_string_lossy()).map_err(|error| migration_failed(&error))
}

/// Runs all migrations in one transaction, which waits for other processes. Foreign keys are off: SQLite empties
/// a table before dropping it, and rebuilding a table must not cascade to its children.
fn run_migrations(path: &str) -> Result<Vec<String>, Box<dyn std::error::Error + Send + Sync>> {
    let mut connection = SqliteConnection::establish(path)?;
    connection.batch_execute(SETUP_SQL)?;
    connection.batch_execute("PRAGMA foreign_keys = OFF")?;
    connection.immediate_transaction(|connection| {
        let applied = connection.run_pending_migrations(MIGRATIONS)?;
        Ok(applied.iter().map(ToString::to_string).collect())
    })
}

/// No-op: SQLite can't change its durability within a transaction.
pub(crate) async fn commit_without_flush(_: &mut Conn) -> QueryResult<()> {
    Ok(())
}

/// Commits without waiting for the disk. If a power failure loses the mark, the event is published again and its
/// consumers deduplicate it.
pub(crate) async fn mark_published(conn: &mut Conn, ids: &[EventId], now: Timestamp) -> QueryResult<()> {
    let published = outbox::table.filter(outbox::id.eq_any(ids.to_vec()));
    let mark = diesel::update(published).set(outbox::published_at.eq(now));

    // One job, so that no other statement can run before the setting is restored.
    conn.spawn_blocking(|conn| {
        conn.batch_execute("PRAGMA synchronous = NORMAL")?;
        let marked = diesel::RunQueryDsl::execute(mark, conn);
        conn.batch_execute("PRAGMA synchronous = FULL")?;
        marked.map(drop)
    })
    .await
}
