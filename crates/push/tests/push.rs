//! Tests the client against the simulator, which verifies and decrypts like a real push service and browser.

use std::assert_matches;
use std::time::Duration;

use deskbell_domain::team::push_device::Device;
use deskbell_domain::{Clock as _, DeviceId, SystemClock};
use deskbell_push::{Client, Message, PushOutcome, ServiceAllowlist, generate_key, parse_device_keys};
use deskbell_twilio_sim::{SimSettings, TwilioSim};
use serde_json::json;

#[tokio::test]
async fn delivers_payload_and_maps_responses_to_outcomes() {
    let client = |url: &[_], contact: &str, timeout_ms| {
        Client::new(ServiceAllowlist::new(url), contact.to_owned(), Duration::from_millis(timeout_ms))
            .expect("the client builds")
    };
    let unlisted = client(&[], "mailto:sam@example.com", 30_000);
    let sim = TwilioSim::start(SimSettings::default()).await.expect("the simulator starts");
    let allowed = [sim.url.parse().expect("a valid URL")];
    let sender = client(&allowed, "mailto:sam@example.com", 30_000);
    let (key, public) = generate_key();
    let (phone, subscription) = sim.subscribe(&public);
    let text = |pointer| {
        subscription.pointer(pointer).and_then(|text| text.as_str()).expect("the subscription has this field")
    };
    let (p256dh, auth) =
        parse_device_keys(text("/keys/p256dh"), text("/keys/auth")).expect("valid device keys");
    let device = Device {
        id: DeviceId::mint(&SystemClock),
        session: Vec::new(),
        endpoint: text("/endpoint").to_owned(),
        p256dh,
        auth,
        name: "iPhone".to_owned(),
        created_at: SystemClock.now(),
        shown_at: None,
        failing_since: None,
        platform: None,
        shows_previews: false,
    };
    let push = async |client: &Client, key: &[u8], body: &str| {
        let content = json!(body).to_string();
        let message =
            Message { content: content.as_bytes(), time_to_live: Duration::from_secs(90), topic: "a" };
        client.push(key, &device, &message, SystemClock.now()).await
    };

    let sent = [String::new(), "Łucja 🚰".to_owned(), "x".repeat(2_045), "x".repeat(2_046)];
    for body in &sent {
        assert_eq!(push(&sender, &key, body).await, PushOutcome::Accepted);
    }
    let received = sim.pushes(phone);
    assert_eq!(
        received.iter().map(|push| push.content.clone()).collect::<Vec<_>>(),
        sent.map(|body| json!(body))
    );
    assert_eq!(
        (received[0].ttl, received[0].bytes),
        (90, received[2].bytes),
        "padding hides the payload length"
    );

    let rejected = |body: &str| PushOutcome::Rejected(format!("The push service returned {body}"));
    assert_eq!(push(&sender, &generate_key().0, "").await, rejected("403 subscribed with another key"));
    let local = client(&allowed, "mailto:sam@localhost", 30_000);
    assert_eq!(push(&local, &key, "").await, rejected("403 no public contact"));
    assert_matches!(push(&unlisted, &key, "").await, PushOutcome::Rejected(reason) if reason.contains("not allowed"));
    for (status, outcome) in [
        (404, PushOutcome::Gone),
        (410, PushOutcome::Gone),
        (413, rejected("413")),
        (307, rejected("307")),
        (429, PushOutcome::Throttled(Some(Duration::from_secs(2)))),
        (500, PushOutcome::Unavailable("The push service returned 500".to_owned())),
    ] {
        sim.set_push_status(phone, Some(status));
        assert_eq!(push(&sender, &key, "").await, outcome);
    }
    sim.set_push_status(phone, None);
    let silent = push(&client(&allowed, "mailto:sam@example.com", 50), &key, "").await;
    assert_eq!(silent, PushOutcome::Unavailable("The push service didn't respond".to_owned()));
    assert_eq!(sim.pushes(phone).len(), received.len());
}
