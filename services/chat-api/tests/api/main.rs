//! Tests of the chat API over HTTP, on SQLite and on PostgreSQL.

#![expect(clippy::unwrap_used, reason = "clippy doesn't recognize `on_each_database!` functions as tests")]

/// Runs each function as a test against an app on each database.
macro_rules! on_each_database {
    ($($behaviour:ident),+ $(,)?) => {
        mod on_sqlite {
            $(#[tokio::test]
            async fn $behaviour() {
                super::$behaviour(crate::app::TestApp::on_sqlite().await).await;
            })+
        }
        mod on_postgres {
            $(#[tokio::test]
            async fn $behaviour() {
                super::$behaviour(crate::app::TestApp::on_postgres().await).await;
            })+
        }
    };
}

mod app;
mod bad_input;
mod documents;
mod emergencies;
mod events;
mod files;
mod limits;
mod live;
mod origins;
mod outage;
mod reading;
mod repeating;
mod shutdown;
mod site;
mod starting;
mod waiting;
mod web;
