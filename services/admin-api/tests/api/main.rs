//! HTTP tests of the admin API, on SQLite and PostgreSQL.

#![expect(clippy::unwrap_used, reason = "clippy doesn't recognize `on_each_database!` functions as tests")]

/// Runs each function, which takes a `TestApp`, as a test on each database.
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

mod access;
mod admin_assets;
mod api_contract;
mod api_tokens;
mod assignment;
mod auto_replies;
mod bundle_links;
mod chat_links;
mod claim_notices;
mod client;
mod conditional_requests;
mod configured_values;
mod deliveries;
mod due_messages;
mod erase_customer;
mod export;
mod fake_authenticator;
mod fake_notifier;
mod first_start;
mod follow_ups;
mod harness;
mod import_fuzz;
mod inbox;
mod invitations;
mod jobs;
mod link_page_security;
mod live;
mod notes;
mod notification_settings;
mod operations;
mod passkeys;
mod password_resets;
mod quick_replies;
mod reauthentication;
mod recipients;
mod remove_message;
mod report_breakdowns;
mod reports;
mod routing;
mod session;
mod setup;
mod sms_costs;
mod stale_replies;
mod team;
mod test_notification;
mod totp;
mod user_recipient_links;
mod users;
mod webhooks;
mod widget_settings;
