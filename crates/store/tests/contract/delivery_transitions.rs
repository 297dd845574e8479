//! Delivery state transitions: decided under the row lock and written once, with all their side effects.

use std::time::Duration;

use deskbell_domain::delivery::{
    AttemptEvent, AttemptOutcome, DeliveryPolicy, DeliveryReason, DeliveryState, Jitter, ProviderStatus,
    Rejection, Resend, SendOutcome, StatusReport,
};
use deskbell_domain::phone::PhoneNumber;
use deskbell_domain::team::recipient::RecipientRole::Owner;
use deskbell_domain::team::recipient::{DisabledReason, Recipient};
use deskbell_domain::{AttemptId, EventId};
use deskbell_store::{AttemptEnd, DeliveryChange, LeasedAttempt};
use futures_util::future::join_all;

use crate::delivery_leases::{LeaseOptions, SENDER, in_flight, lease_due, stored_delivery};
use crate::fixtures::{
    NEW_CHAT, delivery, plan_deliveries, plan_notices, plan_two_segment_notices, recipient,
};
use crate::test_database::Db;

on_both_databases![
    accepted_outcome_is_recorded,
    rate_limited_attempt_refunds_segments_once,
    ambiguous_attempt_is_not_refunded,
    opt_out_rejection_disables_recipient,
    number_is_disabled_after_third_failure,
    repeated_failures_flag_recipient_until_next_delivery,
    carrier_failure_is_retried_despite_late_callbacks,
    rejection_of_old_number_does_not_disable_recipient,
    configuration_error_opens_circuit,
    delivered_text_releases_those_rejected_before_it,
    a_status_only_rises,
    earlier_attempt_failure_does_not_end_retry,
    successful_retry_clears_failure_reason,
    unknown_attempt_is_ignored,
    concurrent_response_and_callback_are_both_recorded,
    changes_in_batch_apply_in_order,
    concurrent_leases_and_changes_do_not_deadlock,
    batches_disabling_same_recipients_do_not_deadlock,
];

/// The retry delay after a transient failure.
const TRANSIENT_RETRY: Option<Duration> = Some(Duration::ZERO);

pub fn send_result(db: &Db, attempt: AttemptId, outcome: SendOutcome) -> DeliveryChange {
    let now = db.now();
    let (sid, code) = match &outcome {
        SendOutcome::Accepted { sid, .. } => (Some(sid.clone()), None),
        SendOutcome::Rejected { code, .. } => (None, *code),
        _ => (None, None),
    };
    let status = sid.as_ref().map(|_| "queued".to_owned());
    let end = AttemptEnd { outcome: Some(AttemptOutcome::from(&outcome)), sid, status, code };
    DeliveryChange {
        attempt_id: attempt,
        end,
        update: AttemptEvent::Ended(outcome, Jitter(0)),
        policy: DeliveryPolicy::default(),
        now,
    }
}

pub fn accepted(db: &Db, attempt: AttemptId) -> DeliveryChange {
    let sid = format!("SM{}", attempt.as_uuid().simple());
    send_result(db, attempt, SendOutcome::Accepted { sid, report: ProviderStatus::Accepted.into() })
}

pub fn rejected(db: &Db, attempt: AttemptId, code: u32, rejection: Rejection) -> DeliveryChange {
    send_result(db, attempt, SendOutcome::Rejected { code: Some(code), rejection })
}

pub fn callback(
    db: &Db,
    attempt: AttemptId,
    raw_status: &str,
    status: ProviderStatus,
    retry_after: Option<Duration>,
) -> DeliveryChange {
    let now = db.now();
    let report = StatusReport { retry_after, ..status.into() };
    DeliveryChange {
        attempt_id: attempt,
        end: AttemptEnd { status: Some(raw_status.to_owned()), ..Default::default() },
        update: AttemptEvent::Reported(report),
        policy: DeliveryPolicy::default(),
        now,
    }
}

fn delivered(db: &Db, attempt: AttemptId) -> DeliveryChange {
    callback(db, attempt, "delivered", ProviderStatus::Delivered, None)
}

pub async fn apply_change(db: &Db, change: DeliveryChange) -> DeliveryState {
    let [applied] =
        <[_; 1]>::try_from(db.store.apply_delivery_changes(SENDER, &[change]).await.unwrap()).unwrap();
    applied.expect("the attempt should exist").progress.state
}

