//! Webhooks. Crash recovery is covered in `tests/tests/chaos/webhooks.rs`.

use std::time::Duration;

use deskbell_domain::integrations::webhooks;
use deskbell_domain::{Clock as _, SystemClock};
use deskbell_store::model::settings_and_audit::AuditEntry;
use deskbell_testkit::{WebhookReceiver, WebhookRequest, wait_until};
use reqwest::header::HeaderMap;
use serde_json::{Value, json};
use standardwebhooks::Webhook;

use crate::access::add_recipient;
use crate::harness::TestApp;

const WEBHOOKS: &str = "/api/v1/webhooks";
const TIMEOUT: Duration = Duration::from_secs(15);

/// Returns the new webhook's API path and secret.
async fn create_webhook(app: &TestApp, receiver: &WebhookReceiver) -> (String, String) {
    let created = app
        .admin()
        .await
        .post(WEBHOOKS, json!({ "url": receiver.url, "events": ["chat.closed"] }))
        .await
        .ok(201);
    (
        format!("{WEBHOOKS}/{}", created["id"].as_str().unwrap()),
        created["secret"].as_str().unwrap().to_owned(),
    )
}

/// Advances the clock, waits for an attempt of the latest job at that time, and returns the job.
async fn attempt_after(app: &TestApp, seconds: u64) -> Value {
    app.clock.advance(Duration::from_secs(seconds));
    let admin = app.admin().await;
    let latest = async || admin.get("/api/v1/webhook-deliveries").await.ok(200)["outgoing"][0].take();
    wait_until("the job is attempted", TIMEOUT, async || latest().await["last_at"] == json!(app.clock.now()))
        .await;
    latest().await
}

async fn close_chat(app: &TestApp) -> Value {
    app.clock.advance(Duration::from_secs(1));
    app.post_action(&app.chat("Ada @here", "Hello").await, "/close").await;
    attempt_after(app, 0).await
}

fn is_signed(call: &WebhookRequest, secret: &str) -> bool {
    let headers: HeaderMap =
        call.headers.iter().map(|(name, value)| (name.parse().unwrap(), value.parse().unwrap())).collect();
    Webhook::new(secret).unwrap().verify(call.body.as_bytes(), &headers).is_ok()
}

async fn outcome_sends_an_update_with_the_job(app: TestApp) {
    let receiver = WebhookReceiver::start().await;
    let admin = app.admin().await;
    let chat = app.chat("Walt", "Hello").await;
    admin.put(&chat.path("/job-details"), json!({ "job_details": "Gate 4411" })).await.ok(200);
    admin.post(WEBHOOKS, json!({ "url": receiver.url, "events": ["chat.updated"] })).await.ok(201);

    admin.put(&chat.path("/outcome"), json!({ "outcome": "booked" })).await.ok(200);
    attempt_after(&app, 0).await;

    let payload: Value = serde_json::from_str(&receiver.requests()[0].body).unwrap();
    assert_eq!(
        (&payload["data"]["outcome"], &payload["data"]["job_details"]),
        (&json!("booked"), &json!("Gate 4411"))
    );
    assert!(!payload["text"].as_str().unwrap().contains("4411"));
}

async fn retries_keep_id_and_are_signed_again(app: TestApp) {
    // The Standard Webhooks library rejects timestamps over five minutes from the system clock.
    app.clock.set(SystemClock.now().minus(Duration::from_secs(150)));
    let receiver = WebhookReceiver::start().await;
    let (path, secret) = create_webhook(&app, &receiver).await;
    receiver.queue_statuses([Some(500), Some(302)]);
    let first = close_chat(&app).await;
    assert_eq!(
        (&first["state"], &first["last_status"], &first["customer_name"]),
        (&json!("waiting"), &json!(500), &json!("Ada @here"))
    );
    let failing = app.admin().await.get("/api/v1/webhook-deliveries?failed=true").await.ok(200);
    assert_eq!(failing["outgoing"][0]["id"], first["id"]);
    assert!(
        attempt_after(&app, 5).await["last_error"].as_str().unwrap().contains("may have saved the event")
    );
    let rotated_secret =
        app.admin().await.post(&format!("{path}/secret"), json!({})).await.ok(200)["secret"].take();
    assert_eq!(attempt_after(&app, 300).await["state"], "done");

    let calls = receiver.requests();
    assert_eq!(calls.len(), 3, "the redirect was not followed");
    for call in &calls {
        assert_eq!((call.header("webhook-id"), &call.body), (first["id"].as_str().unwrap(), &calls[0].body));
        assert!(is_signed(call, &secret), "{call:?}");
    }
    assert_eq!(
        calls.iter().map(|call| is_signed(call, rotated_secret.as_str().unwrap())).collect::<Vec<_>>(),
        [false, false, true]
    );
    let body = calls[0].json();
    assert_eq!((&body["type"], &body["data"]["first_message"]), (&json!("chat.closed"), &json!("Hello")));
    assert!(
        body["text"]
            .as_str()
            .unwrap()
            .starts_with("Chat with Ada @\u{200b}here closed after a minute. http://panel.example/inbox/")
    );
    assert_eq!(app.admin().await.get(WEBHOOKS).await.ok(200)["hooks"][0]["failing_since"], Value::Null);
}

