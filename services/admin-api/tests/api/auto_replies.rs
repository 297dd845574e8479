use std::sync::Arc;
use std::time::Duration;

use deskbell_domain::Clock as _;
use deskbell_domain::conversations::Author;
use deskbell_domain::team::bearer_token::VisitorToken;
use deskbell_store::Visitor;
use deskbell_testkit::in_process_service::Database;
use deskbell_testkit::wait_until;
use serde_json::{Value, json};
use uuid::Uuid;

use crate::fake_notifier::{mark_accepted, notify_urgent_chat};
use crate::harness::{Chat, TestApp};

const PATH: &str = "/api/v1/auto-replies";
const TIMEOUT: Duration = Duration::from_secs(15);
const CLOSED: &str = "We're closed right now. We reopen tomorrow at 8:00 AM. We'll reply when we're back.";

async fn update_settings(app: &TestApp, path: &str, change: impl FnOnce(&mut Value)) {
    let admin = app.admin().await;
    let mut body = admin.get(path).await.ok(200);
    change(&mut body);
    admin.put(path, body).await.ok(200);
}

async fn enable(app: &TestApp) {
    update_settings(app, PATH, |body| {
        for kind in ["closed", "urgent", "late"] {
            body[kind]["on"] = true.into();
        }
    })
    .await;
}

/// The test clock starts on a Thursday evening.
async fn close_for_the_night(app: &TestApp) {
    enable(app).await;
    let weekly = json!({ "friday": [{ "from": "08:00", "to": "18:00" }] });
    let hours = json!({ "time_zone": "Europe/London", "weekly": weekly });
    update_settings(app, "/api/v1/notifications/settings", |body| body["opening_hours"] = hours).await;
}

async fn advance(app: &TestApp, seconds: u64) {
    app.clock.advance(Duration::from_secs(seconds));
    wait_until("all due auto-replies are processed", TIMEOUT, async || {
        app.store.auto_replies_due(app.clock.now(), 1).await.unwrap().is_empty()
    })
    .await;
}

async fn auto_replies(app: &TestApp, chat: &Chat) -> Vec<String> {
    let page = app.admin().await.get(&chat.path("/messages")).await.ok(200);
    let automatic =
        page["messages"].as_array().unwrap().iter().filter(|message| message["automatic"] == true);
    automatic.map(|message| message["body"].as_str().unwrap().to_owned()).collect()
}

async fn reply(app: &TestApp, chat: &Chat, last_seen_seq: i64) {
    let body = json!({ "client_message_id": Uuid::new_v4(), "body": "Yes", "last_seen_seq": last_seen_seq });
    app.admin().await.post(&chat.path("/messages"), body).await.ok(201);
}

async fn closed_reply_is_localized_and_sent_once_across_processes(app: TestApp) {
    let _second = app.second_instance().await;
    close_for_the_night(&app).await;
    let ada = app.chat("Ada", "Hello?").await;
    let visitor = Visitor { locale: Some("es-MX".to_owned()), ..Visitor::default() };
    let eva = app.chat_by(visitor, "¿Hola?", VisitorToken::generate(&mut rand::rng())).await;
    advance(&app, 2).await;
    for _ in 0..3 {
        app.send_as_visitor(&ada, "Anybody?").await;
        advance(&app, 300).await;
    }
    assert_eq!(auto_replies(&app, &ada).await, [CLOSED]);
    assert!(auto_replies(&app, &eva).await[0].contains("mañana a las 08:00"));
}

async fn auto_reply_does_not_count_as_reply(app: TestApp) {
    close_for_the_night(&app).await;
    let admin = app.admin().await;
    let chat = app.chat("Ada", "Hello?").await;
    app.store.mark_seen(chat.id, Author::Agent, 1).await.unwrap();
    let before = admin.get(&chat.path("")).await.ok(200);
    advance(&app, 2).await;

    let after = admin.get(&chat.path("")).await.ok(200);
    for field in ["status", "waiting_since", "first_reply_at", "last_message_at", "preview"] {
        assert_eq!(after[field], before[field], "{field}");
    }
    assert_eq!((&after["last_seq"], &after["seen_by_agent"]), (&json!(2), &json!(2)));
    assert_eq!(app.store.previews(&[chat.id]).await.unwrap()[&chat.id].body, "Hello?");
    assert!(app.store.search_hit(chat.id, "tomorrow").await.unwrap().is_none());

    app.clock.advance(Duration::from_hours(12));
    assert_eq!(app.due_messages().await, ["Hello?"], "reminders must ignore auto-replies");
}

