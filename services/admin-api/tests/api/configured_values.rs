//! A change to the configured numbers or notification types is applied once, at the next start.

use std::sync::Arc;
use std::time::Duration;

use deskbell_domain::Clock as _;
use deskbell_store::model::configured_values::{ConfigurationChange, ConfiguredValues};
use deskbell_testkit::in_process_service::Database;
use deskbell_testkit::wait_until;
use serde_json::{Value, json};

use crate::harness::TestApp;

const OWNER: &str = "OWNER_PHONE_NUMBER";
const MANAGERS: &str = "MANAGER_PHONE_NUMBERS";
const TYPES: &str = "SMS_NOTIFICATION_TYPES";
const RECIPIENTS: &str = "/api/v1/notifications/recipients";
const SETTINGS: &str = "/api/v1/notifications/settings";

/// The last digit of each of +1 415 555 267x.
fn numbers(digits: &str) -> String {
    Vec::from_iter(digits.chars().map(|digit| format!("+1415555267{digit}"))).join(",")
}

async fn start(database: &Arc<Database>, owner: &str, managers: &str) -> TestApp {
    TestApp::with(database.clone(), &[(OWNER, &numbers(owner)), (MANAGERS, &numbers(managers))]).await
}

/// Each confirmed recipient's role and last digit.
async fn texted(app: &TestApp) -> String {
    let recipients = app.store.recipients().await.unwrap();
    let texted = recipients.iter().filter(|recipient| recipient.is_textable());
    Vec::from_iter(texted.map(|one| format!("{} {}", one.role.as_str(), &one.phone.as_e164()[11..])))
        .join(", ")
}

async fn audit_entries(app: &TestApp) -> Vec<Value> {
    let log = app.admin().await.get("/api/v1/audit").await.ok(200);
    log["entries"]
        .as_array()
        .unwrap()
        .iter()
        .filter(|entry| entry["actor"] == "server settings")
        .cloned()
        .collect()
}

async fn diagnostics(app: &TestApp) -> String {
    app.admin().await.get("/api/v1/doctor").await.text
}

#[tokio::test]
async fn only_the_difference_is_applied() {
    for (before, after, expected) in [
        (("1", "2"), ("3", "2"), "owner 3, manager 2, manager 9"),
        (("1", "23"), ("1", "34"), "owner 1, manager 3, manager 9, manager 4"),
        (("", ""), ("1", "2"), "owner 1, manager 9, manager 2"),
        (("1", "2"), ("", ""), "owner 1, manager 9"),
        (("1", "2"), ("2", "1"), "owner 2, manager 1, manager 9"),
        (("1", "2"), ("2", "2"), "owner 2, manager 9"),
        (("1", "2"), ("3", "12"), "owner 3, manager 1, manager 2, manager 9"),
        (("1", "12"), ("1", "2"), "owner 1, manager 2, manager 9"),
        (("1", "2"), ("9", "2"), "owner 9, manager 2"),
    ] {
        let database = Database::sqlite();
        let app = start(&database, before.0, before.1).await;
        let from_panel = json!({ "name": "Sam", "phone": numbers("9"), "role": "manager", "verified": true });
        app.admin().await.post(RECIPIENTS, from_panel).await.ok(201);
        drop(app);

        assert_eq!(
            texted(&start(&database, after.0, after.1).await).await,
            expected,
            "{before:?} to {after:?}"
        );
    }
}

#[tokio::test]
async fn owner_keeps_their_place_and_the_change_is_audited_once() {
    let database = Database::postgres().await;
    let before = start(&database, "1", "2").await.store.recipients().await.unwrap().remove(0);

    let apps = futures_util::future::join_all((0..4).map(|_| start(&database, "3", "2"))).await;

    let after = apps[0].store.recipients().await.unwrap().remove(0);
    assert_eq!((after.id, after.user_id, after.phone.as_e164()), (before.id, before.user_id, &*numbers("3")));
    let entries = audit_entries(&apps[0]).await;
    assert_eq!(entries.len(), 1, "{entries:?}");
    assert_eq!(entries[0]["action"], "recipient.update");
}

#[tokio::test]
async fn panel_changes_survive_restarts_and_diagnostics_names_the_difference() {
    let database = Database::sqlite();
    let app = start(&database, "1", "").await;
    assert!(!diagnostics(&app).await.contains(OWNER));
    let owner = app.store.recipients().await.unwrap().remove(0);
    app.admin().await.delete(&format!("{RECIPIENTS}/{}", owner.id)).await.ok(204);
    drop(app);

    let app = TestApp::with(database, &[(OWNER, "(415) 555-2671")]).await;

    assert_eq!(texted(&app).await, "");
    assert!(diagnostics(&app).await.contains("OWNER_PHONE_NUMBER lists +14155552671"));
}

#[tokio::test]
async fn diagnostics_names_an_owners_number_that_the_variable_never_listed() {
    let database = Database::sqlite();
    let app = start(&database, "1", "").await;
    let owner = app.store.recipients().await.unwrap().remove(0);
    let change = json!({ "phone": numbers("4"), "verified": true });
    app.admin().await.patch(&format!("{RECIPIENTS}/{}", owner.id), change).await.ok(200);
    drop(app);

    let app = start(&database, "2", "").await;

    assert_eq!(texted(&app).await, "owner 4, owner 2");
    assert!(diagnostics(&app).await.contains("texted at +14155552674, which isn't in OWNER_PHONE_NUMBER"));
}

