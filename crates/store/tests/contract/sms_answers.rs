//! Staff SMS replies: each is settled once, and only to a conversation its sender was notified about.

use std::time::Duration;

use deskbell_domain::EventId;
use deskbell_domain::delivery::NewDelivery;
use deskbell_domain::notices::kind::NoticeKind;
use deskbell_domain::people::recipient::Recipient;
use deskbell_domain::people::recipient::RecipientRole::Owner;
use deskbell_domain::phone::Country;
use deskbell_store::model::conversation::WaitingCustomer;
use deskbell_store::model::sms_answer::{InboundSms, SettleAnswer, SettledAnswer, SmsAnswer};
use deskbell_store::{StartConversation, Store};
use futures_util::future::join_all;

use crate::claims::claimed;
use crate::db::Db;
use crate::drafts::{NEW_CHAT, append, created, delivery, event, planned, recipient, started};

on_both_databases![
    of_many_who_settle_an_answer_one_does,
    a_chat_that_somebody_else_has_is_asked_about,
    a_notification_in_between_separates_held_texts,
    words_that_waited_reach_nobody_who_came_later,
    withdrawn_links_end_answers_too,
    what_waits_for_too_long_is_not_sent_and_its_sender_knows,
    what_is_settled_keeps_no_words,
    what_the_phone_was_not_told_is_not_answered,
    a_machine_that_answers_every_text_is_answered_no_more,
];

/// A recipient who was texted about a conversation.
pub async fn told(db: &Db) -> (Recipient, StartConversation) {
    let (person, chat) = (recipient(db, Owner, 1), started(db, "Hello").await);
    text(db, &person, &chat, NEW_CHAT).await;
    (person, chat)
}

pub async fn told_of_another(db: &Db, person: &Recipient) -> StartConversation {
    let chat = started(db, "Hello").await;
    text(db, person, &chat, NEW_CHAT).await;
    chat
}

async fn text(db: &Db, to: &Recipient, chat: &StartConversation, kind: NoticeKind) {
    let notice = delivery(db, EventId::mint(&db.clock), to, kind);
    planned(db, vec![NewDelivery { conversation_id: Some(chat.conversation_id), ..notice }]).await;
    assert_eq!(claimed(db).await.len(), 1);
    db.execute("UPDATE deliveries SET state = 'sent', next_at = NULL WHERE state = 'sending'").await;
    // An immediate reply would be treated as an auto-reply.
    db.advance_s(60);
}

pub async fn keep(db: &Db, store: &Store, from: &Recipient, sid: &str, body: &str) -> bool {
    let from = from.phone.as_e164();
    let sms = InboundSms { sid, from, to: None, body, media: &[], received_at: db.now() };
    store.keep_sms_answer(&sms).await.unwrap()
}

pub async fn settle(db: &Db, store: &Store, sid: &str) -> Option<SettledAnswer> {
    settled(db, store, sid).await.map(|answer| answer.settled)
}

async fn settled(db: &Db, store: &Store, sid: &str) -> Option<SmsAnswer> {
    let describe = |_: &SmsAnswer| (Some(event(db, "answer_receipt")), Some(db.entry("test")));
    let how = SettleAnswer {
        clock: &db.clock,
        default_country: Country::default(),
        lease_until: db.now(),
        describe: &describe,
    };
    store.settle_sms_answer(sid, &how).await.unwrap().map(|(answer, _)| answer)
}

async fn of_many_who_settle_an_answer_one_does(db: Db) {
    let (person, chat) = told(&db).await;
    assert!(keep(&db, &db.store, &person, "SM1", "On my way").await);
    assert!(!keep(&db, &db.store, &person, "SM1", "On my way").await, "duplicate SID");
    assert_eq!(db.store.new_sms_answers(10).await.unwrap(), ["SM1"]);
    let other = db.opened_again();
    let settled = join_all((0..8).map(|number: usize| {
        let store = if number.is_multiple_of(2) { &db.store } else { &other };
        settle(&db, store, "SM1")
    }))
    .await;
    assert_eq!(settled.iter().flatten().count(), 1);
    let messages = db.store.messages(chat.conversation_id, 0, 10).await.unwrap().messages;
    assert_eq!(messages.iter().map(|message| &*message.body).collect::<Vec<_>>(), ["Hello", "On my way"]);
    assert_eq!(messages[1].recipient_id, Some(person.id));
}

/// Two customers are waiting, and a third arrives after the recipient's first text. The recipient then sends
/// two more. Returns the replies each customer received and the number of discarded texts.
async fn chosen_of_three(db: &Db, [second, number]: [&str; 2]) -> ([Vec<String>; 3], usize) {
    let (person, first) = told(db).await;
    let mut chats = vec![first, told_of_another(db, &person).await];
    keep(db, &db.store, &person, "SM1", "On my way").await;
    assert!(matches!(settle(db, &db.store, "SM1").await, Some(SettledAnswer::Asked { .. })));
    db.advance_s(1);
    chats.push(told_of_another(db, &person).await);
    keep(db, &db.store, &person, "SM2", second).await;
    let asked = settled(db, &db.store, "SM2").await.unwrap();
    let SettledAnswer::Asked { offered, .. } = &asked.settled else { panic!("{asked:?}") };
    let numbers: Vec<_> = offered.iter().map(|(number, who)| (*number, who.conversation.id)).collect();
    let ids: Vec<_> = chats.iter().map(|chat| chat.conversation_id).collect();
    assert_eq!(numbers, [(1, ids[1]), (2, ids[0]), (3, ids[2])]);
    keep(db, &db.store, &person, "SM3", number).await;
    let left = asked.left + settled(db, &db.store, "SM3").await.unwrap().left;
    let mut read = [const { Vec::new() }; 3];
    for (read, id) in read.iter_mut().zip(ids) {
        let messages = db.store.messages(id, 0, 10).await.unwrap().messages;
        read.extend(messages.into_iter().skip(1).map(|message| message.body));
    }
    (read, left)
}

