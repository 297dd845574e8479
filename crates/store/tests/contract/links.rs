//! A link opens its conversation once, until it expires or is revoked.

use deskbell_domain::people::recipient::RecipientRole::Owner;
use deskbell_domain::people::token::TokenHash;
use deskbell_store::model::link::LinkUse;
use deskbell_store::{ClaimedAttempt, Store};
use futures_util::future::join_all;

use crate::claims::{claimed, link_hash};
use crate::db::Db;
use crate::drafts::{NEW_CHAT, any_hash, planned_many, recipient};

on_both_databases![
    of_many_who_use_a_link_one_gets_in,
    a_link_that_is_too_old_opens_nothing,
    a_link_that_was_withdrawn_opens_nothing,
    a_link_that_nobody_made_opens_nothing,
    a_browser_keeps_every_chat_that_it_has_opened,
];

async fn sent(db: &Db, count: usize) -> Vec<ClaimedAttempt> {
    let person = recipient(db, Owner, 1);
    db.store.add_recipient(&person, &db.entry("recipient.add")).await.unwrap();
    planned_many(db, &person, NEW_CHAT, count).await;
    claimed(db).await
}

fn token(attempt: &ClaimedAttempt) -> TokenHash {
    TokenHash::from_bytes(link_hash(&attempt.delivery))
}

async fn open(db: &Db, store: &Store, token: TokenHash) -> LinkUse {
    store.open_link(token, any_hash(), db.now(), &|_, _| db.entry("link.open")).await.unwrap()
}

async fn of_many_who_use_a_link_one_gets_in(db: Db) {
    let attempt = sent(&db, 1).await.remove(0);
    let token = token(&attempt);
    let before = db.store.peek_link(token).await.unwrap().unwrap();
    assert_eq!((before.spent_at, before.revoked_at), (None, None));
    let other = db.opened_again();
    let spend = async |number: usize| {
        let store = if number.is_multiple_of(2) { &db.store } else { &other };
        open(&db, store, token).await
    };
    let mut uses = join_all((0..12).map(spend)).await;
    uses.retain(|used| *used != LinkUse::AlreadySpent);
    let [LinkUse::Spent(link)] = uses.as_slice() else { panic!("expected exactly one success: {uses:?}") };
    assert_eq!((link.attempt_id, link.spent_at), (attempt.attempt_id, Some(db.now())));
    assert_eq!(db.store.peek_link(token).await.unwrap().as_ref(), Some(link));
}

async fn a_link_that_is_too_old_opens_nothing(db: Db) {
    let token = token(&sent(&db, 1).await[0]);
    db.advance_s(3_600);
    assert_eq!(open(&db, &db.store, token).await, LinkUse::Expired);
    assert_eq!(db.store.peek_link(token).await.unwrap().unwrap().spent_at, None);
}

async fn a_link_that_was_withdrawn_opens_nothing(db: Db) {
    let attempts = sent(&db, 2).await;
    let (withdrawn, other) = (&attempts[0], &attempts[1]);
    let chat = withdrawn.delivery.conversation_id.unwrap();
    assert_eq!(db.store.revoke_links(chat, &db.entry("links.revoke")).await.unwrap(), 1);
    assert_eq!(db.store.revoke_links(chat, &db.entry("links.revoke")).await.unwrap(), 0);
    assert_eq!(open(&db, &db.store, token(withdrawn)).await, LinkUse::Revoked);
    assert!(matches!(open(&db, &db.store, token(other)).await, LinkUse::Spent(_)));
}

async fn a_browser_keeps_every_chat_that_it_has_opened(db: Db) {
    let attempts = sent(&db, 3).await;
    let chat = |place: usize| attempts[place].delivery.conversation_id.unwrap();
    let browser = any_hash();
    let opened = async || {
        let mut ids: Vec<_> = db.store.opened_chats(browser, db.now()).await.unwrap();
        ids.sort_by_key(|opened| opened.conversation_id);
        ids.into_iter().map(|opened| opened.conversation_id).collect::<Vec<_>>()
    };
    let entry = |_: &_, _: &_| db.entry("link.open");
    for (place, browser) in [(0, browser), (1, browser), (2, any_hash())] {
        let used = db.store.open_link(token(&attempts[place]), browser, db.now(), &entry).await.unwrap();
        assert!(matches!(used, LinkUse::Spent(_)));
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

    db.store.revoke_links(chat(0), &db.entry("links.revoke")).await.unwrap();
    assert_eq!(opened().await, [chat(1)]);
    db.advance_s(3_600);
    assert_eq!(opened().await, []);
    assert_eq!(db.store.opened_chat(browser, chat(1), db.now()).await.unwrap(), None);
    db.store.forget_links(db.in_s(1)).await.unwrap();
    assert_eq!(db.count("opened_chats").await, 0);
}

async fn a_link_that_nobody_made_opens_nothing(db: Db) {
    sent(&db, 1).await;
    assert_eq!(open(&db, &db.store, any_hash()).await, LinkUse::Unknown);
    assert_eq!(db.store.peek_link(any_hash()).await.unwrap(), None);
}
