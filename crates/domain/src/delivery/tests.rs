use std::assert_matches;
use std::time::Duration;

use proptest::prelude::*;

use super::reconcile::URGENT_WINDOW;
use super::*;

const NOW: Timestamp = Timestamp::from_micros(1_780_000_000_000_000);

fn progress(state: DeliveryState) -> Progress {
    Progress { state, attempts: 1, resend: None, due_at: NOW, is_urgent: false }
}

fn apply_outcome(state: DeliveryState, outcome: &SendOutcome) -> Option<Transition> {
    after_send(&progress(state), true, outcome, &DeliveryPolicy::default(), Jitter(0), NOW)
}

#[test]
fn ambiguous_outcome_is_not_retried_or_refunded() {
    let transition = apply_outcome(DeliveryState::Sending, &SendOutcome::Ambiguous).unwrap();
    assert_eq!(transition.state, DeliveryState::Ambiguous);
    assert!(!transition.refund, "the message may have been billed");
}

#[test]
fn unsent_attempt_is_retried_and_refunded() {
    for outcome in [SendOutcome::NotSent, SendOutcome::RateLimited { retry_after: None }] {
        let transition = apply_outcome(DeliveryState::Sending, &outcome).unwrap();
        assert_eq!(transition.state, DeliveryState::Ready);
        assert!(transition.refund);
        assert!(transition.next_at.unwrap() > NOW);
    }
}

#[test]
fn retry_after_is_honored() {
    let outcome = SendOutcome::RateLimited { retry_after: Some(Duration::from_secs(7)) };
    assert_eq!(
        apply_outcome(DeliveryState::Sending, &outcome).unwrap().next_at,
        Some(NOW.plus(Duration::from_secs(7)))
    );
}

#[test]
fn rejections_map_to_expected_transitions() {
    let reject = |rejection| {
        apply_outcome(DeliveryState::Sending, &SendOutcome::Rejected { code: Some(1), rejection }).unwrap()
    };
    assert_eq!(reject(Rejection::OptedOut).effect, Effect::DisableRecipient(DisabledReason::OptedOut));
    assert_eq!(reject(Rejection::Recipient).state, DeliveryState::Failed);
    assert_eq!(reject(Rejection::Request).effect, Effect::None);
    for per_number in [Rejection::NotAllowed, Rejection::Sender] {
        assert_eq!(reject(per_number).effect, Effect::None, "other recipients are unaffected");
    }
    assert_eq!(reject(Rejection::Sender).state, DeliveryState::Ready, "the sender may be misconfigured");
    assert_eq!(reject(Rejection::Configuration).state, DeliveryState::Ready);
    assert_matches!(reject(Rejection::Configuration).effect, Effect::OpenCircuit(_));
    let Effect::OpenCircuit(until) = reject(Rejection::DailyLimit).effect else {
        panic!("expected an open circuit")
    };
    assert_eq!(until.since(NOW), Duration::from_secs(3_600), "the limit is a rolling 24 hours");
}

#[test]
fn sender_rejection_backs_off() {
    let outcome = SendOutcome::Rejected { code: Some(21_606), rejection: Rejection::Sender };
    let after = |attempts| {
        let progress = Progress { attempts, ..progress(DeliveryState::Sending) };
        after_send(&progress, true, &outcome, &DeliveryPolicy::default(), Jitter(0), NOW).unwrap()
    };
    let delay = |attempts| after(attempts).next_at.unwrap().since(NOW).as_secs() / 60;
    assert!(
        delay(1) < delay(2) && delay(2) < delay(4) && delay(9) < 60,
        "delay grows but stays under an hour"
    );
    assert_eq!(
        [1, 2, 3, 9].map(|attempts| after(attempts).effect == Effect::TextsFailing),
        [false, false, true, true]
    );
}

#[test]
fn early_callback_outranks_send_response() {
    for state in [DeliveryState::Sent, DeliveryState::Delivered] {
        let accepted = SendOutcome::Accepted { sid: "SM1".into(), report: ProviderStatus::Accepted.into() };
        assert_eq!(apply_outcome(state, &accepted), None);
        assert_eq!(apply_outcome(state, &SendOutcome::Ambiguous), None);
    }
}

