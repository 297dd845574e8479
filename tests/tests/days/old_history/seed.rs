//! Fills a database with old chats.

use deskbell_e2e::{Database, EVENTUALLY};
use deskbell_testkit::wait_until;

/// Older than any link or reply window, and within the retention period.
const AGE_S: u32 = 40 * 86_400;
const EXPIRED_AGE_S: u32 = 1_000 * 86_400;
const CHAT_INTERVAL_S: u32 = 600;
const MANAGERS: u32 = 15;

/// SQL that fills the tables from one named `seed`.
#[derive(Clone, Copy)]
pub struct History(&'static str);

pub const OPEN_CHATS: History = History(include_str!("seed.sql"));
pub const CLOSED_CHATS: History = History(concat!(include_str!("seed.sql"), include_str!("office.sql")));

pub async fn add_history(database: &Database, history: History, chats: u32) {
    let first = database.seconds_ago(AGE_S + chats * CHAT_INTERVAL_S);
    let columns = match database {
        Database::Postgres(_) => format!(
            "lpad(to_hex(2 * n), 32, '0')::uuid AS id, lpad(to_hex(2 * n + 1), 32, '0')::uuid AS second_id, \
             sha256(int4send(n)) AS hash, {first} + n * interval '{CHAT_INTERVAL_S} seconds' AS at"
        ),
        Database::Sqlite(_) => format!(
            "unhex(printf('%032x', 2 * n)) AS id, unhex(printf('%032x', 2 * n + 1)) AS second_id, \
             randomblob(32) AS hash, {first} + n * {CHAT_INTERVAL_S} * 1000000 AS at"
        ),
    };
    let numbers = format!(
        "CREATE TABLE seed AS WITH RECURSIVE numbers (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM numbers WHERE n < {chats}) \
         SELECT n, {columns}, '+1510' || (2000000 + n) AS phone, (SELECT id FROM recipients) AS owner FROM numbers"
    );
    database.execute(&numbers).await;
    for statement in history.0.split_terminator(";\n") {
        database.execute(statement).await;
    }
    let expired_at = database.seconds_ago(EXPIRED_AGE_S);
    database.execute(&format!("UPDATE audit SET at = {expired_at} WHERE target = 'conversation:1'")).await;
}

pub async fn add_managers(database: &Database) {
    let managers = format!(
        "INSERT INTO recipients (id, name, phone, role, types, position, verified_at, created_at) \
         SELECT id, 'Manager ' || n, '+1415555' || (3000 + n), 'manager', 'null', n, at, at FROM seed WHERE n <= {MANAGERS}"
    );
    database.execute(&managers).await;
}

/// The hourly sweep also runs at startup. It ends with the audit log, where one entry has expired.
pub async fn wait_for_retention_sweep(database: &Database) {
    let expired = "audit WHERE target = 'conversation:1'";
    wait_until("old data is purged", EVENTUALLY, async || database.count(expired).await == 0).await;
}
