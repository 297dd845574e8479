//! Inbound texts are processed once each, in the order they were sent.

use deskbell_domain::people::recipient::RecipientRole::Owner;
use deskbell_domain::people::recipient::{DisabledReason, Recipient};
use deskbell_store::Store;
use deskbell_store::model::inbound_sms::{SmsWish, TakenIn};
use deskbell_store::model::sms_answer::InboundSms;
use futures_util::future::join_all;

use crate::db::Db;
use crate::drafts::recipient;
use crate::sms_answers::keep;

on_both_databases![
    a_stop_that_is_heard_of_late_leaves_a_later_start_alone,
    an_sms_counts_once_whoever_hears_of_it,
    yes_is_an_answer_unless_texts_were_stopped,
    what_came_in_is_known_until_it_is_forgotten,
];

pub async fn heed(db: &Db, store: &Store, from: &Recipient, sid: &str, wish: SmsWish) -> TakenIn {
    let from = from.phone.as_e164();
    let sms = InboundSms { sid, from, to: None, body: "Yes", media: &[], received_at: db.now() };
    store.heed_sms(&sms, wish).await.unwrap()
}

async fn listed(db: &Db) -> Recipient {
    let person = recipient(db, Owner, 1);
    db.store.add_recipient(&person, &db.entry("recipient.add")).await.unwrap();
    person
}

async fn has_stopped(db: &Db) -> bool {
    db.store.recipients().await.unwrap()[0].disabled_reason == Some(DisabledReason::OptedOut)
}

async fn a_stop_that_is_heard_of_late_leaves_a_later_start_alone(db: Db) {
    let person = listed(&db).await;
    let earlier = db.now();
    db.advance_s(60);
    assert_eq!(
        heed(&db, &db.store, &person, "SM2", SmsWish::Start).await,
        TakenIn::Nothing,
        "already opted in"
    );
    db.clock.set(earlier);
    assert_eq!(heed(&db, &db.store, &person, "SM1", SmsWish::Stop).await, TakenIn::Nothing);
    assert!(!has_stopped(&db).await);
    db.advance_s(120);
    assert_eq!(heed(&db, &db.store, &person, "SM3", SmsWish::Stop).await, TakenIn::Heeded);
    assert!(has_stopped(&db).await);
}

async fn an_sms_counts_once_whoever_hears_of_it(db: Db) {
    let person = listed(&db).await;
    let other = db.opened_again();
    let kept = join_all((0..8).map(|number: usize| {
        let store = if number.is_multiple_of(2) { &db.store } else { &other };
        keep(&db, store, &person, "SM1", "On my way")
    }))
    .await;
    assert_eq!(kept.into_iter().filter(|is_kept| *is_kept).count(), 1);
    assert_eq!(heed(&db, &db.store, &person, "SM2", SmsWish::Stop).await, TakenIn::Heeded);
    heed(&db, &db.store, &person, "SM3", SmsWish::Start).await;
    assert_eq!(heed(&db, &db.store, &person, "SM2", SmsWish::Stop).await, TakenIn::Nothing, "duplicate SID");
    assert!(!has_stopped(&db).await);
}

async fn yes_is_an_answer_unless_texts_were_stopped(db: Db) {
    let person = listed(&db).await;
    assert_eq!(heed(&db, &db.store, &person, "SM1", SmsWish::Yes).await, TakenIn::Kept);
    heed(&db, &db.store, &person, "SM2", SmsWish::Stop).await;
    assert_eq!(heed(&db, &db.store, &person, "SM3", SmsWish::Yes).await, TakenIn::Heeded);
    assert_eq!(db.store.new_sms_answers(10).await.unwrap(), ["SM1"]);
}

async fn what_came_in_is_known_until_it_is_forgotten(db: Db) {
    let person = listed(&db).await;
    let since =
        db.store.inbound_sms_noted_since().await.unwrap().expect("the migration should record a start time");
    db.clock.set(since);
    heed(&db, &db.store, &person, "SM1", SmsWish::Help).await;
    keep(&db, &db.store, &person, "SM2", "On my way").await;
    assert_eq!(db.store.forget_inbound_sms(db.now()).await.unwrap(), 0);
    assert_eq!(db.store.forget_inbound_sms(db.in_s(1)).await.unwrap(), 3);
    assert_eq!(db.store.inbound_sms_noted_since().await.unwrap(), None);
}
