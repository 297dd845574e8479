//! Tests the client against the simulator, which verifies and decrypts like a real push service and browser.

use std::time::Duration;

use deskbell_domain::people::device::Device;
use deskbell_domain::{Clock as _, DeviceId, SystemClock};
use deskbell_push::{Answer, Client, Message, Services, device_keys, generate_key};
use deskbell_twilio_sim::{SimSettings, TwilioSim};
use serde_json::json;

#[tokio::test]
async fn a_device_reads_what_was_sent_and_each_answer_has_its_meaning() {
    let client = |url: &[_], contact: &str, timeout_ms| {
        Client::new(Services::new(url), contact.to_owned(), Duration::from_millis(timeout_ms))
            .expect("the client builds")
    };
    let elsewhere = client(&[], "mailto:sam@example.com", 30_000);
    let sim = TwilioSim::start(SimSettings::default()).await.expect("the simulator starts");
    let here = [sim.url.parse().expect("a valid URL")];
    let patient = client(&here, "mailto:sam@example.com", 30_000);
    let (key, public) = generate_key();
    let (phone, subscription) = sim.subscribe(&public);
    let text = |pointer| {
        subscription.pointer(pointer).and_then(|text| text.as_str()).expect("the subscription has this field")
    };
    let (p256dh, auth) = device_keys(text("/keys/p256dh"), text("/keys/auth")).expect("valid device keys");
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
    };
    let push = async |client: &Client, key: &[u8], words: &str| {
        let content = json!(words).to_string();
        let message =
            Message { content: content.as_bytes(), time_to_live: Duration::from_secs(90), topic: "a" };
        client.push(key, &device, &message, SystemClock.now()).await
    };

    let sent = [String::new(), "Łucja 🚰".to_owned(), "x".repeat(2_045), "x".repeat(2_046)];
    for words in &sent {
        assert_eq!(push(&patient, &key, words).await, Answer::Accepted);
    }
    let got = sim.pushes(phone);
    assert_eq!(
        got.iter().map(|push| push.content.clone()).collect::<Vec<_>>(),
        sent.map(|words| json!(words))
    );
    assert_eq!((got[0].ttl, got[0].bytes), (90, got[2].bytes), "padding hides the payload length");

    let refused = |words: &str| Answer::Refused(format!("The push service returned {words}"));
    assert_eq!(push(&patient, &generate_key().0, "").await, refused("403 subscribed with another key"));
    let local = client(&here, "mailto:sam@localhost", 30_000);
    assert_eq!(push(&local, &key, "").await, refused("403 no public contact"));
    assert!(matches!(push(&elsewhere, &key, "").await, Answer::Refused(why) if why.contains("not allowed")));
    for (status, meaning) in [
        (404, Answer::Gone),
        (410, Answer::Gone),
        (413, refused("413")),
        (307, refused("307")),
        (429, Answer::Busy(Some(Duration::from_secs(2)))),
        (500, Answer::Unavailable("The push service returned 500".to_owned())),
    ] {
        sim.answer_pushes(phone, Some(status));
        assert_eq!(push(&patient, &key, "").await, meaning);
    }
    sim.answer_pushes(phone, None);
    let silent = push(&client(&here, "mailto:sam@example.com", 50), &key, "").await;
    assert_eq!(silent, Answer::Unavailable("The push service didn't respond".to_owned()));
    assert_eq!(sim.pushes(phone).len(), got.len());
}
