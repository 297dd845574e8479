//! Copies a SQLite database to PostgreSQL. The schema is introspected, so new tables and columns need no
//! changes here.

use std::collections::BTreeMap;
use std::path::Path;

use diesel::connection::{DefaultLoadingMode, SimpleConnection as _};
use diesel::dsl::sql;
use diesel::sql_types::{BigInt, Bool, Text};
use diesel::{Connection as _, QueryResult, SqliteConnection, sql_query};
use diesel_async::pooled_connection::deadpool::Object;
use diesel_async::{AsyncPgConnection, RunQueryDsl as _, SimpleAsyncConnection as _};
use tokio::sync::mpsc;

use crate::backend::{Backend, Store};
use crate::error::{StoreError, StoreResult};
use crate::model::marker::Marker;
use crate::pg::NO_TIMEOUTS_SQL;

const BATCH_BYTES: usize = 1 << 20;
/// `deskbell migrate` fills the migrations table, and `heartbeats` records which services have used a
/// database. Only its markers are copied.
const SKIPPED_TABLES: [&str; 2] = ["__diesel_schema_migrations", "heartbeats"];

/// Lists table, column, and type, with referenced tables first.
const COLUMNS: &str = "WITH RECURSIVE depth (id, level) AS ( \
      SELECT oid, 0 FROM pg_class WHERE relkind = 'r' AND relnamespace = current_schema()::regnamespace \
      UNION SELECT conrelid, level + 1 FROM pg_constraint JOIN depth ON confrelid = id WHERE conrelid <> id AND level < 32) \
    SELECT id::regclass::text, attname::text, atttypid::regtype::text \
    FROM (SELECT id, max(level) AS level FROM depth GROUP BY id) AS tables JOIN pg_attribute ON attrelid = id \
    WHERE attnum > 0 AND NOT attisdropped ORDER BY level, 1, attnum";
/// Also resets the epoch, because open widgets may have messages that are newer than the copy.
const MARK_AS_COPY: &str = "DELETE FROM heartbeats; INSERT INTO heartbeats VALUES ('move', now()); \
    UPDATE settings SET value = value || jsonb_build_object('epoch', gen_random_uuid()::text), version = version + 1 WHERE section = 'epoch'";

/// A table's row counts in both databases.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CopiedTable {
    pub name: String,
    pub in_sqlite: i64,
    pub in_postgres: i64,
}

#[derive(Clone)]
struct Table {
    name: String,
    /// Column names and their PostgreSQL types.
    columns: Vec<(String, String)>,
}

/// A table index and a batch of its rows, as a JSON array of arrays.
type Batch = (usize, String);

impl Store {
    /// Replaces this PostgreSQL database's contents with a snapshot of a SQLite file, in one transaction.
    /// Both must have the same migrations. The file can stay in use during the copy.
    pub async fn replace_with(&self, file: &Path) -> StoreResult<Vec<CopiedTable>> {
        let Backend::Pg(pool) = &self.backend else {
            return Err(StoreError::BadUrl("expected postgres://user:password@host/database".to_owned()));
        };
        // Detach the connection from the pool, so an error closes it and rolls back.
        let mut target = Object::take(pool.get().await?);
        target.batch_execute(&format!("BEGIN; LOCK heartbeats; {NO_TIMEOUTS_SQL}")).await?;
        if sql::<Bool>(&is_in_use_sql()).get_result(&mut target).await? {
            return Err(StoreError::Schema(
                "Deskbell has already run on that PostgreSQL database and won't overwrite it: specify a \
                 new, empty database"
                    .to_owned(),
            ));
        }
        if sql::<Text>("SHOW server_encoding").get_result::<String>(&mut target).await? != "UTF8" {
            return Err(StoreError::Schema(
                "the target database must use UTF8 encoding: recreate it with that encoding".to_owned(),
            ));
        }
        let mut source = SqliteConnection::establish(&file.to_string_lossy())
            .map_err(|error| StoreError::Unavailable(error.to_string()))?;
        let counts = begin_and_count(&mut source)?;
        let markers = read_markers(&mut source)?;
        let tables = load_tables(&mut target, &counts).await?;
        let names = tables.iter().map(|table| table.name.as_str()).collect::<Vec<_>>().join(", ");
        target.batch_execute(&format!("TRUNCATE {names} CASCADE")).await?;

        let (sender, mut batches) = mpsc::channel::<Batch>(2);
        let to_read = tables.clone();
        let reader = tokio::task::spawn_blocking(move || read_batches(&mut source, &to_read, &sender));
        while let Some((index, rows)) = batches.recv().await {
            let table = &tables[index];
            let inserted = sql_query(table.insert()).bind::<Text, _>(rows).execute(&mut target).await;
            inserted.map_err(|error| {
                StoreError::Schema(format!("failed to copy table {}: {error}", table.name))
            })?;
        }
        reader.await.map_err(|error| StoreError::Unavailable(error.to_string()))??;

        let copied = verify_counts(&mut target, counts).await?;
        target.batch_execute(MARK_AS_COPY).await?;
        write_markers(&mut target, markers).await?;
        target.batch_execute(&format!("ANALYZE {names}; COMMIT")).await?;
        Ok(copied)
    }
}

/// The target must be empty, or an earlier copy that no service has used.
fn is_in_use_sql() -> String {
    let markers = marker_keys_sql();
    format!(
        "SELECT EXISTS (SELECT FROM heartbeats WHERE service NOT IN ('doctor', 'move', {markers})) \
         OR (NOT EXISTS (SELECT FROM heartbeats WHERE service = 'move') \
             AND (EXISTS (SELECT FROM users) OR EXISTS (SELECT FROM conversations)))"
    )
}

