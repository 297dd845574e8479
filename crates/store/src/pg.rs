//! PostgreSQL: the pool, the migrations, and the statements that differ from SQLite.

mod bulk_statement;
mod connect;
mod connection_queue;
mod ingest;

pub(crate) use bulk_statement::Statement;
pub(crate) use connect::NO_TIMEOUTS_SQL;
pub(crate) use ingest::{
    STARTS_ARE_ONE_STATEMENT, append_optimistically, insert_starts, lock_conversations, write_appends,
};

use std::time::Duration;

use deskbell_domain::conversations::search::{Term, TermGroup};
use deskbell_domain::{EventId, Timestamp};
use diesel::sql_types::Array;
use diesel::{IntoSql as _, QueryResult};
use diesel_async::pooled_connection::deadpool::Pool;
use diesel_async::{
    AnsiTransactionManager, AsyncMigrationHarness, AsyncPgConnection, RunQueryDsl as _,
    SimpleAsyncConnection as _, TransactionManager as _,
};
use diesel_migrations::{EmbeddedMigrations, MigrationHarness as _, embed_migrations};

use crate::backend::StoreOptions;
use crate::error::{StoreError, StoreResult, migration_failed};
use crate::sql::{Id, Instant, Text};

pub(crate) type Conn = AsyncPgConnection;
pub(crate) type Db = diesel::pg::Pg;
pub(crate) type PgPool = Pool<AsyncPgConnection>;

macro_rules! in_transaction {
    ($conn:expr, $work:expr) => {
        diesel_async::AsyncConnection::transaction($conn, $work)
    };
}

/// Pipelines independent queries: all are sent before the first result arrives. PostgreSQL runs them in this
/// order, each with its own snapshot.
macro_rules! run_all {
    ($conn:ident, $($query:expr),+ $(,)?) => {{
        let shared = &*$conn;
        futures_util::try_join!($(async {
            let $conn = &mut &*shared;
            $query.await
        }),+)
    }};
}

/// Locks the rows of a query until the transaction ends.
macro_rules! locked {
    ($query:expr) => {
        $query.for_update()
    };
}

/// Like `locked!`, but skips rows that are already locked.
macro_rules! skip_locked {
    ($query:expr) => {
        $query.for_update().skip_locked()
    };
}

/// Inserts rows, ignoring conflicts. Returns the keys of the inserted rows.
macro_rules! insert_rows {
    ($conn:expr, $table:path, $rows:expr, $key:path as $id:ty) => {{
        let statement =
            $crate::pg::Statement::default().insert(&$rows).sql(" ON CONFLICT DO NOTHING RETURNING ");
        diesel_async::RunQueryDsl::load::<$id>(statement.sql(<$key as diesel::Column>::NAME), $conn).await
    }};
}

/// Updates rows by their ids.
macro_rules! update_rows {
    ($conn:expr, $table:path, $rows:expr) => {
        diesel_async::RunQueryDsl::execute($crate::pg::Statement::default().update(&$rows), $conn)
            .await
            .map(drop)
    };
}

/// The infix operator for pattern matching.
pub(crate) const MATCHES_SQL: &str = "~";

/// A pattern that matches consecutive characters, one from each set, anywhere in a text.
pub(crate) fn contains_pattern(char_sets: &[Vec<char>]) -> String {
    let escaped = |c: &char| if c.is_ascii_punctuation() { format!("\\{c}") } else { c.to_string() };
    char_sets
        .iter()
        .flat_map(|chars| ["[".to_owned(), chars.iter().map(escaped).collect(), "]".to_owned()])
        .collect()
}

/// SQL before and after a [`word_query`], as a condition on `search_documents`.
pub(crate) const WORD_INDEX_SQL: (&str, &str) = ("words @@ CAST(", " AS tsquery)");
/// The type of `search_documents.words`. A cast bypasses PostgreSQL's parser, which depends on the locale.
pub(crate) const WORDS_TYPE_SQL: &str = "tsvector";
/// The collation with which `lower` changes only ASCII letters, in any locale.
pub(crate) const ASCII_COLLATION_SQL: &str = r#""C""#;
/// The function that finds its second argument in its first.
pub(crate) const FIND_SQL: &str = "strpos";

/// Requires all terms.
pub(crate) fn word_query(groups: &[TermGroup]) -> String {
    let term = |term: &Term| format!("'{}'{}", term.as_str(), if term.is_prefix() { ":*" } else { "" });
    groups.iter().map(|group| group.to_query(term, " & ", " | ")).collect::<Vec<_>>().join(" & ")
}

/// Waits for other transactions that locked this name, then holds it until the current one ends.
pub(crate) async fn lock_name(conn: &mut Conn, name: &str) -> QueryResult<()> {
    let lock = diesel::sql_query("SELECT pg_advisory_xact_lock(hashtextextended($1, 0))");
    lock.bind::<Text, _>(name).execute(conn).await.map(drop)
}

/// No-op: no statement blocks the calling thread.
pub(crate) const fn run_slow<F: Future>(transaction: F) -> F {
    transaction
}

