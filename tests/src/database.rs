//! Direct database access for checks, which must not depend on the queries under test.

use diesel::connection::SimpleConnection as _;
use diesel::sql_types::Text;
use diesel::{Connection as _, QueryableByName, SqliteConnection, sql_query};
use diesel_async::{AsyncConnection as _, AsyncPgConnection, RunQueryDsl as _};
use serde::Deserialize;
use serde::de::DeserializeOwned;

use crate::invariant_checker::{RecordedEvent, Stored};

/// Chats with replies that the customer hasn't read.
const UNREAD_CHATS: &str = "customer_reach AS reach JOIN conversations ON id = conversation_id WHERE EXISTS (SELECT 1 FROM messages \
    WHERE conversation_id = reach.conversation_id AND author = 'agent' AND auto IS NULL AND seq > seen_by_visitor)";
/// Ignores rows left over after rotations are turned off.
const ACTIVE_SHIFTS: &str =
    "duties WHERE EXISTS (SELECT 1 FROM settings WHERE CAST(value AS text) LIKE '%\"turns\"%')";

#[derive(Debug, Clone)]
pub enum Database {
    /// A URL.
    Postgres(String),
    /// A file path.
    Sqlite(String),
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
pub struct Backlog {
    pub unpublished: u64,
    pub unrecorded: u64,
    pub unsettled: u64,
}

/// Scheduled background work: publishing, texting, reminding.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
pub struct ScheduledWork {
    /// The number of items due now.
    pub due: u64,
    /// When the next item is due, in microseconds since 1970.
    pub next: Option<i64>,
}

impl Backlog {
    pub const fn total(&self) -> u64 {
        self.unpublished + self.unrecorded + self.unsettled
    }
}

#[derive(QueryableByName)]
struct Row {
    #[diesel(sql_type = Text)]
    row: String,
}

impl Database {
    pub fn from_url(url: &str) -> Self {
        match url.strip_prefix("sqlite://") {
            Some(path) => Self::Sqlite(path.to_owned()),
            None => Self::Postgres(url.to_owned()),
        }
    }

    /// `None` while the database does not respond.
    pub async fn backlog(&self) -> Option<Backlog> {
        let columns = "'unpublished', (SELECT count(*) FROM outbox WHERE published_at IS NULL), \
             'unrecorded', (SELECT count(*) FROM outbox WHERE id NOT IN (SELECT event_id FROM inbox)), \
             'unsettled', (SELECT count(*) FROM deliveries WHERE state IN ('ready', 'sending', 'ambiguous'))";
        self.select::<Backlog>(columns, "").await.ok()?.pop()
    }

    /// `now` is in microseconds since 1970.
    pub async fn scheduled_work(&self, now: i64) -> ScheduledWork {
        const QUESTION_EXPIRIES: &str = "SELECT max(received_at) + 900000000 AS at FROM sms_answers \
            WHERE state = 'asked' GROUP BY recipient_id, chat_number";
        let columns = format!(
            "'due', (SELECT count(*) FROM outbox WHERE id NOT IN (SELECT event_id FROM inbox)) \
               + (SELECT count(*) FROM {ACTIVE_SHIFTS} AND until_at <= {now}) \
               + (SELECT count(*) FROM sms_answers WHERE state = 'new') \
               + (SELECT count(*) FROM ({QUESTION_EXPIRIES}) WHERE at <= {now}) \
             + (SELECT count(*) FROM recipients WHERE disabled_reason IS NOT NULL AND NOT unreachable_told) \
             + (SELECT count(*) FROM customer_texts WHERE coalesce(due_at, 0) <= {now}) \
             + (SELECT count(*) FROM customer_reach WHERE has_new_text OR is_untold) \
             + (SELECT count(*) FROM chat_handling WHERE all_clear_due_at IS NOT NULL) \
             + (SELECT count(*) FROM {UNREAD_CHATS} AND look_at <= {now}) \
             + (SELECT count(*) FROM deliveries WHERE kind = 'customer_answer' AND state = 'suppressed' \
                AND acknowledged_at IS NULL) \
               + (SELECT count(*) FROM deliveries WHERE state IN ('accepted', 'sent') AND provider = 'twilio') \
               + (SELECT count(*) FROM deliveries WHERE reason = 'not_in_turn' \
                  AND event_id IN (SELECT event_id FROM deliveries WHERE state = 'failed') \
                  AND event_id NOT IN (SELECT event_id FROM deliveries WHERE state NOT IN ('failed', 'suppressed'))) \
               + (SELECT count(*) FROM deliveries WHERE state IN ('sending', 'ambiguous')) \
               + (SELECT count(*) FROM deliveries WHERE state = 'ready' AND next_at <= {now}) \
               + (SELECT count(*) FROM conversations WHERE unassigned_due_at <= {now} OR added_due_at <= {now}) \
               + (SELECT count(*) FROM conversations WHERE auto_due_at <= {now}), \
             'next', (SELECT min(at) FROM ( \
               SELECT next_at AS at FROM deliveries WHERE state = 'ready' \
               UNION ALL SELECT due_at FROM customer_texts WHERE due_at IS NOT NULL \
               UNION ALL {QUESTION_EXPIRIES} \
               UNION ALL SELECT until_at FROM {ACTIVE_SHIFTS} \
               UNION ALL SELECT look_at FROM {UNREAD_CHATS} \
               UNION ALL SELECT unassigned_due_at FROM conversations WHERE unassigned_due_at IS NOT NULL \
               UNION ALL SELECT auto_due_at FROM conversations WHERE auto_due_at IS NOT NULL \
               UNION ALL SELECT added_due_at FROM conversations WHERE added_due_at IS NOT NULL) AS waiting)"
        );
        self.rows(&columns, "").await.remove(0)
    }