async fn retry_after_holds_every_event_for_the_endpoint(app: TestApp) {
    let receiver = WebhookReceiver::start().await;
    create_webhook(&app, &receiver).await;
    receiver.queue_statuses([Some(429)]);
    let limited = close_chat(&app).await;
    let resume_at = json!(app.clock.now().plus(Duration::from_secs(60)));
    assert_eq!(limited["next_at"], resume_at);

    app.clock.advance(Duration::from_secs(10));
    app.post_action(&app.chat("Ben", "Hello").await, "/close").await;
    let admin = app.admin().await;
    let latest = async || admin.get("/api/v1/webhook-deliveries").await.ok(200)["outgoing"][0].take();
    wait_until("the new event is held", TIMEOUT, async || latest().await["next_at"] == resume_at).await;
    assert_eq!(receiver.requests().len(), 1);
    assert_eq!(attempt_after(&app, 50).await["state"], "done");
}

async fn summary_formats_and_credentials_are_sent_but_not_shown(app: TestApp) {
    let receiver = WebhookReceiver::start().await;
    let admin = app.admin().await;
    let (path, _) = create_webhook(&app, &receiver).await;
    let basic =
        json!({ "format": "text", "auth": { "type": "basic", "username": "ada", "password": "hunter2" } });
    assert_eq!(
        admin.patch(&path, basic).await.ok(200)["auth"],
        json!({ "type": "basic", "username": "ada" })
    );
    close_chat(&app).await;
    let text = receiver.requests().remove(0);
    assert_eq!(
        [text.header("authorization"), text.header("content-type")],
        ["Basic YWRhOmh1bnRlcjI=", "text/plain; charset=utf-8"]
    );
    assert!(
        text.body.starts_with("Chat with Ada") && text.body.contains(" http://panel.example/inbox/"),
        "{text:?}"
    );

    let moved = admin.patch(&path, json!({ "url": "http://127.0.0.1:1/elsewhere" })).await;
    assert_eq!(moved.ok(422)["errors"][0]["pointer"], "/auth");
    let header = json!({ "format": "adaptive_card", "auth": { "type": "header", "name": "X-Api-Key", "value": "hunter3" } });
    admin.patch(&path, header).await.ok(200);
    close_chat(&app).await;
    let request = receiver.requests().remove(1);
    assert_eq!([request.header("x-api-key"), request.header("authorization")], ["hunter3", ""]);
    let card = request.json()["attachments"][0]["content"].take();
    assert_eq!(card["body"][0]["inlines"][0]["text"], "Chat with Ada @\u{200b}here closed after a minute.");
    assert!(card["actions"][0]["url"].as_str().unwrap().starts_with("http://panel.example/inbox/"));
    for path in [WEBHOOKS, "/api/v1/audit", "/api/v1/webhook-deliveries", "/api/v1/export/everything"] {
        assert!(!admin.get(path).await.text.contains("hunter"), "{path}");
    }
}

async fn five_days_of_failures_disable_webhook_and_notify_owner(app: TestApp) {
    add_recipient(&app).await;
    let receiver = WebhookReceiver::start().await;
    let (path, _) = create_webhook(&app, &receiver).await;
    receiver.queue_statuses([Some(503); 3]);
    close_chat(&app).await;
    attempt_after(&app, 5).await;
    let failed = attempt_after(&app, 5 * 86_400).await;
    let admin = app.admin().await;
    assert_eq!(
        (&failed["state"], &admin.get(WEBHOOKS).await.ok(200)["hooks"][0]["off_reason"]),
        (&json!("failed"), &json!("failing"))
    );
    assert!(admin.get("/api/v1/health").await.text.contains("The webhook for 127.0.0.1 was turned off"));
    let notices = app.store.deliveries(&Default::default(), 10).await.unwrap();
    assert_eq!(
        Vec::from_iter(notices.iter().map(|notice| &*notice.facts.preview)),
        ["127.0.0.1 has failed for 5 days."]
    );

    admin.patch(&path, json!({ "on": true })).await.ok(200);
    app.clock.advance(Duration::from_secs(1));
    admin
        .post(&format!("/api/v1/webhook-deliveries/{}/retry", failed["id"].as_str().unwrap()), json!({}))
        .await
        .ok(202);
    assert_eq!(attempt_after(&app, 0).await["state"], "done");
}

