//! Canceled requests, such as after a client disconnect, leave no partial writes and block nothing.

use std::assert_matches;
use std::time::Duration;

use deskbell_domain::settings::NotificationSettings;
use deskbell_domain::team::recipient::RecipientRole::Owner;
use deskbell_store::model::conversation::ReplyOutcome;
use futures_util::poll;

use crate::cancel_after::cancel_after;
use crate::delivery_leases::{LeaseOptions, SENDER};
use crate::fixtures::{NEW_CHAT, append, create_chat, expect_created, plan_notices, recipient, reply, start};
use crate::test_database::Db;

on_both_databases![
    in one thread:
    canceled_reply_is_atomic,
    canceled_first_message_is_atomic,
    canceled_lease_is_atomic,
    canceled_read_leaves_pool_usable,
    request_canceled_during_lock_wait_does_not_block_others,
];

/// More than any transaction here needs.
const POLLS_MAX: usize = 200;

async fn canceled_reply_is_atomic(db: Db) {
    let chat = create_chat(&db, "Hello").await;
    let mut finished = false;
    for polls in 1..POLLS_MAX {
        let new_reply = reply(&db, &chat, None, &format!("dropped after {polls} polls"));
        finished = cancel_after(polls, db.store.create_reply(&new_reply)).await.is_some();
        // Retry as a client would: it must not block, and finds the first try stored completely or not at all.
        let replied = db.store.create_reply(&new_reply).await.unwrap();
        assert_matches!(replied, ReplyOutcome::Created(_) | ReplyOutcome::Duplicate(_));
        expect_created(db.store.append_message(append(&db, &chat, "question")).await);
        if finished {
            break;
        }
    }
    assert!(finished, "a reply takes more than {POLLS_MAX} polls");
    let stored = db.store.messages(chat.conversation_id, 0, u16::MAX).await.unwrap().messages;
    let seqs: Vec<i64> = stored.iter().map(|message| message.seq).collect();
    assert_eq!(seqs, (1..=i64::try_from(stored.len()).unwrap()).collect::<Vec<_>>());
}

async fn canceled_first_message_is_atomic(db: Db) {
    let mut finished = false;
    let mut count = 0;
    while !finished {
        count += 1;
        assert!(count < POLLS_MAX);
        let command = start(&db, "Hello");
        finished = cancel_after(count, db.store.start_conversation(command.clone())).await.is_some();
        db.store.start_conversation(command).await.unwrap();
    }
    let count = i64::try_from(count).unwrap();
    for table in ["conversations", "messages", "outbox"] {
        assert_eq!(db.count(table).await, count, "{table}");
    }
}

async fn canceled_lease_is_atomic(db: Db) {
    let owner = recipient(&db, Owner, 1);
    let mut finished = false;
    for polls in 1..POLLS_MAX {
        plan_notices(&db, &owner, NEW_CHAT, 1).await;
        // Use a small limit: canceled leases are retried, so each round would otherwise take longer.
        finished =
            cancel_after(polls, LeaseOptions { limit: 2, ..LeaseOptions::default() }.lease(&db, &db.store))
                .await
                .is_some();
        if finished {
            break;
        }
    }
    assert!(finished, "a lease takes more than {POLLS_MAX} polls");
    LeaseOptions::default().lease(&db, &db.store).await;
    let spent = i64::from(db.store.budget(SENDER).await.unwrap().segments);
    assert_eq!(db.count("attempts").await, spent);
    assert_eq!(db.count("links").await, spent);
    assert_eq!(db.count("deliveries WHERE state = 'sending' AND attempts = 1").await, spent);
    assert_eq!(db.count("deliveries").await, spent);
}

async fn canceled_read_leaves_pool_usable(db: Db) {
    db.save_settings(&NotificationSettings::default(), 0).await;
    for round in 0..30 {
        cancel_after(round % 4 + 1, db.store.settings()).await;
        assert_eq!(db.store.settings().await.unwrap().version, 1);
    }
}

async fn request_canceled_during_lock_wait_does_not_block_others(db: Db) {
    let chat = create_chat(&db, "Hello").await;
    let lock = db.lock_for_writing().await;
    let new_reply = reply(&db, &chat, None, "dropped");
    let waiting = tokio::time::timeout(Duration::from_millis(200), db.store.create_reply(&new_reply));
    assert!(waiting.await.is_err(), "reply should wait for the lock");
    // Reads still work, and writes resume once the lock is released.
    assert_eq!(db.store.messages(chat.conversation_id, 0, 10).await.unwrap().messages.len(), 1);
    let next = reply(&db, &chat, None, "next");
    let mut next = Box::pin(db.store.create_reply(&next));
    assert!(poll!(&mut next).is_pending());
    drop(lock);
    assert_matches!(next.await.unwrap(), ReplyOutcome::Created(_));
    let stored = db.store.messages(chat.conversation_id, 0, 10).await.unwrap().messages;
    assert_eq!(stored.into_iter().map(|message| message.body).collect::<Vec<_>>(), ["Hello", "next"]);
}
