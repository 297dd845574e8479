//! Erasing a customer removes all their data and affects no one else.

use deskbell_domain::delivery::{NewDelivery, SendOutcome};
use deskbell_domain::notices::kind::NoticeKind;
use deskbell_domain::people::recipient::Recipient;
use deskbell_domain::people::recipient::RecipientRole::Owner;
use deskbell_domain::people::token::TokenHash;
use deskbell_domain::{DeadLetterId, EventId};
use deskbell_store::model::claim::NOTIFIER;
use deskbell_store::model::event::{DeadLetter, OutboxEvent};
use deskbell_store::model::link::LinkUse;
use deskbell_store::{ClaimedAttempt, StartConversation};

use crate::claims::{SENDER, claimed, link_hash, stored};
use crate::db::Db;
use crate::drafts::{NEW_CHAT, any_hash, created, delivery, event, planned, recipient, start, started};
use crate::transitions::{accepted, answer};

on_both_databases![
    events_on_their_way_go_and_count_as_recorded,
    what_was_put_aside_goes_by_chat_mail_address_and_number,
    whoever_shares_a_text_is_told_of_if_it_has_to_be_sent_once_more,
    a_text_about_others_too_is_theirs_but_says_nothing_any_more,
    a_question_that_names_them_goes,
    several_chats_go_together_or_not_at_all,
];

async fn erase(db: &Db, chats: &[&StartConversation]) -> usize {
    let ids: Vec<_> = chats.iter().map(|chat| chat.conversation_id).collect();
    db.store.erase_conversations(&ids, db.now(), &db.entry("customer.delete")).await.unwrap()
}

/// An event whose payload contains the conversation's id.
fn about(db: &Db, chat: &StartConversation) -> OutboxEvent {
    let payload =
        [b"\xff\x0a$".as_slice(), chat.conversation_id.to_string().as_bytes(), b"\0 Hello"].concat();
    OutboxEvent { payload, ..event(db, "unassigned_chat") }
}

async fn events_on_their_way_go_and_count_as_recorded(db: Db) {
    let (ada, ben) = (started(&db, "Hello").await, started(&db, "Hello").await);
    let events = [about(&db, &ada), about(&db, &ben)];
    for event in &events {
        db.store.write_event(event, &db.entry("event"), db.now()).await.unwrap();
    }
    assert_eq!(erase(&db, &[&ada]).await, 1);
    let [of_ada, of_ben] = events.map(|event| event.id);
    assert_eq!(db.store.event_name(of_ada).await.unwrap(), None);
    assert!(db.store.event_name(of_ben).await.unwrap().is_some());
    // The broker still delivers events that it had already accepted.
    let recorded =
        db.store.record_events(NOTIFIER, &[of_ada, of_ben], db.now(), &|_, _, _| Vec::new()).await.unwrap();
    assert_eq!(recorded.iter().map(|event| event.event_id).collect::<Vec<_>>(), [of_ben]);
}

async fn what_was_put_aside_goes_by_chat_mail_address_and_number(db: Db) {
    let mut ada = start(&db, "Hello");
    ada.visitor.email = Some("ada@example.com".to_owned());
    ada.visitor.phone = Some("(415) 555-0199".to_owned());
    created(db.store.start_conversation(ada.clone()).await);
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
            replayed_at: None,
        };
        db.store.add_dead_letter(NOTIFIER, &letter).await.unwrap();
    }
    erase(&db, &[&ada]).await;
    let left = db.store.dead_letters(10).await.unwrap();
    let left =
        left.iter().filter(|letter| letter.payload.ends_with(b"else") || letter.payload.ends_with(b"com"));
    assert_eq!(left.count(), 2);
    assert_eq!(db.count("dead_letters").await, 2);
}

/// Two customers whose notices were held back until now.
async fn two_at_night(db: &Db, owner: &Recipient) -> [StartConversation; 2] {
    let chats = [started(db, "Hello").await, started(db, "Hello").await];
    for chat in &chats {
        let held = NewDelivery {
            conversation_id: Some(chat.conversation_id),
            due_at: db.in_s(60),
            ..delivery(db, EventId::mint(&db.clock), owner, NEW_CHAT)
        };
        planned(db, vec![held]).await;
    }
    db.advance_s(60);
    chats
}

/// Returns a bundle for two chats, the chat that owns its delivery, and the other chat.
async fn shared_text(db: &Db, owner: &Recipient) -> (ClaimedAttempt, StartConversation, StartConversation) {
    let [ada, ben] = two_at_night(db, owner).await;
    let [text] = <[_; 1]>::try_from(claimed(db).await).unwrap();
    let is_adas = text.delivery.conversation_id == Some(ada.conversation_id);
    if is_adas { (text, ada, ben) } else { (text, ben, ada) }
}

