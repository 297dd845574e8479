//! Inbound texts are processed once each, in the order they were sent.

use deskbell_domain::team::recipient::RecipientRole::Owner;
use deskbell_domain::team::recipient::{DisabledReason, Recipient};
use deskbell_store::Store;
use deskbell_store::model::inbound_sms::{InboundSmsOutcome, SmsKeyword};
use deskbell_store::model::staff_text::InboundSms;
use futures_util::future::join_all;

use crate::fixtures::recipient;
use crate::staff_texts::receive_reply;
use crate::test_database::Db;

on_both_databases![
    delayed_stop_does_not_override_newer_start,
    recovered_start_does_not_override_newer_stop,
    duplicate_sms_is_processed_once,
    yes_is_reply_unless_opted_out,
    old_inbound_sms_records_are_purged,
];

pub async fn receive_keyword(
    db: &Db,
    store: &Store,
    from: &Recipient,
    sid: &str,
    keyword: SmsKeyword,
) -> InboundSmsOutcome {
    let from = from.phone.as_e164();
    let sms = InboundSms {
        sid,
        from,
        to: None,
        body: "Yes",
        media: &[],
        received_at: db.now(),
        processed_at: db.now(),
    };
    store.apply_sms_keyword(&sms, keyword).await.unwrap()
}

async fn add_owner(db: &Db) -> Recipient {
    let person = recipient(db, Owner, 1);
    db.store.add_recipient(&person, &db.audit_entry("recipient.add")).await.unwrap();
    person
}

async fn is_opted_out(db: &Db) -> bool {
    db.store.recipients().await.unwrap()[0].disabled_reason == Some(DisabledReason::OptedOut)
}

async fn delayed_stop_does_not_override_newer_start(db: Db) {
    let person = add_owner(&db).await;
    let earlier = db.now();
    db.advance_s(60);
    assert_eq!(
        receive_keyword(&db, &db.store, &person, "SM2", SmsKeyword::Start).await,
        InboundSmsOutcome::Ignored,
        "already opted in"
    );
    db.clock.set(earlier);
    assert_eq!(
        receive_keyword(&db, &db.store, &person, "SM1", SmsKeyword::Stop).await,
        InboundSmsOutcome::Ignored
    );
    assert!(!is_opted_out(&db).await);
    db.advance_s(120);
    assert_eq!(
        receive_keyword(&db, &db.store, &person, "SM3", SmsKeyword::Stop).await,
        InboundSmsOutcome::KeywordApplied
    );
    assert!(is_opted_out(&db).await);
}

async fn recovered_start_does_not_override_newer_stop(db: Db) {
    let owner = add_owner(&db).await;
    let days_ago = db.now();
    db.advance_s(3 * 86_400);
    for from in [owner.phone.as_e164(), "+14155550101"] {
        let stop = InboundSms {
            sid: from,
            from,
            to: None,
            body: "",
            media: &[],
            received_at: db.now(),
            processed_at: db.now(),
        };
        db.store.apply_sms_keyword(&stop, SmsKeyword::Stop).await.unwrap();
        let start = InboundSms { sid: &format!("{from}-start"), received_at: days_ago, ..stop };
        db.store.apply_sms_keyword(&start, SmsKeyword::Start).await.unwrap();
    }
    assert!(is_opted_out(&db).await);
    assert_eq!(db.count("silenced WHERE reason IS NOT NULL").await, 1);
}

async fn duplicate_sms_is_processed_once(db: Db) {
    let person = add_owner(&db).await;
    let other = db.open_second_store();
    let kept = join_all((0..8).map(|number: usize| {
        let store = if number.is_multiple_of(2) { &db.store } else { &other };
        receive_reply(&db, store, &person, "SM1", "On my way")
    }))
    .await;
    assert_eq!(kept.into_iter().filter(|is_kept| *is_kept).count(), 1);
    assert_eq!(
        receive_keyword(&db, &db.store, &person, "SM2", SmsKeyword::Stop).await,
        InboundSmsOutcome::KeywordApplied
    );
    receive_keyword(&db, &db.store, &person, "SM3", SmsKeyword::Start).await;
    assert_eq!(
        receive_keyword(&db, &db.store, &person, "SM2", SmsKeyword::Stop).await,
        InboundSmsOutcome::Ignored,
        "duplicate SID"
    );
    assert!(!is_opted_out(&db).await);
}

async fn yes_is_reply_unless_opted_out(db: Db) {
    let person = add_owner(&db).await;
    assert_eq!(
        receive_keyword(&db, &db.store, &person, "SM1", SmsKeyword::Yes).await,
        InboundSmsOutcome::Stored
    );
    receive_keyword(&db, &db.store, &person, "SM2", SmsKeyword::Stop).await;
    assert_eq!(
        receive_keyword(&db, &db.store, &person, "SM3", SmsKeyword::Yes).await,
        InboundSmsOutcome::KeywordApplied
    );
    assert_eq!(db.store.pending_staff_texts(10).await.unwrap(), ["SM1"]);
}

async fn old_inbound_sms_records_are_purged(db: Db) {
    let person = add_owner(&db).await;
    let since = db
        .store
        .poll_history()
        .await
        .unwrap()
        .recorded_since
        .expect("the migration should record a start time");
    db.clock.set(since);
    receive_keyword(&db, &db.store, &person, "SM1", SmsKeyword::Help).await;
    receive_reply(&db, &db.store, &person, "SM2", "On my way").await;
    assert_eq!(db.store.purge_inbound_sms(db.now()).await.unwrap(), 0);
    assert_eq!(db.store.purge_inbound_sms(db.in_s(1)).await.unwrap(), 2);

    db.store.finish_poll(since, since).await.unwrap();
    db.store.purge_inbound_sms(db.in_s(1)).await.unwrap();
    assert_eq!(db.store.poll_history().await.unwrap().complete_until, Some(since), "survives any outage");
}