/// Briefly uses disk space, with a sort that exceeds `work_mem`. Rewriting a row alone may need none.
pub(crate) const DISK_PROBE_SQL: &[&str] = &[
    "SET LOCAL work_mem = '64kB'",
    "SELECT max(x) FROM (SELECT repeat(n::text, 400) AS x FROM generate_series(1, 350) AS n ORDER BY random()) AS room",
];

pub(crate) const NOW_SQL: &str = "clock_timestamp()";

/// SQL before and after the bytes to find in a payload.
pub(crate) const PAYLOAD_CONTAINS_SQL: (&str, &str) = ("position(", " IN payload) > 0");

/// A conversation's page URL without its query string or fragment.
pub(crate) const PAGE_SQL: &str = "split_part(split_part(conversations.page_url, '#', 1), '?', 1)";

/// Converts a timestamp column to Unix seconds.
pub(crate) fn seconds_sql(column: &str) -> String {
    format!("CAST(floor(date_part('epoch', {column})) AS bigint)")
}

/// A timestamp literal for the given Unix time.
pub(crate) fn instant_sql(seconds: i64) -> String {
    format!("to_timestamp({seconds})")
}

/// A chat's first response time in seconds, rounded up and never negative. Null without a reply.
pub(crate) fn wait_sql(until: &str) -> String {
    format!("CAST(ceil(date_part('epoch', {until} - least(conversations.created_at, {until}))) AS bigint)")
}

pub(crate) fn uuid_sql(id: uuid::Uuid) -> String {
    format!("CAST('{id}' AS uuid)")
}

#[expect(clippy::duplicate_mod, reason = "written once, compiled for each database")]
#[path = "queries/mod.rs"]
pub(crate) mod queries;

pub(crate) const MIGRATIONS: EmbeddedMigrations = embed_migrations!("migrations/postgres");
/// An arbitrary advisory lock key that no other program uses.
const MIGRATION_LOCK: i64 = 0x6465_736b_6265_6c6c;

pub(crate) fn open(options: &StoreOptions) -> StoreResult<PgPool> {
    let manager = connect::manager(&options.url, options.connect_timeout)?;
    let timeout = |time: Duration| deadpool::managed::Timeouts {
        wait: Some(time),
        create: Some(time),
        recycle: Some(time),
    };
    Pool::builder(manager)
        .max_size(options.pool_size)
        // The most recently used connection has the most prepared statements and is warm in the CPU cache.
        .queue_mode(deadpool::managed::QueueMode::Lifo)
        .timeouts(timeout(options.connect_timeout))
        .runtime(deadpool::Runtime::Tokio1)
        .build()
        .map_err(|error| StoreError::BadUrl(error.to_string()))
}

pub(crate) async fn migrate(pool: &PgPool) -> StoreResult<Vec<String>> {
    let mut connection = pool.get().await?;
    connection.batch_execute(NO_TIMEOUTS_SQL).await?;
    diesel::sql_query(format!("SELECT pg_advisory_lock({MIGRATION_LOCK})")).execute(&mut *connection).await?;

    // All or none are applied, so that the previous release still runs after a failure.
    AnsiTransactionManager::begin_transaction(&mut *connection).await?;
    let work = tokio::task::spawn_blocking(move || {
        let mut harness = AsyncMigrationHarness::new(connection);
        let applied = harness
            .run_pending_migrations(MIGRATIONS)
            .map(|versions| versions.iter().map(ToString::to_string).collect::<Vec<_>>())
            .map_err(|error| migration_failed(&error));
        (applied, harness.into_inner())
    });
    let (applied, mut connection) = work.await.map_err(|error| StoreError::Schema(error.to_string()))?;
    match applied {
        Ok(_) => AnsiTransactionManager::commit_transaction(&mut *connection).await?,
        Err(_) => AnsiTransactionManager::rollback_transaction(&mut *connection).await?,
    }

    diesel::sql_query(format!("SELECT pg_advisory_unlock({MIGRATION_LOCK})"))
        .execute(&mut *connection)
        .await?;
    connection.batch_execute(connect::TIMEOUTS_SQL).await?;
    applied
}

/// Lets the current transaction commit without waiting for the disk. Any later, ordinary commit makes it durable.
pub(crate) async fn commit_without_flush(conn: &mut impl queries::PipelinedConn) -> QueryResult<()> {
    Statement::default().sql("SET LOCAL synchronous_commit = off").execute(conn).await.map(drop)
}

/// Commits asynchronously. If a database crash loses the mark, the event is published again and its consumers
/// deduplicate it.
pub(crate) async fn mark_published(conn: &mut Conn, ids: &[EventId], now: Timestamp) -> QueryResult<()> {
    Statement::default()
        .sql("WITH lazily AS MATERIALIZED (SELECT set_config('synchronous_commit', 'off', true)) ")
        .sql("UPDATE outbox SET published_at = ")
        .bind(Box::new(now.into_sql::<Instant>()))
        .sql(" FROM lazily WHERE id = ANY (")
        .bind(Box::new(ids.into_sql::<Array<Id>>()))
        .sql(")")
        .execute(conn)
        .await
        .map(drop)
}
