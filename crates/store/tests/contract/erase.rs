//! Erasing a customer removes all their data and affects no one else.

use std::assert_matches;

use deskbell_domain::delivery::{NewDelivery, SendOutcome};
use deskbell_domain::notice_kinds::NoticeKind;
use deskbell_domain::team::recipient::Recipient;
use deskbell_domain::team::recipient::RecipientRole::Owner;
use deskbell_domain::{DeadLetterId, EventId};
use deskbell_store::model::delivery_lease::NOTIFIER;
use deskbell_store::model::event::{DeadLetter, OutboxEvent};
use deskbell_store::model::link::OpenLinkOutcome;
use deskbell_store::{LeasedAttempt, StartConversation};

use crate::delivery_leases::{SENDER, lease_due, link_token, stored_delivery, summary};
use crate::delivery_transitions::{accepted, send_result};
use crate::fixtures::{
    NEW_CHAT, append, create_chat, delivery, event, expect_created, plan_deliveries, random_hash, recipient,
    record_events, start,
};
use crate::test_database::Db;

on_both_databases![
    pending_events_are_deleted_and_marked_recorded,
    dead_letters_are_erased_by_chat_id_email_and_phone,
    bundle_retry_covers_remaining_customer,
    sent_bundle_is_reassigned_and_its_body_cleared,
    retention_clears_a_bundle_like_a_deletion,
    prompts_naming_customer_are_deleted,
    queued_question_is_sent_without_the_customer,
    queued_question_loses_quotes_of_any_length,
    multiple_chats_are_erased_atomically,
];

async fn erase(db: &Db, chats: &[&StartConversation]) -> usize {
    let ids: Vec<_> = chats.iter().map(|chat| chat.conversation_id).collect();
    db.store.erase_conversations(&ids, db.now(), &db.audit_entry("customer.delete")).await.unwrap()
}

/// An event whose payload contains the conversation's id.
fn event_for(db: &Db, chat: &StartConversation) -> OutboxEvent {
    let payload =
        [b"\xff\x0a$".as_slice(), chat.conversation_id.to_string().as_bytes(), b"\0 Hello"].concat();
    OutboxEvent { payload, ..event(db, "unassigned_chat") }
}

async fn pending_events_are_deleted_and_marked_recorded(db: Db) {
    let ada = create_chat(&db, "Hello").await;
    let ben = create_chat(&db, "Hello").await;
    let events = [event_for(&db, &ada), event_for(&db, &ben)];
    for event in &events {
        db.store.write_event(event, &db.audit_entry("event"), db.now()).await.unwrap();
    }
    assert_eq!(erase(&db, &[&ada]).await, 1);
    let [ada_event, ben_event] = events.map(|event| event.id);
    assert_eq!(db.store.event_name(ada_event).await.unwrap(), None);
    assert!(db.store.event_name(ben_event).await.unwrap().is_some());
    // The broker still delivers events that it had already accepted.
    assert_eq!(record_events(&db, NOTIFIER, &[ada_event, ben_event]).await, [ben_event]);
}

async fn dead_letters_are_erased_by_chat_id_email_and_phone(db: Db) {
    let mut ada = start(&db, "Hello");
    ada.visitor.email = Some("ada@example.com".to_owned());
    ada.visitor.phone = Some("(415) 555-0199".to_owned());
    expect_created(db.store.start_conversation(ada.clone()).await);
    let id = ada.conversation_id.to_string();
    let payloads =
        [&*id, "from: ada@example.com", "call (415) 555-0199", "somebody else", "from: canada@example.com"];
    for payload in payloads {
        let letter = DeadLetter {
            id: DeadLetterId::mint(&db.clock),
            received_at: db.now(),
            event_id: None,
            name: "new_chat".to_owned(),
            reason: "unreadable".to_owned(),
            payload: [b"\0\xff", payload.as_bytes()].concat(),
        };
        db.store.add_dead_letter(NOTIFIER, &letter).await.unwrap();
    }
    erase(&db, &[&ada]).await;
    let remaining = db.store.dead_letters(10).await.unwrap();
    let remaining = remaining
        .iter()
        .filter(|letter| letter.payload.ends_with(b"else") || letter.payload.ends_with(b"com"));
    assert_eq!(remaining.count(), 2);
    assert_eq!(db.count("dead_letters").await, 2);
}

/// Two customers whose notices were held back until now.
async fn two_deferred_chats(db: &Db, owner: &Recipient) -> [StartConversation; 2] {
    let chats = [create_chat(db, "Hello").await, create_chat(db, "Hello").await];
    for chat in &chats {
        let held = NewDelivery {
            conversation_id: Some(chat.conversation_id),
            due_at: db.in_s(60),
            ..delivery(db, EventId::mint(&db.clock), owner, NEW_CHAT)
        };
        plan_deliveries(db, vec![held]).await;
    }
    db.advance_s(60);
    chats
}

