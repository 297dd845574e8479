//! Reminders about waiting customers: each due reminder is processed exactly once.

use deskbell_domain::UserId;
use deskbell_domain::conversations::ConversationStatus;
use deskbell_domain::notice_kinds::NoticeType;
use deskbell_domain::phone::Country;
use deskbell_domain::settings::NotificationSettings;
use deskbell_domain::team::recipient::{DisabledReason, Recipient, RecipientRole};
use deskbell_events::v1::Envelope;
use deskbell_store::model::conversation::ConversationChange;
use deskbell_store::model::event::OutboxEvent;
use deskbell_store::{AppendMessage, StartConversation, Store};
use futures_util::future::join_all;

use crate::fixtures::{append, expect_created, recipient, reply, start};
use crate::test_database::Db;

on_both_databases![
    reminder_fires_when_due,
    concurrent_polls_fire_each_reminder_once,
    timer_stops_after_last_reminder,
    reply_or_close_cancels_reminder,
    claim_postpones_reminder,
    reenabling_notifications_restarts_reminders,
    message_after_reply_starts_new_wait,
    thank_you_does_not_start_wait,
    reopening_restarts_reminders,
    migration_subscribes_new_chat_recipients_to_replies,
    added_messages_notify_once,
];

const REMINDER: [&str; 1] = ["TeamReminder: Hello?"];

async fn start_waiting_chat(db: &Db) -> StartConversation {
    let command = StartConversation { repeat_at: Some(db.in_s(300)), ..start(db, "Hello?") };
    expect_created(db.store.start_conversation(command.clone()).await);
    command
}

/// Returns the events that were due, and a summary of each: its occasion and the messages that it quotes.
pub async fn poll_reminders(db: &Db, store: &Store) -> (Vec<OutboxEvent>, Vec<String>) {
    let summarize = |event: &OutboxEvent| {
        let event = Envelope::decode(&event.payload).unwrap().event.unwrap();
        let chat = event.chat().unwrap();
        format!("{:?}: {}", chat.occasion(), chat.preview)
    };
    let checked = store.check_waits(db.now(), db.in_s(30), 5, Country::US, &db.clock).await.unwrap();
    let summaries = checked.events.iter().map(summarize).collect();
    (checked.events, summaries)
}

pub async fn due_after_s(db: &Db, seconds: u64) -> Vec<String> {
    db.advance_s(seconds);
    poll_reminders(db, &db.store).await.1
}

async fn reminder_fires_when_due(db: Db) {
    start_waiting_chat(&db).await;
    let poll = async || poll_reminders(&db, &db.store).await;
    assert_eq!(poll().await, (vec![], vec![]));
    db.advance_s(300);
    let (events, repeats) = poll().await;
    assert_eq!(repeats, REMINDER);
    // The event is leased to the caller; the sweeper gets it only after the lease.
    let free = db.store.lease_outbox(db.now(), db.in_s(30), 10).await.unwrap();
    assert!(!free.contains(&events[0]));
    let in_the_outbox = db.store.lease_outbox(db.in_s(30), db.in_s(60), 10).await.unwrap();
    assert!(in_the_outbox.contains(&events[0]));

    assert!(due_after_s(&db, 29 * 60).await.is_empty());
    assert_eq!(due_after_s(&db, 60).await, REMINDER);
}

async fn concurrent_polls_fire_each_reminder_once(db: Db) {
    for _ in 0..12 {
        start_waiting_chat(&db).await;
    }
    db.advance_s(300);
    let other = db.open_second_store();
    let poll = async |number: usize| {
        let store = if number.is_multiple_of(2) { &db.store } else { &other };
        poll_reminders(&db, store).await.0.len()
    };
    let mut count = 0;
    for _ in 0..3 {
        count += join_all((0..6).map(poll)).await.into_iter().sum::<usize>();
    }
    assert_eq!(count, 12);
    assert_eq!(db.count("outbox WHERE name = 'unassigned_chat'").await, 12);
    assert_eq!(db.count("conversations WHERE unassigned_repeat = 1").await, 12);
}

