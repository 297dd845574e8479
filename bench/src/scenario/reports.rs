//! Report latency and idle CPU use with a year of chats. Each chat has four messages and one notification.

use std::time::{Duration, Instant};

use anyhow::{Context as _, Result, ensure};
use serde_json::Value;
use tokio::time::sleep;

use super::one_process::idle_cpu_percent;
use super::{Bench, Sample};
use crate::latency_stats::median;
use crate::metrics;
use crate::sql_dialect::with_numbers;
use crate::stack::{Deployment, Installation, Stack};
use crate::staff_client::StaffClient;

const READS: usize = 7;
/// Just under a year, so the year's report covers every chat.
const SPAN_SECONDS: u64 = 363 * 86_400;
/// The first self-check runs after a minute, and reads the whole SQLite file. After that, it does so once a day.
const FIRST_SELF_CHECK: Duration = Duration::from_mins(1);

pub(super) async fn run(bench: &Bench, stack: &Stack) -> Result<Vec<Sample>> {
    let chats = bench.options.sizes.last().context("--sizes takes two numbers")? / 4;
    let mut samples = Vec::new();
    for (index, deployment) in Deployment::ALL.into_iter().enumerate() {
        eprintln!("filling a {deployment:?} database with {chats} chats");
        let installation = Installation::create(&bench.servers, stack, deployment).await?;
        installation.seed(&seed_statements(deployment, chats)).await?;
        let running = installation.start().await?;
        let mut staff = StaffClient::log_in(running.admin).await?;

        samples.push((&metrics::MONTH_REPORT[index], median_ms(&mut staff, 30, None).await?));
        samples.push((&metrics::YEAR_REPORT[index], median_ms(&mut staff, 365, Some(chats)).await?));

        let database = bench.servers.postgres_pid().filter(|_| deployment == Deployment::Postgres);
        let pids: Vec<u32> = running.pids().chain(database).collect();
        sleep(FIRST_SELF_CHECK).await;
        samples.push((&metrics::FULL_IDLE_CPU[index], idle_cpu_percent(&pids).await));
    }
    Ok(samples)
}

async fn median_ms(staff: &mut StaffClient, days: u32, expected_chats: Option<u64>) -> Result<f64> {
    let mut times = Vec::new();
    for _ in 0..READS {
        let start = Instant::now();
        let report: Value = serde_json::from_slice(staff.get(&format!("reports?days={days}")).await?)?;
        times.push(start.elapsed().as_secs_f64() * 1_000.0);
        ensure!(
            expected_chats
                .is_none_or(|chats| report["chats"] == chats && report["texts"]["segments"] == chats),
            "report totals are incorrect: {report}"
        );
    }
    Ok(median(&times))
}

/// One chat in ten has no reply, one in five has a rating, one in seven came by text, and one in eleven is urgent.
/// Five teammates reply, after an auto-reply in a third of the chats.
fn seed_statements(sql: Deployment, chats: u64) -> [String; 6] {
    let numbers = with_numbers(chats);
    let bytes = sql.bytes(&[1; 32]);
    let ago = format!("(n - {chats}) * {SPAN_SECONDS} / {chats} - 7200");
    let id = sql.id("n");
    let message_id = sql.id("seq");
    let teammate = sql.id("1 + n / 10 % 5");
    let is_auto = "seq = 2 AND n % 3 = 0";
    let is_reply = "seq % 2 = 0 AND n % 10 > 0";
    let began = sql.time(&ago);
    let answered = sql.time(&format!("{ago} + 1 + n * n % 2000"));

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
            "{numbers} INSERT INTO messages (conversation_id, seq, id, author, author_id, auto, via, channel, client_message_id, body, created_at) \
             SELECT {id}, seq, {id}, CASE WHEN {is_auto} OR {is_reply} THEN 'agent' ELSE 'visitor' END, \
                 CASE WHEN {is_reply} AND NOT ({is_auto}) THEN {teammate} END, CASE WHEN {is_auto} THEN 'closed' END, \
                 CASE WHEN n % 7 = 0 THEN 'text' END, CASE WHEN n % 7 = 0 THEN 'sms' ELSE 'widget' END, \
                 {message_id}, 'My sink is leaking, can you come today?', {began} \
             FROM numbers CROSS JOIN (SELECT 1 AS seq UNION SELECT 2 UNION SELECT 3 UNION SELECT 4) AS four ORDER BY n, seq"
        ),
        format!(
            "{numbers} INSERT INTO conversation_extras (conversation_id, source) SELECT {id}, 'text' FROM numbers WHERE n % 7 = 0"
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
            "{numbers} INSERT INTO conversation_extras (conversation_id, rating) SELECT {id}, 'good' FROM numbers WHERE n % 5 = 1 \
             ON CONFLICT (conversation_id) DO UPDATE SET rating = excluded.rating"
        ),
    ]
}
