//! Staff SMS replies: each is settled once, and only to a conversation its sender was notified about.

use std::time::Duration;

use deskbell_domain::EventId;
use deskbell_domain::delivery::NewDelivery;
use deskbell_domain::notices::kind::NoticeKind;
use deskbell_domain::phone::Country;
use deskbell_domain::team::recipient::Recipient;
use deskbell_domain::team::recipient::RecipientRole::Owner;
use deskbell_store::model::conversation::WaitingCustomer;
use deskbell_store::model::sms_reply::{InboundSms, SettleSmsReply, SmsReply, SmsReplyOutcome};
use deskbell_store::{StartConversation, Store};
use futures_util::future::join_all;

use crate::delivery_claims::claim_due;
use crate::fixtures::{
    NEW_CHAT, append, create_chat, delivery, event, expect_created, plan_deliveries, recipient,
};
use crate::test_database::Db;

on_both_databases![
    concurrent_settles_store_one_reply,
    reply_to_teammates_chat_needs_confirmation,
    intervening_notification_separates_held_texts,
    held_text_is_not_sent_to_newer_chat,
    revoking_links_disables_sms_replies,
    expired_held_text_is_discarded_and_reported,
    settling_clears_stored_body,
    messages_not_texted_to_recipient_still_need_reply,
    receipts_to_auto_responder_are_capped,
];

/// A recipient who was texted about a conversation.
pub async fn notified_recipient(db: &Db) -> (Recipient, StartConversation) {
    let (person, chat) = (recipient(db, Owner, 1), create_chat(db, "Hello").await);
    notify(db, &person, &chat, NEW_CHAT).await;
    (person, chat)
}

pub async fn notify_of_new_chat(db: &Db, person: &Recipient) -> StartConversation {
    let chat = create_chat(db, "Hello").await;
    notify(db, person, &chat, NEW_CHAT).await;
    chat
}

async fn notify(db: &Db, to: &Recipient, chat: &StartConversation, kind: NoticeKind) {
    let notice = delivery(db, EventId::mint(&db.clock), to, kind);
    plan_deliveries(db, vec![NewDelivery { conversation_id: Some(chat.conversation_id), ..notice }]).await;
    assert_eq!(claim_due(db).await.len(), 1);
    db.execute("UPDATE deliveries SET state = 'sent', next_at = NULL WHERE state = 'sending'").await;
    // An immediate reply would be treated as an auto-reply.
    db.advance_s(60);
}

pub async fn receive_reply(db: &Db, store: &Store, from: &Recipient, sid: &str, body: &str) -> bool {
    let from = from.phone.as_e164();
    let sms = InboundSms { sid, from, to: None, body, media: &[], received_at: db.now() };
    store.store_inbound_sms(&sms).await.unwrap()
}

pub async fn settle(db: &Db, store: &Store, sid: &str) -> Option<SmsReplyOutcome> {
    settle_with_details(db, store, sid).await.map(|reply| reply.outcome)
}

async fn settle_with_details(db: &Db, store: &Store, sid: &str) -> Option<SmsReply> {
    let describe = |_: &SmsReply| (Some(event(db, "answer_receipt")), Some(db.audit_entry("test")));
    let options = SettleSmsReply {
        clock: &db.clock,
        default_country: Country::default(),
        lease_until: db.now(),
        describe: &describe,
    };
    store.settle_sms_reply(sid, &options).await.unwrap().map(|(reply, _)| reply)
}

