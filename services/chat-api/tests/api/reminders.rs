use std::time::Duration;

use deskbell_domain::phone::Country;
use deskbell_domain::settings::NotificationSettings;
use deskbell_domain::{Clock as _, EventId};
use deskbell_events::EventName;
use deskbell_events::v1::{ChatEvent, Envelope, Event, SettingsChanged};
use deskbell_store::SettingsChange;
use deskbell_store::model::event::OutboxEvent;
use deskbell_store::model::settings_and_audit::AuditEntry;
use deskbell_testkit::wait_until;
use serde_json::json;

use crate::harness::{TestApp, message};

const MINUTE: Duration = Duration::from_secs(60);

/// The next reminder; other events are skipped.
async fn next_reminder(events: &mut deskbell_bus::EventConsumer) -> ChatEvent {
    loop {
        let delivery = tokio::time::timeout(Duration::from_secs(20), events.next()).await.unwrap().unwrap();
        let envelope = Envelope::decode(&delivery.body).unwrap();
        delivery.ack().await.unwrap();
        if envelope.name() == Some(EventName::UnassignedChat) {
            return envelope.event.unwrap().chat().unwrap().clone();
        }
    }
}

async fn unanswered_chat_raises_repeated_reminders(app: TestApp) {
    let mut events = app.bus.events();
    let mut first = message("Hello");
    first["name"] = json!("Maria");
    let chat = app.start_chat(&first).await;
    app.send(&chat, &message("Anybody?")).await;

    for (repeat, wait) in [(1, 5), (2, 30)] {
        app.clock.advance(MINUTE * wait);
        let mut reminder = self::next_reminder(&mut events).await;
        while reminder.repeat < repeat {
            // Events can be delivered twice.
            reminder = self::next_reminder(&mut events).await;
        }
        assert_eq!((reminder.conversation_id.as_str(), reminder.repeat), (chat.id.as_str(), repeat));
        assert_eq!(reminder.waiting_seconds, [0, 300, 2_100][repeat as usize]);
        assert_eq!((reminder.preview.as_str(), reminder.seq), ("Hello / Anybody?", 1));
        assert_eq!(reminder.customer_name, "Maria");
    }
}

async fn disabled_reminder_resumes_when_reenabled(app: TestApp) {
    let mut events = app.bus.events();
    app.start_chat(&message("Hello")).await;
    save_types(&app, &["new_chat"], 0).await;
    app.clock.advance(MINUTE * 5);
    let now = app.clock.now();
    let checked = app.store.check_waits(now, now, 10, Country::US, &*app.clock).await.unwrap();
    assert_eq!(checked.events, [], "reminders are off");
    app.clock.advance(MINUTE * 5);
    save_types(&app, &["new_chat", "unassigned_chat"], 1).await;
    let reminder = next_reminder(&mut events).await;
    assert_eq!((reminder.repeat, reminder.waiting_seconds), (1, 600));
}

/// Saves the enabled types and waits until the app has loaded them.
async fn save_types(app: &TestApp, types: &[&str], version: i64) {
    let mut settings = serde_json::to_value(NotificationSettings::default()).unwrap();
    settings["types"] = json!(types);
    // A marker that shows when the app has loaded the new settings.
    let marker = version % 2 == 1;
    settings["visitor_may_mark_urgent"] = json!(marker);
    let settings = serde_json::from_value(settings).unwrap();
    let now = app.clock.now();
    let entry = &AuditEntry::new(&*app.clock, "owner", "settings.update");
    let id = EventId::mint(&*app.clock);
    let changed = Event::SettingsChanged(SettingsChanged::default());
    let payload = Envelope::new(id.as_uuid(), now.as_micros(), changed).encode_to_bytes().into();
    let event = &OutboxEvent { id, name: "settings_changed".to_owned(), payload };
    let change = SettingsChange { settings: &settings, version, entry, event, now, lease_until: now };
    app.store.update_settings(&change).await.unwrap().unwrap();
    app.bus.send_hint(deskbell_bus::Hint { topic: "settings".to_owned(), body: b"{}".as_slice().into() });
    wait_until("the app has loaded the settings", Duration::from_secs(20), || async {
        app.get("/api/v1/widget").await.text.contains(&format!("\"urgent_allowed\":{marker}"))
    })
    .await;
}

on_each_database!(unanswered_chat_raises_repeated_reminders, disabled_reminder_resumes_when_reenabled,);