/// Returns a bundle for two chats, the chat that owns its delivery, and the other chat.
async fn lease_bundle(db: &Db, owner: &Recipient) -> (LeasedAttempt, StartConversation, StartConversation) {
    let [ada, ben] = two_deferred_chats(db, owner).await;
    let [text] = <[_; 1]>::try_from(lease_due(db).await).unwrap();
    let is_adas = text.delivery.conversation_id == Some(ada.conversation_id);
    if is_adas { (text, ada, ben) } else { (text, ben, ada) }
}

async fn bundle_retry_covers_remaining_customer(db: Db) {
    let owner = recipient(&db, Owner, 1);
    for outcome in [SendOutcome::NotSent, SendOutcome::Ambiguous] {
        let (text, first, other) = lease_bundle(&db, &owner).await;
        erase(&db, &[&first]).await;
        db.store
            .apply_delivery_changes(SENDER, &[send_result(&db, text.attempt_id, outcome.clone())])
            .await
            .unwrap();
        let stored = stored_delivery(&db, &text).await;
        assert_eq!(stored.conversation_id, Some(other.conversation_id), "after {outcome:?}");
        if outcome == SendOutcome::NotSent {
            db.advance_s(3_600);
            let [again] = <[_; 1]>::try_from(lease_due(&db).await).unwrap();
            assert_eq!(again.delivery.conversation_id, Some(other.conversation_id));
            assert_eq!(summary(&again), "To Person 1", "retry mentions only the remaining customer");
            db.store.apply_delivery_changes(SENDER, &[accepted(&db, again.attempt_id)]).await.unwrap();
        }
        erase(&db, &[&other]).await;
        assert_eq!(db.count("deliveries").await, 0);
        db.advance_s(7_200);
    }
}

async fn sent_bundle_is_reassigned_and_its_body_cleared(db: Db) {
    let owner = recipient(&db, Owner, 1);
    for erased_first in [true, false] {
        let (text, first, other) = lease_bundle(&db, &owner).await;
        db.store.apply_delivery_changes(SENDER, &[accepted(&db, text.attempt_id)]).await.unwrap();
        let (erased, remaining) = if erased_first { (&first, &other) } else { (&other, &first) };
        erase(&db, &[erased]).await;
        let (attempt, delivery) = db.store.attempt(text.attempt_id).await.unwrap().unwrap();
        assert_eq!((&*attempt.body, delivery.conversation_id), ("", Some(remaining.conversation_id)));
        assert_eq!(lease_due(&db).await, [], "erasing sends no texts");

        let token = link_token(&text).hash();
        let browser = random_hash();
        let used =
            db.store.open_link(token, browser, db.now(), &|_, _| db.audit_entry("link.open")).await.unwrap();
        assert_matches!(used, OpenLinkOutcome::Spent(_));
        let opened = db.store.opened_chats(browser, db.now()).await.unwrap();
        let opened: Vec<_> = opened.iter().map(|chat| chat.conversation_id).collect();
        assert_eq!(opened, [remaining.conversation_id], "link opens the remaining chat");
        erase(&db, &[remaining]).await;
        db.advance_s(7_200);
    }
}

async fn retention_clears_a_bundle_like_a_deletion(db: Db) {
    let owner = recipient(&db, Owner, 1);
    for is_first_expired in [true, false] {
        let (text, first, other) = lease_bundle(&db, &owner).await;
        db.store.apply_delivery_changes(SENDER, &[accepted(&db, text.attempt_id)]).await.unwrap();
        let remaining = if is_first_expired { &other } else { &first };
        expect_created(db.store.append_message(append(&db, remaining, "Still here")).await);

        assert_eq!(db.store.purge_conversations(db.now(), db.now()).await.unwrap(), 1);

        let (attempt, delivery) = db.store.attempt(text.attempt_id).await.unwrap().unwrap();
        assert_eq!((&*attempt.body, delivery.conversation_id), ("", Some(remaining.conversation_id)));
        erase(&db, &[remaining]).await;
        db.advance_s(7_200);
    }
}