async fn slow_webhook_does_not_block_others_and_deleting_chat_purges_jobs(app: TestApp) {
    let hanging = WebhookReceiver::start().await;
    let fast = WebhookReceiver::start().await;
    hanging.queue_statuses([None; 9]);
    for receiver in [&hanging, &fast] {
        create_webhook(&app, receiver).await;
    }
    let mut chats = Vec::new();
    for name in ["Ada", "Ben", "Cem", "Dot", "Edo", "Fay"] {
        chats.push(app.chat(name, "Hello").await);
        for action in ["/close", "/close"] {
            app.post_action(chats.last().unwrap(), action).await;
        }
    }
    wait_until("the fast receiver has all events", TIMEOUT / 2, async || fast.requests().len() == 6).await;
    assert!(hanging.requests().len() <= 4);
    app.admin().await.delete(&chats[0].path("")).await;
    assert_eq!(app.store.outbound_jobs(&Default::default(), 99).await.unwrap().len(), 10);
}

async fn private_address_is_rejected_and_test_event_uses_real_delivery(app: TestApp) {
    let admin = app.admin().await;
    let receiver = WebhookReceiver::start().await;
    let by_name = receiver.url.replace("127.0.0.1", "localhost");
    let rejected = admin.post(WEBHOOKS, json!({ "url": by_name, "events": ["chat.closed"] })).await;
    rejected.assert_problem(422, "address_not_allowed");
    assert!(rejected.text.contains("private network"));

    let (path, _) = create_webhook(&app, &receiver).await;
    receiver.queue_statuses([Some(410)]);
    admin.post(&format!("{path}/test"), json!({})).await.ok(202);
    assert_eq!(attempt_after(&app, 0).await["state"], "failed");
    assert_eq!(admin.get(WEBHOOKS).await.ok(200)["hooks"][0]["off_reason"], Value::Null);
    assert!(
        receiver.requests()[0].json()["data"].as_object().unwrap().values().all(|field| !field.is_null())
    );

    // Simulates a hostname that resolved to a public address when it was saved.
    let id = path.rsplit('/').next().unwrap().parse().unwrap();
    let rename = |webhook: &mut deskbell_domain::integrations::webhooks::Webhook| {
        webhook.url = by_name.replace("http:", "https:");
        deskbell_store::model::settings_and_audit::AuditEntry::new(&*app.clock, "test", "hook.update")
    };
    app.store.edit_webhook(id, &rename).await.unwrap();
    assert!(close_chat(&app).await["last_error"].as_str().unwrap().contains("private network"));
    assert_eq!(receiver.requests().len(), 1);
}

on_each_database! {
    outcome_sends_an_update_with_the_job,
    retries_keep_id_and_are_signed_again,
    retry_after_holds_every_event_for_the_endpoint,
    summary_formats_and_credentials_are_sent_but_not_shown,
    five_days_of_failures_disable_webhook_and_notify_owner,
    slow_webhook_does_not_block_others_and_deleting_chat_purges_jobs,
    private_address_is_rejected_and_test_event_uses_real_delivery,
}

#[tokio::test]
async fn ntfy_webhook_with_json_format_gets_a_warning() {
    let app = TestApp::on_sqlite().await;
    let (path, _) = create_webhook(&app, &WebhookReceiver::start().await).await;
    // The API would look up the host.
    let id = app.store.webhooks().await.unwrap()[0].id;
    let edit = |webhook: &mut webhooks::Webhook| {
        "https://ntfy.example/chats".clone_into(&mut webhook.url);
        AuditEntry::new(&SystemClock, "test", "hook.update")
    };
    app.store.edit_webhook(id, &edit).await.unwrap();
    let admin = app.admin().await;
    for (change, is_exposed) in [(json!({ "on": true }), true), (json!({ "format": "text" }), false)] {
        let webhook = admin.patch(&path, change).await.ok(200);
        let health = admin.get("/api/v1/health").await.ok(200).to_string();
        assert_eq!(health.contains("ntfy.example publishes whole chats"), is_exposed, "{health}");
        assert_eq!(webhook["exposes_chats"], is_exposed);
    }
}
