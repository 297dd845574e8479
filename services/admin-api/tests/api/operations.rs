//! Health, dead letters, the audit log, and retention.

use deskbell_testkit::in_process_service::Database;
use std::time::Duration;

use deskbell_domain::{Clock as _, DeadLetterId, EventId};
use deskbell_events::v1::{Envelope, Event, SettingsChanged};
use deskbell_store::model::event::DeadLetter;
use deskbell_testkit::wait_until;
use serde_json::json;

use crate::access::add_recipient;
use crate::fake_notifier;
use crate::harness::TestApp;

pub(crate) async fn add_dead_letter(
    app: &TestApp,
    name: &str,
    payload: Vec<u8>,
    event_id: Option<EventId>,
) -> DeadLetterId {
    let letter = DeadLetter {
        id: DeadLetterId::mint(&*app.clock),
        received_at: app.clock.now(),
        event_id,
        name: name.to_owned(),
        reason: "the envelope is malformed".to_owned(),
        payload,
    };
    app.store.add_dead_letter("sms-notifier", &letter).await.unwrap();
    letter.id
}

async fn dead_letter_is_replayed_once_or_dismissed(mut app: TestApp) {
    let event_id = EventId::mint(&*app.clock);
    let event = Event::SettingsChanged(SettingsChanged { section: "notifications".to_owned() });
    let payload = Envelope::new(event_id.as_uuid(), 0, event).encode_to_bytes().to_vec();
    let good = add_dead_letter(&app, "settings_changed", payload, Some(event_id)).await;
    let unknown = add_dead_letter(&app, "party_time", b"rubbish".to_vec(), None).await;
    {
        let admin = app.admin().await;
        let listed = admin.get("/api/v1/dead-letters").await.ok(200);
        assert_eq!(listed["dead_letters"].as_array().unwrap().len(), 2);
        assert_eq!(admin.get("/api/v1/health").await.ok(200)["dead_letters"], 2);
        let replay = async |id: DeadLetterId| {
            admin.post(&format!("/api/v1/dead-letters/{id}/replay"), json!({})).await
        };
        app.clock.advance(Duration::from_secs(1));
        replay(unknown).await.assert_problem(409, "not_replayable");
        replay(good).await.ok(202);
        replay(good).await.assert_problem(409, "already_replayed");
        replay(DeadLetterId::mint(&*app.clock)).await.assert_problem(404, "not_found");
        assert_eq!(
            admin.get("/api/v1/dead-letters").await.ok(200)["dead_letters"].as_array().unwrap().len(),
            1
        );
        assert_eq!(admin.get("/api/v1/audit").await.ok(200)["entries"][0]["action"], "dead_letter.replay");
    }
    {
        let admin = app.admin().await;
        app.clock.advance(Duration::from_secs(1));
        let path = format!("/api/v1/dead-letters/{unknown}");
        admin.delete(&path).await.ok(204);
        admin.delete(&path).await.assert_problem(404, "not_found");
        admin.delete(&format!("/api/v1/dead-letters/{good}")).await.assert_problem(404, "not_found");
        assert_eq!(admin.get("/api/v1/health").await.ok(200)["dead_letters"], 0);
        assert_eq!(admin.get("/api/v1/audit").await.ok(200)["entries"][0]["action"], "dead_letter.dismiss");
    }
    let events = app.stop_and_drain_events().await;
    assert_eq!(events.iter().filter_map(Envelope::id).collect::<Vec<_>>(), [event_id.as_uuid()]);
}

#[tokio::test]
async fn health_reports_disabled_notifications() {
    let app = TestApp::on_sqlite().await;
    let admin = app.admin().await;
    let path = "/api/v1/notifications/settings";
    for (enabled, types, is_off) in
        [(false, json!(["new_chat"]), true), (true, json!([]), true), (true, json!(["new_chat"]), false)]
    {
        let mut settings = admin.get(path).await.ok(200);
        settings["enabled"] = enabled.into();
        settings["types"] = types;
        admin.put(path, settings).await.ok(200);
        let findings = admin.get("/api/v1/health").await.ok(200)["words"].to_string();
        assert_eq!(findings.contains("Notifications are off"), is_off, "{findings}");
    }
}

#[tokio::test]
async fn localhost_admin_url_raises_alarm() {
    for (url, status) in [("http://localhost:8081", "alarm"), ("http://desk.example.com", "ok")] {
        let settings = [
            ("PUBLIC_ADMIN_URL", url),
            ("TWILIO_ACCOUNT_SID", "AC00000000000000000000000000000000"),
            ("TWILIO_AUTH_TOKEN", "token"),
            ("TWILIO_PHONE_NUMBER", "+14155550100"),
        ];
        let app = TestApp::with(Database::sqlite(), &settings).await;
        add_recipient(&app).await;
        let health = app.admin().await.get("/api/v1/health").await.ok(200);
        assert_eq!(health["status"], status, "{health}");
    }
}

async fn overdue_notice_raises_alarm(app: TestApp) {
    add_recipient(&app).await;
    let agent = app.agent("Ada").await;
    let health = agent.get("/api/v1/health").await.ok(200);
    assert_eq!((&health["status"], &health["unsettled"]), (&json!("ok"), &json!(0)));
    let chat = app.chat("Maria", "Hello").await;
    fake_notifier::notify_new_chat(&app, chat.id).await;
    app.clock.advance(Duration::from_secs(4));
    assert_eq!(agent.get("/api/v1/health").await.ok(200)["status"], "ok");
    app.clock.advance(Duration::from_secs(2));
    let late = agent.get("/api/v1/health").await.ok(200);
    assert_eq!(
        (&late["status"], &late["oldest_due_age_s"], &late["unsettled"]),
        (&json!("alarm"), &json!(6.0), &json!(1))
    );
}

