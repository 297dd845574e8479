//! Latency of 30-day and one-year reports on both databases. Each chat has four messages and one notification.

use std::time::Instant;

use anyhow::{Context as _, Result, ensure};
use deskbell_store::{Store, StoreOptions};
use diesel::connection::SimpleConnection as _;
use diesel::{Connection as _, SqliteConnection};
use serde_json::Value;

use super::pagination::reader::log_in;
use super::{Bench, Sample};
use crate::http_client::{Connection, get};
use crate::latency_stats::median;
use crate::metrics::{MONTH_POSTGRES, MONTH_SQLITE, YEAR_POSTGRES, YEAR_SQLITE};
use crate::stack::{ServiceSpec, Stack};

const READS: usize = 7;
/// Just under a year, so retention deletes nothing during the run.
const SPAN_SECONDS: u64 = 363 * 86_400;

/// Database-specific SQL for the ID of row `n`, a 32-byte hash, and the time `s` seconds from now.
struct Dialect {
    id: &'static str,
    bytes: &'static str,
    at: fn(&str) -> String,
}

const POSTGRES: Dialect = Dialect {
    id: "('01900000-0000-7000-8000-' || lpad(to_hex(n), 12, '0'))::uuid",
    bytes: "sha256(n::text::bytea)",
    at: |s| format!("now() + ({s}) * interval '1 second'"),
};
const SQLITE: Dialect = Dialect {
    id: "unhex(printf('01900000000070008000%012x', n))",
    bytes: "randomblob(32)",
    at: |s| format!("(unixepoch() + {s}) * 1000000"),
};

pub(super) async fn run(bench: &Bench, stack: &Stack) -> Result<Vec<Sample>> {
    let Stack::Deskbell(deskbell) = stack else { return Ok(Vec::new()) };
    let chats = bench.options.sizes.last().context("--sizes takes two numbers")? / 4;
    eprintln!("filling both databases with {chats} chats");
    let sandbox = bench.servers.sandbox()?;
    stack.prepare(&sandbox).await?;
    for statement in
        seed_statements(&POSTGRES, chats).iter().map(String::as_str).chain(["VACUUM ANALYZE", "CHECKPOINT"])
    {
        sandbox.database.execute(statement)?;
    }
    let [month, year] = measure(deskbell.admin(&sandbox), chats).await?;
    let mut samples = vec![(&MONTH_POSTGRES, month), (&YEAR_POSTGRES, year)];

    let folder = tempfile::tempdir()?;
    let file = folder.path().join("deskbell.sqlite").display().to_string();
    Store::open(&StoreOptions::new(format!("sqlite://{file}")))?.migrate().await?;
    SqliteConnection::establish(&file)?.batch_execute(&seed_statements(&SQLITE, chats).join(";"))?;
    let [month, year] = measure(deskbell.on_sqlite(&sandbox, &format!("sqlite://{file}")), chats).await?;
    samples.extend([(&MONTH_SQLITE, month), (&YEAR_SQLITE, year)]);
    Ok(samples)
}

async fn measure(launch: ServiceSpec, chats: u64) -> Result<[f64; 2]> {
    let service = launch.start().await?;
    let mut admin = Connection::open(service.address).await.map(|connection| (service, connection))?;
    let cookie = format!("Cookie: {}\r\n", log_in(&mut admin).await?);
    let mut medians = [0.0; 2];
    for (days, median_ms) in [30, 365].into_iter().zip(&mut medians) {
        let (request, mut times) =
            (get(&format!("/api/v1/numbers?days={days}"), admin.0.address, &cookie), Vec::new());
        for _ in 0..READS {
            let start = Instant::now();
            let numbers: Value = serde_json::from_slice(admin.1.exchange(request.as_bytes()).await?.body)?;
            times.push(start.elapsed().as_secs_f64() * 1_000.0);
            ensure!(
                days == 30 || (numbers["chats"] == chats && numbers["texts"]["segments"] == chats),
                "report totals are incorrect: {numbers}"
            );
        }
        *median_ms = median(&times);
    }
    Ok(medians)
}

