//! Push notifications and their fallback texts. `days/app.txt` covers the cases that take minutes.

use deskbell_e2e::{Deployment, FirstMessage, MobileApp, OWNER, SOON, Service, e2e_tests, eventually};
use deskbell_twilio_sim::Push;
use reqwest::Method;
use serde_json::{Value, json};

use crate::offline_replies::enable_offline_replies;

/// Longer than any test waits, so any text that arrives was sent early.
const TEXT_AFTER_S: u32 = 300;

e2e_tests! {
    push_reaches_all_devices_and_viewing_last_message_cancels_text,
    any_push_failure_sends_text_immediately,
    device_needs_valid_subscription_and_is_removed_on_logout,
    expired_session_gets_no_push,
    relinking_user_releases_pending_text_and_is_audited,
}

async fn wait_for_push(deskbell: &Deployment, app: &MobileApp, index: usize) -> Push {
    eventually("a push arrives", SOON, async || deskbell.twilio.pushes(app.device).into_iter().nth(index))
        .await
}

async fn devices(app: &MobileApp) -> Vec<Value> {
    app.user.get("/api/v1/me/push").await["devices"].as_array().expect("devices is an array").clone()
}

async fn push_reaches_all_devices_and_viewing_last_message_cancels_text(deskbell: &mut Deployment) {
    let phone = MobileApp::install(deskbell, "Sam", OWNER, TEXT_AFTER_S).await;
    let tablet = MobileApp::install(deskbell, "Sam", OWNER, TEXT_AFTER_S).await;
    let chat = deskbell.website.start_chat(FirstMessage::new("My tap drips").with_name("Łucja")).await;
    let Push { content, ttl, .. } = wait_for_push(deskbell, &phone, 0).await;
    let shown = &content["notification"];
    assert_eq!((&shown["title"], &shown["body"]), (&json!("Łucja"), &json!("My tap drips")));
    assert!(shown["navigate"].as_str().is_some_and(|link| link.ends_with(&format!("/inbox/{}", chat.id))));
    assert_eq!((ttl, &content["app_badge"]), (330, &json!(1)));
    assert_eq!(wait_for_push(deskbell, &tablet, 0).await.content["notification"]["tag"], shown["tag"]);

    let log = async || {
        let rows = phone.user.deliveries_for(&chat).await;
        let describe =
            |row: &Value| format!("{} {} {}", row["provider"], row["step"], row["explanation"]["title"]);
        rows.iter().map(describe).collect::<Vec<_>>().join(", ").replace('"', "")
    };
    let receipt =
        json!({ "delivery": content["deskbell"]["delivery"], "device": content["deskbell"]["device"] });
    phone.user.post("/api/v1/me/push/shown", &receipt).await;
    chat.send("And the shower").await;
    phone.view_chat(chat.id, Some(1)).await;
    assert_eq!(
        log().await,
        "twilio queued We'll send this unless the recipient views the chat in the app., push delivered null"
    );
    tablet.view_chat(chat.id, None).await;
    assert_eq!(
        log().await,
        "twilio not_sent The recipient already viewed the chat in the app., push delivered null"
    );

    deskbell.database().execute("UPDATE deliveries SET next_at = created_at WHERE state = 'ready'").await;
    deskbell.wait_until_settled().await;
    assert_eq!(
        log().await,
        "twilio not_sent The recipient already viewed the chat in the app., push delivered null"
    );
    assert_eq!(deskbell.texts_to(OWNER).len(), 0);
    assert_eq!(phone.user.get("/api/v1/notifications/spend").await["today"]["segments"], 0);
}

