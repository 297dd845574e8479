//! Reminders about waiting customers: each due reminder is processed exactly once.

use deskbell_domain::conversations::{Author, ConversationStatus};
use deskbell_domain::notices::kind::NoticeType;
use deskbell_domain::notices::reminders::added::AddedLook;
use deskbell_domain::people::recipient::{DisabledReason, Recipient, RecipientRole};
use deskbell_domain::settings::NotificationSettings;
use deskbell_domain::{Timestamp, UserId};
use deskbell_store::model::conversation::{AddedMessages, ConversationChange, WaitingCustomer};
use deskbell_store::model::event::OutboxEvent;
use deskbell_store::{AppendMessage, StartConversation, Store};
use futures_util::future::join_all;

use crate::db::Db;
use crate::drafts::{append, created, event, recipient, reply, start};

on_both_databases![
    a_conversation_is_raised_when_it_is_due,
    of_many_who_look_one_raises_it,
    nobody_need_be_told,
    an_answer_or_the_end_ends_it,
    a_claim_puts_it_off,
    whoever_can_be_told_again_hears_of_all_who_wait,
    the_next_question_begins_anew,
    a_thank_you_begins_no_wait,
    a_conversation_that_was_closed_begins_anew,
    whoever_hears_of_new_chats_hears_of_replies,
    what_is_added_is_told_once,
];

async fn waiting(db: &Db) -> StartConversation {
    let command = StartConversation { unassigned_due_at: Some(db.in_s(60)), ..start(db, "Hello?") };
    created(db.store.start_conversation(command.clone()).await);
    command
}

/// Fires due reminders and reschedules them ten minutes out. Returns the events and each chat's repeat count.
async fn raised(db: &Db, store: &Store) -> (Vec<OutboxEvent>, Vec<i32>) {
    let repeats = std::sync::Mutex::new(Vec::new());
    let plan = |waiting: &WaitingCustomer| {
        assert!(waiting.unanswered.iter().all(|message| message.author == Author::Visitor), "{waiting:?}");
        repeats.lock().unwrap().push(waiting.conversation.unassigned_repeat);
        (Some(event(db, "unassigned_chat")), Some(db.in_s(600)))
    };
    let events = store.look_at_waits(db.now(), db.in_s(30), 5, &plan).await.unwrap();
    (events, repeats.into_inner().unwrap())
}

async fn a_conversation_is_raised_when_it_is_due(db: Db) {
    let chat = waiting(&db).await;
    created(db.store.append_message(append(&db, &chat, "Anybody there?")).await);
    let look = async || raised(&db, &db.store).await;
    assert_eq!(look().await, (vec![], vec![]));
    db.advance_s(60);
    let (events, repeats) = look().await;
    assert_eq!((events.len(), repeats), (1, vec![0]));
    // The event is leased to the caller; the sweeper gets it only after the lease.
    let free = db.store.take_outbox(db.now(), db.in_s(30), 10).await.unwrap();
    assert!(!free.contains(&events[0]));
    let in_the_outbox = db.store.take_outbox(db.in_s(30), db.in_s(60), 10).await.unwrap();
    assert!(in_the_outbox.contains(&events[0]));

    db.advance_s(599);
    assert_eq!(look().await, (vec![], vec![]));
    db.advance_s(1);
    let (events, repeats) = look().await;
    assert_eq!((events.len(), repeats), (1, vec![1]));
}

async fn of_many_who_look_one_raises_it(db: Db) {
    for _ in 0..12 {
        waiting(&db).await;
    }
    db.advance_s(60);
    let other = db.opened_again();
    let look = async |number: usize| {
        let store = if number.is_multiple_of(2) { &db.store } else { &other };
        raised(&db, store).await.0.len()
    };
    let mut count = 0;
    for _ in 0..3 {
        count += join_all((0..6).map(look)).await.into_iter().sum::<usize>();
    }
    assert_eq!(count, 12);
    assert_eq!(db.count("outbox WHERE name = 'unassigned_chat'").await, 12);
    assert_eq!(db.count("conversations WHERE unassigned_repeat = 1").await, 12);
}

async fn nobody_need_be_told(db: Db) {
    waiting(&db).await;
    db.advance_s(60);
    let nobody = |_: &WaitingCustomer| (None, None);
    let events = db.store.look_at_waits(db.now(), db.in_s(30), 10, &nobody).await.unwrap();
    assert_eq!(events, []);
    assert_eq!(db.count("conversations WHERE unassigned_due_at IS NOT NULL").await, 0);
    assert_eq!(raised(&db, &db.store).await.0, []);
}