#[test]
fn failed_lookup_does_not_end_reconcile_window() {
    let policy = DeliveryPolicy::default();
    let ambiguous = progress(DeliveryState::Ambiguous);
    let late = NOW.plus(Duration::from_secs(3_600));
    let transition = after_lookup(&ambiguous, Lookup::Failed, NOW, &policy, late).unwrap();
    assert_eq!(transition.state, DeliveryState::Ambiguous);
    let transition = after_lookup(&ambiguous, Lookup::Missing, NOW, &policy, late).unwrap();
    assert_eq!(
        (transition.state, transition.resend),
        (DeliveryState::Ready, Some(Resend::PossibleDuplicate))
    );
    let twice = Progress { resend: Some(Resend::PossibleDuplicate), ..ambiguous };
    let transition = after_lookup(&twice, Lookup::Missing, NOW, &policy, late).unwrap();
    assert_eq!(transition.state, DeliveryState::Unknown);
}

#[test]
fn missing_urgent_text_is_resent_sooner() {
    let policy = DeliveryPolicy::default();
    let state_after = |progress: Progress, lookup, seconds| {
        let now = NOW.plus(Duration::from_secs(seconds));
        after_lookup(&progress, lookup, NOW, &policy, now).unwrap().state
    };
    let ambiguous = progress(DeliveryState::Ambiguous);
    let urgent = Progress { is_urgent: true, ..ambiguous };
    assert_eq!(state_after(urgent, Lookup::Missing, 39), DeliveryState::Ambiguous);
    assert_eq!(state_after(urgent, Lookup::Missing, 40), DeliveryState::Ready);
    assert_eq!(
        state_after(urgent, Lookup::Failed, 40),
        DeliveryState::Ambiguous,
        "a failed lookup proves nothing"
    );
    assert_eq!(
        state_after(ambiguous, Lookup::Missing, 40),
        DeliveryState::Ambiguous,
        "non-urgent texts use the full window"
    );
    let twice = Progress { resend: Some(Resend::PossibleDuplicate), ..urgent };
    assert_eq!(
        state_after(twice, Lookup::Missing, 40),
        DeliveryState::Ambiguous,
        "with no resend left, the full window applies"
    );

    let after_crash = after_lookup(&urgent, Lookup::Missing, NOW, &policy, NOW.plus(policy.lease)).unwrap();
    assert_eq!(after_crash.next_at, Some(NOW.plus(URGENT_WINDOW)), "looked up when the window ends");
}

#[test]
fn possibly_delivered_text_is_unknown_not_suppressed() {
    let waiting = progress(DeliveryState::Ready);
    assert_eq!(cancel_obsolete(&waiting, DeliveryReason::Answered).state, DeliveryState::Suppressed);
    let repeated = Progress { resend: Some(Resend::PossibleDuplicate), ..waiting };
    let ended = cancel_obsolete(&repeated, DeliveryReason::Answered);
    assert_eq!((ended.state, ended.reason), (DeliveryState::Unknown, Some(DeliveryReason::Answered)));
    let unknown = Progress { state: ended.state, ..repeated };
    let arrived =
        after_status(&unknown, true, &ProviderStatus::Delivered.into(), &DeliveryPolicy::default(), NOW);
    assert_eq!(arrived.map(|transition| transition.state), Some(DeliveryState::Delivered));
}

#[test]
fn transient_carrier_failure_is_retried_once() {
    let failure = StatusReport {
        retry_after: Some(Duration::ZERO),
        code: Some(30_008),
        ..ProviderStatus::Undelivered.into()
    };
    let policy = DeliveryPolicy::default();
    let first = after_status(&progress(DeliveryState::Sent), true, &failure, &policy, NOW).unwrap();
    assert_eq!((first.state, first.resend), (DeliveryState::Ready, Some(Resend::AfterCarrierFailure)));
    let again = Progress { resend: first.resend, ..progress(DeliveryState::Sent) };
    let second = after_status(&again, true, &failure, &policy, NOW).unwrap();
    assert_eq!(second.state, DeliveryState::Undelivered);
}

