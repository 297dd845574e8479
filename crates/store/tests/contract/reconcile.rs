//! Attempts with an unknown outcome are found and looked up by one process at a time.

use std::time::Duration;

use deskbell_domain::AttemptId;
use deskbell_domain::delivery::{AttemptEvent, DeliveryPolicy, DeliveryState, Lookup, Resend, SendOutcome};
use deskbell_domain::team::recipient::RecipientRole::Owner;
use deskbell_store::{AttemptEnd, DeliveryChange};
use futures_util::future::join_all;

use crate::delivery_leases::{SENDER, TWILIO, in_flight, lease_due, stored_delivery};
use crate::delivery_transitions::{accepted, apply_change, send_result};
use crate::fixtures::{NEW_CHAT, plan_notices, recipient};
use crate::test_database::Db;

on_both_databases![
    abandoned_attempt_is_found_after_lease_expires,
    ambiguous_delivery_is_leased_to_one_process,
    reconciliation_uses_latest_attempt,
    unconfirmed_delivery_is_polled_with_backoff,
];

async fn abandoned_attempt_is_found_after_lease_expires(db: Db) {
    let attempt = in_flight(&db).await.attempt_id;
    assert_eq!(db.store.lost_attempts(db.in_s(29), 10).await.unwrap(), []);
    db.advance_s(30);
    assert_eq!(db.store.lost_attempts(db.now(), 10).await.unwrap(), [attempt]);
    let now = db.now();
    let crash = DeliveryChange {
        attempt_id: attempt,
        end: AttemptEnd::default(),
        update: AttemptEvent::Interrupted,
        policy: DeliveryPolicy::default(),
        now,
    };
    assert_eq!(apply_change(&db, crash).await, DeliveryState::Ambiguous);
    assert_eq!(db.store.lost_attempts(db.in_s(999), 10).await.unwrap(), []);
}

async fn ambiguous_delivery_is_leased_to_one_process(db: Db) {
    plan_notices(&db, &recipient(&db, Owner, 1), NEW_CHAT, 30).await;
    let attempts = lease_due(&db).await;
    let ambiguous: Vec<_> =
        attempts.iter().map(|attempt| send_result(&db, attempt.attempt_id, SendOutcome::Ambiguous)).collect();
    db.store.apply_delivery_changes(SENDER, &ambiguous).await.unwrap();

    let other = db.open_second_store();
    let lease = async |number: usize| {
        let store = if number.is_multiple_of(2) { &db.store } else { &other };
        store.lease_ambiguous(TWILIO, db.now(), db.in_s(10), 7).await.unwrap()
    };
    let mut leased = Vec::new();
    for _ in 0..6 {
        leased.extend(join_all((0..4).map(lease)).await.into_iter().flatten());
    }
    leased.sort_by_key(|(_, attempt)| attempt.id);
    let mut expected: Vec<_> = attempts.iter().map(|attempt| attempt.attempt_id).collect();
    expected.sort();
    assert_eq!(
        leased.iter().map(|(_, attempt)| attempt.id).collect::<Vec<_>>(),
        expected,
        "each attempt is leased once"
    );
    for (delivery, attempt) in &leased {
        assert_eq!((delivery.state, delivery.id), (DeliveryState::Ambiguous, attempt.delivery_id));
    }

    assert_eq!(lease(0).await, []);
    db.advance_s(10);
    assert_eq!(apply_change(&db, accepted(&db, expected[0])).await, DeliveryState::Accepted);
    let rest = db.store.lease_ambiguous(TWILIO, db.now(), db.in_s(10), 100).await.unwrap();
    assert_eq!(rest.len(), 29, "the settled delivery is no longer due");
}

async fn reconciliation_uses_latest_attempt(db: Db) {
    let first = in_flight(&db).await;
    db.advance_s(1);
    let change = send_result(&db, first.attempt_id, SendOutcome::NotSent);
    assert_eq!(apply_change(&db, change).await, DeliveryState::Ready);
    db.advance_s(60);
    let [second] = <[_; 1]>::try_from(lease_due(&db).await).unwrap();
    assert_eq!(db.store.lost_attempts(db.in_s(30), 10).await.unwrap(), [second.attempt_id]);
    let change = send_result(&db, second.attempt_id, SendOutcome::Ambiguous);
    assert_eq!(apply_change(&db, change).await, DeliveryState::Ambiguous);
    let [(delivery, attempt)] =
        <[_; 1]>::try_from(db.store.lease_ambiguous(TWILIO, db.now(), db.in_s(10), 10).await.unwrap())
            .unwrap();
    assert_eq!((attempt.id, attempt.number), (second.attempt_id, 2));
    assert_eq!(db.store.delivery_attempts(&[delivery]).await.unwrap().len(), 2);

    assert_eq!(apply_change(&db, not_found(&db, second.attempt_id)).await, DeliveryState::Ready);
    assert_eq!(stored_delivery(&db, &second).await.resend, Some(Resend::PossibleDuplicate));
}

/// A lookup that finds nothing after the reconcile window has passed.
pub fn not_found(db: &Db, attempt_id: AttemptId) -> DeliveryChange {
    let now = db.now();
    let policy = DeliveryPolicy { reconcile_window: Duration::ZERO, ..Default::default() };
    DeliveryChange {
        attempt_id,
        end: AttemptEnd::default(),
        update: AttemptEvent::LookedUp { lookup: Lookup::Missing, started_at: now },
        policy,
        now,
    }
}

async fn unconfirmed_delivery_is_polled_with_backoff(db: Db) {
    let attempt = in_flight(&db).await.attempt_id;
    apply_change(&db, accepted(&db, attempt)).await;
    let policy = DeliveryPolicy::default();
    let mut poll_minutes = Vec::new();
    for minute in 1..1_000 {
        db.advance_s(60);
        let due = db.store.lease_unconfirmed(TWILIO, db.now(), &policy, 10).await.unwrap();
        poll_minutes.extend(due.iter().map(|_| minute));
    }
    assert_eq!(poll_minutes, [5, 10, 20, 40, 80, 160, 320, 640]);
}