/// Consumes messages that staff haven't been notified about. Returns their text and whether a reminder is
/// due.
async fn added(db: &Db, remind_at: Option<Timestamp>) -> Vec<(String, bool)> {
    let seen = std::sync::Mutex::new(Vec::new());
    let plan = |added: &AddedMessages| {
        let said = added.waiting.unanswered.iter().map(|message| message.body.clone()).collect::<Vec<_>>();
        seen.lock().unwrap().push((said.join(" "), added.is_reminder_due));
        let event = (!said.is_empty()).then(|| event(db, "customer_reply"));
        (event, AddedLook { remind_at, ..AddedLook::default() })
    };
    db.store.look_at_added(db.now(), db.in_s(30), 10, &plan).await.unwrap();
    seen.into_inner().unwrap()
}

async fn what_is_added_is_told_once(db: Db) {
    let owner = recipient(&db, RecipientRole::Owner, 1);
    let chat = waiting(&db).await;
    let says = async |text| created(db.store.append_message(append(&db, &chat, text)).await);
    says("I live at").await;
    assert_eq!(added(&db, None).await, [], "unclaimed chats rely on reminders");

    let claim = ConversationChange::ClaimByLink(owner.id);
    db.store.change_conversation(chat.conversation_id, claim, &db.entry("conversation")).await.unwrap();
    says("12 Elm Street.").await;
    says("There is smoke!").await;
    let said = "I live at 12 Elm Street. There is smoke!".to_owned();
    assert_eq!(added(&db, Some(db.in_s(180))).await, [(said, true)]);
    assert_eq!(added(&db, None).await, []);
    db.advance_s(180);
    assert_eq!(raised(&db, &db.store).await.1, [0], "fires before the usual 30 minutes after a claim");
    says("Are you coming?").await;
    assert_eq!(added(&db, None).await, [("Are you coming?".to_owned(), true)]);

    says("Hello?").await;
    db.store.reply(&reply(&db, &chat, None, "I am here")).await.unwrap();
    assert_eq!(added(&db, None).await, [], "already replied");
}

async fn an_answer_or_the_end_ends_it(db: Db) {
    let (answered, closed) = (waiting(&db).await, waiting(&db).await);
    db.store.reply(&reply(&db, &answered, None, "Here")).await.unwrap();
    let close = ConversationChange::Close { seen: None, asks: true };
    db.store.change_conversation(closed.conversation_id, close, &db.entry("conversation")).await.unwrap();
    db.advance_s(86_400);
    assert_eq!(raised(&db, &db.store).await.0, []);
}

async fn a_claim_puts_it_off(db: Db) {
    let chat = waiting(&db).await;
    db.advance_s(60);
    raised(&db, &db.store).await;
    let claim = ConversationChange::Claim(UserId::mint(&db.clock));
    db.store.change_conversation(chat.conversation_id, claim, &db.entry("conversation")).await.unwrap();
    db.advance_s(29 * 60);
    assert_eq!(raised(&db, &db.store).await.0, []);
    db.advance_s(60);
    assert_eq!(raised(&db, &db.store).await.1, [0], "the reminder fires 30 minutes after the claim");
}

async fn whoever_can_be_told_again_hears_of_all_who_wait(db: Db) {
    let owner = recipient(&db, RecipientRole::Owner, 1);
    db.store.add_recipient(&owner, &db.entry("recipient.add")).await.unwrap();
    waiting(&db).await;
    db.advance_s(60);
    let due = async || raised(&db, &db.store).await.1;
    assert_eq!(due().await, [0]);

    let settings = |enabled| NotificationSettings { enabled, ..NotificationSettings::default() };
    let disable = async |disabled_reason| {
        let edit = |person: &mut Recipient| {
            person.disabled_reason = disabled_reason;
            db.entry("recipient.update")
        };
        db.store.edit_recipient(owner.id, &edit, db.now()).await.unwrap();
    };
    db.save_settings(&settings(false), 0).await.unwrap();
    assert!(due().await.is_empty(), "notifications are off");
    db.save_settings(&settings(true), 1).await.unwrap();
    assert_eq!(due().await, [0], "the repeat count resets");
    db.save_settings(&settings(true), 2).await.unwrap();
    assert!(due().await.is_empty(), "already notified");
    disable(Some(DisabledReason::BadNumber)).await;
    assert!(due().await.is_empty());
    disable(None).await;
    assert_eq!(due().await, [0]);
}