fn marker_keys_sql() -> String {
    Marker::ALL.map(|marker| format!("'{}'", marker.key())).join(", ")
}

/// Without the markers, an installation whose Twilio settings were left behind would look like a new one, and only log
/// its texts.
fn read_markers(source: &mut SqliteConnection) -> QueryResult<Vec<(String, i64)>> {
    let select = format!("SELECT service, beat_at FROM heartbeats WHERE service IN ({})", marker_keys_sql());
    diesel::RunQueryDsl::load(sql::<(Text, BigInt)>(&select), source)
}

async fn write_markers(target: &mut AsyncPgConnection, markers: Vec<(String, i64)>) -> QueryResult<()> {
    for (key, micros) in markers {
        sql_query("INSERT INTO heartbeats VALUES ($1, to_timestamp(0) + $2 * interval '1 microsecond')")
            .bind::<Text, _>(key)
            .bind::<BigInt, _>(micros)
            .execute(target)
            .await?;
    }
    Ok(())
}

/// Begins the snapshot transaction and counts each table's rows. The search index is left out, and rebuilt later.
fn begin_and_count(source: &mut SqliteConnection) -> QueryResult<BTreeMap<String, i64>> {
    source.batch_execute("PRAGMA busy_timeout = 5000; BEGIN")?;
    let tables = sql::<Text>(
        "SELECT name FROM sqlite_schema WHERE type = 'table' AND name NOT GLOB 'sqlite_*' AND name NOT GLOB 'search_*'",
    );
    let names: Vec<String> = diesel::RunQueryDsl::load(tables, source)?;
    let count = |name: String| {
        let rows =
            diesel::RunQueryDsl::get_result(sql::<BigInt>(&format!("SELECT count(*) FROM {name}")), source)?;
        Ok((name, rows))
    };
    names.into_iter().filter(|name| !SKIPPED_TABLES.contains(&name.as_str())).map(count).collect()
}

async fn load_tables(
    target: &mut AsyncPgConnection,
    wanted: &BTreeMap<String, i64>,
) -> QueryResult<Vec<Table>> {
    let columns: Vec<(String, String, String)> = sql::<(Text, Text, Text)>(COLUMNS).load(target).await?;
    let table = |columns: &[(String, String, String)]| Table {
        name: columns[0].0.clone(),
        columns: columns.iter().map(|(_, name, kind)| (name.clone(), kind.clone())).collect(),
    };
    let tables = columns.chunk_by(|one, next| one.0 == next.0).map(table);
    Ok(tables.filter(|table| wanted.contains_key(&table.name)).collect())
}

/// Stops early if the receiver is dropped.
fn read_batches(
    source: &mut SqliteConnection,
    tables: &[Table],
    batches: &mpsc::Sender<Batch>,
) -> QueryResult<()> {
    for (index, table) in tables.iter().enumerate() {
        let select = sql::<Text>(&table.select());
        let mut rows =
            diesel::RunQueryDsl::load_iter::<String, DefaultLoadingMode>(select, source)?.peekable();

        let mut batch = String::new();
        while let Some(row) = rows.next() {
            batch.push(if batch.is_empty() { '[' } else { ',' });
            batch.push_str(&row?);

            let is_complete = batch.len() >= BATCH_BYTES || rows.peek().is_none();
            if is_complete && batches.blocking_send((index, std::mem::take(&mut batch) + "]")).is_err() {
                return Ok(());
            }
        }
    }
    Ok(())
}

async fn verify_counts(
    target: &mut AsyncPgConnection,
    counts: BTreeMap<String, i64>,
) -> StoreResult<Vec<CopiedTable>> {
    let mut copied = Vec::new();
    for (name, in_sqlite) in counts {
        let in_postgres = sql::<BigInt>(&format!("SELECT count(*) FROM {name}")).get_result(target).await?;
        if in_postgres != in_sqlite {
            return Err(StoreError::Schema(format!("copied {in_postgres} of {in_sqlite} rows from {name}")));
        }
        copied.push(CopiedTable { name, in_sqlite, in_postgres });
    }
    Ok(copied)
}

impl Table {
    /// The SQLite query that returns each row as a JSON array.
    fn select(&self) -> String {
        let value = |(name, kind): &(String, String)| match kind.as_str() {
            "uuid" | "bytea" => format!("iif(\"{name}\" IS NULL, NULL, hex(\"{name}\"))"),
            _ => format!("\"{name}\""),
        };
        let values: Vec<String> = self.columns.iter().map(value).collect();
        format!("SELECT json_array({}) FROM {}", values.join(", "), self.name)
    }

    /// The PostgreSQL statement that inserts a batch.
    fn insert(&self) -> String {
        let value = |(index, (_, kind)): (usize, &(String, String))| {
            let text = format!("(given ->> {index})");
            match kind.as_str() {
                "bytea" => format!("decode({text}, 'hex')"),
                // Convert seconds and microseconds separately, because interval multiplication uses floats.
                "timestamp with time zone" => format!(
                    "to_timestamp({text}::bigint / 1000000) + {text}::bigint % 1000000 * interval '1 microsecond'"
                ),
                kind => format!("{text}::{kind}"),
            }
        };

        let names: Vec<String> = self.columns.iter().map(|(name, _)| format!("\"{name}\"")).collect();
        let values: Vec<String> = self.columns.iter().enumerate().map(value).collect();
        format!(
            "INSERT INTO {} ({}) SELECT {} FROM jsonb_array_elements($1::jsonb) AS given",
            self.name,
            names.join(", "),
            values.join(", ")
        )
    }
}
