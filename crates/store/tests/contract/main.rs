//! Store contract tests for SQLite and PostgreSQL.
//!
//! Each test is written once against [`db::Db`] and runs twice, as `name::sqlite` and `name::postgres`, each
//! in a fresh database.

#![expect(clippy::unwrap_used, reason = "clippy doesn't recognize these functions as tests")]

/// Runs the named tests on both databases. `in one thread` uses a single-threaded runtime, like HTTP workers.
macro_rules! on_both_databases {
    (in one thread: $($check:ident),+ $(,)?) => {
        $(on_both_databases!(@ $check, tokio::test(flavor = "current_thread"));)+
    };
    (@ $check:ident, $($test:tt)+) => {
        mod $check {
            #[$($test)+]
            async fn sqlite() {
                Box::pin(super::$check(crate::db::Db::sqlite().await)).await;
            }

            #[$($test)+]
            async fn postgres() {
                Box::pin(super::$check(crate::db::Db::postgres().await)).await;
            }
        }
    };
    ($($check:ident),+ $(,)?) => {
        $(on_both_databases!(@ $check, tokio::test(flavor = "multi_thread", worker_threads = 2));)+
    };
}

mod admin;
mod audited;
mod budget;
mod cancellation;
mod chats;
mod claims;
mod clock;
mod customers;
mod cut;
mod db;
mod dead_letters;
mod drafts;
mod erase;
mod heartbeat;
mod held_notices;
mod inbound_sms;
mod inbox;
mod ingest;
mod links;
mod lists;
mod live;
mod networks;
mod notices;
mod open;
mod outage;
mod outbox;
mod people;
mod reconcile;
mod retention;
mod roles;

mod schema;
mod site;
mod sms_answers;
mod tls;
mod transitions;
mod users;
mod waiting;
mod writer;