async fn accepted_outcome_is_recorded(db: Db) {
    let attempt = in_flight(&db).await;
    db.advance_s(1);
    assert_eq!(apply_change(&db, accepted(&db, attempt.attempt_id)).await, DeliveryState::Accepted);
    let (row, delivery) = db.store.attempt(attempt.attempt_id).await.unwrap().unwrap();
    assert_eq!((row.outcome, row.status.as_deref()), (Some(AttemptOutcome::Accepted), Some("queued")));
    assert_eq!((row.sid.unwrap().len(), row.ended_at), (34, Some(db.now())));
    assert_eq!((delivery.next_at, delivery.updated_at), (Some(db.in_s(300)), db.now()));
    assert_eq!(db.store.budget(SENDER).await.unwrap().segments, 1, "the segment stays charged");
    assert_eq!(db.store.notice_health(db.now()).await.unwrap().unsettled, 0);
}

async fn rate_limited_attempt_refunds_segments_once(db: Db) {
    plan_two_segment_notices(&db, &recipient(&db, Owner, 1), 2).await;
    let attempts = lease_due(&db).await;
    assert_eq!(db.store.budget(SENDER).await.unwrap().segments, 4);

    let limited = || {
        let outcome = SendOutcome::RateLimited { retry_after: Some(Duration::from_secs(5)) };
        [send_result(&db, attempts[0].attempt_id, outcome)]
    };
    let one = limited();
    let other = limited();
    let twice = tokio::join!(
        db.store.apply_delivery_changes(SENDER, &one),
        db.store.apply_delivery_changes(SENDER, &other)
    );
    twice.0.unwrap();
    twice.1.unwrap();
    assert_eq!(db.store.budget(SENDER).await.unwrap().segments, 2);
    let delivery = stored_delivery(&db, &attempts[0]).await;
    assert_eq!((delivery.state, delivery.next_at), (DeliveryState::Ready, Some(db.in_s(5))));
    assert_eq!(delivery.reason, Some(DeliveryReason::RateLimited));

    db.advance_s(5);
    let [again] = <[_; 1]>::try_from(lease_due(&db).await).unwrap();
    assert_eq!((again.delivery.id, again.delivery.attempts), (delivery.id, 2));
    let (row, delivery) = db.store.attempt(again.attempt_id).await.unwrap().unwrap();
    assert_eq!((row.number, delivery.attempts), (2, 2));
}

async fn ambiguous_attempt_is_not_refunded(db: Db) {
    let attempt = in_flight(&db).await;
    let change = send_result(&db, attempt.attempt_id, SendOutcome::Ambiguous);
    assert_eq!(apply_change(&db, change).await, DeliveryState::Ambiguous);
    assert_eq!(db.store.budget(SENDER).await.unwrap().segments, 1);
    assert_eq!(lease_due(&db).await, [], "an ambiguous attempt isn't blindly retried");
}

async fn start_attempt_for(db: &Db, owner: &Recipient) -> LeasedAttempt {
    assert!(db.store.add_recipient(owner, &db.audit_entry("recipient.add")).await.unwrap());
    plan_deliveries(db, vec![delivery(db, EventId::mint(&db.clock), owner, NEW_CHAT)]).await;
    let [attempt] = <[_; 1]>::try_from(lease_due(db).await).unwrap();
    attempt
}

async fn opt_out_rejection_disables_recipient(db: Db) {
    let attempt = start_attempt_for(&db, &recipient(&db, Owner, 1)).await;
    let change = rejected(&db, attempt.attempt_id, 21_610, Rejection::OptedOut);
    assert_eq!(apply_change(&db, change).await, DeliveryState::Failed);
    let delivery = stored_delivery(&db, &attempt).await;
    assert_eq!((delivery.reason, delivery.code), (Some(DeliveryReason::OptedOut), Some(21_610)));
    let recipients = db.store.recipients().await.unwrap();
    assert_eq!(recipients[0].disabled_reason, Some(DisabledReason::OptedOut));
    assert!(!recipients[0].texts_fail, "START is enough to resume texts");
    assert_eq!(db.store.budget(SENDER).await.unwrap().segments, 0);
}

async fn number_is_disabled_after_third_failure(db: Db) {
    let owner = recipient(&db, Owner, 1);
    let reason = async || db.store.recipients().await.unwrap()[0].disabled_reason;
    for expected in [None, None, Some(DisabledReason::BadNumber)] {
        db.advance_s(1);
        plan_notices(&db, &owner, NEW_CHAT, 1).await;
        let [attempt] = <[_; 1]>::try_from(lease_due(&db).await).unwrap();
        apply_change(&db, rejected(&db, attempt.attempt_id, 21_614, Rejection::Recipient)).await;
        assert_eq!(reason().await, expected);
    }
}