    pub(crate) async fn snapshot(&self) -> Stored {
        let id = |column| self.id_as_text(column);
        let messages = format!(
            "'conversation_id', {}, 'seq', seq, 'client_message_id', {}, 'author', CASE author WHEN 'agent' THEN author ELSE coalesce(via, author) END, 'body', body",
            id("conversation_id"),
            id("client_message_id")
        );
        let events = format!("'id', {}, 'name', name, 'published_at', published_at", id("id"));
        let deliveries = format!(
            "'id', {}, 'event_id', {}, 'conversation_id', {}, 'phone', phone, 'kind', kind, 'provider', provider, \
             'state', state, 'reason', reason, 'resend', resend",
            id("id"),
            id("event_id"),
            id("conversation_id")
        );
        let attempts = format!("'id', {}, 'delivery_id', {}", id("id"), id("delivery_id"));
        let recorded = format!("'id', {}", id("event_id"));

        Stored {
            messages: self.rows(&messages, "FROM messages ORDER BY conversation_id, seq").await,
            events: self.rows(&events, "FROM outbox").await,
            recorded: self.rows(&recorded, "FROM inbox").await,
            deliveries: self.rows(&deliveries, "FROM deliveries ORDER BY id").await,
            attempts: self.rows(&attempts, "FROM attempts ORDER BY id").await,
            transfers: self
                .rows("'target', target", "FROM audit WHERE action = 'conversation.pass_on'")
                .await,
        }
    }

    /// IDs of webhook and transcript jobs, which aren't notices.
    pub(crate) async fn outbound_job_ids(&self) -> Vec<String> {
        let rows: Vec<RecordedEvent> =
            self.rows(&format!("'id', {}", self.id_as_text("id")), "FROM outgoing").await;
        rows.into_iter().map(|row| row.id.to_string()).collect()
    }

    /// `from` is a table name, optionally with a `WHERE` clause.
    pub async fn count(&self, from: &str) -> u64 {
        #[derive(Deserialize)]
        struct Count {
            rows: u64,
        }
        self.rows::<Count>("'rows', count(*)", &format!("FROM {from}")).await.remove(0).rows
    }

    /// Makes it look as if texts were last received and polled for at this time, which is an SQL expression.
    pub async fn backdate_inbound_texts(&self, at: &str) {
        self.execute(&format!("UPDATE inbound_sms SET received_at = {at}")).await;
        for column in ["recorded_since", "upgraded_at", "complete_until"] {
            self.execute(&format!("UPDATE inbound_polling SET {column} = {at} WHERE {column} IS NOT NULL"))
                .await;
        }
    }

    /// Counts write transactions across the server, using transaction IDs. PostgreSQL only.
    pub async fn writes(&self) -> u64 {
        #[derive(Deserialize)]
        struct Writes {
            writes: u64,
        }
        let columns = "'writes', pg_snapshot_xmax(pg_current_snapshot())::text::bigint";
        self.rows::<Writes>(columns, "").await.remove(0).writes
    }

