//! Push notifications to the native app, through the Expo simulator.

use deskbell_e2e::{Admin, Deployment, FirstMessage, MobileApp, OWNER, SOON, e2e_tests, eventually};
use deskbell_twilio_sim::ExpoBehavior;
use reqwest::Method;
use serde_json::{Value, json};

/// Longer than any test waits, so any text that arrives was sent early.
const TEXT_AFTER_S: u32 = 300;

e2e_tests! {
    urgent_push_breaks_through_and_names_no_one_without_previews,
    expo_failure_sends_text_immediately,
    only_a_receipt_clears_a_failure,
    native_push_stops_when_expo_is_turned_off,
}

/// Logs the owner in on a phone that has only the native app.
async fn install(deskbell: &Deployment, platform: &str, previews: bool) -> Admin {
    let MobileApp { user, .. } = MobileApp::install(deskbell, "Sam", OWNER, TEXT_AFTER_S).await;
    let token = deskbell.twilio.set_expo_device(platform, ExpoBehavior::default());
    let device = json!({ "token": token, "platform": platform, "previews": previews });
    user.send(Method::PUT, "/api/v1/me/push/native-device", Some(&device)).await.assert_success();
    user
}

async fn wait_for_push(deskbell: &Deployment, platform: &str, index: usize) -> Value {
    let find = async || deskbell.twilio.expo_pushes(platform).into_iter().nth(index);
    eventually("a push arrives", SOON, find).await.messages[0].take()
}

/// Whether each of the user's devices is failing.
async fn failing(user: &Admin) -> Vec<bool> {
    let settings = user.get("/api/v1/me/push").await;
    let devices = settings["devices"].as_array().expect("devices is an array");
    devices.iter().map(|device| device["failing_since"].is_string()).collect()
}

async fn check_receipt(deskbell: &Deployment) {
    let database = deskbell.database();
    let pending = "push_devices WHERE ticket IS NOT NULL";
    eventually("a ticket is saved", SOON, async || (database.count(pending).await == 1).then_some(())).await;
    database.execute(&format!("UPDATE push_devices SET ticket_at = {}", database.seconds_ago(901))).await;
    eventually("it's checked", SOON, async || (database.count(pending).await == 0).then_some(())).await;
}

/// A test can't end while backup texts are waiting.
async fn release_texts(deskbell: &Deployment) {
    deskbell.database().execute("UPDATE deliveries SET next_at = created_at WHERE state = 'ready'").await;
}

async fn urgent_push_breaks_through_and_names_no_one_without_previews(deskbell: &mut Deployment) {
    let user = install(deskbell, "ios", false).await;
    install(deskbell, "android", true).await;
    let chat = deskbell.website.start_chat(FirstMessage::new("My tap drips").with_name("Łucja")).await;
    let iphone = wait_for_push(deskbell, "ios", 0).await;
    let android = wait_for_push(deskbell, "android", 0).await;
    let fields =
        |push: &Value, names: &[&str]| json!(names.iter().map(|name| &push[name]).collect::<Vec<_>>());
    let tag = format!("chat-{}", chat.id);
    assert_eq!(
        fields(&iphone, &["title", "sound", "interruptionLevel", "collapseId", "badge", "ttl", "priority"]),
        json!(["New chat", "default", "active", tag, 1, 330, "high"])
    );
    assert!(!["Łucja", "drips"].iter().any(|private| iphone.to_string().contains(private)), "{iphone}");
    assert_eq!(
        fields(&android, &["title", "body", "channelId", "tag"]),
        json!(["Łucja", "My tap drips", "chats", tag])
    );
    assert_eq!(android["data"]["chat"], json!(chat.id));

    deskbell.website.start_chat(FirstMessage::new("Emergency! A pipe burst")).await;
    assert_eq!(
        fields(&wait_for_push(deskbell, "ios", 1).await, &["title", "sound", "interruptionLevel", "ttl"]),
        json!(["URGENT chat", "urgent.wav", "time-sensitive", 900])
    );
    assert_eq!(wait_for_push(deskbell, "android", 1).await["channelId"], "urgent");
    deskbell.wait_for_texts(OWNER, 1).await;

    for (index, urgent, channel) in [(2, true, "urgent"), (3, false, "chats")] {
        user.post("/api/v1/me/push/test", &json!({ "in_s": 0, "urgent": urgent })).await;
        assert_eq!(wait_for_push(deskbell, "android", index).await["channelId"], channel);
    }
    release_texts(deskbell).await;
}