async fn prompts_naming_customer_are_deleted(db: Db) {
    let owner = recipient(&db, Owner, 1);
    let mut ada = start(&db, "My kitchen tap drips");
    ada.visitor.name = Some("Ada Lovelace of Marylebone".to_owned());
    expect_created(db.store.start_conversation(ada.clone()).await);
    let questions = [
        "1 Ada Lovelace o, 2 Ben",
        "1 Ben, 2 Ada Lovelace o Dec 27, 2:02 PM",
        "1 Ben, 2 Ada Lovelace o 27 Dec, 14:02",
        "1 Ben, 2 \"My kitchen tap\"",
        "1 Ben, 2 Ada Lovela (\"My kitchen\"). What you wrote before was not sent",
        "1 Ada Lovelace of, 2 \"My kitchen tap leaks\"",
        "sent to Ben",
        "discarded. Not sent: \"ada, the code is 4471\". All chats:",
    ];
    for preview in questions {
        let mut question = delivery(&db, EventId::mint(&db.clock), &owner, NoticeKind::ReplyReceipt);
        question.facts.preview = preview.to_owned();
        plan_deliveries(&db, vec![question]).await;
        for attempt in lease_due(&db).await {
            db.store.apply_delivery_changes(SENDER, &[accepted(&db, attempt.attempt_id)]).await.unwrap();
        }
        db.advance_s(60);
    }
    upgrade_from_1_3(&db).await;
    erase(&db, &[&ada]).await;
    assert_eq!(db.count("deliveries").await, 2, "prompts with similar names are kept");
}

/// Repeats the migration that finds the receipts with no record of their chats.
async fn upgrade_from_1_3(db: &Db) {
    db.execute("DELETE FROM __diesel_schema_migrations WHERE version = '20270105000008'").await;
    assert_eq!(db.store.migrate().await.unwrap().len(), 1);
}

async fn queued_question_is_sent_without_the_customer(db: Db) {
    let mut ann = start(&db, "My kitchen tap drips");
    ann.visitor.name = Some("Ann Holt".to_owned());
    expect_created(db.store.start_conversation(ann.clone()).await);
    let mut question =
        delivery(&db, EventId::mint(&db.clock), &recipient(&db, Owner, 1), NoticeKind::ReplyReceipt);
    question.facts.preview = r#"who gets "Hi ann"? Text 1 Anna, 2 Ann Holt, 0 to discard"#.to_owned();
    let mut unconsumed = crate::fixtures::event(&db, "answer_receipt");
    unconsumed.payload = question.facts.preview.clone().into_bytes();
    db.store.write_unaudited_event(&unconsumed, db.now(), db.now()).await.unwrap();
    plan_deliveries(&db, vec![question]).await;
    upgrade_from_1_3(&db).await;
    erase(&db, &[&ann]).await;
    assert_eq!(
        lease_due(&db).await[0].delivery.facts.preview,
        r#"who gets "Hi (deleted)"? Text 1 Anna, 2 (deleted), 0 to discard"#
    );
    assert_eq!(db.count("outbox WHERE name = 'answer_receipt'").await, 0);
}

async fn queued_question_loses_quotes_of_any_length(db: Db) {
    let owner = recipient(&db, Owner, 1);
    for (asked, expected) in [
        (r#"1 Anna ("A leak"), 2 Ann ("tap drips"), 0 none"#, r#"1 Anna ("A leak"), 2 (deleted), 0 none"#),
        (r#"Ann wrote "My 2" tap". Not urgent?"#, "(deleted). Not urgent?"),
        (r#"the customer wrote "My 2". Tap". Not urgent?"#, "the customer. Not urgent?"),
    ] {
        let mut ann = start(&db, "My 2\" tap drips");
        ann.visitor.name = Some("Ann".to_owned());
        expect_created(db.store.start_conversation(ann.clone()).await);
        let mut question = delivery(&db, EventId::mint(&db.clock), &owner, NoticeKind::ReplyReceipt);
        question.conversation_id = Some(ann.conversation_id);
        asked.clone_into(&mut question.facts.preview);
        plan_deliveries(&db, vec![question]).await;
        upgrade_from_1_3(&db).await;
        erase(&db, &[&ann]).await;
        let attempt = lease_due(&db).await.remove(0);
        assert_eq!(attempt.delivery.facts.preview, expected);
        db.store.apply_delivery_changes(SENDER, &[accepted(&db, attempt.attempt_id)]).await.unwrap();
        db.advance_s(60);
    }
}

async fn multiple_chats_are_erased_atomically(db: Db) {
    let one = create_chat(&db, "Hello").await;
    let other = create_chat(&db, "Hello").await;
    let remaining = create_chat(&db, "Hello").await;
    assert_eq!(erase(&db, &[&one, &other]).await, 2);
    assert_eq!(erase(&db, &[&one, &other]).await, 0);
    assert_eq!(db.count("audit").await, 1, "repeat erasure isn't audited");
    assert!(db.store.conversation(remaining.conversation_id).await.unwrap().is_some());
}
