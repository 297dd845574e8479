//! Retention deletes old rows and their dependents, but keeps rows that are still in use.

use std::time::Duration;

use deskbell_domain::delivery::NewDelivery;
use deskbell_domain::notice_kinds::NoticeKind;
use deskbell_domain::team::recipient::RecipientRole::Owner;
use deskbell_store::model::conversation::FollowUp;
use deskbell_testkit::wait_until;

use crate::delivery_leases::{SENDER, lease_due};
use crate::delivery_transitions::accepted;
use crate::fixtures::{
    NEW_CHAT, append, create_chat, delivery, event, expect_created, plan_deliveries, plan_notices, recipient,
    user,
};
use crate::test_database::Db;

on_both_databases![
    purging_conversation_deletes_dependents,
    concurrently_updated_conversation_is_kept,
    chat_is_kept_for_its_reminder,
    an_unsettled_delivery_stays,
    receipt_stays_findable_until_its_last_copy_is_gone,
    purge_spans_multiple_batches,
];

async fn purging_conversation_deletes_dependents(db: Db) {
    let old = create_chat(&db, "Hello").await;
    let notice = NewDelivery {
        conversation_id: Some(old.conversation_id),
        ..delivery(&db, event(&db, "new_chat").id, &recipient(&db, Owner, 1), NEW_CHAT)
    };
    plan_deliveries(&db, vec![notice]).await;
    assert_eq!(lease_due(&db).await.len(), 1);
    db.advance_s(10);
    let recent = create_chat(&db, "Hello").await;
    assert_eq!(db.store.purge_conversations(db.now(), db.now()).await.unwrap(), 1);
    assert!(db.store.conversation(recent.conversation_id).await.unwrap().is_some());
    assert_eq!((db.count("conversations").await, db.count("messages").await), (1, 1));
    for table in ["deliveries", "attempts", "links"] {
        assert_eq!(db.count(table).await, 0, "{table}");
    }
}

async fn chat_is_kept_for_its_reminder(db: Db) {
    let ann = user(&db, "ann@example.com");
    db.store.add_user(&ann, &db.audit_entry("user.add")).await.unwrap();
    let conversation_id = create_chat(&db, "See you next year").await.conversation_id;
    let user_id = ann.id;
    db.store.set_follow_up(FollowUp { conversation_id, user_id, due_at: db.in_s(20) }).await.unwrap();
    assert_eq!(db.store.purge_conversations(db.in_s(10), db.now()).await.unwrap(), 0);
    assert_eq!(db.store.purge_conversations(db.in_s(30), db.now()).await.unwrap(), 1);
}

/// A new message races with the deletion. It was acknowledged, so the conversation stays.
async fn concurrently_updated_conversation_is_kept(db: Db) {
    let chat = create_chat(&db, "Hello").await;
    db.advance_s(10);
    let lock = db.lock_for_writing().await;
    let store = db.store.clone();
    let before = db.now();
    let purge = tokio::spawn(async move { store.purge_conversations(before, before).await });
    if db.is_postgres() {
        let blocked = "pg_locks WHERE NOT granted AND database = (SELECT oid FROM pg_database \
                       WHERE datname = current_database())";
        wait_until("the purge blocks on the lock", Duration::from_secs(20), async || {
            db.count(blocked).await > 0
        })
        .await;
    }
    let later =
        if db.is_postgres() { "last_message_at + interval '1 hour'" } else { "last_message_at + 3600000000" };
    lock.finish(&format!("UPDATE conversations SET last_message_at = {later}")).await;
    assert_eq!(purge.await.unwrap().unwrap(), 0);
    expect_created(db.store.append_message(append(&db, &chat, "still here")).await);
}

async fn an_unsettled_delivery_stays(db: Db) {
    plan_notices(&db, &recipient(&db, Owner, 1), NEW_CHAT, 2).await;
    let attempts = lease_due(&db).await;
    db.store.apply_delivery_changes(SENDER, &[accepted(&db, attempts[0].attempt_id)]).await.unwrap();
    assert_eq!(db.store.purge_deliveries(db.in_s(1)).await.unwrap(), 1);
    assert!(db.store.attempt(attempts[0].attempt_id).await.unwrap().is_none());
    assert!(db.store.attempt(attempts[1].attempt_id).await.unwrap().is_some());
}

async fn receipt_stays_findable_until_its_last_copy_is_gone(db: Db) {
    let receipt = event(&db, "answer_receipt");
    db.store.write_unaudited_event(&receipt, db.now(), db.now()).await.unwrap();
    db.execute("INSERT INTO receipt_chats SELECT id, id, created_at FROM outbox").await;
    assert_eq!(db.store.purge_receipt_chats(db.in_s(1)).await.unwrap(), 0, "the event is in the outbox");

    let text = delivery(&db, receipt.id, &recipient(&db, Owner, 1), NoticeKind::ReplyReceipt);
    plan_deliveries(&db, vec![text]).await;
    db.execute("DELETE FROM outbox").await;
    assert_eq!(db.store.purge_receipt_chats(db.in_s(1)).await.unwrap(), 0, "the text is in the log");

    db.execute("DELETE FROM deliveries").await;
    assert_eq!(db.store.purge_receipt_chats(db.in_s(1)).await.unwrap(), 1);
}

async fn purge_spans_multiple_batches(db: Db) {
    db.store.write_event(&event(&db, "new_chat"), &db.audit_entry("event"), db.now()).await.unwrap();
    let id = if db.is_postgres() { "gen_random_uuid()" } else { "randomblob(16)" };
    db.execute(&format!(
        "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 2100) \
         INSERT INTO audit SELECT {id}, at, actor_id, actor, action, target, detail FROM audit, n"
    ))
    .await;
    assert_eq!(db.store.purge_audit_log(db.now()).await.unwrap(), 0);
    assert_eq!(db.store.purge_audit_log(db.in_s(1)).await.unwrap(), 2_101);
}