/// One chat in ten has no reply, one in five has a rating, one in seven came by text, and one in eleven is urgent.
/// Five teammates reply, after an auto-reply in a third of the chats.
fn seed_statements(Dialect { id, bytes, at }: &Dialect, chats: u64) -> [String; 5] {
    let numbers = format!(
        "WITH RECURSIVE numbers (n) AS (SELECT CAST(1 AS bigint) UNION ALL SELECT n + 1 FROM numbers WHERE n < {chats})"
    );
    let ago = format!("(n - {chats}) * {SPAN_SECONDS} / {chats} - 7200");
    let id_of =
        |number: &str| id.replace("(n)", &format!("({number})")).replace(", n)", &format!(", {number})"));
    let (message_id, teammate) = (id_of("seq"), id_of("1 + n / 10 % 5"));
    let (is_auto, is_reply) = ("seq = 2 AND n % 3 = 0", "seq % 2 = 0 AND n % 10 > 0");
    let (began, answered) = (at(&ago), at(&format!("{ago} + 1 + n * n % 2000")));
    [
        format!(
            "{numbers} INSERT INTO conversations (id, start_client_message_id, token_hash, status, name, known_email, known_phone, \
                 page_url, created_at, last_seq, last_message_at, first_reply_at, closed_at, unassigned_repeat, urgent_since) \
             SELECT {id}, {id}, {bytes}, 'closed', 'Visitor ' || n, '', '', \
                 CASE WHEN n % 7 > 0 THEN 'https://www.example.com/services/' || (n % 40) || '?ad=' || n END, \
                 {began}, 4, {answered}, CASE WHEN n % 10 > 0 THEN {answered} END, {answered}, 0, \
                 CASE WHEN n % 11 = 0 THEN {began} END FROM numbers"
        ),
        format!(
            "{numbers} INSERT INTO messages (conversation_id, seq, id, author, author_id, auto, via, client_message_id, body, created_at) \
             SELECT {id}, seq, {id}, CASE WHEN {is_auto} OR {is_reply} THEN 'agent' ELSE 'visitor' END, \
                 CASE WHEN {is_reply} AND NOT ({is_auto}) THEN {teammate} END, CASE WHEN {is_auto} THEN 'closed' END, \
                 CASE WHEN n % 7 = 0 THEN 'text' END, {message_id}, 'My sink is leaking, can you come today?', {began} \
             FROM numbers CROSS JOIN (SELECT 1 AS seq UNION SELECT 2 UNION SELECT 3 UNION SELECT 4) AS four ORDER BY n, seq"
        ),
        format!(
            "{numbers} INSERT INTO deliveries (id, event_id, conversation_id, recipient_id, recipient_name, recipient_role, phone, \
                 provider, kind, priority, facts, state, attempts, due_at, created_at, updated_at) \
             SELECT {id}, {id}, {id}, {id}, 'Owner', 'owner', '+14155552671', 'twilio', 'new_chat', 2, \
                 '{{\"business_name\":\"Bright Homes\",\"preview\":\"My sink is leaking, can you come today?\",\"waiting_s\":0}}', \
                 'delivered', 1, {began}, {began}, {began} FROM numbers"
        ),
        format!(
            "{numbers} INSERT INTO attempts (id, delivery_id, number, body, reference, segments, started_at, ended_at, outcome) \
             SELECT {id}, {id}, 1, 'Bright Homes: New chat from Visitor: My sink is leaking, can you come today? https://desk.example.com/r/', \
                 'abcdefgh', 1, {began}, {began}, 'accepted' FROM numbers"
        ),
        format!(
            "{numbers} INSERT INTO conversation_extras (conversation_id, rating) SELECT {id}, 'good' FROM numbers WHERE n % 5 = 1"
        ),
    ]
}
