//! A link opens its conversation once, until it expires or is revoked.

use std::assert_matches;

use deskbell_domain::team::bearer_token::TokenHash;
use deskbell_domain::team::recipient::RecipientRole::Owner;
use deskbell_store::model::link::OpenLinkOutcome;
use deskbell_store::{LeasedAttempt, Store};
use futures_util::future::join_all;

use crate::delivery_leases::{lease_due, link_token};
use crate::fixtures::{NEW_CHAT, plan_notices, random_hash, recipient};
use crate::test_database::Db;

on_both_databases![
    only_one_concurrent_open_succeeds,
    expired_link_is_rejected,
    revoked_link_is_rejected,
    unknown_link_is_rejected,
    browser_keeps_access_to_opened_chats,
];

async fn send_links(db: &Db, count: usize) -> Vec<LeasedAttempt> {
    let person = recipient(db, Owner, 1);
    db.store.add_recipient(&person, &db.audit_entry("recipient.add")).await.unwrap();
    plan_notices(db, &person, NEW_CHAT, count).await;
    lease_due(db).await
}

fn token(attempt: &LeasedAttempt) -> TokenHash {
    link_token(attempt).hash()
}

async fn open(db: &Db, store: &Store, token: TokenHash) -> OpenLinkOutcome {
    store.open_link(token, random_hash(), db.now(), &|_, _| db.audit_entry("link.open")).await.unwrap()
}

async fn only_one_concurrent_open_succeeds(db: Db) {
    let attempt = send_links(&db, 1).await.remove(0);
    let token = token(&attempt);
    let before = db.store.peek_link(token).await.unwrap().unwrap();
    assert_eq!((before.spent_at, before.revoked_at), (None, None));
    let other = db.open_second_store();
    let redeem = async |number: usize| {
        let store = if number.is_multiple_of(2) { &db.store } else { &other };
        open(&db, store, token).await
    };
    let mut uses = join_all((0..12).map(redeem)).await;
    uses.retain(|used| *used != OpenLinkOutcome::AlreadySpent);
    let [OpenLinkOutcome::Spent(link)] = uses.as_slice() else {
        panic!("expected exactly one success: {uses:?}")
    };
    assert_eq!((link.attempt_id, link.spent_at), (attempt.attempt_id, Some(db.now())));
    assert_eq!(db.store.peek_link(token).await.unwrap().as_ref(), Some(link));
}

async fn expired_link_is_rejected(db: Db) {
    let token = token(&send_links(&db, 1).await[0]);
    db.advance_s(3_600);
    assert_eq!(open(&db, &db.store, token).await, OpenLinkOutcome::Expired);
    assert_eq!(db.store.peek_link(token).await.unwrap().unwrap().spent_at, None);
}

async fn revoked_link_is_rejected(db: Db) {
    let attempts = send_links(&db, 2).await;
    let revoked = &attempts[0];
    let other = &attempts[1];
    let chat = revoked.delivery.conversation_id.unwrap();
    assert_eq!(db.store.revoke_links(chat, &db.audit_entry("links.revoke")).await.unwrap(), 1);
    assert_eq!(db.store.revoke_links(chat, &db.audit_entry("links.revoke")).await.unwrap(), 0);
    assert_eq!(open(&db, &db.store, token(revoked)).await, OpenLinkOutcome::Revoked);
    assert_matches!(open(&db, &db.store, token(other)).await, OpenLinkOutcome::Spent(_));
}

async fn browser_keeps_access_to_opened_chats(db: Db) {
    let attempts = send_links(&db, 3).await;
    let chat = |index: usize| attempts[index].delivery.conversation_id.unwrap();
    let browser = random_hash();
    let opened = async || {
        let mut ids: Vec<_> = db.store.opened_chats(browser, db.now()).await.unwrap();
        ids.sort_by_key(|opened| opened.conversation_id);
        ids.into_iter().map(|opened| opened.conversation_id).collect::<Vec<_>>()
    };
    let entry = |_: &_, _: &_| db.audit_entry("link.open");
    for (index, browser) in [(0, browser), (1, browser), (2, random_hash())] {
        let used = db.store.open_link(token(&attempts[index]), browser, db.now(), &entry).await.unwrap();
        assert_matches!(used, OpenLinkOutcome::Spent(_));
    }
    let mut both = [chat(0), chat(1)];
    both.sort();
    assert_eq!(opened().await, both);
    assert!(db.store.opened_chat(browser, chat(1), db.now()).await.unwrap().is_some());
    assert_eq!(
        db.store.opened_chat(browser, chat(2), db.now()).await.unwrap(),
        None,
        "opened in another browser"
    );

    db.store.revoke_links(chat(0), &db.audit_entry("links.revoke")).await.unwrap();
    assert_eq!(opened().await, [chat(1)]);
    db.advance_s(3_600);
    assert_eq!(opened().await, []);
    assert_eq!(db.store.opened_chat(browser, chat(1), db.now()).await.unwrap(), None);
    db.store.purge_links(db.in_s(1)).await.unwrap();
    assert_eq!(db.count("opened_chats").await, 0);
}

async fn unknown_link_is_rejected(db: Db) {
    send_links(&db, 1).await;
    assert_eq!(open(&db, &db.store, random_hash()).await, OpenLinkOutcome::Unknown);
    assert_eq!(db.store.peek_link(random_hash()).await.unwrap(), None);
}
