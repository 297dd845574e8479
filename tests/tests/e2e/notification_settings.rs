//! Notification settings, and how their effects appear in the delivery log.

use deskbell_e2e::{Deployment, FirstMessage, OWNER, SOON, Service, Setup, e2e_tests, eventually};
use serde_json::{Value, json};

e2e_tests! {
    disabled_type_is_suppressed_with_reason,
    recipient_type_preferences_are_respected,
    test_notification_reports_progress_until_delivered,
    daily_cap_is_enforced_with_urgent_reserve,
    sms_is_logged_without_twilio_account with without_twilio(),
    public_server_logs_no_words_or_links with without_twilio().with("PUBLIC_ADMIN_URL", "https://desk.example"),
}

async fn disabled_type_is_suppressed_with_reason(deskbell: &mut Deployment) {
    let admin = deskbell.admin().await;
    admin.change_settings(|settings| settings["types"] = json!(["urgent_chat"])).await;
    let silent = deskbell.website.start_chat(FirstMessage::new("Hello")).await;
    let suppressed = admin.wait_for_delivery_state(&silent, "suppressed").await;
    assert_eq!(suppressed["reason"], "type_off");
    assert!(suppressed["explanation"]["remedy"].is_string(), "{suppressed:#}");

    admin.change_settings(|settings| settings["enabled"] = json!(false)).await;
    let silent = deskbell.website.start_chat(FirstMessage::new("It is an emergency")).await;
    assert_eq!(admin.wait_for_delivery_state(&silent, "suppressed").await["reason"], "switched_off");

    assert_eq!(deskbell.texts_to(OWNER).len(), 0);
}

async fn recipient_type_preferences_are_respected(deskbell: &mut Deployment) {
    let admin = deskbell.admin().await;
    let recipient = admin.recipients().await.remove(0);
    let path = format!("/api/v1/notifications/recipients/{}", recipient["id"].as_str().unwrap_or_default());
    let change = json!({ "types": ["urgent_chat"] });
    admin.send(reqwest::Method::PATCH, &path, Some(&change)).await.assert_success();

    let silent = deskbell.website.start_chat(FirstMessage::new("Hello")).await;
    assert_eq!(admin.wait_for_delivery_state(&silent, "suppressed").await["reason"], "type_off");
    let urgent = deskbell.website.start_chat(FirstMessage::new("Hello").urgent()).await;
    admin.wait_for_delivery_state(&urgent, "delivered").await;

    assert_eq!(deskbell.texts_to(OWNER).len(), 1);
}

async fn test_notification_reports_progress_until_delivered(deskbell: &mut Deployment) {
    const ORDER: [&str; 4] = ["queued", "sending", "sent", "delivered"];
    deskbell.twilio.update_behavior(|behavior| behavior.step_ms = 300);
    let admin = deskbell.admin().await;
    let started = admin.post("/api/v1/notifications/test", &json!({})).await;
    let path = format!("/api/v1/notifications/test/{}", started["event_id"].as_str().unwrap_or_default());

    let mut steps: Vec<String> = Vec::new();
    let last = eventually("the test is done", SOON, async || {
        let test = admin.get(&path).await;
        let step = test["deliveries"][0]["step"].as_str().map(str::to_owned);
        steps.extend(step.filter(|step| steps.last() != Some(step)));
        (test["done"] == true).then_some(test)
    })
    .await;

    let positions: Vec<_> = steps.iter().map(|step| ORDER.iter().position(|known| known == step)).collect();
    assert!(positions.iter().all(Option::is_some) && positions.is_sorted(), "{steps:?}");
    assert!(steps.ends_with(&["sent".to_owned(), "delivered".to_owned()]), "{steps:?}");
    let attempt = &last["deliveries"][0]["attempts"][0];
    assert_eq!(attempt["segments"], 1, "{last:#}");
    let text = deskbell.first_text(OWNER).await;
    assert!(text.body.contains("Test notification"), "{}", text.body);
}