async fn whoever_shares_a_text_is_told_of_if_it_has_to_be_sent_once_more(db: Db) {
    let owner = recipient(&db, Owner, 1);
    for outcome in [SendOutcome::NotSent, SendOutcome::Ambiguous] {
        let (text, first, other) = shared_text(&db, &owner).await;
        erase(&db, &[&first]).await;
        db.store.apply(SENDER, &[answer(&db, text.attempt_id, outcome.clone())]).await.unwrap();
        let stored = stored(&db, &text).await;
        assert_eq!(stored.conversation_id, Some(other.conversation_id), "after {outcome:?}");
        if outcome == SendOutcome::NotSent {
            db.advance_s(3_600);
            let [again] = <[_; 1]>::try_from(claimed(&db).await).unwrap();
            assert_eq!(again.delivery.conversation_id, Some(other.conversation_id));
            assert_eq!(again.body, "To Person 1", "retry mentions only the remaining customer");
            db.store.apply(SENDER, &[accepted(&db, again.attempt_id)]).await.unwrap();
        }
        erase(&db, &[&other]).await;
        assert_eq!(db.count("deliveries").await, 0);
        db.advance_s(7_200);
    }
}

async fn a_text_about_others_too_is_theirs_but_says_nothing_any_more(db: Db) {
    let owner = recipient(&db, Owner, 1);
    for erased_first in [true, false] {
        let (text, first, other) = shared_text(&db, &owner).await;
        db.store.apply(SENDER, &[accepted(&db, text.attempt_id)]).await.unwrap();
        let (gone, left) = if erased_first { (&first, &other) } else { (&other, &first) };
        erase(&db, &[gone]).await;
        let (attempt, delivery) = db.store.attempt(text.attempt_id).await.unwrap().unwrap();
        assert_eq!((&*attempt.body, delivery.conversation_id), ("", Some(left.conversation_id)));
        assert_eq!(claimed(&db).await, [], "erasing sends no texts");

        let (token, browser) = (TokenHash::from_bytes(link_hash(&text.delivery)), any_hash());
        let used = db.store.open_link(token, browser, db.now(), &|_, _| db.entry("link.open")).await.unwrap();
        assert!(matches!(used, LinkUse::Spent(_)), "{used:?}");
        let opened = db.store.opened_chats(browser, db.now()).await.unwrap();
        let opened: Vec<_> = opened.iter().map(|chat| chat.conversation_id).collect();
        assert_eq!(opened, [left.conversation_id], "link opens the remaining chat");
        erase(&db, &[left]).await;
        db.advance_s(7_200);
    }
}

async fn a_question_that_names_them_goes(db: Db) {
    let owner = recipient(&db, Owner, 1);
    let mut ada = start(&db, "My kitchen tap drips");
    ada.visitor.name = Some("Ada Lovelace of Marylebone".to_owned());
    created(db.store.start_conversation(ada.clone()).await);
    let questions = [
        "1 Ada Lovelace o, 2 Ben",
        "1 Ben, 2 Ada Lovelace o Dec 27, 2:02 PM",
        "1 Ben, 2 Ada Lovelace o 27 Dec, 14:02",
        "1 Ben, 2 \"My kitchen tap\"",
        "1 Ben, 2 Ada Lovela (\"My kitchen\"). What you wrote before was not sent",
        "1 Ada Lovelace of, 2 \"My kitchen tap drips\"",
        "sent to Ben",
    ];
    for said in questions {
        let mut question = delivery(&db, EventId::mint(&db.clock), &owner, NoticeKind::AnswerReceipt);
        question.facts.preview = said.to_owned();
        planned(&db, vec![question]).await;
        for asked in claimed(&db).await {
            db.store.apply(SENDER, &[accepted(&db, asked.attempt_id)]).await.unwrap();
        }
        db.advance_s(60);
    }
    erase(&db, &[&ada]).await;
    assert_eq!(db.count("deliveries").await, 2, "prompts with similar names are kept");
}

async fn several_chats_go_together_or_not_at_all(db: Db) {
    let (one, other, left) =
        (started(&db, "Hello").await, started(&db, "Hello").await, started(&db, "Hello").await);
    assert_eq!(erase(&db, &[&one, &other]).await, 2);
    assert_eq!(erase(&db, &[&one, &other]).await, 0);
    assert_eq!(db.count("audit").await, 1, "repeat erasure isn't audited");
    assert!(db.store.conversation(left.conversation_id).await.unwrap().is_some());
}