async fn timer_stops_after_last_reminder(db: Db) {
    start_waiting_chat(&db).await;
    assert_eq!(due_after_s(&db, 3_600).await, REMINDER, "missed reminders are sent as one");
    assert_eq!(db.count("conversations WHERE unassigned_due_at IS NOT NULL").await, 0);
}

async fn added_messages_notify_once(db: Db) {
    let chat = start_waiting_chat(&db).await;
    let customer_sends = async |text| expect_created(db.store.append_message(append(&db, &chat, text)).await);
    customer_sends("I live at").await;
    assert!(due_after_s(&db, 29).await.is_empty());
    customer_sends("12 Elm Street.").await;
    assert_eq!(due_after_s(&db, 1).await, ["Message: Hello? / I live at / 12 Elm Street."]);
    assert!(due_after_s(&db, 60).await.is_empty());

    customer_sends("Hello?").await;
    db.store.create_reply(&reply(&db, &chat, None, "I am here")).await.unwrap();
    assert!(due_after_s(&db, 3_600).await.is_empty(), "already replied");
}

async fn reply_or_close_cancels_reminder(db: Db) {
    let answered = start_waiting_chat(&db).await;
    let closed = start_waiting_chat(&db).await;
    db.store.create_reply(&reply(&db, &answered, None, "Here")).await.unwrap();
    let close = ConversationChange::Close { seen: None, request_rating: true };
    db.store
        .change_conversation(closed.conversation_id, close, &db.audit_entry("conversation"))
        .await
        .unwrap();
    db.advance_s(86_400);
    assert_eq!(poll_reminders(&db, &db.store).await.0, []);
}

async fn claim_postpones_reminder(db: Db) {
    let chat = start_waiting_chat(&db).await;
    db.advance_s(300);
    poll_reminders(&db, &db.store).await;
    let claim = ConversationChange::Claim(UserId::mint(&db.clock));
    db.store.change_conversation(chat.conversation_id, claim, &db.audit_entry("conversation")).await.unwrap();
    db.advance_s(29 * 60);
    assert_eq!(poll_reminders(&db, &db.store).await.0, []);
    assert_eq!(due_after_s(&db, 60).await, REMINDER, "the reminder fires 30 minutes after the claim");
}

async fn reenabling_notifications_restarts_reminders(db: Db) {
    let owner = recipient(&db, RecipientRole::Owner, 1);
    db.store.add_recipient(&owner, &db.audit_entry("recipient.add")).await.unwrap();
    start_waiting_chat(&db).await;
    db.advance_s(300);
    let due = async || poll_reminders(&db, &db.store).await.1;
    assert_eq!(due().await, REMINDER);

    let settings = |enabled| NotificationSettings { enabled, ..NotificationSettings::default() };
    let disable = async |disabled_reason| {
        let edit = |person: &mut Recipient| {
            person.disabled_reason = disabled_reason;
            db.audit_entry("recipient.update")
        };
        db.store.edit_recipient(owner.id, &edit, db.now()).await.unwrap();
    };
    db.save_settings(&settings(false), 0).await.unwrap();
    assert!(due().await.is_empty(), "notifications are off");
    db.save_settings(&settings(true), 1).await.unwrap();
    assert_eq!(due().await, REMINDER);
    db.save_settings(&settings(true), 2).await.unwrap();
    assert!(due().await.is_empty(), "already notified");
    disable(Some(DisabledReason::BadNumber)).await;
    assert!(due().await.is_empty());
    disable(None).await;
    assert_eq!(due().await, REMINDER);
}

