//! HTTP tests of the admin API, on SQLite and PostgreSQL.

#![expect(clippy::unwrap_used, reason = "clippy doesn't recognize `on_each_database!` functions as tests")]

/// Runs each function, which takes a `TestApp`, as a test on each database.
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

mod access;
mod answers_that_waited;
mod app;
mod authenticator;
mod auto_answers;
mod client;
mod confirm;
mod customers;
mod deliveries;
mod documents;
mod export;
mod first_start;
mod follow_ups;
mod hand_over;
mod hooks;
mod import_damage;
mod inbox;
mod invitations;
mod link;
mod link_of_several;
mod live;
mod money;
mod notes;
mod notifier;
mod numbers;
mod one_person;
mod operations;
mod pages;
mod panel;
mod passkeys;
mod quick_replies;
mod recipients;
mod routing;
mod session;
mod settings;
mod setup;
mod site;
mod taken;
mod team;
mod test_notification;
mod tokens;
mod totp;
mod users;
