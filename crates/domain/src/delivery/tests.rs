use std::time::Duration;

use proptest::prelude::*;

use super::reconcile::URGENT_WINDOW;
use super::*;

const NOW: Timestamp = Timestamp::from_micros(1_780_000_000_000_000);

fn progress(state: DeliveryState) -> Progress {
    Progress { state, attempts: 1, resend: None, due_at: NOW, is_urgent: false }
}

fn sent(state: DeliveryState, outcome: &SendOutcome) -> Option<Transition> {
    after_send(&progress(state), true, outcome, &DeliveryPolicy::default(), Jitter(0), NOW)
}

#[test]
fn an_unclear_answer_is_never_ready_to_be_sent_again() {
    let transition = sent(DeliveryState::Sending, &SendOutcome::Ambiguous).unwrap();
    assert_eq!(transition.state, DeliveryState::Ambiguous);
    assert!(!transition.refund, "the message may have been billed");
}

#[test]
fn what_certainly_was_not_sent_is_tried_again_and_refunded() {
    for outcome in [SendOutcome::NotSent, SendOutcome::RateLimited { retry_after: None }] {
        let transition = sent(DeliveryState::Sending, &outcome).unwrap();
        assert_eq!(transition.state, DeliveryState::Ready);
        assert!(transition.refund);
        assert!(transition.next_at.unwrap() > NOW);
    }
}

#[test]
fn retry_after_is_obeyed() {
    let outcome = SendOutcome::RateLimited { retry_after: Some(Duration::from_secs(7)) };
    assert_eq!(
        sent(DeliveryState::Sending, &outcome).unwrap().next_at,
        Some(NOW.plus(Duration::from_secs(7)))
    );
}

#[test]
fn each_refusal_has_its_own_remedy() {
    let refused = |rejection| {
        sent(DeliveryState::Sending, &SendOutcome::Rejected { code: Some(1), rejection }).unwrap()
    };
    assert_eq!(refused(Rejection::OptedOut).effect, Effect::DisableRecipient(DisabledReason::OptedOut));
    assert_eq!(refused(Rejection::Recipient).state, DeliveryState::Failed);
    assert_eq!(refused(Rejection::Request).effect, Effect::None);
    for of_one_number in [Rejection::NotAllowed, Rejection::Sender] {
        assert_eq!(refused(of_one_number).effect, Effect::None, "other recipients are unaffected");
    }
    assert_eq!(refused(Rejection::Sender).state, DeliveryState::Ready, "the sender may be misconfigured");
    assert_eq!(refused(Rejection::Configuration).state, DeliveryState::Ready);
    assert!(matches!(refused(Rejection::Configuration).effect, Effect::OpenCircuit(_)));
    let Effect::OpenCircuit(until) = refused(Rejection::DailyLimit).effect else {
        panic!("expected an open circuit")
    };
    assert_eq!(until.since(NOW), Duration::from_secs(3_600), "the limit is a rolling 24 hours");
}

#[test]
fn whom_the_sender_cannot_text_is_tried_less_and_less_often() {
    let outcome = SendOutcome::Rejected { code: Some(21_606), rejection: Rejection::Sender };
    let after = |attempts| {
        let progress = Progress { attempts, ..progress(DeliveryState::Sending) };
        after_send(&progress, true, &outcome, &DeliveryPolicy::default(), Jitter(0), NOW).unwrap()
    };
    let pause = |attempts| after(attempts).next_at.unwrap().since(NOW).as_secs() / 60;
    assert!(
        pause(1) < pause(2) && pause(2) < pause(4) && pause(9) < 60,
        "delay grows but stays under an hour"
    );
    assert_eq!(
        [1, 2, 3, 9].map(|attempts| after(attempts).effect == Effect::TextsFail),
        [false, false, true, true]
    );
}

#[test]
fn an_early_callback_outranks_the_answer_that_follows() {
    for state in [DeliveryState::Sent, DeliveryState::Delivered] {
        let accepted = SendOutcome::Accepted { sid: "SM1".into(), report: ProviderStatus::Accepted.into() };
        assert_eq!(sent(state, &accepted), None);
        assert_eq!(sent(state, &SendOutcome::Ambiguous), None);
    }
}

