//! Store contract tests for SQLite and PostgreSQL.
//!
//! Each test is written once against [`test_database::Db`] and runs twice, as `name::sqlite` and `name::postgres`, each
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
                Box::pin(super::$check(crate::test_database::Db::sqlite())).await;
            }

            #[$($test)+]
            async fn postgres() {
                Box::pin(super::$check(crate::test_database::Db::postgres().await)).await;
            }
        }
    };
    ($($check:ident),+ $(,)?) => {
        $(on_both_databases!(@ $check, tokio::test(flavor = "multi_thread", worker_threads = 2));)+
    };
}

mod admin_inbox;
mod audited_changes;
mod cancel_after;
mod canceled_requests;
mod chat_links;
mod clock_skew;
mod consume_events;
mod conversation_list;
mod customer_matching;
mod dead_letters;
mod deferred_notices;
mod delivery_leases;
mod erase;
mod filtered_texts;
mod fixtures;
mod heartbeat;
mod inbound_sms;
mod ingest;
mod network_quotas;
mod offline_replies;
mod open_database;
mod outage;
mod outbox;
mod reconcile;
mod retention;
mod roles;
mod send_budget;
mod settings_and_audit_log;
mod staff_actions;
mod team;
mod test_database;
mod widget_state;

mod delivery_transitions;
mod ingest_writer;
mod reminders;
mod schema;
mod slow_server;
mod staff_texts;
mod tls;
mod users;
mod widget_settings;