#[tokio::test]
async fn diagnostics_names_a_new_manager_whom_routing_leaves_out() {
    let database = Database::sqlite();
    let app = start(&database, "1", "2").await;
    let admin = app.admin().await;
    let manager = app.store.recipients().await.unwrap()[1].id;
    let mut stored = admin.get("/api/v1/routing").await.ok(200);
    stored["routing"]["groups"] =
        json!([{ "id": uuid::Uuid::new_v4(), "name": "Crew", "members": [manager] }]);
    let change = json!({ "routing": stored["routing"], "version": stored["version"] });
    admin.put("/api/v1/routing", change).await.ok(200);
    assert!(!diagnostics(&app).await.contains("routing group"));
    drop(app);

    let app = start(&database, "1", "3").await;

    assert!(diagnostics(&app).await.contains("+14155552673, which is in no routing group"));
}

#[tokio::test]
async fn demoted_owner_does_not_get_the_new_owners_number() {
    let database = Database::sqlite();
    let app = start(&database, "1", "").await;
    let ken = app.store.recipients().await.unwrap().remove(0);
    app.admin().await.patch(&format!("{RECIPIENTS}/{}", ken.id), json!({ "role": "manager" })).await.ok(200);
    drop(app);

    let app = start(&database, "2", "").await;

    assert_eq!(texted(&app).await, "owner 2");
    assert_ne!(app.store.recipients().await.unwrap()[0].id, ken.id);
}

#[tokio::test]
async fn invalid_or_absent_value_changes_nothing_and_is_not_remembered() {
    let database = Database::sqlite();
    drop(start(&database, "1", "23").await);

    let mistyped = [(OWNER, "+1 415 055 2671"), (MANAGERS, "+14155552672,+1415555267")];
    let app = TestApp::with(database.clone(), &mistyped).await;
    assert_eq!(texted(&app).await, "owner 1, manager 2, manager 3");
    assert!(diagnostics(&app).await.contains(MANAGERS));
    drop(app);
    let app = TestApp::with(database.clone(), &[(OWNER, "")]).await;
    assert_eq!(texted(&app).await, "owner 1, manager 2, manager 3");
    drop(app);

    assert_eq!(texted(&start(&database, "4", "2").await).await, "owner 4, manager 2");
}

/// Under 3.0, an empty value changed nothing, so someone may have emptied it and kept their managers.
#[tokio::test]
async fn managers_that_only_an_earlier_release_saw_listed_stay() {
    let database = Database::sqlite();
    let app = TestApp::with(database.clone(), &[(OWNER, &numbers("1"))]).await;
    let manager = json!({ "name": "Sam", "phone": numbers("2"), "role": "manager", "verified": true });
    app.admin().await.post(RECIPIENTS, manager).await.ok(201);
    let previous = &app.store.record_first_values(&ConfiguredValues::default()).await.unwrap();
    let from_3_0 = json!({ "owner": numbers("1"), "managers": [numbers("2")], "types": [] });
    let change = ConfigurationChange {
        previous,
        current: &serde_json::from_value(from_3_0).unwrap(),
        settings: None,
        edited: Vec::new(),
        added: Vec::new(),
        removed: Vec::new(),
        now: app.clock.now(),
    };
    assert!(app.store.apply_configuration(&change).await.unwrap());
    drop(app);

    assert_eq!(texted(&start(&database, "1", "").await).await, "owner 1, manager 2");

    drop(start(&database, "1", "2").await);
    assert_eq!(texted(&start(&database, "1", "").await).await, "owner 1");
}

#[tokio::test]
async fn disabled_teammate_is_not_notified_again() {
    for (old_owner, new_owner, expected) in [("1", "3", "owner 3"), ("2", "1", "")] {
        let database = Database::sqlite();
        let app = start(&database, old_owner, "").await;
        let admin = app.admin().await;
        let fired = app.agent("Ada").await.get("/api/v1/me").await.ok(200)["id"].take();
        let owner = app.store.recipients().await.unwrap().remove(0);
        let link = json!({ "user_id": fired, "phone": numbers("1"), "email": "ada@example.com", "email_when": "at_once" });
        admin.patch(&format!("{RECIPIENTS}/{}", owner.id), link).await.ok(200);
        admin
            .patch(&format!("/api/v1/users/{}", fired.as_str().unwrap()), json!({ "active": false }))
            .await
            .ok(200);
        drop(app);

        let app = start(&database, new_owner, "").await;

        assert_eq!(texted(&app).await, expected);
        let recipients = app.store.recipients().await.unwrap();
        assert!(recipients.iter().all(|one| one.email.is_none() || !one.may_be_notified()));
    }
}

#[tokio::test]
async fn changed_types_leave_the_panels_other_choices() {
    let database = Database::sqlite();
    let app = TestApp::with(database.clone(), &[]).await;
    app.admin().await.patch(SETTINGS, json!({ "types": ["offline_hours"] })).await.ok(200);
    drop(app);

    let restart = async |types| {
        let app = TestApp::with(database.clone(), &[(TYPES, types)]).await;
        let is_published = async || app.unpublished().await.is_empty();
        wait_until("the other services are told", Duration::from_secs(15), is_published).await;
        app.admin().await.get(SETTINGS).await.ok(200)["types"].take()
    };
    assert_eq!(restart("urgent_chat,unassigned_chat").await, json!(["urgent_chat", "unassigned_chat"]));

    let app = TestApp::with(database.clone(), &[]).await;
    app.admin().await.patch(SETTINGS, json!({ "types": ["offline_hours", "unassigned_chat"] })).await.ok(200);
    drop(app);
    let expected = json!(["new_chat", "offline_hours", "customer_reply"]);
    assert_eq!(restart("urgent_chat,new_chat").await, expected);
    assert_eq!(restart("").await, expected);
    let app = TestApp::with(database, &[(TYPES, "urgent_chat,new_chat")]).await;
    assert!(diagnostics(&app).await.contains("SMS_NOTIFICATION_TYPES differs"));
}
