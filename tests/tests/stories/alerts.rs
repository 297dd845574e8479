//! Push notifications and their fallback texts. `days/app.txt` covers the cases that take minutes.

use deskbell_e2e::{App, Deployment, OWNER, Opening, SOON, Service, eventually, stories};
use deskbell_twilio_sim::Push;
use reqwest::Method;
use serde_json::{Value, json};

/// Longer than any test waits, so any text that arrives was sent early.
const TEXT_AFTER_S: u32 = 300;

stories! {
    both_phones_ring_and_only_a_look_at_the_last_message_takes_the_text_back,
    the_text_goes_at_once_whatever_keeps_the_alert_from_being_taken,
    a_device_is_a_subscription_at_a_push_service_and_ends_with_its_login,
    a_text_waits_for_no_app_that_has_gone_to_another_number_and_the_audit_log_tells,
}

async fn push(deskbell: &Deployment, app: &App, place: usize) -> Push {
    eventually("a push arrives", SOON, async || deskbell.twilio.pushes(app.device).into_iter().nth(place))
        .await
}

async fn devices(app: &App) -> Vec<Value> {
    app.user.get("/api/v1/me/alerts").await["devices"].as_array().expect("devices is an array").clone()
}

async fn both_phones_ring_and_only_a_look_at_the_last_message_takes_the_text_back(deskbell: &mut Deployment) {
    let phone = App::install(deskbell, "Sam", OWNER, TEXT_AFTER_S).await;
    let tablet = App::install(deskbell, "Sam", OWNER, TEXT_AFTER_S).await;
    let chat = deskbell.website.begin(Opening::saying("My tap drips").by("Łucja")).await;
    let Push { content, ttl, .. } = push(deskbell, &phone, 0).await;
    let shown = &content["notification"];
    assert_eq!((&shown["title"], &shown["body"]), (&json!("Łucja"), &json!("My tap drips")));
    assert!(shown["navigate"].as_str().is_some_and(|link| link.ends_with(&format!("/inbox/{}", chat.id))));
    assert_eq!((ttl, &content["app_badge"]), (330, &json!(1)));
    assert_eq!(push(deskbell, &tablet, 0).await.content["notification"]["tag"], shown["tag"]);

    let log = async || {
        let rows = phone.user.deliveries_of(&chat).await;
        let words =
            |row: &Value| format!("{} {} {}", row["provider"], row["step"], row["explanation"]["title"]);
        rows.iter().map(words).collect::<Vec<_>>().join(", ").replace('"', "")
    };
    let named =
        json!({ "delivery": content["deskbell"]["delivery"], "device": content["deskbell"]["device"] });
    phone.user.post("/api/v1/me/alerts/shown", &named).await;
    chat.write("And the shower").await;
    phone.look_at(chat.id, Some(1)).await;
    assert_eq!(
        log().await,
        "twilio queued We'll send this unless the recipient views the chat in the app., push delivered null"
    );
    tablet.look_at(chat.id, None).await;
    assert_eq!(
        log().await,
        "twilio not_sent The recipient already viewed the chat in the app., push delivered null"
    );

    deskbell.database().execute("UPDATE deliveries SET next_at = created_at WHERE state = 'ready'").await;
    deskbell.settled().await;
    assert_eq!(
        log().await,
        "twilio not_sent The recipient already viewed the chat in the app., push delivered null"
    );
    assert_eq!(deskbell.phone(OWNER).len(), 0);
    assert_eq!(phone.user.get("/api/v1/notifications/spend").await["today"]["segments"], 0);
}