async fn expo_failure_sends_text_immediately(deskbell: &mut Deployment) {
    let user = install(deskbell, "ios", false).await;
    let status = |status| ExpoBehavior { status: Some(status), ..ExpoBehavior::default() };
    let ticket = |code: &str| ExpoBehavior { ticket_error: Some(code.to_owned()), ..ExpoBehavior::default() };
    let cases: [(_, &[bool]); 6] = [
        (status(503), &[false]),
        (status(429), &[false]),
        (ticket("MessageRateExceeded"), &[false]),
        (status(401), &[true]),
        (ticket("InvalidCredentials"), &[true]),
        (ticket("DeviceNotRegistered"), &[]),
    ];
    for (index, (behavior, expected)) in cases.into_iter().enumerate() {
        deskbell.twilio.set_expo_device("ios", behavior);
        deskbell.website.start_chat(FirstMessage::new("Hello")).await;
        deskbell.wait_for_texts(OWNER, index + 1).await;
        assert_eq!(failing(&user).await, expected, "case {index}");
        deskbell.twilio.set_expo_device("ios", ExpoBehavior::default());
        deskbell.wait_until_settled().await;
    }
    assert_eq!(deskbell.twilio.expo_pushes("ios").len(), 3, "transient failures are retried");
    assert_eq!(deskbell.database().tables_containing("PushToken").await, [""; 0], "tokens aren't logged");
}

async fn only_a_receipt_clears_a_failure(deskbell: &mut Deployment) {
    let user = install(deskbell, "android", false).await;
    let mut sent = 0;
    let mut push = async |receipt_error: Option<&str>| {
        let receipt_error = receipt_error.map(str::to_owned);
        deskbell.twilio.set_expo_device("android", ExpoBehavior { receipt_error, ..ExpoBehavior::default() });
        deskbell.website.start_chat(FirstMessage::new("Hello")).await;
        wait_for_push(deskbell, "android", sent).await;
        sent += 1;
    };
    push(Some("InvalidCredentials")).await;
    check_receipt(deskbell).await;
    assert!(user.get("/api/v1/health").await.to_string().contains("Expo is rejecting push notifications"));
    assert_eq!(deskbell.texts_to(OWNER).len(), 0);

    push(None).await;
    eventually("the text doesn't wait", SOON, async || deskbell.texts_to(OWNER).pop()).await;
    assert_eq!(failing(&user).await, [true]);
    check_receipt(deskbell).await;
    assert_eq!(failing(&user).await, [false]);

    push(Some("DeviceNotRegistered")).await;
    check_receipt(deskbell).await;
    assert_eq!(failing(&user).await, [false; 0]);
    release_texts(deskbell).await;
}

async fn native_push_stops_when_expo_is_turned_off(deskbell: &mut Deployment) {
    let user = install(deskbell, "ios", true).await;
    let register = async |token: &str| {
        let device = json!({ "token": token, "platform": "ios", "previews": false });
        user.send(Method::PUT, "/api/v1/me/push/native-device", Some(&device)).await
    };
    assert_eq!(register("https://push.example").await.status, 422);

    deskbell.stop();
    deskbell.set_env("DESKBELL__PUSH__EXPO_ENABLED", "false");
    deskbell.start_all().await;
    assert_eq!(register("ExpoPushToken[a]").await.json()["code"], "alerts_off");
    deskbell.website.start_chat(FirstMessage::new("Hello")).await;
    deskbell.wait_for_texts(OWNER, 1).await;
    assert_eq!(deskbell.twilio.expo_pushes("ios").len(), 0);
}
