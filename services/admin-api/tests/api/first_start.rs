//! An empty database is seeded exactly once.

use std::time::Duration;

use deskbell_admin_api::create_admin;
use deskbell_testkit::service::Database;
use deskbell_testkit::wait_until;
use serde_json::json;

use crate::app::TestApp;

const FIRST: [(&str, &str); 5] = [
    ("OWNER_PHONE_NUMBER", "+1 415 555 2671"),
    ("MANAGER_PHONE_NUMBERS", "+14155552672,(415) 555-2671,+14155552672"),
    ("SMS_NOTIFICATION_TYPES", "new_chat,urgent_chat"),
    ("BUSINESS_NAME", "Acme Plumbing"),
    ("ENABLE_SMS_NOTIFICATIONS", "false"),
];

async fn the_environment_is_the_first_content(database: std::sync::Arc<Database>) {
    let app = TestApp::with(database, &FIRST).await;
    let admin = app.admin().await;
    let settings = admin.get("/api/v1/notifications/settings").await.ok(200);
    assert_eq!(settings["business_name"], "Acme Plumbing");
    assert_eq!(settings["types"], json!(["new_chat", "urgent_chat", "customer_reply"]));
    // Without a provider, texts stay enabled and are logged.
    assert_eq!(settings["enabled"], true);
    let recipients = admin.get("/api/v1/notifications/recipients").await.ok(200);
    let listed: Vec<_> = recipients["recipients"].as_array().unwrap().iter().collect();
    let seen: Vec<_> = listed.iter().map(|one| (&one["phone"], &one["role"], &one["verified"])).collect();
    assert_eq!(
        json!(seen),
        json!([["+14155552671", "owner", true], ["+14155552672", "manager", true]]),
        "the owner is listed once, and first"
    );
}

#[tokio::test]
async fn the_environment_is_the_first_content_on_sqlite() {
    the_environment_is_the_first_content(Database::sqlite()).await;
}

#[tokio::test]
async fn the_environment_is_the_first_content_on_postgres() {
    the_environment_is_the_first_content(Database::postgres().await).await;
}

#[tokio::test]
async fn after_the_first_start_the_database_rules() {
    let database = Database::sqlite();
    drop(TestApp::with(database.clone(), &FIRST).await);
    let again = TestApp::with(
        database,
        &[
            ("OWNER_PHONE_NUMBER", "+14155552673"),
            ("BUSINESS_NAME", "Other"),
            ("ADMIN_EMAIL", "new@example.com"),
        ],
    )
    .await;
    let admin = again.admin().await;
    let recipients = admin.get("/api/v1/notifications/recipients").await.ok(200);
    let phones: Vec<_> =
        recipients["recipients"].as_array().unwrap().iter().map(|one| &one["phone"]).collect();
    assert_eq!(json!(phones), json!(["+14155552671", "+14155552672"]));
    assert_eq!(admin.get("/api/v1/notifications/settings").await.ok(200)["business_name"], "Acme Plumbing");
    assert_eq!(admin.get("/api/v1/users").await.ok(200)["users"].as_array().unwrap().len(), 1);
}

/// A missing or mistyped number can be fixed in the environment.
#[tokio::test]
async fn a_number_that_is_set_later_counts_while_nobody_is_on_the_list() {
    let database = Database::sqlite();
    drop(TestApp::with(database.clone(), &[("BUSINESS_NAME", "Acme Plumbing")]).await);
    for (number, listed) in [("+14155552671", "+14155552671"), ("+14155552673", "+14155552671")] {
        let app = TestApp::with(database.clone(), &[("OWNER_PHONE_NUMBER", number)]).await;
        let recipients = app.store.recipients().await.unwrap();
        let phones: Vec<_> = recipients.iter().map(|one| one.phone.as_e164()).collect();
        assert_eq!(phones, [listed]);
        assert!(recipients[0].is_texted());
    }
}

#[tokio::test]
async fn a_start_with_empty_settings_does_not_decide_the_company() {
    let (database, nobody) = (Database::sqlite(), [("ADMIN_EMAIL", ""), ("ADMIN_PASSWORD", "")]);
    drop(TestApp::with(database.clone(), &nobody).await);
    let filled_in = [("BUSINESS_NAME", "Rohr frei"), ("OWNER_PHONE_NUMBER", "+4915123456789")];
    let mut app = TestApp::with(database, &[nobody, filled_in].concat()).await;
    let settings = app.store.settings().await.unwrap().settings;
    assert_eq!(settings.business_name, "Rohr frei");
    assert_eq!(settings.known_time_zone().unwrap().name(), "Europe/Berlin");
    wait_until("the outbox is empty", Duration::from_secs(15), async || app.unpublished().await.is_empty())
        .await;
    assert_eq!(app.published_in_the_end().await.len(), 1, "the other services are notified");
}

#[tokio::test]
async fn several_processes_that_start_at_once_do_everything_once() {
    let database = Database::postgres().await;
    let apps = futures_util::future::join_all((0..4).map(|_| TestApp::with(database.clone(), &FIRST))).await;
    let admin = apps[0].admin().await;
    assert_eq!(admin.get("/api/v1/users").await.ok(200)["users"].as_array().unwrap().len(), 1);
    let recipients = admin.get("/api/v1/notifications/recipients").await.ok(200);
    assert_eq!(recipients["recipients"].as_array().unwrap().len(), 2);
    assert_eq!(admin.get("/api/v1/notifications/settings").await.ok(200)["version"], 1);
}

#[tokio::test]
async fn without_a_password_nobody_is_made() {
    for email in ["", "owner@example.com"] {
        let app = TestApp::with(Database::sqlite(), &[("ADMIN_EMAIL", email), ("ADMIN_PASSWORD", "")]).await;
        assert_eq!(app.store.count_users().await.unwrap(), 0);
        assert_eq!(app.anonymous().get("/api/v1/setup").await.ok(200)["needed"], true);
    }
}

#[tokio::test]
async fn an_admin_can_be_added_from_the_command_line() {
    let app = TestApp::on_sqlite().await;
    let add = async |email: &str, password: &str| {
        create_admin(&app.store, &*app.clock, email, password.into()).await
    };
    add("Second@Example.com", "a long password").await.unwrap();
    let log_in = json!({ "email": "second@example.com", "password": "a long password" });
    app.anonymous().post("/api/v1/session", log_in).await.ok(204);
    for (email, password, wrong) in [
        ("second@example.com", "a long password", "already exists"),
        ("nobody", "a long password", "not a valid email address"),
        ("third@example.com", "short", "invalid password"),
    ] {
        let error = add(email, password).await.unwrap_err().to_string();
        assert!(error.contains(wrong), "{error}");
    }
}
