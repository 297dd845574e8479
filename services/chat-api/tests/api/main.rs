//! Tests of the chat API over HTTP, on SQLite and on PostgreSQL.

#![expect(clippy::unwrap_used, reason = "clippy doesn't recognize `on_each_database!` functions as tests")]

/// Runs each function as a test against an app on each database.
macro_rules! on_each_database {
    ($($test:ident),+ $(,)?) => {
        mod on_sqlite {
            $(#[tokio::test]
            async fn $test() {
                super::$test(crate::harness::TestApp::on_sqlite().await).await;
            })+
        }
        mod on_postgres {
            $(#[tokio::test]
            async fn $test() {
                super::$test(crate::harness::TestApp::on_postgres().await).await;
            })+
        }
    };
}

mod api_contract;
mod cors;
mod database_outage;
mod events;
mod files;
mod harness;
mod idempotency;
mod invalid_requests;
mod list_messages;
mod live;
mod rate_limits;
mod reminders;
mod rollover;
mod shutdown;
mod start_conversation;
mod static_files;
mod urgent_chat_limits;
mod widget_settings;