async fn repeated_failures_flag_recipient_until_next_delivery(db: Db) {
    let owner = recipient(&db, Owner, 1);
    let failed = ProviderStatus::Undelivered;
    let arrived = ProviderStatus::Delivered;
    for (status, texts_fail) in [(failed, false), (failed, false), (failed, true), (arrived, false)] {
        plan_notices(&db, &owner, NEW_CHAT, 1).await;
        let [attempt] = <[_; 1]>::try_from(lease_due(&db).await).unwrap();
        apply_change(&db, callback(&db, attempt.attempt_id, "any", status, None)).await;
        let known = db.store.recipients().await.unwrap().remove(0);
        assert_eq!((known.texts_fail, known.disabled_reason), (texts_fail, None));
    }
}

async fn carrier_failure_is_retried_despite_late_callbacks(db: Db) {
    let first = in_flight(&db).await.attempt_id;
    let failure = || callback(&db, first, "undelivered", ProviderStatus::Undelivered, TRANSIENT_RETRY);
    let late = || callback(&db, first, "sent", ProviderStatus::Sent, None);
    for change in [failure(), late(), failure(), late()] {
        assert_eq!(apply_change(&db, change).await, DeliveryState::Ready);
    }
    db.advance_s(60);
    assert_eq!(lease_due(&db).await.len(), 1);
    assert_eq!(apply_change(&db, late()).await, DeliveryState::Sending);
}

async fn rejection_of_old_number_does_not_disable_recipient(db: Db) {
    let owner = recipient(&db, Owner, 1);
    let attempt = start_attempt_for(&db, &owner).await;
    let corrected = Recipient { phone: PhoneNumber::from_e164_stored("+14155550099").unwrap(), ..owner };
    let edit = |person: &mut Recipient| {
        *person = corrected.clone();
        db.audit_entry("recipient.update")
    };
    db.store.edit_recipient(corrected.id, &edit, db.now()).await.unwrap();
    apply_change(&db, rejected(&db, attempt.attempt_id, 21_211, Rejection::Recipient)).await;
    assert_eq!(db.store.recipients().await.unwrap(), [corrected]);
}

async fn configuration_error_opens_circuit(db: Db) {
    let attempt = in_flight(&db).await;
    plan_notices(&db, &recipient(&db, Owner, 2), NEW_CHAT, 1).await;
    let change = rejected(&db, attempt.attempt_id, 20_003, Rejection::Configuration);
    assert_eq!(apply_change(&db, change).await, DeliveryState::Ready);
    let until = Some(db.in_s(60));
    assert_eq!(db.store.notice_health(db.now()).await.unwrap().circuit_until, until);
    let lease = LeaseOptions::default().lease(&db, &db.store).await;
    assert_eq!((lease.attempts.len(), lease.wait_until), (0, until));
    assert_eq!(db.count("sender_budgets WHERE circuit_code = 20003").await, 1, "the error code is kept");
    plan_notices(&db, &recipient(&db, Owner, 3), crate::fixtures::URGENT_CHAT, 1).await;
    assert_eq!(lease_due(&db).await.len(), 1, "urgent chats bypass the open circuit");

    db.advance_s(60);
    assert_eq!(db.store.notice_health(db.now()).await.unwrap().circuit_until, None);
    assert_eq!(lease_due(&db).await.len(), 2);
}

async fn delivered_text_releases_those_rejected_before_it(db: Db) {
    let send_to = async |number| {
        db.advance_s(1);
        plan_notices(&db, &recipient(&db, Owner, number), NEW_CHAT, 1).await;
        lease_due(&db).await.remove(0)
    };
    let sent_before = send_to(1).await;
    let queued = send_to(2).await;
    apply_change(&db, rejected(&db, queued.attempt_id, 21_606, Rejection::Sender)).await;

    apply_change(&db, delivered(&db, sent_before.attempt_id)).await;
    assert_eq!(lease_due(&db).await.len(), 0, "an older text doesn't show that the sender is fixed");

    let sent_after = send_to(3).await;
    apply_change(&db, delivered(&db, sent_after.attempt_id)).await;
    let retried: Vec<_> = lease_due(&db).await.iter().map(|attempt| attempt.delivery.id).collect();
    assert_eq!(retried, [queued.delivery.id]);
}