async fn the_next_question_begins_anew(db: Db) {
    let chat = waiting(&db).await;
    db.advance_s(60);
    raised(&db, &db.store).await;
    db.store.reply(&reply(&db, &chat, None, "When are you at home?")).await.unwrap();
    for text in ["After five.", "Or at noon."] {
        created(db.store.append_message(append(&db, &chat, text)).await);
        db.advance_s(1);
    }
    let seen = std::sync::Mutex::new(Vec::new());
    let plan = |waiting: &WaitingCustomer| {
        let answer = waiting.last_answer.as_ref().map(|answer| answer.body.clone());
        let said = waiting.unanswered.iter().map(|message| message.body.clone()).collect::<Vec<_>>();
        seen.lock().unwrap().push((waiting.conversation.waiting_since, said.join(" "), answer));
        (None, None)
    };
    db.store.look_at_waits(db.now(), db.in_s(30), 10, &plan).await.unwrap();
    let since = db.now().minus(std::time::Duration::from_secs(2));
    let expected =
        (Some(since), "After five. Or at noon.".to_owned(), Some("When are you at home?".to_owned()));
    assert_eq!(seen.into_inner().unwrap(), [expected], "the wait starts at the first unanswered message");
}

async fn a_thank_you_begins_no_wait(db: Db) {
    let (answered, closed) = (waiting(&db).await, waiting(&db).await);
    db.store.reply(&reply(&db, &answered, None, "Done")).await.unwrap();
    let close = ConversationChange::Close { seen: None, asks: true };
    db.store.change_conversation(closed.conversation_id, close, &db.entry("conversation")).await.unwrap();
    for (chat, status) in [(answered, ConversationStatus::Open), (closed, ConversationStatus::Closed)] {
        let thanks = AppendMessage { needs_answer: false, ..append(&db, &chat, "Thank you!") };
        created(db.store.append_message(thanks).await);
        let chat = db.store.conversation(chat.conversation_id).await.unwrap().unwrap();
        assert_eq!(
            (chat.status, chat.last_seq),
            (status, if status == ConversationStatus::Open { 3 } else { 2 })
        );
    }
    db.advance_s(60);
    assert_eq!(raised(&db, &db.store).await.0, []);
}

async fn a_conversation_that_was_closed_begins_anew(db: Db) {
    let chat = waiting(&db).await;
    for _ in 0..3 {
        db.advance_s(600);
        raised(&db, &db.store).await;
    }
    let close = ConversationChange::Close { seen: None, asks: true };
    db.store.change_conversation(chat.conversation_id, close, &db.entry("conversation")).await.unwrap();
    created(db.store.append_message(append(&db, &chat, "One more thing")).await);
    assert_eq!(raised(&db, &db.store).await.1, [0], "the repeat count resets");
}

/// Reruns the `customer_reply` migration on data stored by an earlier release.
async fn whoever_hears_of_new_chats_hears_of_replies(db: Db) {
    let settings = NotificationSettings {
        types: [NoticeType::NewChat, NoticeType::UrgentChat].into(),
        ..NotificationSettings::default()
    };
    let people =
        [(1, None), (2, Some([NoticeType::NewChat].into())), (3, Some([NoticeType::UrgentChat].into()))]
            .map(|(number, types)| Recipient { types, ..recipient(&db, RecipientRole::Manager, number) });
    assert!(db.store.seed(&settings, &people, db.now()).await.unwrap());
    let sql = if db.is_postgres() {
        include_str!("../../../store/migrations/postgres/2026-12-19-000001_customer_reply/up.sql")
    } else {
        include_str!("../../../store/migrations/sqlite/2026-12-19-000001_customer_reply/up.sql")
    };
    for _ in 0..2 {
        db.execute(sql).await;
    }
    let types = db.store.settings().await.unwrap().settings.types;
    assert_eq!(types, [NoticeType::NewChat, NoticeType::UrgentChat, NoticeType::CustomerReply].into());
    let people = db.store.recipients().await.unwrap();
    let wishes = people.into_iter().map(|person| person.types).collect::<Vec<_>>();
    let expected = [
        None,
        Some([NoticeType::NewChat, NoticeType::CustomerReply].into()),
        Some([NoticeType::UrgentChat].into()),
    ];
    assert_eq!(wishes, expected);
}