async fn audit_log_is_paginated(app: TestApp) {
    let admin = app.admin().await;
    for number in 0..5 {
        app.clock.advance(Duration::from_secs(1));
        let user = json!({ "email": format!("{number}@example.com"), "name": "x", "role": "agent", "password": "long enough" });
        admin.post("/api/v1/users", user).await.ok(201);
    }
    let mut seen = Vec::new();
    let mut cursor = String::new();
    loop {
        let page = admin.get(&format!("/api/v1/audit?limit=2{cursor}")).await.ok(200);
        seen.extend(
            page["entries"]
                .as_array()
                .unwrap()
                .iter()
                .filter_map(|entry| entry["detail"]["email"].as_str().map(str::to_owned)),
        );
        match page["next_cursor"].as_str() {
            Some(next) => cursor = format!("&cursor={next}"),
            None => break,
        }
    }
    assert_eq!(
        seen,
        [
            "4@example.com",
            "3@example.com",
            "2@example.com",
            "1@example.com",
            "0@example.com",
            "owner@example.com"
        ]
    );
    admin.get("/api/v1/audit?cursor=x").await.assert_problem(400, "invalid_query");
}

async fn health_and_doctor_explain_problems(app: TestApp) {
    let admin = app.admin().await;
    let agent = app.agent("Ada").await;
    let findings = agent.get("/api/v1/health").await.ok(200)["words"].clone();
    let parts: Vec<&str> =
        findings.as_array().unwrap().iter().map(|finding| finding["part"].as_str().unwrap()).collect();
    assert_eq!(
        parts[8..],
        ["backup", "backup", "files"][usize::from(app.store.file().is_none())..],
        "both have off-site backups, and only SQLite has nightly ones"
    );
    assert_eq!(findings.to_string().contains("chats are text only"), app.store.file().is_none());
    assert_eq!(
        parts[..8],
        ["database", "broker", "sms", "notices", "dead_letters", "settings", "services", "sms"]
    );
    let status: Vec<&str> =
        findings.as_array().unwrap().iter().map(|finding| finding["status"].as_str().unwrap()).collect();
    assert_eq!(
        status[..7],
        ["ok", "ok", "alarm", "ok", "ok", "warning", "ok"],
        "no recipients, and links only open locally"
    );
    add_dead_letter(&app, "party_time", b"rubbish".to_vec(), None).await;
    let findings = agent.get("/api/v1/health").await.ok(200)["words"].clone();
    assert_eq!(findings[4]["status"], "warning");
    assert!(findings[4]["remedy"].as_str().unwrap().contains("retry"), "{findings}");

    let check = async |name: &str| {
        let found = admin.get("/api/v1/doctor").await.ok(200);
        found["checks"].as_array().unwrap().iter().find(|check| check["name"] == name).unwrap().clone()
    };
    assert_eq!(check("Database").await["status"], "ok");
    assert_eq!(check("Dead letters").await["status"], "warning");
    assert_eq!(check("SMS").await["status"], "warning", "no Twilio account is configured");
    let recipients_check = check("Recipients").await;
    assert_eq!(recipients_check["status"], "failed");
    assert!(recipients_check["remedy"].as_str().unwrap().contains("owner's number"), "{recipients_check}");
    add_recipient(&app).await;
    assert_eq!(check("Recipients").await["status"], "ok");
    let sms = agent.get("/api/v1/health").await.ok(200)["words"][2].clone();
    assert!(
        sms["title"].as_str().unwrap().starts_with("Texting is not set up"),
        "no Twilio account is configured: {sms}"
    );
    let mut settings = admin.get("/api/v1/notifications/settings").await.ok(200);
    settings["enabled"] = false.into();
    admin.put("/api/v1/notifications/settings", settings).await.ok(200);
    assert_eq!(check("Recipients").await["status"], "warning");
}

on_each_database! {
    health_and_doctor_explain_problems,
    dead_letter_is_replayed_once_or_dismissed,
    overdue_notice_raises_alarm,
    audit_log_is_paginated,
}

async fn assert_expired_data_is_purged(database: std::sync::Arc<Database>) {
    let app = TestApp::with(
        database,
        &[
            ("DESKBELL__RETENTION__SWEEP_INTERVAL_MS", "50"),
            ("DESKBELL__RETENTION__CONVERSATIONS_DAYS", "30"),
        ],
    )
    .await;
    add_recipient(&app).await;
    let old = app.chat("Maria", "Hello").await;
    fake_notifier::notify_new_chat(&app, old.id).await;
    app.clock.advance(Duration::from_secs(29 * 86_400));
    let recent = app.chat("Ben", "Hello").await;
    app.clock.advance(Duration::from_secs(2 * 86_400));
    wait_until("the old chat is purged", Duration::from_secs(10), async || {
        app.store.conversation(old.id).await.unwrap().is_none()
    })
    .await;
    assert!(app.store.conversation(recent.id).await.unwrap().is_some());
    assert!(app.store.conversation_deliveries(old.id, 10).await.unwrap().is_empty());
}

#[tokio::test]
async fn expired_data_is_purged_on_sqlite() {
    assert_expired_data_is_purged(Database::sqlite()).await;
}

#[tokio::test]
async fn expired_data_is_purged_on_postgres() {
    assert_expired_data_is_purged(Database::postgres().await).await;
}