async fn a_status_only_rises(db: Db) {
    let attempt = in_flight(&db).await.attempt_id;
    // The callback arrives before the response.
    assert_eq!(apply_change(&db, delivered(&db, attempt)).await, DeliveryState::Delivered);
    let late = callback(&db, attempt, "sent", ProviderStatus::Sent, None);
    assert_eq!(apply_change(&db, late).await, DeliveryState::Delivered);
    assert_eq!(apply_change(&db, accepted(&db, attempt)).await, DeliveryState::Delivered);
    let (row, _) = db.store.attempt(attempt).await.unwrap().unwrap();
    assert_eq!(row.status.as_deref(), Some("delivered"));
    assert!(row.sid.is_some(), "the late response still supplies the SID");
}

async fn earlier_attempt_failure_does_not_end_retry(db: Db) {
    let first = in_flight(&db).await;
    let failure =
        callback(&db, first.attempt_id, "undelivered", ProviderStatus::Undelivered, TRANSIENT_RETRY);
    assert_eq!(apply_change(&db, failure).await, DeliveryState::Ready);
    db.advance_s(60);
    let [second] = <[_; 1]>::try_from(lease_due(&db).await).unwrap();
    assert_eq!(second.delivery.id, first.delivery.id);

    let stale_failure = callback(&db, first.attempt_id, "failed", ProviderStatus::Failed, None);
    assert_eq!(apply_change(&db, stale_failure).await, DeliveryState::Sending);
    let delivery = stored_delivery(&db, &second).await;
    assert_eq!((delivery.attempts, delivery.resend), (2, Some(Resend::AfterCarrierFailure)));
    assert_eq!(apply_change(&db, delivered(&db, first.attempt_id)).await, DeliveryState::Delivered);
}

async fn successful_retry_clears_failure_reason(db: Db) {
    let first = in_flight(&db).await;
    let now = db.now();
    let report = StatusReport {
        code: Some(30_003),
        retry_after: TRANSIENT_RETRY,
        ..ProviderStatus::Undelivered.into()
    };
    let failure = DeliveryChange {
        attempt_id: first.attempt_id,
        end: AttemptEnd { code: report.code, ..Default::default() },
        update: AttemptEvent::Reported(report),
        policy: DeliveryPolicy::default(),
        now,
    };
    assert_eq!(apply_change(&db, failure).await, DeliveryState::Ready);
    let failed = stored_delivery(&db, &first).await;
    assert_eq!((failed.reason, failed.code), (Some(DeliveryReason::CarrierBusy), Some(30_003)));
    db.advance_s(60);
    let [second] = <[_; 1]>::try_from(lease_due(&db).await).unwrap();
    assert_eq!((second.delivery.reason, second.delivery.code), (None, None));
    assert_eq!(apply_change(&db, delivered(&db, second.attempt_id)).await, DeliveryState::Delivered);
    let arrived = stored_delivery(&db, &second).await;
    assert_eq!((arrived.reason, arrived.code), (None, None));
    let (attempt, _) = db.store.attempt(first.attempt_id).await.unwrap().unwrap();
    assert_eq!(attempt.code, Some(30_003), "the attempt keeps its error code");
}

async fn unknown_attempt_is_ignored(db: Db) {
    let known = in_flight(&db).await;
    let again = accepted(&db, known.attempt_id);
    let changes = [accepted(&db, AttemptId::mint(&db.clock)), accepted(&db, known.attempt_id), again];
    let results = db.store.apply_delivery_changes(SENDER, &changes).await.unwrap();
    assert!(results[0].is_none());
    let first = results[1].unwrap();
    let again = results[2].unwrap();
    assert_eq!(first.progress.state, DeliveryState::Accepted);
    assert_eq!(first.event_id, known.delivery.event_id);
    assert_eq!((first.transitioned, again.transitioned), (true, false), "only state changes are reported");
    assert!(db.store.attempt(AttemptId::mint(&db.clock)).await.unwrap().is_none());
    assert_eq!(db.store.apply_delivery_changes(SENDER, &[]).await.unwrap(), []);
}

async fn concurrent_response_and_callback_are_both_recorded(db: Db) {
    plan_notices(&db, &recipient(&db, Owner, 1), NEW_CHAT, 40).await;
    let attempts = lease_due(&db).await;
    let other = db.open_second_store();
    let both = async |attempt: &LeasedAttempt| {
        let response = [accepted(&db, attempt.attempt_id)];
        let callback = [delivered(&db, attempt.attempt_id)];
        let (one, two) = tokio::join!(
            db.store.apply_delivery_changes(SENDER, &response),
            other.apply_delivery_changes(SENDER, &callback)
        );
        one.unwrap();
        two.unwrap();
    };
    join_all(attempts.iter().map(both)).await;
    for attempt in &attempts {
        let (row, delivery) = db.store.attempt(attempt.attempt_id).await.unwrap().unwrap();
        assert_eq!((delivery.state, row.status.as_deref()), (DeliveryState::Delivered, Some("delivered")));
        assert!(row.sid.is_some() && row.outcome.is_some() && row.ended_at.is_some(), "{row:?}");
    }
}

