//! Counts the pages that each statement reads, whether or not they're cached.

use std::collections::BTreeMap;
use std::sync::Mutex;

use deskbell_e2e::Database;
use deskbell_testkit::PostgresServer;
use diesel::connection::{Instrumentation, InstrumentationEvent, set_default_instrumentation};
use serde::Deserialize;

/// Pages per run, by statement: the most on SQLite, and the mean on PostgreSQL.
pub type PageReads = BTreeMap<String, u64>;

const SQLITE_PAGE_BYTES: u64 = 4_096;
const DATABASE_ID: &str = "(SELECT oid FROM pg_database WHERE datname = current_database())";

/// By file path.
static SQLITE_READS: Mutex<BTreeMap<String, PageReads>> = Mutex::new(BTreeMap::new());

pub async fn start_postgres() -> PostgresServer {
    let mut server = PostgresServer::start().expect("PostgreSQL starts");
    let preload = "ALTER SYSTEM SET shared_preload_libraries = pg_stat_statements";
    Database::Postgres(server.url()).execute(preload).await;
    server.restart().expect("PostgreSQL restarts");
    server
}

/// On SQLite, applies to connections that this process opens later.
pub async fn enable(database: &Database) {
    match database {
        Database::Postgres(_) => database.execute("CREATE EXTENSION pg_stat_statements").await,
        Database::Sqlite(_) => {
            database.execute("PRAGMA default_cache_size = 20").await;
            set_default_instrumentation(|| Some(Box::<ReadCounter>::default())).expect("lock isn't poisoned");
        }
    }
}

/// The reads since the last call, without those of the test's own queries.
pub async fn take(database: &Database) -> PageReads {
    let mut reads = match database {
        Database::Postgres(_) => take_from_postgres(database).await,
        Database::Sqlite(path) => {
            SQLITE_READS.lock().expect("lock isn't poisoned").remove(path).unwrap_or_default()
        }
    };
    reads.retain(|statement, _| !is_from_test(statement) && !ends_retention_sweep(statement));
    reads
}

fn is_from_test(statement: &str) -> bool {
    statement.starts_with("SELECT json_") || statement.contains("FROM seed")
}

/// The sweep looks for more to delete just after the test has seen its last deletion.
fn ends_retention_sweep(statement: &str) -> bool {
    statement.replace(['"', '`'], "").contains("WHERE (audit.at <")
}

async fn take_from_postgres(database: &Database) -> PageReads {
    #[derive(Deserialize)]
    struct Statement {
        query: String,
        pages: u64,
    }
    let columns = "'query', query, 'pages', (shared_blks_hit + shared_blks_read) / calls";
    let from = format!("FROM pg_stat_statements WHERE dbid = {DATABASE_ID} AND calls > 0");
    let statements: Vec<Statement> = database.rows(columns, &from).await;
    database.execute(&format!("SELECT pg_stat_statements_reset(0, {DATABASE_ID})")).await;
    statements
        .into_iter()
        .filter(|statement| !is_plain_insert(&statement.query) && !deletes_chats(&statement.query))
        .map(|Statement { query, pages }| (query, pages))
        .collect()
}

/// These can't scan, but their count depends on which pooled connection ran them: a connection's first insert into a
/// table reads 50 to 500 catalog pages.
fn is_plain_insert(query: &str) -> bool {
    let reads_a_table = query.replace("SELECT * FROM (SELECT unnest", "").contains("SELECT");
    query.starts_with("INSERT") && !reads_a_table
}

/// This count depends on the connection too: planning the cascades to a dozen tables reads up to 1,100 catalog pages.
/// SQLite's runs still count them.
fn deletes_chats(query: &str) -> bool {
    query.starts_with(r#"DELETE FROM "conversations" "#)
}

#[derive(Default)]
struct ReadCounter {
    path: String,
    at_start: ThreadIo,
}

impl Instrumentation for ReadCounter {
    fn on_connection_event(&mut self, event: InstrumentationEvent<'_>) {
        match event {
            InstrumentationEvent::StartEstablishConnection { url, .. } => url.clone_into(&mut self.path),
            InstrumentationEvent::StartQuery { .. } => self.at_start = ThreadIo::now(),
            InstrumentationEvent::FinishQuery { query, .. } => {
                let pages = ThreadIo::now().bytes_scanned_since(&self.at_start) / SQLITE_PAGE_BYTES;
                let query = query.to_string();
                // Skips batches such as `COMMIT`.
                let Some((sql, _)) = query.split_once(" -- binds") else { return };
                let mut reads = SQLITE_READS.lock().expect("lock isn't poisoned");
                let most =
                    reads.entry(self.path.clone()).or_default().entry(sql.replace("?, ", "")).or_default();
                *most = pages.max(*most);
            }
            _ => {}
        }
    }
}

/// The bytes that this thread has read and written so far.
#[derive(Default)]
struct ThreadIo {
    read: u64,
    written: u64,
}

impl ThreadIo {
    fn now() -> Self {
        let counters = std::fs::read_to_string("/proc/thread-self/io").expect("Linux counts a thread's I/O");
        let counter = |label: &str| {
            let bytes = counters.lines().find_map(|line| line.strip_prefix(label)?.parse().ok());
            bytes.expect("the counter is listed")
        };
        Self { read: counter("rchar: "), written: counter("wchar: ") }
    }

    /// A write outside a transaction may end with a checkpoint, which copies the log to the database. Copying writes
    /// as much as it reads, and scanning doesn't.
    fn bytes_scanned_since(&self, start: &Self) -> u64 {
        let read = self.read - start.read;
        let written = self.written - start.written;
        read.saturating_sub(written)
    }
}
