//! Staff SMS replies: each is settled once, and only to a conversation its sender was notified about.

use std::assert_matches;
use std::time::Duration;

use deskbell_domain::EventId;
use deskbell_domain::conversations::visitor_name::visitor_name;
use deskbell_domain::delivery::NewDelivery;
use deskbell_domain::notice_kinds::NoticeKind;
use deskbell_domain::phone::Country;
use deskbell_domain::staff_texts::Reason;
use deskbell_domain::staff_texts::outcome::{StaffText, StaffTextOutcome};
use deskbell_domain::team::recipient::Recipient;
use deskbell_domain::team::recipient::RecipientRole::Owner;
use deskbell_store::model::staff_text::{InboundSms, SettleStaffText};
use deskbell_store::{StartConversation, Store};
use futures_util::future::join_all;

use crate::delivery_leases::lease_due;
use crate::fixtures::{NEW_CHAT, append, create_chat, delivery, expect_created, plan_deliveries, recipient};
use crate::reminders::due_after_s;
use crate::test_database::Db;

on_both_databases![
    concurrent_settles_store_one_reply,
    reply_to_teammates_chat_needs_confirmation,
    revoking_links_disables_staff_texts,
    expired_held_text_is_reported_once,
    question_from_earlier_release_is_asked_again,
    reply_to_deleted_customer_reaches_no_one_else,
    call_is_a_topic_until_two_hours_after_it_ends,
    settling_clears_stored_body,
    texts_from_before_a_restore_are_reported_together,
    reply_after_a_restore_must_name_its_customer,
    messages_not_texted_to_recipient_still_need_reply,
    receipts_to_one_phone_are_capped,
];

/// A recipient who was texted about a conversation.
pub async fn notified_recipient(db: &Db) -> (Recipient, StartConversation) {
    let person = recipient(db, Owner, 1);
    let chat = create_chat(db, "Hello").await;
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
    assert_eq!(lease_due(db).await.len(), 1);
    db.execute("UPDATE deliveries SET state = 'sent', next_at = NULL WHERE state = 'sending'").await;
    // An immediate reply would be treated as an auto-reply.
    db.advance_s(60);
}

pub async fn receive_reply(db: &Db, store: &Store, from: &Recipient, sid: &str, body: &str) -> bool {
    let from = from.phone.as_e164();
    let sms =
        InboundSms { sid, from, to: None, body, media: &[], received_at: db.now(), processed_at: db.now() };
    store.store_inbound_sms(&sms).await.unwrap()
}

pub async fn settle(db: &Db, store: &Store, sid: &str) -> Option<StaffTextOutcome> {
    settle_with_details(db, store, sid).await.map(|reply| reply.outcome)
}

pub async fn settle_with_details(db: &Db, store: &Store, sid: &str) -> Option<StaffText> {
    let options =
        SettleStaffText { clock: &db.clock, default_country: Country::default(), lease_until: db.now() };
    store.settle_staff_text(sid, &options).await.unwrap().map(|settled| settled.text)
}