#[test]
fn retry_delay_follows_error_code() {
    let blocked = Duration::from_secs(24 * 3_600);
    let failure = StatusReport { retry_after: Some(blocked), ..ProviderStatus::Undelivered.into() };
    let policy = DeliveryPolicy::default();
    let again = after_status(&progress(DeliveryState::Sent), true, &failure, &policy, NOW).unwrap();
    let then = NOW.plus(blocked);
    assert_eq!((again.next_at, again.due_at), (Some(then), Some(then)));
    assert_eq!(again.effect, Effect::TextsFailing, "teammates are warned of a long delay");
    let due = Progress { due_at: then, ..progress(DeliveryState::Ready) };
    assert_eq!(fail_if_expired(&due, &policy, then), None);
}

#[test]
fn failure_of_earlier_attempt_is_ignored() {
    let policy = DeliveryPolicy::default();
    let sending = progress(DeliveryState::Sending);
    assert_eq!(
        after_status(&sending, false, &StatusReport::from(ProviderStatus::Failed), &policy, NOW),
        None
    );
    assert!(
        after_status(&sending, false, &StatusReport::from(ProviderStatus::Delivered), &policy, NOW).is_some()
    );
    let repeated = Progress { resend: Some(Resend::PossibleDuplicate), ..progress(DeliveryState::Ready) };
    assert_eq!(
        after_status(&repeated, true, &StatusReport::from(ProviderStatus::Failed), &policy, NOW),
        None,
        "a resend is already scheduled"
    );
}

#[test]
fn lookup_result_is_applied_like_callback() {
    let policy = DeliveryPolicy::default();
    let ambiguous = progress(DeliveryState::Ambiguous);
    let found = |report| after_lookup(&ambiguous, Lookup::Found(report), NOW, &policy, NOW).unwrap();
    assert_eq!(found(ProviderStatus::Delivered.into()), Transition::to(DeliveryState::Delivered));
    let stopped = StatusReport { rejection: Some(Rejection::OptedOut), ..ProviderStatus::Undelivered.into() };
    assert_eq!(found(stopped).reason, Some(DeliveryReason::OptedOut));
    assert_eq!(found(stopped).effect, Effect::DisableRecipient(DisabledReason::OptedOut));
}

#[test]
fn terminal_failures_always_have_reason() {
    let policy = DeliveryPolicy::default();
    let silent = DeliveryPolicy { expire_after: Duration::ZERO, ..policy };
    let ambiguous = progress(DeliveryState::Ambiguous);
    let rejected = SendOutcome::Rejected { code: None, rejection: Rejection::Request };
    let ended = [
        fail_if_expired(&ambiguous, &silent, NOW),
        Some(suppress(DeliveryReason::DailyCap)),
        after_lookup(&ambiguous, Lookup::Failed, NOW, &silent, NOW),
        after_status(&ambiguous, true, &StatusReport::from(ProviderStatus::Undelivered), &policy, NOW),
        after_status(&ambiguous, true, &StatusReport::from(ProviderStatus::Failed), &policy, NOW),
        apply_outcome(DeliveryState::Sending, &rejected),
    ];
    for transition in ended {
        let transition = transition.unwrap();
        assert!(!transition.state.is_unsettled() && transition.reason.is_some(), "{transition:?}");
    }
}

fn any_status() -> impl Strategy<Value = ProviderStatus> {
    prop::sample::select(vec![
        ProviderStatus::Accepted,
        ProviderStatus::Sent,
        ProviderStatus::Delivered,
        ProviderStatus::Undelivered,
        ProviderStatus::Failed,
    ])
}

proptest! {
    #[test]
    fn callback_order_does_not_affect_final_state(
        statuses in Just([ProviderStatus::Accepted, ProviderStatus::Sent, ProviderStatus::Delivered]).prop_shuffle(),
    ) {
        let policy = DeliveryPolicy::default();
        let mut now = progress(DeliveryState::Sending);
        for status in statuses {
            if let Some(transition) = after_status(&now, true, &StatusReport::from(status), &policy, NOW) {
                now.state = transition.state;
            }
        }
        prop_assert_eq!(now.state, DeliveryState::Delivered);
    }

    #[test]
    fn status_never_regresses(statuses in prop::collection::vec(any_status(), 0..20)) {
        let policy = DeliveryPolicy::default();
        let mut now = progress(DeliveryState::Sending);
        for status in statuses {
            if let Some(transition) = after_status(&now, true, &StatusReport::from(status), &policy, NOW) {
                prop_assert!(transition.state.rank() > now.state.rank());
                now.state = transition.state;
            }
        }
    }
}