#[test]
fn silence_of_the_list_never_ends_the_window() {
    let policy = DeliveryPolicy::default();
    let ambiguous = progress(DeliveryState::Ambiguous);
    let late = NOW.plus(Duration::from_secs(3_600));
    let transition = after_lookup(&ambiguous, Lookup::NoAnswer, NOW, &policy, late).unwrap();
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
fn an_urgent_text_that_is_not_found_is_sent_again_soon() {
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
        state_after(urgent, Lookup::NoAnswer, 40),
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
fn a_text_that_may_have_arrived_does_not_count_as_not_sent() {
    let waiting = progress(DeliveryState::Ready);
    assert_eq!(no_longer_due(&waiting, DeliveryReason::Answered).state, DeliveryState::Suppressed);
    let repeated = Progress { resend: Some(Resend::PossibleDuplicate), ..waiting };
    let ended = no_longer_due(&repeated, DeliveryReason::Answered);
    assert_eq!((ended.state, ended.reason), (DeliveryState::Unknown, Some(DeliveryReason::Answered)));
    let unknown = Progress { state: ended.state, ..repeated };
    let arrived =
        after_status(&unknown, true, &ProviderStatus::Delivered.into(), &DeliveryPolicy::default(), NOW);
    assert_eq!(arrived.map(|transition| transition.state), Some(DeliveryState::Delivered));
}

#[test]
fn a_passing_carrier_failure_is_repeated_once() {
    let failure = StatusReport {
        repeat_after: Some(Duration::ZERO),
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
fn the_repeat_waits_for_as_long_as_the_code_says() {
    let blocked = Duration::from_secs(24 * 3_600);
    let failure = StatusReport { repeat_after: Some(blocked), ..ProviderStatus::Undelivered.into() };
    let policy = DeliveryPolicy::default();
    let again = after_status(&progress(DeliveryState::Sent), true, &failure, &policy, NOW).unwrap();
    let then = NOW.plus(blocked);
    assert_eq!((again.next_at, again.due_at), (Some(then), Some(then)));
    assert_eq!(again.effect, Effect::TextsFail, "teammates are warned of a long delay");
    let due = Progress { due_at: then, ..progress(DeliveryState::Ready) };
    assert_eq!(if_too_old(&due, &policy, then), None);
}

#[test]
fn bad_news_of_an_earlier_attempt_says_nothing_of_the_delivery() {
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
fn what_is_found_at_the_provider_is_believed_like_a_callback() {
    let policy = DeliveryPolicy::default();
    let ambiguous = progress(DeliveryState::Ambiguous);
    let found = |report| after_lookup(&ambiguous, Lookup::Found(report), NOW, &policy, NOW).unwrap();
    assert_eq!(found(ProviderStatus::Delivered.into()), Transition::to(DeliveryState::Delivered));
    let stopped = StatusReport { rejection: Some(Rejection::OptedOut), ..ProviderStatus::Undelivered.into() };
    assert_eq!(found(stopped).reason, Some(DeliveryReason::OptedOut));
    assert_eq!(found(stopped).effect, Effect::DisableRecipient(DisabledReason::OptedOut));
}

#[test]
fn whoever_did_not_get_their_text_is_told_why() {
    let policy = DeliveryPolicy::default();
    let silent = DeliveryPolicy { expire_after: Duration::ZERO, ..policy };
    let ambiguous = progress(DeliveryState::Ambiguous);
    let rejected = SendOutcome::Rejected { code: None, rejection: Rejection::Request };
    let ended = [
        if_too_old(&ambiguous, &silent, NOW),
        Some(withdraw(DeliveryReason::DailyCap)),
        after_lookup(&ambiguous, Lookup::NoAnswer, NOW, &silent, NOW),
        after_status(&ambiguous, true, &StatusReport::from(ProviderStatus::Undelivered), &policy, NOW),
        after_status(&ambiguous, true, &StatusReport::from(ProviderStatus::Failed), &policy, NOW),
        sent(DeliveryState::Sending, &rejected),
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
    fn every_order_of_the_same_callbacks_ends_alike_when_one_is_final(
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
    fn a_status_only_rises(statuses in prop::collection::vec(any_status(), 0..20)) {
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