async fn concurrent_settles_store_one_reply(db: Db) {
    let (person, chat) = notified_recipient(&db).await;
    assert!(receive_reply(&db, &db.store, &person, "SM1", "On my way").await);
    assert!(!receive_reply(&db, &db.store, &person, "SM1", "On my way").await, "duplicate SID");
    assert_eq!(db.store.pending_sms_replies(10).await.unwrap(), ["SM1"]);
    let other = db.open_second_store();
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
async fn choose_among_three_chats(db: &Db, [second, number]: [&str; 2]) -> ([Vec<String>; 3], usize) {
    let (person, first) = notified_recipient(db).await;
    let mut chats = vec![first, notify_of_new_chat(db, &person).await];
    receive_reply(db, &db.store, &person, "SM1", "On my way").await;
    assert!(matches!(settle(db, &db.store, "SM1").await, Some(SmsReplyOutcome::NeedsChoice { .. })));
    db.advance_s(1);
    chats.push(notify_of_new_chat(db, &person).await);
    receive_reply(db, &db.store, &person, "SM2", second).await;
    let asked = settle_with_details(db, &db.store, "SM2").await.unwrap();
    let SmsReplyOutcome::NeedsChoice { candidates, .. } = &asked.outcome else { panic!("{asked:?}") };
    let numbers: Vec<_> =
        candidates.iter().map(|(number, candidate)| (*number, candidate.conversation.id)).collect();
    let ids: Vec<_> = chats.iter().map(|chat| chat.conversation_id).collect();
    assert_eq!(numbers, [(1, ids[1]), (2, ids[0]), (3, ids[2])]);
    receive_reply(db, &db.store, &person, "SM3", number).await;
    let discarded = asked.discarded + settle_with_details(db, &db.store, "SM3").await.unwrap().discarded;
    let mut received = [const { Vec::new() }; 3];
    for (received, id) in received.iter_mut().zip(ids) {
        let messages = db.store.messages(id, 0, 10).await.unwrap().messages;
        received.extend(messages.into_iter().skip(1).map(|message| message.body));
    }
    (received, discarded)
}

async fn intervening_notification_separates_held_texts(db: Db) {
    let (received, discarded) = choose_among_three_chats(&db, ["No, we do not", "2"]).await;
    assert_eq!((received, discarded), ([vec!["No, we do not".to_owned()], vec![], vec![]], 1));
}

async fn held_text_is_not_sent_to_newer_chat(db: Db) {
    let (received, discarded) = choose_among_three_chats(&db, ["3", "3"]).await;
    assert_eq!((received, discarded), ([vec![], vec![], vec![]], 1), "the discarded text is reported");
}

async fn expired_held_text_is_discarded_and_reported(db: Db) {
    let (person, first) = notified_recipient(&db).await;
    notify_of_new_chat(&db, &person).await;
    receive_reply(&db, &db.store, &person, "SM1", "On my way").await;
    settle(&db, &db.store, "SM1").await;
    db.advance_s(2 * 3_600);
    // The first texts' links have expired.
    notify(&db, &person, &first, NEW_CHAT).await;
    receive_reply(&db, &db.store, &person, "SM2", "1").await;
    let taken = settle_with_details(&db, &db.store, "SM2").await.unwrap();
    assert!(matches!(taken.outcome, SmsReplyOutcome::Claimed { by: None, .. }), "{taken:?}");
    assert_eq!(taken.discarded, 1);
}

async fn reply_to_teammates_chat_needs_confirmation(db: Db) {
    let (person, chat) = notified_recipient(&db).await;
    db.advance_s(60);
    notify(&db, &person, &chat, NoticeKind::ChatClaimed).await;
    receive_reply(&db, &db.store, &person, "SM1", "Thanks!").await;
    let settled = settle(&db, &db.store, "SM1").await;
    assert!(
        matches!(settled, Some(SmsReplyOutcome::NeedsChoice { .. })),
        "the text may be meant for the assignee: {settled:?}"
    );
    db.advance_s(60);
    notify(&db, &person, &chat, NEW_CHAT).await;
    receive_reply(&db, &db.store, &person, "SM2", "On my way").await;
    let settled = settle(&db, &db.store, "SM2").await;
    assert!(
        matches!(settled, Some(SmsReplyOutcome::Sent { .. })),
        "no confirmation after a new notification: {settled:?}"
    );
}

async fn revoking_links_disables_sms_replies(db: Db) {
    let (person, chat) = notified_recipient(&db).await;
    db.store.revoke_links(chat.conversation_id, &db.audit_entry("test")).await.unwrap();
    receive_reply(&db, &db.store, &person, "SM1", "Hello").await;
    assert_eq!(settle(&db, &db.store, "SM1").await, Some(SmsReplyOutcome::NoChat));
}

async fn settling_clears_stored_body(db: Db) {
    let (person, _) = notified_recipient(&db).await;
    receive_reply(&db, &db.store, &person, "SM1", "On my way").await;
    settle(&db, &db.store, "SM1").await;
    assert_eq!(db.query_strings("SELECT state || body AS value FROM sms_answers").await, ["settled"]);
    assert_eq!(db.store.purge_sms_replies(db.now()).await.unwrap(), 0);
    assert_eq!(db.store.purge_sms_replies(db.in_s(1)).await.unwrap(), 1);
}

async fn messages_not_texted_to_recipient_still_need_reply(db: Db) {
    let (person, chat) = notified_recipient(&db).await;
    let customer_sends = async |text| expect_created(db.store.append_message(append(&db, &chat, text)).await);
    customer_sends("Can you come at nine?").await;
    db.advance_s(1);
    customer_sends("Thank you!").await;
    db.advance_s(60);
    receive_reply(&db, &db.store, &person, "SM1", "On my way").await;
    settle(&db, &db.store, "SM1").await;
    let load = async || db.store.conversation(chat.conversation_id).await.unwrap().unwrap();
    let still_waiting = load().await;
    assert_eq!(
        (still_waiting.waiting_since, still_waiting.seen_by_agent),
        (Some(db.now().minus(Duration::from_secs(61))), 1)
    );
    let seen = std::sync::Mutex::new(Vec::new());
    let plan = |waiting: &WaitingCustomer| {
        seen.lock().unwrap().extend(waiting.unanswered.iter().map(|message| message.body.clone()));
        (None, None)
    };
    db.store.check_waits(db.now(), db.in_s(30), 10, &plan).await.unwrap();
    assert_eq!(seen.into_inner().unwrap(), ["Can you come at nine?", "Thank you!"]);

    notify(&db, &person, &chat, NEW_CHAT).await;
    receive_reply(&db, &db.store, &person, "SM2", "I can").await;
    settle(&db, &db.store, "SM2").await;
    let answered = load().await;
    assert_eq!((answered.waiting_since, answered.seen_by_agent), (None, answered.last_seq));
}

async fn receipts_to_auto_responder_are_capped(db: Db) {
    let (person, _) = notified_recipient(&db).await;
    notify_of_new_chat(&db, &person).await;
    let mut receipts = 0;
    for number in 0..30 {
        db.advance_s(15);
        let sid = format!("SM{number}");
        receive_reply(&db, &db.store, &person, &sid, &format!("Ticket {number}: we are closed")).await;
        let describe = |_: &SmsReply| (Some(event(&db, "answer_receipt")), None);
        let options = SettleSmsReply {
            clock: &db.clock,
            default_country: Country::default(),
            lease_until: db.now(),
            describe: &describe,
        };
        let (_, receipt) = db.store.settle_sms_reply(&sid, &options).await.unwrap().unwrap();
        receipts += usize::from(receipt.is_some());
    }
    assert_eq!(receipts, 20);
}