    /// The tables that contain `text` in any column of any type.
    pub async fn tables_containing(&self, text: &str) -> Vec<String> {
        #[derive(Deserialize)]
        struct Name {
            name: String,
        }

        let names =
            async |from: &str| self.rows::<Name>("'name', name", from).await.into_iter().map(|row| row.name);
        let hex: String = text.bytes().map(|byte| format!("{byte:02x}")).collect();

        let mut found = Vec::new();
        let tables = match self {
            Self::Postgres(_) => {
                names("FROM (SELECT tablename AS name FROM pg_tables WHERE schemaname = 'public') AS tables")
                    .await
            }
            Self::Sqlite(_) => names("FROM sqlite_schema WHERE type = 'table'").await,
        };

        for table in tables {
            let condition = match self {
                Self::Postgres(_) => {
                    format!("position('{text}' IN row::text) + position('{hex}' IN row::text) > 0")
                }
                Self::Sqlite(_) => {
                    let columns = names(&format!("FROM pragma_table_info('{table}')")).await;
                    let condition = columns.map(|column| format!("instr(hex({column}), upper('{hex}')) > 0"));
                    condition.collect::<Vec<_>>().join(" OR ")
                }
            };
            if self.count(&format!("{table} AS row WHERE {condition}")).await > 0 {
                found.push(table);
            }
        }
        found
    }

    /// For setting up state that would take too long to reach otherwise.
    pub async fn execute(&self, sql: &str) {
        match self {
            Self::Postgres(url) => {
                let mut connection =
                    AsyncPgConnection::establish(url).await.expect("PostgreSQL is reachable");
                sql_query(sql).execute(&mut connection).await.expect("statement succeeds");
            }
            Self::Sqlite(path) => {
                sqlite(path).and_then(|mut it| it.batch_execute(sql)).expect("statement succeeds");
            }
        }
    }

    /// Auto-replies would race with tests that count messages. Keeps any settings the test already saved.
    pub(crate) async fn disable_auto_replies(&self) {
        let off = r#"{"closed": {"on": false}, "urgent": {"on": false}, "late": {"on": false}}"#;
        let row = format!("('auto_answers', '{off}', 1, {})", self.seconds_ago(0));
        let columns = "section, value, version, updated_at";
        self.execute(&format!("INSERT INTO settings ({columns}) VALUES {row} ON CONFLICT DO NOTHING")).await;
    }

    /// An SQL expression.
    pub fn seconds_ago(&self, seconds: u32) -> String {
        match self {
            Self::Postgres(_) => format!("(now() - interval '{seconds} seconds')"),
            Self::Sqlite(_) => format!("((unixepoch() - {seconds}) * 1000000)"),
        }
    }

    /// `columns` are the arguments of a JSON object: `'key', column, …`.
    pub async fn rows<T: DeserializeOwned>(&self, columns: &str, from: &str) -> Vec<T> {
        self.select(columns, from).await.unwrap_or_else(|error| panic!("query failed ({from}): {error}"))
    }

    /// Selects rows as JSON objects, so that ids and booleans look alike on both databases.
    async fn select<T: DeserializeOwned>(
        &self,
        columns: &str,
        from: &str,
    ) -> Result<Vec<T>, diesel::result::Error> {
        let rows: Vec<Row> = match self {
            Self::Postgres(url) => {
                let mut connection = AsyncPgConnection::establish(url).await.map_err(connection_error)?;
                let query = format!("SELECT json_build_object({columns})::text AS row {from}");
                sql_query(query).load(&mut connection).await?
            }
            Self::Sqlite(path) => {
                let query = format!("SELECT json_object({columns}) AS row {from}");
                diesel::RunQueryDsl::load(sql_query(query), &mut sqlite(path)?)?
            }
        };

        Ok(rows
            .iter()
            .map(|row| serde_json::from_str(&row.row).expect("row matches the expected type"))
            .collect())
    }

    pub fn id_as_text(&self, column: &str) -> String {
        match self {
            Self::Postgres(_) => column.to_owned(),
            Self::Sqlite(_) => format!("lower(nullif(hex({column}), ''))"),
        }
    }
}

fn sqlite(path: &str) -> Result<SqliteConnection, diesel::result::Error> {
    let mut connection = SqliteConnection::establish(path).map_err(connection_error)?;
    connection.batch_execute("PRAGMA busy_timeout = 5000")?;
    Ok(connection)
}

fn connection_error(error: diesel::ConnectionError) -> diesel::result::Error {
    diesel::result::Error::QueryBuilderError(error.into())
}
