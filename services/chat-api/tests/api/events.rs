//! The events and hints that messages produce.

use std::time::Duration;

use deskbell_domain::Clock as _;
use deskbell_domain::settings::NotificationSettings;
use deskbell_events::EventName;
use deskbell_events::v1::{Envelope, Event, UrgentReason};
use deskbell_testkit::wait_until;
use serde_json::{Value, json};

use crate::harness::{TestApp, message};

const JSON: (&str, &str) = ("content-type", "application/json");

async fn first_message_raises_new_chat_with_details(mut app: TestApp) {
    let mut request = message(&format!("Hello,\n{}", "a".repeat(300)));
    request["name"] = json!("Maria");
    request["page_url"] = json!("https://example.com/plumbing");
    request["locale"] = json!("en-US");
    let traceparent = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01";
    let body = serde_json::to_vec(&request).unwrap();
    let response = app
        .call(reqwest::Method::POST, "/api/v1/conversations", &[JSON, ("traceparent", traceparent)], body)
        .await;
    let started = response.json();

    let events = app.stop_and_drain_events().await;
    let [envelope] = &events[..] else { panic!("{events:?}") };
    assert_eq!(envelope.name(), Some(EventName::NewChat));
    assert_eq!(envelope.id().unwrap().get_version_num(), 7);
    assert_eq!(envelope.occurred_at_micros(), Some(app.clock.now().as_micros()));
    assert!(envelope.traceparent.starts_with("00-0af7651916cd43dd8448eb211c80319c-"), "{envelope:?}");
    let chat = envelope.event.as_ref().unwrap().chat().unwrap();
    assert_eq!(chat.conversation_id, started["conversation_id"]);
    assert_eq!(chat.message_id, started["message"]["id"]);
    assert_eq!((chat.seq, &*chat.customer_name, &*chat.locale), (1, "Maria", "en-US"));
    assert_eq!(chat.page_url, "https://example.com/plumbing");
    assert!(chat.preview.starts_with("Hello, aaa"), "{chat:?}");
    assert_eq!(chat.preview.chars().count(), 200);
}

async fn urgent_first_message_raises_only_urgent_chat(mut app: TestApp) {
    app.start_chat(&message("There is a gas leak in our kitchen")).await;
    let mut marked = message("Please call");
    marked["urgent"] = json!(true);
    app.start_chat(&marked).await;

    let mut reasons: Vec<UrgentReason> = Vec::new();
    for envelope in app.stop_and_drain_events().await {
        let Some(Event::UrgentChat(event)) = envelope.event else { panic!("{envelope:?}") };
        reasons.push(event.urgent_reason());
    }
    reasons.sort_unstable_by_key(|reason| *reason as i32);
    assert_eq!(reasons, [UrgentReason::Visitor, UrgentReason::Word]);
}

async fn later_messages_raise_events_only_when_urgent(mut app: TestApp) {
    let mut first = message("Hello");
    first["name"] = json!("Maria");
    let chat = app.start_chat(&first).await;
    for body in ["My sink drips", "Water everywhere!", "EMERGENCY"] {
        assert_eq!(app.send(&chat, &message(body)).await.status, 201);
    }
    let events = app.stop_and_drain_events().await;
    let names: Vec<_> = events.iter().filter_map(Envelope::name).collect();
    assert_eq!(
        names,
        [EventName::NewChat, EventName::UrgentChat],
        "repeated urgent messages raise one event"
    );
    let urgent = events[1].event.as_ref().unwrap().chat().unwrap();
    assert_eq!(
        (urgent.seq, &*urgent.preview, &*urgent.customer_name),
        (3, "Hello / My sink drips / Water everywhere!", "Maria")
    );
    assert_eq!(urgent.conversation_id, chat.id);
}

async fn first_message_after_hours_raises_offline_hours(mut app: TestApp) {
    change_settings(&app, |settings| {
        // The test clock is set to a Thursday.
        settings["opening_hours"] =
            json!({ "time_zone": "UTC", "weekly": { "monday": [{ "from": "09:00", "to": "17:00" }] } });
    })
    .await;
    let name = start_chats_until_event(&mut app, EventName::OfflineHours).await;
    assert_eq!(name, EventName::OfflineHours);
}

async fn settings_reload_after_hint(mut app: TestApp) {
    change_settings(&app, |settings| settings["urgent_words"] = json!({ "en": ["teapot"] })).await;
    app.bus.send_hint(deskbell_bus::Hint { topic: "settings".to_owned(), body: b"{}".as_slice().into() });
    let name = start_chats_until_event(&mut app, EventName::UrgentChat).await;
    assert_eq!(name, EventName::UrgentChat);
}

/// Starts chats until one raises this event, because the app picks up new settings asynchronously.
async fn start_chats_until_event(app: &mut TestApp, expected: EventName) -> EventName {
    let mut events = app.bus.events();
    let mut last = None;
    let deadline = tokio::time::Instant::now() + Duration::from_secs(20);
    while last != Some(expected) && tokio::time::Instant::now() < deadline {
        app.start_chat(&message("The teapot is broken")).await;
        let delivery = tokio::time::timeout(Duration::from_secs(10), events.next()).await.unwrap().unwrap();
        last = Some(delivery.event_name.parse().unwrap());
        delivery.ack().await.unwrap();
    }
    last.unwrap()
}

async fn change_settings(app: &TestApp, change: impl FnOnce(&mut Value)) {
    let mut settings = serde_json::to_value(NotificationSettings::default()).unwrap();
    change(&mut settings);
    let settings = serde_json::from_value(settings).unwrap();
    assert!(app.store.seed_settings(&settings, &[], app.clock.now()).await.unwrap());
}

async fn new_message_sends_hint_and_retry_does_not(app: TestApp) {
    let mut hints = app.bus.hints();
    let chat = app.start_chat(&message("Hello")).await;
    let second = message("Are you there?");
    app.send(&chat, &second).await;
    app.send(&chat, &second).await;
    for seq in [1, 2] {
        let hint = hints.recv().await.unwrap();
        assert_eq!(hint.topic, "conversation");
        let body: Value = serde_json::from_slice(&hint.body).unwrap();
        assert_eq!(body, json!({ "conversation_id": chat.id, "type": "message", "seq": seq }));
    }
    assert!(hints.try_recv().is_err());
}

async fn events_are_marked_published_before_shutdown(app: TestApp) {
    app.start_chat(&message("Hello")).await;
    let later = app.clock.now().plus(Duration::from_secs(3_600));
    wait_until("the event is marked as published", Duration::from_secs(10), || async {
        app.store.lease_outbox(later, later, 10).await.unwrap().is_empty()
    })
    .await;
}

on_each_database!(
    first_message_raises_new_chat_with_details,
    urgent_first_message_raises_only_urgent_chat,
    later_messages_raise_events_only_when_urgent,
    first_message_after_hours_raises_offline_hours,
    settings_reload_after_hint,
    new_message_sends_hint_and_retry_does_not,
    events_are_marked_published_before_shutdown,
);
