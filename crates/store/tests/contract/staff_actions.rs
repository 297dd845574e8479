//! Staff actions on conversations: replying, claiming, assigning, and closing.

use std::assert_matches;

use deskbell_domain::conversations::MessageUrgency;
use deskbell_domain::conversations::{Author, ConversationStatus};
use deskbell_domain::{ConversationId, RecipientId, UserId};
use deskbell_store::StartConversation;
use deskbell_store::model::conversation::{
    Assignee, ChangeOutcome, Conversation, ConversationChange, ConversationFilter, NewReply, ReplyOutcome,
};
use futures_util::future::join_all;

use crate::fixtures::{append, create_chat, expect_created, reply, start};
use crate::test_database::Db;

on_both_databases![
    reply_opens_conversation_and_ends_wait,
    reply_is_idempotent,
    reply_with_reused_id_conflicts,
    missing_conversation_returns_not_found,
    visitors_and_agents_share_one_sequence,
    concurrent_claims_have_one_winner,
    conversation_can_be_assigned_and_released,
    first_recipient_to_claim_keeps_conversation,
    reopening_restores_wait,
    close_and_reopen_update_status,
    messages_are_paginated,
];

async fn conversation(db: &Db, chat: &StartConversation) -> Conversation {
    db.store.conversation(chat.conversation_id).await.unwrap().expect("conversation should exist")
}

async fn change(db: &Db, chat: &StartConversation, change: ConversationChange) -> ChangeOutcome {
    db.store.change_conversation(chat.conversation_id, change, &db.audit_entry("conversation")).await.unwrap()
}

#[track_caller]
fn expect_done(changed: ChangeOutcome) -> Conversation {
    match changed {
        ChangeOutcome::Done(conversation) => *conversation,
        other => panic!("expected the change to succeed, got {other:?}"),
    }
}

async fn reply_opens_conversation_and_ends_wait(db: Db) {
    let urgent = StartConversation {
        urgency: Some(MessageUrgency::Certain),
        repeat_at: Some(db.in_s(60)),
        ..start(&db, "Fire")
    };
    expect_created(db.store.start_conversation(urgent.clone()).await);
    let began_at = db.now();
    db.advance_s(10);
    let agent = Some(UserId::mint(&db.clock));
    let new_reply = reply(&db, &urgent, agent, "On our way 🚒");
    let ReplyOutcome::Created(message) = db.store.create_reply(&new_reply).await.unwrap() else {
        panic!("expected a new reply")
    };
    assert_eq!((message.seq, message.author, message.author_id), (2, Author::Agent, agent));
    assert_eq!((message.body.as_str(), message.created_at), ("On our way 🚒", db.now()));

    let first_reply_at = db.now();
    let stored = conversation(&db, &urgent).await;
    assert_eq!((stored.status, stored.last_seq), (ConversationStatus::Open, 2));
    assert_eq!((stored.waiting_since, stored.urgent_since), (None, Some(began_at)));
    assert_eq!((stored.first_reply_at, stored.last_message_at), (Some(first_reply_at), first_reply_at));
    assert_eq!(db.count("conversations WHERE unassigned_due_at IS NOT NULL").await, 0);

    db.advance_s(10);
    db.store.create_reply(&reply(&db, &urgent, agent, "Nearly there")).await.unwrap();
    assert_eq!(
        conversation(&db, &urgent).await.first_reply_at,
        Some(first_reply_at),
        "later replies don't change first_reply_at"
    );
}

async fn reply_is_idempotent(db: Db) {
    let chat = create_chat(&db, "Hello").await;
    let new_reply = reply(&db, &chat, None, "Hi");
    let results = join_all((0..10).map(|_| db.store.create_reply(&new_reply))).await;
    let mut new = Vec::new();
    let mut duplicates = Vec::new();
    for replied in results {
        match replied.unwrap() {
            ReplyOutcome::Created(message) => new.push(message),
            ReplyOutcome::Duplicate(message) => duplicates.push(message),
            other => panic!("{other:?}"),
        }
    }
    assert_eq!((new.len(), duplicates.len()), (1, 9));
    assert!(duplicates.iter().all(|message| *message == new[0]));
    assert_eq!(conversation(&db, &chat).await.last_seq, 2, "duplicates use no sequence number");
}

async fn reply_with_reused_id_conflicts(db: Db) {
    let chat = create_chat(&db, "Hello").await;
    let new_reply = reply(&db, &chat, Some(UserId::mint(&db.clock)), "Hi");
    db.store.create_reply(&new_reply).await.unwrap();
    let rewritten = NewReply { body: "Bye".to_owned(), ..new_reply.clone() };
    assert_eq!(db.store.create_reply(&rewritten).await.unwrap(), ReplyOutcome::Conflict);
    let other_author = NewReply { author_id: Some(UserId::mint(&db.clock)), ..new_reply.clone() };
    assert_eq!(db.store.create_reply(&other_author).await.unwrap(), ReplyOutcome::Conflict);
    // A customer's message isn't mistaken for a reply sent by link, which also has no author ID.
    let visitor_id_reused =
        NewReply { client_message_id: chat.client_message_id, ..reply(&db, &chat, None, "Hello") };
    assert_eq!(db.store.create_reply(&visitor_id_reused).await.unwrap(), ReplyOutcome::Conflict);
    let stored = conversation(&db, &chat).await;
    assert_eq!((stored.last_seq, db.count("messages").await), (2, 2));
}