async fn daily_cap_is_enforced_with_urgent_reserve(deskbell: &mut Deployment) {
    let admin = deskbell.admin().await;
    // Three are reserved. The warning uses one, which leaves one for a safety hazard and none for other emergencies.
    admin.change_settings(|settings| settings["daily_cap_segments"] = json!(6)).await;

    for body in ["One", "Two", "Three"] {
        let chat = deskbell.website.start_chat(FirstMessage::new(body)).await;
        admin.wait_for_delivery_state(&chat, "delivered").await;
    }
    let over_cap = deskbell.website.start_chat(FirstMessage::new("Four")).await;
    let waiting = admin.wait_for_delivery_reason(&over_cap, "daily_cap").await;
    assert_eq!((&waiting["state"], &waiting["step"]), (&json!("ready"), &json!("queued")), "{waiting:#}");
    let warning = deskbell.wait_for_texts(OWNER, 4).await.pop().expect("owner is warned");
    assert!(warning.body.contains("Daily text limit: reached"), "{}", warning.body);
    let urgent = deskbell.website.start_chat(FirstMessage::new("Gas leak in the kitchen!")).await;
    admin.wait_for_delivery_state(&urgent, "delivered").await;
    let over_limit = deskbell.website.start_chat(FirstMessage::new("Burst pipe")).await;
    admin.wait_for_delivery_state(&over_limit, "delivered").await;
    let over_reserve = deskbell.website.start_chat(FirstMessage::new("Another burst pipe")).await;
    admin.wait_for_delivery_reason(&over_reserve, "daily_cap").await;

    assert_eq!(deskbell.twilio.counts().accepted, 6);
    let health = admin.get("/api/v1/health").await;
    assert_eq!((&health["status"], &health["over_cap"]), (&json!("alarm"), &json!(2)), "{health:#}");

    admin.change_settings(|settings| settings["daily_cap_segments"] = json!(100)).await;
    skip_ten_minutes(deskbell).await;
    admin.wait_for_delivery_state(&over_cap, "delivered").await;
    admin.wait_for_delivery_state(&over_reserve, "delivered").await;
}

/// Makes held-back deliveries due.
async fn skip_ten_minutes(deskbell: &Deployment) {
    let database = deskbell.database();
    let ago = |seconds| database.seconds_ago(seconds);
    database.execute(&format!("UPDATE attempts SET started_at = {}", ago(600))).await;
    let change = format!("SET next_at = {}, created_at = {}", ago(1), ago(600));
    database.execute(&format!("UPDATE deliveries {change} WHERE state = 'ready'")).await;
}

fn without_twilio() -> Setup {
    Setup::standard()
        .without("TWILIO_ACCOUNT_SID")
        .without("TWILIO_AUTH_TOKEN")
        .without("TWILIO_PHONE_NUMBER")
}

async fn sms_is_logged_without_twilio_account(deskbell: &mut Deployment) {
    let chat = deskbell.website.start_chat(FirstMessage::new("My sink is leaking").with_name("Maria")).await;
    let admin = deskbell.admin().await;

    let delivery = admin.wait_for_delivery_state(&chat, "simulated").await;

    let text = delivery["attempts"][0]["text"].as_str().map_or_default(str::to_owned);
    assert!(text.contains("Maria") && text.contains("/r/"), "{delivery:#}");
    assert_eq!(delivery["provider"], "dry_run");
    assert_eq!(delivery["recipient"]["phone"], Value::from(OWNER));
    assert_eq!(deskbell.twilio.counts().requests, 0);
    let log = deskbell.process(Service::SmsNotifier).log();
    let (prefix, _) = text.split_once('…').expect("delivery log redacts the link");
    assert!(log.contains(prefix), "the log shows the text:\n{log}");
    assert!(!log.contains(OWNER), "log masks the phone number");
}

async fn public_server_logs_no_words_or_links(deskbell: &mut Deployment) {
    deskbell.website.start_chat(FirstMessage::new("My sink is leaking").with_name("Maria")).await;
    deskbell.wait_until_settled().await;

    let log = deskbell.process(Service::SmsNotifier).log();
    assert!(log.contains("dry run, not sent"), "{log}");
    assert!(!["Maria", "leaking", "/r/"].iter().any(|private| log.contains(private)), "{log}");
}