async fn the_text_goes_at_once_whatever_keeps_the_alert_from_being_taken(deskbell: &mut Deployment) {
    let app = App::install(deskbell, "Sam", OWNER, TEXT_AFTER_S).await;
    let health = async || app.user.get("/api/v1/health").await.to_string();
    let mut texts = 0;
    for status in [None, Some(500), Some(429), Some(413), Some(403), Some(403), Some(410)] {
        assert_eq!(devices(&app).await.len(), 1, "before {status:?}");
        deskbell.twilio.answer_pushes(app.device, status);
        deskbell.website.begin(Opening::saying("Hello")).await;
        texts += 1;
        deskbell.texts(OWNER, texts).await;
        let is_refused = matches!(status, Some(413 | 403));
        assert_eq!(health().await.contains("is rejecting push notifications"), is_refused);
        let listed = app.user.get("/api/v1/notifications/recipients").await;
        assert_eq!(listed["recipients"][0]["alerts_fail"], is_refused);
        deskbell.twilio.answer_pushes(app.device, Some(201));
        deskbell.settled().await;
    }
    assert_eq!(deskbell.twilio.pushes(app.device).len(), 3, "transient failures are retried");
    assert_eq!(devices(&app).await, [] as [Value; 0]);
    assert!(
        health().await.contains("No sending problems detected"),
        "push failures don't count against the phone number"
    );
}

async fn a_device_is_a_subscription_at_a_push_service_and_ends_with_its_login(deskbell: &mut Deployment) {
    let (lost, app) =
        (App::install(deskbell, "Sam", OWNER, 0).await, App::install(deskbell, "Sam", OWNER, 0).await);
    let (_, subscription) = deskbell.twilio.subscribe(&[]);
    let with = |name: &str, value: Value| {
        let mut changed = subscription.clone();
        changed[name] = value;
        changed
    };
    let inner = with("endpoint", json!(deskbell.url(Service::SmsNotifier)));
    assert_eq!(app.hand_in(&inner).await.json()["code"], "push_service_unknown");
    assert_eq!(app.hand_in(&with("keys", json!({ "p256dh": "AA", "auth": "AA" }))).await.status, 422);

    app.user.post("/api/v1/me/alerts/test", &json!({ "in_s": 0 })).await;
    assert_eq!(push(deskbell, &app, 0).await.content["notification"]["title"], "Test notification");
    let admin = deskbell.admin().await;
    let unlinked = admin.send(Method::POST, "/api/v1/me/alerts/test", Some(&json!({ "in_s": 0 }))).await;
    assert_eq!(unlinked.json()["code"], "no_recipient");
    let listed = devices(&app).await;
    let theirs = format!("/api/v1/me/alerts/devices/{}", listed[0]["id"].as_str().expect("device has an ID"));
    admin.send(Method::DELETE, &theirs, None).await.succeeded();
    assert_eq!(devices(&app).await, listed, "users can only remove their own devices");

    let replaced = app.hand_in(&subscription).await.succeeded().json();
    assert_eq!(app.hand_in(&subscription).await.succeeded().json(), replaced);
    lost.user.send(Method::DELETE, "/api/v1/session", None).await.succeeded();
    assert_eq!(devices(&app).await, [replaced]);
    assert_eq!(deskbell.phone(OWNER).len(), 0);
}

async fn a_text_waits_for_no_app_that_has_gone_to_another_number_and_the_audit_log_tells(
    deskbell: &mut Deployment,
) {
    let (app, admin) = (App::install(deskbell, "Sam", OWNER, TEXT_AFTER_S).await, deskbell.admin().await);
    deskbell.website.begin(Opening::saying("My tap drips")).await;
    assert_eq!(push(deskbell, &app, 0).await.content["deskbell"]["own"], false);
    let user = app.user.get("/api/v1/me").await["id"].take();
    let other = json!({ "name": "Sam at work", "phone": "+14155552699", "role": "manager", "user_id": user });
    admin.post("/api/v1/notifications/recipients", &other).await;
    deskbell.texts(OWNER, 1).await;

    let log = admin.get("/api/v1/audit").await.to_string();
    assert!(
        log.contains("device.add") && log.contains(&json!({ "from": user, "to": null }).to_string()),
        "{log}"
    );
}