async fn missing_conversation_returns_not_found(db: Db) {
    let chat = start(&db, "never stored");
    assert_eq!(db.store.create_reply(&reply(&db, &chat, None, "Hi")).await.unwrap(), ReplyOutcome::NotFound);
    let claim = ConversationChange::Claim(UserId::mint(&db.clock));
    assert_eq!(change(&db, &chat, claim).await, ChangeOutcome::NotFound);
    assert_eq!(db.store.conversation(ConversationId::mint(&db.clock)).await.unwrap(), None);
}

async fn visitors_and_agents_share_one_sequence(db: Db) {
    let chat = create_chat(&db, "Hello").await;
    let other = db.open_second_store();
    let write = async |number: usize| {
        if number.is_multiple_of(2) {
            expect_created(other.append_message(append(&db, &chat, "question")).await);
        } else {
            let replied = db.store.create_reply(&reply(&db, &chat, None, "answer")).await.unwrap();
            assert_matches!(replied, ReplyOutcome::Created(_));
        }
    };
    join_all((0..40).map(write)).await;
    let stored = db.store.messages(chat.conversation_id, 0, 100).await.unwrap().messages;
    let seqs: Vec<i64> = stored.into_iter().map(|message| message.seq).collect();
    assert_eq!(seqs, (1..=41).collect::<Vec<_>>());
}

async fn concurrent_claims_have_one_winner(db: Db) {
    let chat = create_chat(&db, "Hello").await;
    let users: Vec<_> = (0..12).map(|_| UserId::mint(&db.clock)).collect();
    let claims = users.iter().map(|user| change(&db, &chat, ConversationChange::Claim(*user)));
    let results = join_all(claims).await;
    let winner = conversation(&db, &chat).await.assignee_id.expect("chat should be assigned");
    for (user, result) in users.iter().zip(results) {
        match result {
            ChangeOutcome::Done(conversation) => {
                assert_eq!((winner, conversation.status), (*user, ConversationStatus::Open));
            }
            result => {
                assert_eq!(
                    (result, *user == winner),
                    (ChangeOutcome::ClaimedBy(Assignee::User(winner)), false)
                );
            }
        }
    }
    expect_done(change(&db, &chat, ConversationChange::Claim(winner)).await);
}

async fn conversation_can_be_assigned_and_released(db: Db) {
    let chat = StartConversation {
        urgency: Some(MessageUrgency::Certain),
        repeat_at: Some(db.in_s(60)),
        ..start(&db, "Fire")
    };
    expect_created(db.store.start_conversation(chat.clone()).await);
    let ann = UserId::mint(&db.clock);
    let bob = UserId::mint(&db.clock);
    expect_done(change(&db, &chat, ConversationChange::Claim(ann)).await);
    let assigned = expect_done(change(&db, &chat, ConversationChange::Assign(Assignee::User(bob))).await);
    assert_eq!((assigned.assignee_id, assigned.status), (Some(bob), ConversationStatus::Open));
    assert_eq!(assigned.urgent_since, Some(db.now()), "chat stays urgent");
    assert_eq!(assigned.waiting_since, Some(db.now()), "customer is still waiting");
    assert_eq!(db.count("conversations WHERE unassigned_due_at IS NOT NULL").await, 1);
    let released = expect_done(change(&db, &chat, ConversationChange::Release).await);
    assert_eq!(
        (released.assignee_id, released.status),
        (None, ConversationStatus::Waiting),
        "unanswered chat returns to waiting"
    );
    assert_eq!(db.count("conversations WHERE unassigned_due_at IS NOT NULL").await, 1);

    db.store.create_reply(&reply(&db, &chat, Some(ann), "Hello")).await.unwrap();
    // Until the emergency expires, releasing it restarts its escalation.
    db.advance_s(12 * 3_600);
    expect_done(change(&db, &chat, ConversationChange::Claim(ann)).await);
    let released = expect_done(change(&db, &chat, ConversationChange::Release).await);
    assert_eq!(
        (released.assignee_id, released.status),
        (None, ConversationStatus::Open),
        "answered chat stays open"
    );
    assert_eq!(released.urgent_since, None, "expired urgency stays expired");
    assert_eq!(db.count("conversations WHERE unassigned_due_at IS NOT NULL").await, 0);
}

