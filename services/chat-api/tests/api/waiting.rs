use std::time::Duration;

use deskbell_domain::conversations::Author;
use deskbell_domain::settings::NotificationSettings;
use deskbell_domain::{ClientMessageId, Clock as _, EventId, MessageId, RecipientId, Timestamp};
use deskbell_events::EventName;
use deskbell_events::v1::{ChatEvent, Envelope, Event, SettingsChanged};
use deskbell_store::SettingsChange;
use deskbell_store::model::admin::AuditEntry;
use deskbell_store::model::conversation::{NewReply, Replied};
use deskbell_store::model::event::OutboxEvent;
use deskbell_testkit::wait_until;
use serde_json::json;

use crate::app::{Chat, TestApp, message};

const MINUTE: Duration = Duration::from_secs(60);

/// The next event with this name; others are skipped.
async fn next(events: &mut deskbell_bus::EventConsumer, name: EventName) -> ChatEvent {
    loop {
        let delivery = tokio::time::timeout(Duration::from_secs(20), events.next()).await.unwrap().unwrap();
        let envelope = Envelope::decode(&delivery.body).unwrap();
        delivery.ack().await.unwrap();
        if envelope.name() == Some(name) {
            return envelope.event.unwrap().chat().unwrap().clone();
        }
    }
}

async fn reminder(events: &mut deskbell_bus::EventConsumer) -> ChatEvent {
    next(events, EventName::UnassignedChat).await
}

async fn customer_reply(events: &mut deskbell_bus::EventConsumer) -> ChatEvent {
    next(events, EventName::CustomerReply).await
}

/// The number of notices raised for the current wait.
async fn told(app: &TestApp, chat: &Chat) -> i32 {
    app.store.conversation(chat.id.parse().unwrap()).await.unwrap().unwrap().unassigned_repeat
}

async fn a_chat_that_nobody_answers_is_brought_up_again_and_again(app: TestApp) {
    let mut events = app.bus.events();
    let mut first = message("Hello");
    first["name"] = json!("Maria");
    let chat = app.started(&first).await;
    app.send(&chat, &message("Anybody?")).await;

    for (repeat, wait) in [(1, 5), (2, 10), (3, 20)] {
        app.clock.advance(MINUTE * wait);
        let mut reminder = self::reminder(&mut events).await;
        while reminder.repeat < repeat {
            // An event may come twice.
            reminder = self::reminder(&mut events).await;
        }
        assert_eq!((reminder.conversation_id.as_str(), reminder.repeat), (chat.id.as_str(), repeat));
        assert_eq!(reminder.waiting_seconds, [0, 300, 900, 2_100][repeat as usize]);
        assert_eq!((reminder.preview.as_str(), reminder.seq), ("Hello / Anybody?", 1));
        assert_eq!(reminder.customer_name, "Maria");
    }
}

async fn an_urgent_chat_rings_again_after_three_minutes(app: TestApp) {
    let mut events = app.bus.events();
    let chat = app.started(&message("There is a gas leak in our kitchen")).await;
    assert_eq!(next(&mut events, EventName::UrgentChat).await.repeat, 0);
    app.clock.advance(MINUTE * 3);
    let mut reminder = next(&mut events, EventName::UrgentChat).await;
    while reminder.repeat == 0 {
        // An event may come twice.
        reminder = next(&mut events, EventName::UrgentChat).await;
    }
    assert_eq!((reminder.conversation_id, reminder.repeat, reminder.waiting_seconds), (chat.id, 1, 180));
}

async fn an_answer_ends_the_reminders(mut app: TestApp) {
    let answered = app.started(&message("Hello")).await;
    let waiting = app.started(&message("Hello")).await;
    answer(&app, &answered).await;
    app.clock.advance(MINUTE * 5);
    let mut events = app.bus.events();
    assert_eq!(reminder(&mut events).await.conversation_id, waiting.id);
    drop(events);
    let left = app.published_in_the_end().await;
    assert!(!left.iter().any(|event| matches!(event.event, Some(Event::UnassignedChat(_)))), "{left:?}");
}

async fn what_a_customer_writes_after_an_answer_is_told_and_brought_up_once(app: TestApp) {
    let mut events = app.bus.events();
    let chat = app.started(&message("Can you come today?")).await;
    answer(&app, &chat).await;
    app.send(&chat, &message("Thank you! 👍")).await;
    app.clock.advance(MINUTE * 60);
    for text in ["After five.", "12 Elm Street"] {
        app.send(&chat, &message(text)).await;
    }
    app.clock.advance(Duration::from_secs(30));
    let reply = customer_reply(&mut events).await;
    assert_eq!((&reply.conversation_id, reply.seq, reply.only_recipient_id.as_str()), (&chat.id, 4, ""));
    assert_eq!(reply.preview, "After five. / 12 Elm Street");
    app.clock.advance(Duration::from_secs(270));
    assert_eq!(reminder(&mut events).await.waiting_seconds, 300);
    app.clock.advance(MINUTE * 24 * 60);
    assert_eq!((told(&app, &chat).await, is_due(&app).await), (2, false));
}

