//! An empty database is seeded exactly once.

use std::time::Duration;

use deskbell_admin_api::create_admin;
use deskbell_testkit::in_process_service::Database;
use deskbell_testkit::wait_until;
use serde_json::json;

use crate::harness::TestApp;

const SEED_ENV: [(&str, &str); 5] = [
    ("OWNER_PHONE_NUMBER", "+1 415 555 2671"),
    ("MANAGER_PHONE_NUMBERS", "+14155552672,(415) 555-2671,+14155552672"),
    ("SMS_NOTIFICATION_TYPES", "new_chat,urgent_chat"),
    ("BUSINESS_NAME", "Acme Plumbing"),
    ("ENABLE_SMS_NOTIFICATIONS", "false"),
];

async fn assert_env_seeds_database(database: std::sync::Arc<Database>) {
    let app = TestApp::with(database, &SEED_ENV).await;
    let admin = app.admin().await;
    let settings = admin.get("/api/v1/notifications/settings").await.ok(200);
    assert_eq!(settings["business_name"], "Acme Plumbing");
    assert_eq!(settings["types"], json!(["new_chat", "urgent_chat", "customer_reply"]));
    // Without a provider, texts stay enabled and are logged.
    assert_eq!(settings["enabled"], true);
    let recipients = admin.get("/api/v1/notifications/recipients").await.ok(200);
    let listed: Vec<_> = recipients["recipients"].as_array().unwrap().iter().collect();
    let seen: Vec<_> = listed
        .iter()
        .map(|recipient| (&recipient["phone"], &recipient["role"], &recipient["verified"]))
        .collect();
    assert_eq!(
        json!(seen),
        json!([["+14155552671", "owner", true], ["+14155552672", "manager", true]]),
        "the owner is listed once, and first"
    );
}

#[tokio::test]
async fn env_seeds_database_on_sqlite() {
    assert_env_seeds_database(Database::sqlite()).await;
}

#[tokio::test]
async fn env_seeds_database_on_postgres() {
    assert_env_seeds_database(Database::postgres().await).await;
}

#[tokio::test]
async fn business_name_and_admin_are_ignored_after_first_start() {
    let database = Database::sqlite();
    drop(TestApp::with(database.clone(), &SEED_ENV).await);
    let restarted =
        TestApp::with(database, &[("BUSINESS_NAME", "Other"), ("ADMIN_EMAIL", "new@example.com")]).await;
    let admin = restarted.admin().await;
    assert_eq!(admin.get("/api/v1/notifications/settings").await.ok(200)["business_name"], "Acme Plumbing");
    assert_eq!(admin.get("/api/v1/users").await.ok(200)["users"].as_array().unwrap().len(), 1);
}

#[tokio::test]
async fn business_settings_can_be_seeded_after_blank_start() {
    let database = Database::sqlite();
    let no_admin = [("ADMIN_EMAIL", ""), ("ADMIN_PASSWORD", "")];
    drop(TestApp::with(database.clone(), &no_admin).await);
    let filled_in = [("BUSINESS_NAME", "Rohr frei"), ("OWNER_PHONE_NUMBER", "+4915123456789")];
    let mut app = TestApp::with(database, &[no_admin, filled_in].concat()).await;
    let settings = app.store.settings().await.unwrap().settings;
    assert_eq!(settings.business_name, "Rohr frei");
    assert_eq!(settings.known_time_zone().unwrap().name(), "Europe/Berlin");
    wait_until("the outbox is empty", Duration::from_secs(15), async || app.unpublished().await.is_empty())
        .await;
    assert_eq!(app.stop_and_drain_events().await.len(), 1, "the other services are notified");
}

#[tokio::test]
async fn concurrent_starts_seed_once() {
    let database = Database::postgres().await;
    let apps =
        futures_util::future::join_all((0..4).map(|_| TestApp::with(database.clone(), &SEED_ENV))).await;
    let admin = apps[0].admin().await;
    assert_eq!(admin.get("/api/v1/users").await.ok(200)["users"].as_array().unwrap().len(), 1);
    let recipients = admin.get("/api/v1/notifications/recipients").await.ok(200);
    assert_eq!(recipients["recipients"].as_array().unwrap().len(), 2);
    assert_eq!(admin.get("/api/v1/notifications/settings").await.ok(200)["version"], 1);
}

#[tokio::test]
async fn no_admin_is_created_without_password() {
    for email in ["", "owner@example.com"] {
        let app = TestApp::with(Database::sqlite(), &[("ADMIN_EMAIL", email), ("ADMIN_PASSWORD", "")]).await;
        assert_eq!(app.store.count_users().await.unwrap(), 0);
        assert_eq!(app.anonymous().get("/api/v1/setup").await.ok(200)["needed"], true);
    }
}

#[tokio::test]
async fn cli_creates_admin() {
    let app = TestApp::on_sqlite().await;
    let add = async |email: &str, password: &str| {
        create_admin(&app.store, &*app.clock, email, password.into()).await
    };
    add("Second@Example.com", "a long password").await.unwrap();
    let log_in = json!({ "email": "second@example.com", "password": "a long password" });
    app.anonymous().post("/api/v1/session", log_in).await.ok(204);
    for (email, password, expected_error) in [
        ("second@example.com", "a long password", "already exists"),
        ("nobody", "a long password", "not a valid email address"),
        ("third@example.com", "short", "invalid password"),
    ] {
        let error = add(email, password).await.unwrap_err().to_string();
        assert!(error.contains(expected_error), "{error}");
    }
}