async fn first_recipient_to_claim_keeps_conversation(db: Db) {
    let chat = create_chat(&db, "Hello").await;
    let owner = RecipientId::mint(&db.clock);
    let manager = RecipientId::mint(&db.clock);
    let claimed = expect_done(change(&db, &chat, ConversationChange::ClaimByLink(owner)).await);
    assert_eq!(
        (claimed.assignee(), claimed.status),
        (Some(Assignee::Recipient(owner)), ConversationStatus::Open)
    );
    let unassigned = ConversationFilter { assignee: Some(None), ..Default::default() };
    assert_eq!(db.store.conversations(&unassigned, 10).await.unwrap(), []);
    assert_eq!(db.store.conversation_counts(UserId::mint(&db.clock)).await.unwrap().unassigned, 0);
    let claim = ConversationChange::Claim(UserId::mint(&db.clock));
    for other in [ConversationChange::ClaimByLink(manager), claim] {
        assert_eq!(change(&db, &chat, other).await, ChangeOutcome::ClaimedBy(Assignee::Recipient(owner)));
    }
    let manager_reply = NewReply { recipient_id: Some(manager), ..reply(&db, &chat, None, "Hi") };
    db.store.create_reply(&manager_reply).await.unwrap();
    assert_eq!(
        conversation(&db, &chat).await.assignee(),
        Some(Assignee::Recipient(owner)),
        "replying doesn't reassign the chat"
    );

    // A returning customer's conversation is unassigned.
    expect_done(change(&db, &chat, ConversationChange::Close { seen: None, request_rating: true }).await);
    expect_created(db.store.append_message(append(&db, &chat, "It leaks again")).await);
    assert_eq!(conversation(&db, &chat).await.assignee(), None);
    db.store
        .create_reply(&NewReply { recipient_id: Some(manager), ..reply(&db, &chat, None, "Hi") })
        .await
        .unwrap();
    assert_eq!(conversation(&db, &chat).await.assignee(), Some(Assignee::Recipient(manager)));
}

async fn reopening_restores_wait(db: Db) {
    let chat = StartConversation { urgency: Some(MessageUrgency::Certain), ..start(&db, "Fire") };
    expect_created(db.store.start_conversation(chat.clone()).await);
    let before = conversation(&db, &chat).await;
    db.advance_s(5);
    expect_done(change(&db, &chat, ConversationChange::Close { seen: None, request_rating: true }).await);
    let urgent = ConversationFilter { urgent: true, ..Default::default() };
    assert_eq!(db.store.conversations(&urgent, 10).await.unwrap(), []);
    let again = expect_done(change(&db, &chat, ConversationChange::Reopen).await);
    assert_eq!(again, before);
    assert_eq!(
        db.count("conversations WHERE unassigned_due_at IS NOT NULL").await,
        1,
        "reminder is scheduled"
    );

    // A message after an intended close starts a new wait.
    expect_done(change(&db, &chat, ConversationChange::Close { seen: None, request_rating: true }).await);
    db.advance_s(5);
    expect_created(db.store.append_message(append(&db, &chat, "Thank you")).await);
    let restarted = conversation(&db, &chat).await;
    assert_eq!((restarted.waiting_since, restarted.urgent_since), (Some(db.now()), None));
}

async fn close_and_reopen_update_status(db: Db) {
    let chat = create_chat(&db, "Hello").await;
    db.advance_s(5);
    let closed =
        expect_done(change(&db, &chat, ConversationChange::Close { seen: None, request_rating: true }).await);
    assert_eq!((closed.status, closed.closed_at), (ConversationStatus::Closed, Some(db.now())));
    let reopened = expect_done(change(&db, &chat, ConversationChange::Reopen).await);
    assert_eq!((reopened.status, reopened.closed_at), (ConversationStatus::Waiting, None));

    expect_done(change(&db, &chat, ConversationChange::Claim(UserId::mint(&db.clock))).await);
    let unchanged = expect_done(change(&db, &chat, ConversationChange::Reopen).await);
    assert_eq!(unchanged.status, ConversationStatus::Open, "there is nothing to reopen");
    expect_done(change(&db, &chat, ConversationChange::Close { seen: None, request_rating: true }).await);
    let reopened = expect_done(change(&db, &chat, ConversationChange::Reopen).await);
    assert_eq!(reopened.status, ConversationStatus::Open, "chat is still assigned");
    expect_done(change(&db, &chat, ConversationChange::Close { seen: None, request_rating: true }).await);
    db.store.create_reply(&reply(&db, &chat, None, "One more thing")).await.unwrap();
    let reopened = conversation(&db, &chat).await;
    assert_eq!((reopened.status, reopened.closed_at), (ConversationStatus::Open, None));
}

async fn messages_are_paginated(db: Db) {
    let chat = create_chat(&db, "1").await;
    for number in 2..=5 {
        expect_created(db.store.append_message(append(&db, &chat, &number.to_string())).await);
    }
    create_chat(&db, "of another").await;
    let page = async |after_seq, limit| {
        let page = db.store.messages(chat.conversation_id, after_seq, limit).await.unwrap();
        (page.messages.into_iter().map(|message| message.body).collect::<Vec<_>>().concat(), page.has_more)
    };
    assert_eq!(page(0, 2).await, ("12".to_owned(), true));
    assert_eq!(page(2, 3).await, ("345".to_owned(), false));
    assert_eq!(page(5, 3).await, (String::new(), false));
    assert_eq!(page(-1, u16::MAX).await, ("12345".to_owned(), false));
    let unknown = db.store.messages(ConversationId::mint(&db.clock), 0, 10).await.unwrap();
    assert!(unknown.messages.is_empty());
}