async fn any_push_failure_sends_text_immediately(deskbell: &mut Deployment) {
    // Otherwise, Health's line about texts warns that the terms are missing.
    enable_offline_replies(deskbell, json!(["text"])).await;
    let app = MobileApp::install(deskbell, "Sam", OWNER, TEXT_AFTER_S).await;
    let health = async || app.user.get("/api/v1/health").await.to_string();
    let mut texts = 0;
    for status in [None, Some(500), Some(429), Some(413), Some(403), Some(403), Some(410)] {
        assert_eq!(devices(&app).await.len(), 1, "before {status:?}");
        deskbell.twilio.set_push_status(app.device, status);
        deskbell.website.start_chat(FirstMessage::new("Hello")).await;
        texts += 1;
        deskbell.wait_for_texts(OWNER, texts).await;
        let is_rejected = matches!(status, Some(413 | 403));
        assert_eq!(health().await.contains("is rejecting push notifications"), is_rejected);
        let listed = app.user.get("/api/v1/notifications/recipients").await;
        assert_eq!(listed["recipients"][0]["alerts_fail"], is_rejected);
        deskbell.twilio.set_push_status(app.device, Some(201));
        deskbell.wait_until_settled().await;
    }
    assert_eq!(deskbell.twilio.pushes(app.device).len(), 3, "transient failures are retried");
    assert_eq!(devices(&app).await, [] as [Value; 0]);
    let health = health().await;
    assert!(
        health.contains("No sending problems detected"),
        "push failures don't count against the phone number: {health}"
    );
}

async fn device_needs_valid_subscription_and_is_removed_on_logout(deskbell: &mut Deployment) {
    let lost = MobileApp::install(deskbell, "Sam", OWNER, 0).await;
    let app = MobileApp::install(deskbell, "Sam", OWNER, 0).await;
    let (_, subscription) = deskbell.twilio.subscribe(&[]);
    let with = |name: &str, value: Value| {
        let mut changed = subscription.clone();
        changed[name] = value;
        changed
    };
    let internal = with("endpoint", json!(deskbell.url(Service::SmsNotifier)));
    assert_eq!(app.register_subscription(&internal).await.json()["code"], "push_service_unknown");
    assert_eq!(
        app.register_subscription(&with("keys", json!({ "p256dh": "AA", "auth": "AA" }))).await.status,
        422
    );

    app.user.post("/api/v1/me/push/test", &json!({ "in_s": 0 })).await;
    assert_eq!(wait_for_push(deskbell, &app, 0).await.content["notification"]["title"], "Test notification");
    let admin = deskbell.admin().await;
    let unlinked = admin.send(Method::POST, "/api/v1/me/push/test", Some(&json!({ "in_s": 0 }))).await;
    assert_eq!(unlinked.json()["code"], "no_recipient");
    let listed = devices(&app).await;
    let device_path =
        format!("/api/v1/me/push/devices/{}", listed[0]["id"].as_str().expect("device has an ID"));
    admin.send(Method::DELETE, &device_path, None).await.assert_success();
    assert_eq!(devices(&app).await, listed, "users can only remove their own devices");

    let replaced = app.register_subscription(&subscription).await.assert_success().json();
    assert_eq!(app.register_subscription(&subscription).await.assert_success().json(), replaced);
    lost.user.send(Method::DELETE, "/api/v1/session", None).await.assert_success();
    assert_eq!(devices(&app).await, [replaced]);
    assert_eq!(deskbell.texts_to(OWNER).len(), 0);
}

async fn expired_session_gets_no_push(deskbell: &mut Deployment) {
    let app = MobileApp::install(deskbell, "Sam", OWNER, 0).await;
    let database = deskbell.database();
    database.execute(&format!("UPDATE sessions SET expires_at = {}", database.seconds_ago(1))).await;
    deskbell.website.start_chat(FirstMessage::new("My tap drips")).await;
    deskbell.first_text(OWNER).await;
    deskbell.wait_until_settled().await;
    assert_eq!(deskbell.twilio.pushes(app.device).len(), 0);
}

async fn relinking_user_releases_pending_text_and_is_audited(deskbell: &mut Deployment) {
    let app = MobileApp::install(deskbell, "Sam", OWNER, TEXT_AFTER_S).await;
    let admin = deskbell.admin().await;
    deskbell.website.start_chat(FirstMessage::new("My tap drips")).await;
    assert_eq!(wait_for_push(deskbell, &app, 0).await.content["deskbell"]["own"], false);
    let user = app.user.get("/api/v1/me").await["id"].take();
    let other = json!({ "name": "Sam at work", "phone": "+14155552699", "role": "manager", "user_id": user });
    admin.post("/api/v1/notifications/recipients", &other).await;
    deskbell.wait_for_texts(OWNER, 1).await;

    let log = admin.get("/api/v1/audit").await.to_string();
    assert!(
        log.contains("device.add") && log.contains(&json!({ "from": user, "to": null }).to_string()),
        "{log}"
    );
}