async fn concurrent_settles_store_one_reply(db: Db) {
    let (person, chat) = notified_recipient(&db).await;
    assert!(receive_reply(&db, &db.store, &person, "SM1", "On my way").await);
    assert!(!receive_reply(&db, &db.store, &person, "SM1", "On my way").await, "duplicate SID");
    assert_eq!(db.store.pending_staff_texts(10).await.unwrap(), ["SM1"]);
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

async fn send_with_details(db: &Db, from: &Recipient, body: &str) -> StaffText {
    let sid = EventId::mint(&db.clock).to_string();
    receive_reply(db, &db.store, from, &sid, body).await;
    settle_with_details(db, &db.store, &sid).await.unwrap()
}

async fn send(db: &Db, from: &Recipient, body: &str) -> StaffTextOutcome {
    send_with_details(db, from, body).await.outcome
}

async fn draws_question(db: &Db, from: &Recipient, body: &str) -> bool {
    send_with_details(db, from, body).await.open_question.is_some()
}

async fn expired_held_text_is_reported_once(db: Db) {
    let (person, _) = notified_recipient(&db).await;
    let chat = notify_of_new_chat(&db, &person).await;
    assert!(draws_question(&db, &person, "On my way").await);
    assert!(db.store.overdue_staff_texts(db.in_s(899)).await.unwrap().is_empty());
    db.advance_s(900);
    let sid = db.store.overdue_staff_texts(db.now()).await.unwrap().remove(0);
    assert_eq!(settle_with_details(&db, &db.store, &sid).await.unwrap().unsent, ["On my way"]);
    assert_eq!(settle(&db, &db.store, &sid).await, None);

    let late_answer = visitor_name(chat.conversation_id);
    assert_eq!(send(&db, &person, &late_answer).await, StaffTextOutcome::Declined(Reason::Stray));
}

async fn mark_as_restored(db: &Db) {
    let epoch = serde_json::json!({ "epoch": "restored", "restored_at": db.in_s(10).as_micros() });
    db.execute(&format!("UPDATE settings SET value = '{epoch}' WHERE section = 'epoch'")).await;
    db.advance_s(20);
}

async fn texts_from_before_a_restore_are_reported_together(db: Db) {
    let (person, _) = notified_recipient(&db).await;
    notify_of_new_chat(&db, &person).await;
    assert!(draws_question(&db, &person, "On my way").await);
    db.advance_s(10);
    receive_reply(&db, &db.store, &person, "SM1", "1").await;
    mark_as_restored(&db).await;
    let held = db.store.overdue_staff_texts(db.now()).await.unwrap().remove(0);
    assert_eq!(settle_with_details(&db, &db.store, &held).await.unwrap().unsent, ["On my way", "1"]);
    assert_eq!(settle(&db, &db.store, "SM1").await, None);
    assert_eq!(db.count("messages WHERE author = 'agent'").await, 0);
}

async fn reply_after_a_restore_must_name_its_customer(db: Db) {
    let (person, _) = notified_recipient(&db).await;
    mark_as_restored(&db).await;
    assert!(draws_question(&db, &person, "That's $450").await);
}

async fn question_from_earlier_release_is_asked_again(db: Db) {
    let (person, chat) = notified_recipient(&db).await;
    let other = notify_of_new_chat(&db, &person).await;
    assert!(draws_question(&db, &person, "On my way").await);

    // As version 1.4 stored it.
    let numbered = serde_json::json!({
        "state": "asking", "options": [other.conversation_id, chat.conversation_id], "name_offer": null,
        "written_at": db.now(), "asked_at": db.now(), "is_revised": false, "repeated_at": null, "prompts": 1,
        "is_dismissal": false,
    });
    db.execute(&format!("UPDATE sms_threads SET state = '{numbered}'")).await;

    let sid = db.store.overdue_staff_texts(db.now()).await.unwrap().remove(0);
    let asked = settle_with_details(&db, &db.store, &sid).await.unwrap().open_question.unwrap();
    assert_eq!(asked.held, ["On my way"]);
    assert!(db.store.overdue_staff_texts(db.now()).await.unwrap().is_empty());

    assert!(draws_question(&db, &person, "2").await, "the phone still shows the old numbers");
    let StaffTextOutcome::Sent { customer, .. } = send(&db, &person, &asked.options[1].label).await else {
        panic!("the label didn't send the text")
    };
    assert_eq!(customer.id, chat.conversation_id);
}

async fn reply_to_deleted_customer_reaches_no_one_else(db: Db) {
    let (person, _) = notified_recipient(&db).await;
    let deleted = notify_of_new_chat(&db, &person).await.conversation_id;
    db.store.erase_conversations(&[deleted], db.now(), &db.audit_entry("test")).await.unwrap();
    assert!(draws_question(&db, &person, "On my way").await);
}

async fn call_is_a_topic_until_two_hours_after_it_ends(db: Db) {
    let (person, chat) = notified_recipient(&db).await;
    db.store.start_forwarded_call("CA1", person.id, None, db.now()).await.unwrap();
    db.advance_s(1_000);
    notify(&db, &person, &chat, NEW_CHAT).await;
    assert!(draws_question(&db, &person, "As discussed").await);
    db.store.end_forwarded_call("CA1", db.now()).await.unwrap();
    db.advance_s(2 * 3_600);
    notify(&db, &person, &chat, NEW_CHAT).await;
    assert_matches!(send(&db, &person, "On my way").await, StaffTextOutcome::Sent { .. });
    assert_eq!(db.store.purge_reply_topics(db.in_s(2 * 86_400)).await.unwrap(), 1);
}

async fn reply_to_teammates_chat_needs_confirmation(db: Db) {
    let (person, chat) = notified_recipient(&db).await;
    notify(&db, &person, &chat, NoticeKind::ChatClaimed).await;
    assert!(draws_question(&db, &person, "Thanks!").await, "the text may be for the teammate");
    send(&db, &person, "No").await;

    db.advance_s(60);
    notify(&db, &person, &chat, NEW_CHAT).await;
    assert_matches!(send(&db, &person, "On my way").await, StaffTextOutcome::Sent { .. });
}

async fn revoking_links_disables_staff_texts(db: Db) {
    let (person, chat) = notified_recipient(&db).await;
    db.store.revoke_links(chat.conversation_id, &db.audit_entry("test")).await.unwrap();
    receive_reply(&db, &db.store, &person, "SM1", "Hello").await;
    assert_eq!(settle(&db, &db.store, "SM1").await, Some(StaffTextOutcome::Declined(Reason::NoChat)));
}

async fn settling_clears_stored_body(db: Db) {
    let (person, _) = notified_recipient(&db).await;
    receive_reply(&db, &db.store, &person, "SM1", "On my way").await;
    settle(&db, &db.store, "SM1").await;
    assert_eq!(db.query_strings("SELECT state || body AS value FROM sms_answers").await, ["settled"]);
    assert_eq!(db.store.purge_staff_texts(db.now()).await.unwrap(), 0);
    assert_eq!(db.store.purge_staff_texts(db.in_s(1)).await.unwrap(), 1);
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
    assert_eq!(due_after_s(&db, 0).await, ["Message: Can you come at nine?"]);

    notify(&db, &person, &chat, NEW_CHAT).await;
    receive_reply(&db, &db.store, &person, "SM2", "I can").await;
    settle(&db, &db.store, "SM2").await;
    let answered = load().await;
    assert_eq!((answered.waiting_since, answered.seen_by_agent), (None, answered.last_seq));
}

async fn receipts_to_one_phone_are_capped(db: Db) {
    let (person, _) = notified_recipient(&db).await;
    let mut receipts = 0;
    for number in 0..30 {
        db.advance_s(15);
        let sid = format!("SM{number}");
        receive_reply(&db, &db.store, &person, &sid, "1").await;
        let options =
            SettleStaffText { clock: &db.clock, default_country: Country::default(), lease_until: db.now() };
        let receipt = db.store.settle_staff_text(&sid, &options).await.unwrap().unwrap().receipt;
        receipts += usize::from(receipt.is_some());
    }
    assert_eq!(receipts, 20);
}