async fn message_after_reply_starts_new_wait(db: Db) {
    let chat = start_waiting_chat(&db).await;
    db.advance_s(300);
    poll_reminders(&db, &db.store).await;
    db.store.create_reply(&reply(&db, &chat, None, "When are you at home?")).await.unwrap();
    for text in ["After five.", "Or at noon."] {
        expect_created(db.store.append_message(append(&db, &chat, text)).await);
        db.advance_s(1);
    }
    let since = db.now().minus(std::time::Duration::from_secs(2));
    let waiting = db.store.conversation(chat.conversation_id).await.unwrap().unwrap();
    assert_eq!(waiting.waiting_since, Some(since), "the wait starts at the first unanswered message");
    assert_eq!(due_after_s(&db, 28).await, ["Message: After five. / Or at noon."]);
}

async fn thank_you_does_not_start_wait(db: Db) {
    let answered = start_waiting_chat(&db).await;
    let closed = start_waiting_chat(&db).await;
    db.store.create_reply(&reply(&db, &answered, None, "Done")).await.unwrap();
    let close = ConversationChange::Close { seen: None, request_rating: true };
    db.store
        .change_conversation(closed.conversation_id, close, &db.audit_entry("conversation"))
        .await
        .unwrap();
    for (chat, status) in [(answered, ConversationStatus::Open), (closed, ConversationStatus::Closed)] {
        let thanks = AppendMessage { needs_reply: false, ..append(&db, &chat, "Thank you!") };
        expect_created(db.store.append_message(thanks).await);
        let chat = db.store.conversation(chat.conversation_id).await.unwrap().unwrap();
        assert_eq!(
            (chat.status, chat.last_seq),
            (status, if status == ConversationStatus::Open { 3 } else { 2 })
        );
        assert_eq!(chat.closed_at.is_some(), status == ConversationStatus::Closed);
    }
    db.advance_s(300);
    assert_eq!(poll_reminders(&db, &db.store).await.0, []);
}

async fn reopening_restarts_reminders(db: Db) {
    let chat = start_waiting_chat(&db).await;
    for _ in 0..3 {
        db.advance_s(600);
        poll_reminders(&db, &db.store).await;
    }
    let close = ConversationChange::Close { seen: None, request_rating: true };
    db.store.change_conversation(chat.conversation_id, close, &db.audit_entry("conversation")).await.unwrap();
    expect_created(db.store.append_message(append(&db, &chat, "One more thing")).await);
    assert_eq!(due_after_s(&db, 30).await.len(), 1);
    assert_eq!(due_after_s(&db, 270).await, ["TeamReminder: One more thing"]);
}

/// Reruns the `customer_reply` migration on data stored by an earlier release.
async fn migration_subscribes_new_chat_recipients_to_replies(db: Db) {
    let settings = NotificationSettings {
        types: [NoticeType::NewChat, NoticeType::UrgentChat].into(),
        ..NotificationSettings::default()
    };
    let recipients =
        [(1, None), (2, Some([NoticeType::NewChat].into())), (3, Some([NoticeType::UrgentChat].into()))]
            .map(|(number, types)| Recipient { types, ..recipient(&db, RecipientRole::Manager, number) });
    assert!(db.store.seed_settings(&settings, &recipients, db.now()).await.unwrap());
    let sql = if db.is_postgres() {
        include_str!("../../migrations/postgres/2026-12-19-000001_customer_reply/up.sql")
    } else {
        include_str!("../../migrations/sqlite/2026-12-19-000001_customer_reply/up.sql")
    };
    for _ in 0..2 {
        db.execute(sql).await;
    }
    let types = db.store.settings().await.unwrap().settings.types;
    assert_eq!(types, [NoticeType::NewChat, NoticeType::UrgentChat, NoticeType::CustomerReply].into());
    let recipients = db.store.recipients().await.unwrap();
    let recipient_types = recipients.into_iter().map(|person| person.types).collect::<Vec<_>>();
    let expected = [
        None,
        Some([NoticeType::NewChat, NoticeType::CustomerReply].into()),
        Some([NoticeType::UrgentChat].into()),
    ];
    assert_eq!(recipient_types, expected);
}