async fn whoever_has_just_answered_from_the_phone_is_told_at_once(app: TestApp) {
    let mut events = app.bus.events();
    let chat = app.started(&message("My tap drips")).await;
    let owner = RecipientId::mint(&*app.clock);
    answer_by(&app, &chat, Some(owner)).await;
    app.clock.advance(MINUTE * 10);
    app.send(&chat, &message("12 Elm Street")).await;
    let reply = customer_reply(&mut events).await;
    assert_eq!((reply.conversation_id, reply.only_recipient_id), (chat.id, owner.to_string()));
}

async fn what_has_been_read_is_only_brought_up_if_nobody_answers(app: TestApp) {
    let mut events = app.bus.events();
    let chat = app.started(&message("Can you come today?")).await;
    answer(&app, &chat).await;
    app.send(&chat, &message("After five.")).await;
    assert!(app.store.mark_seen(chat.id.parse().unwrap(), Author::Agent, 3).await.unwrap());
    app.clock.advance(Duration::from_secs(30));
    app.clock.advance(MINUTE * 5);
    assert_eq!(reminder(&mut events).await.preview, "After five.");
    assert_eq!(told(&app, &chat).await, 1);
}

async fn answer(app: &TestApp, chat: &Chat) {
    answer_by(app, chat, None).await;
}

async fn answer_by(app: &TestApp, chat: &Chat, recipient_id: Option<RecipientId>) {
    let reply = NewReply {
        conversation_id: chat.id.parse().unwrap(),
        id: MessageId::mint(&*app.clock),
        client_message_id: ClientMessageId::from_uuid(uuid::Uuid::new_v4()),
        author_id: None,
        recipient_id,
        body: "On our way".to_owned(),
        now: app.clock.now(),
    };
    assert!(matches!(app.store.reply(&reply).await.unwrap(), Replied::Created(_)));
}

async fn a_type_that_is_switched_off_meanwhile_waits_until_it_is_on_again(app: TestApp) {
    let mut events = app.bus.events();
    app.started(&message("Hello")).await;
    save_types(&app, &["new_chat"], 0).await;
    app.clock.advance(MINUTE * 5);
    // Waits are checked every second; the check has run once nothing is due.
    wait_until("the chat has been looked at", Duration::from_secs(20), || async { !is_due(&app).await })
        .await;

    save_types(&app, &["new_chat", "unassigned_chat"], 1).await;
    app.clock.advance(MINUTE * 5);
    let reminder = reminder(&mut events).await;
    assert_eq!((reminder.repeat, reminder.waiting_seconds), (1, 600));
}

/// Saves the enabled types and waits until the app has loaded them.
async fn save_types(app: &TestApp, types: &[&str], version: i64) {
    let mut settings = serde_json::to_value(NotificationSettings::default()).unwrap();
    settings["types"] = json!(types);
    // A marker that shows when the app has loaded the new settings.
    let sign = version % 2 == 1;
    settings["visitor_may_mark_urgent"] = json!(sign);
    let settings = serde_json::from_value(settings).unwrap();
    let (now, entry) = (app.clock.now(), &AuditEntry::new(&*app.clock, "owner", "settings.update"));
    let id = EventId::mint(&*app.clock);
    let changed = Event::SettingsChanged(SettingsChanged::default());
    let payload = Envelope::new(id.as_uuid(), now.as_micros(), changed).encode_to_bytes().into();
    let event = &OutboxEvent { id, name: "settings_changed".to_owned(), payload };
    let change = SettingsChange { settings: &settings, version, entry, event, now, lease_until: now };
    app.store.change_settings(&change).await.unwrap().unwrap();
    app.bus.send_hint(deskbell_bus::Hint { topic: "settings".to_owned(), body: b"{}".as_slice().into() });
    wait_until("the app knows the settings", Duration::from_secs(20), || async {
        app.get("/api/v1/widget").await.text.contains(&format!("\"urgent_allowed\":{sign}"))
    })
    .await;
}

/// Whether any conversation is due; changes nothing.
async fn is_due(app: &TestApp) -> bool {
    let seen = std::sync::Mutex::new(false);
    let due_since: Timestamp = app.clock.now();
    let plan = |_: &_| {
        *seen.lock().unwrap() = true;
        (None, Some(due_since))
    };
    app.store.look_at_waits(due_since, due_since, 10, &plan).await.unwrap();
    *seen.lock().unwrap()
}

on_each_database!(
    a_chat_that_nobody_answers_is_brought_up_again_and_again,
    an_urgent_chat_rings_again_after_three_minutes,
    an_answer_ends_the_reminders,
    what_a_customer_writes_after_an_answer_is_told_and_brought_up_once,
    whoever_has_just_answered_from_the_phone_is_told_at_once,
    what_has_been_read_is_only_brought_up_if_nobody_answers,
    a_type_that_is_switched_off_meanwhile_waits_until_it_is_on_again,
);