async fn changes_in_batch_apply_in_order(db: Db) {
    let attempt = in_flight(&db).await.attempt_id;
    let changes = [accepted(&db, attempt), delivered(&db, attempt)];
    let results = db.store.apply_delivery_changes(SENDER, &changes).await.unwrap();
    let states: Vec<_> = results.into_iter().map(|applied| applied.unwrap().progress.state).collect();
    assert_eq!(states, [DeliveryState::Accepted, DeliveryState::Delivered]);
    let (row, _) = db.store.attempt(attempt).await.unwrap().unwrap();
    assert_eq!((row.outcome, row.status.as_deref()), (Some(AttemptOutcome::Accepted), Some("delivered")));
    assert!(row.sid.is_some());
}

async fn add_eight_recipients(db: &Db) -> Vec<Recipient> {
    let recipients: Vec<_> = (0..8).map(|number| recipient(db, Owner, number)).collect();
    for person in &recipients {
        assert!(db.store.add_recipient(person, &db.audit_entry("recipient.add")).await.unwrap());
    }
    recipients
}

/// Batches touch the same deliveries, recipients and budget in opposite orders, concurrently with leases.
async fn concurrent_leases_and_changes_do_not_deadlock(db: Db) {
    let recipients = add_eight_recipients(&db).await;
    for _ in 0..8 {
        let event_id = EventId::mint(&db.clock);
        plan_deliveries(
            &db,
            recipients.iter().map(|person| delivery(&db, event_id, person, NEW_CHAT)).collect(),
        )
        .await;
    }
    let attempts = lease_due(&db).await;
    assert_eq!(attempts.len(), 64);
    let other = db.open_second_store();
    let work = async |number: usize| {
        let store = if number.is_multiple_of(2) { &db.store } else { &other };
        plan_notices(&db, &recipients[number % 8], NEW_CHAT, 1).await;
        let mut changes: Vec<_> = attempts
            .iter()
            .map(|attempt| rejected(&db, attempt.attempt_id, 21_610, Rejection::OptedOut))
            .collect();
        changes.rotate_left(number * 4);
        if number.is_multiple_of(3) {
            changes.reverse();
        }
        for batch in changes.chunks(20) {
            store.apply_delivery_changes(SENDER, batch).await.unwrap();
            let mine = LeaseOptions { limit: 2, ..LeaseOptions::default() }.lease(&db, store).await.attempts;
            let not_sent: Vec<_> = mine
                .iter()
                .map(|attempt| send_result(&db, attempt.attempt_id, SendOutcome::NotSent))
                .collect();
            store.apply_delivery_changes(SENDER, &not_sent).await.unwrap();
        }
    };
    let all = join_all((0..16).map(work));
    tokio::time::timeout(Duration::from_secs(60), all).await.expect("should not deadlock");
    assert_eq!(db.count("deliveries WHERE state = 'failed'").await, 64);
    assert_eq!(db.store.budget(SENDER).await.unwrap().segments, 0, "all segments are refunded");
}

/// The batches have different deliveries but the same recipients.
async fn batches_disabling_same_recipients_do_not_deadlock(db: Db) {
    let recipients = add_eight_recipients(&db).await;
    for _ in 0..4 {
        let mut batches = Vec::new();
        for number in 0..8 {
            let event_id = EventId::mint(&db.clock);
            plan_deliveries(
                &db,
                recipients.iter().map(|person| delivery(&db, event_id, person, NEW_CHAT)).collect(),
            )
            .await;
            let mut attempts = lease_due(&db).await;
            attempts.sort_by_key(|attempt| attempt.delivery.recipient_id);
            if number % 2 == 0 {
                attempts.reverse();
            }
            let opted_out = Rejection::OptedOut;
            let changes = attempts.iter().map(|attempt| rejected(&db, attempt.attempt_id, 21_610, opted_out));
            batches.push(changes.collect::<Vec<_>>());
        }
        join_all((0..8).map(|_| db.store.ping())).await;
        let all = join_all(batches.iter().map(|batch| db.store.apply_delivery_changes(SENDER, batch)));
        let results = tokio::time::timeout(Duration::from_secs(60), all).await.expect("should not deadlock");
        results.into_iter().for_each(|result| drop(result.unwrap()));
    }
}
