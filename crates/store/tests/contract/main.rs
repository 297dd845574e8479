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

mod audited_changes;
mod budget;
mod cancellation;
mod chats;
mod claims;
mod clock_skew;
mod conversation_list;
mod customer_matching;
mod db;
mod dead_letters;
mod deferred_notices;
mod erase;
mod fixtures;
mod heartbeat;
mod inbound_sms;
mod inbox;
mod ingest;
mod links;
mod live;
mod network_quotas;
mod notices;
mod open;
mod outage;
mod outbox;
mod poll_limit;
mod reconcile;
mod retention;
mod roles;
mod settings_and_audit_log;
mod team;

mod ingest_writer;
mod reminders;
mod schema;
mod sms_replies;
mod tls;
mod transitions;
mod users;
mod widget_settings;