async fn a_notification_in_between_separates_held_texts(db: Db) {
    let (read, left) = chosen_of_three(&db, ["No, we do not", "2"]).await;
    assert_eq!((read, left), ([vec!["No, we do not".to_owned()], vec![], vec![]], 1));
}

async fn words_that_waited_reach_nobody_who_came_later(db: Db) {
    let (read, left) = chosen_of_three(&db, ["3", "3"]).await;
    assert_eq!((read, left), ([vec![], vec![], vec![]], 1), "the discarded text is reported");
}

async fn what_waits_for_too_long_is_not_sent_and_its_sender_knows(db: Db) {
    let (person, first) = told(&db).await;
    told_of_another(&db, &person).await;
    keep(&db, &db.store, &person, "SM1", "On my way").await;
    settle(&db, &db.store, "SM1").await;
    db.advance_s(2 * 3_600);
    // The first texts' links have expired.
    text(&db, &person, &first, NEW_CHAT).await;
    keep(&db, &db.store, &person, "SM2", "1").await;
    let taken = settled(&db, &db.store, "SM2").await.unwrap();
    assert!(matches!(taken.settled, SettledAnswer::Taken { by: None, .. }), "{taken:?}");
    assert_eq!(taken.left, 1);
}

async fn a_chat_that_somebody_else_has_is_asked_about(db: Db) {
    let (person, chat) = told(&db).await;
    db.advance_s(60);
    text(&db, &person, &chat, NoticeKind::ChatTaken).await;
    keep(&db, &db.store, &person, "SM1", "Thanks!").await;
    let settled = settle(&db, &db.store, "SM1").await;
    assert!(
        matches!(settled, Some(SettledAnswer::Asked { .. })),
        "the text may be meant for the assignee: {settled:?}"
    );
    db.advance_s(60);
    text(&db, &person, &chat, NEW_CHAT).await;
    keep(&db, &db.store, &person, "SM2", "On my way").await;
    let settled = settle(&db, &db.store, "SM2").await;
    assert!(
        matches!(settled, Some(SettledAnswer::Sent { .. })),
        "no confirmation after a new notification: {settled:?}"
    );
}

async fn withdrawn_links_end_answers_too(db: Db) {
    let (person, chat) = told(&db).await;
    db.store.revoke_links(chat.conversation_id, &db.entry("test")).await.unwrap();
    keep(&db, &db.store, &person, "SM1", "Hello").await;
    assert_eq!(settle(&db, &db.store, "SM1").await, Some(SettledAnswer::NoChat));
}

async fn what_is_settled_keeps_no_words(db: Db) {
    let (person, _) = told(&db).await;
    keep(&db, &db.store, &person, "SM1", "On my way").await;
    settle(&db, &db.store, "SM1").await;
    assert_eq!(db.words("SELECT state || body AS value FROM sms_answers").await, ["settled"]);
    assert_eq!(db.store.forget_sms_answers(db.now()).await.unwrap(), 0);
    assert_eq!(db.store.forget_sms_answers(db.in_s(1)).await.unwrap(), 1);
}

async fn what_the_phone_was_not_told_is_not_answered(db: Db) {
    let (person, chat) = told(&db).await;
    let says = async |text| created(db.store.append_message(append(&db, &chat, text)).await);
    says("Can you come at nine?").await;
    db.advance_s(1);
    says("Thank you!").await;
    db.advance_s(60);
    keep(&db, &db.store, &person, "SM1", "On my way").await;
    settle(&db, &db.store, "SM1").await;
    let found = async || db.store.conversation(chat.conversation_id).await.unwrap().unwrap();
    let waits = found().await;
    assert_eq!(
        (waits.waiting_since, waits.seen_by_agent),
        (Some(db.now().minus(Duration::from_secs(61))), 1)
    );
    let seen = std::sync::Mutex::new(Vec::new());
    let plan = |waiting: &WaitingCustomer| {
        seen.lock().unwrap().extend(waiting.unanswered.iter().map(|message| message.body.clone()));
        (None, None)
    };
    db.store.look_at_waits(db.now(), db.in_s(30), 10, &plan).await.unwrap();
    assert_eq!(seen.into_inner().unwrap(), ["Can you come at nine?", "Thank you!"]);

    text(&db, &person, &chat, NEW_CHAT).await;
    keep(&db, &db.store, &person, "SM2", "I can").await;
    settle(&db, &db.store, "SM2").await;
    let answered = found().await;
    assert_eq!((answered.waiting_since, answered.seen_by_agent), (None, answered.last_seq));
}

async fn a_machine_that_answers_every_text_is_answered_no_more(db: Db) {
    let (person, _) = told(&db).await;
    told_of_another(&db, &person).await;
    let mut told = 0;
    for number in 0..30 {
        db.advance_s(15);
        let sid = format!("SM{number}");
        keep(&db, &db.store, &person, &sid, &format!("Ticket {number}: we are closed")).await;
        let describe = |_: &SmsAnswer| (Some(event(&db, "answer_receipt")), None);
        let how = SettleAnswer {
            clock: &db.clock,
            default_country: Country::default(),
            lease_until: db.now(),
            describe: &describe,
        };
        let (_, receipt) = db.store.settle_sms_answer(&sid, &how).await.unwrap().unwrap();
        told += usize::from(receipt.is_some());
    }
    assert_eq!(told, 20);
}