async fn auto_reply_does_not_count_as_unread(app: TestApp) {
    close_for_the_night(&app).await;
    let ada = app.chat("Ada", "Hello?").await;
    let ben = app.chat("Ben", "Hello?").await;
    advance(&app, 2).await;
    assert_eq!(app.store.conversation(ada.id).await.unwrap().unwrap().seen_by_agent, 0);
    app.store.mark_seen(ada.id, Author::Agent, 1).await.unwrap();
    assert_eq!(app.store.conversation(ada.id).await.unwrap().unwrap().seen_by_agent, 2);
    app.admin().await.post(&ada.path("/close?seen=1"), json!({})).await.ok(200);
    reply(&app, &ben, 1).await;
}

async fn auto_reply_is_skipped_after_human_reply_or_outage(app: TestApp) {
    close_for_the_night(&app).await;
    let ada = app.chat("Ada", "Hello?").await;
    reply(&app, &ada, 1).await;
    advance(&app, 240).await;
    app.send_as_visitor(&ada, "And when?").await;
    advance(&app, 2).await;
    let ben = app.chat("Ben", "Hello?").await;
    advance(&app, 3_600).await;
    assert!(auto_replies(&app, &ada).await.is_empty());
    assert!(auto_replies(&app, &ben).await.is_empty());
}

async fn late_reply_is_sent_unless_chat_is_claimed(app: TestApp) {
    enable(&app).await;
    update_settings(&app, PATH, |body| body["late"]["texts"] = json!({ "en": "Sorry. Call {phone}." })).await;
    let ada = app.chat("Ada", "Hello?").await;
    let ben = app.chat("Ben", "Hello?").await;
    advance(&app, 480).await;
    assert!(auto_replies(&app, &ada).await.is_empty());
    app.admin().await.post(&ben.path("/claim"), json!({})).await.ok(200);
    advance(&app, 120).await;
    assert_eq!(auto_replies(&app, &ada).await, ["Sorry."]);
    assert!(auto_replies(&app, &ben).await.is_empty());
}

async fn admins_can_edit_and_agents_can_only_read(app: TestApp) {
    let admin = app.admin().await;
    let agent = app.agent("Ada").await;
    let mut body = agent.get(PATH).await.ok(200);
    body["urgent"]["texts"] = json!({ "en": "Hello {name}" });
    admin.put(PATH, body.clone()).await.assert_field("/urgent/texts/en");
    body["urgent"]["texts"] = json!({ "en": "We are woken. Turn off the valve." });
    assert_eq!(agent.put(PATH, body.clone()).await.status, 403);
    let saved = admin.put(PATH, body.clone()).await.ok(200);
    assert_eq!(saved["urgent"]["reads_now"]["en"], "We are woken. Turn off the valve.");
    admin.put(PATH, body).await.assert_problem(409, "auto_answers_changed");
    assert_eq!(admin.get("/api/v1/audit").await.ok(200)["entries"][0]["action"], "auto_answers.update");
}

async fn urgent_reply_waits_for_staff_text(database: Arc<Database>) {
    let app = TestApp::with(database, &[("OWNER_PHONE_NUMBER", "+14155552671")]).await;
    close_for_the_night(&app).await;
    update_settings(&app, "/api/v1/site", |site| site["emergency_phone"] = json!("(415) 555-2671")).await;
    let texted = app.urgent_chat("Burst pipe!").await;
    let not_texted = app.urgent_chat("Gas!").await;
    let text = notify_urgent_chat(&app, texted.id).await.remove(0);
    advance(&app, 2).await;
    assert!(auto_replies(&app, &texted).await.is_empty());

    mark_accepted(&app, &text).await;
    advance(&app, 2).await;
    let call = "If it can't wait, call (415) 555-2671.";
    assert_eq!(auto_replies(&app, &texted).await, [format!("We're notifying our team now. {call}")]);
    advance(&app, 56).await;
    assert_eq!(auto_replies(&app, &not_texted).await, [call]);
}

#[tokio::test]
async fn urgent_reply_waits_for_staff_text_on_both_databases() {
    urgent_reply_waits_for_staff_text(Database::sqlite()).await;
    urgent_reply_waits_for_staff_text(Database::postgres().await).await;
}

on_each_database! {
    closed_reply_is_localized_and_sent_once_across_processes,
    auto_reply_does_not_count_as_reply,
    auto_reply_does_not_count_as_unread,
    auto_reply_is_skipped_after_human_reply_or_outage,
    late_reply_is_sent_unless_chat_is_claimed,
    admins_can_edit_and_agents_can_only_read,
}
