use std::time::Duration;

use uuid::Uuid;

use super::MessageKind::{Acknowledgment, NewHazard, Request, Silent, Urgent};
use super::*;
use crate::ids::{RecipientId, UserId};

const START: Timestamp = Timestamp::from_micros(1_800_000_000_000_000);
const WROTE: Option<Timestamp> = Some(START);

fn phone(number: u128) -> Claimant {
    let id = RecipientId::from_uuid(Uuid::from_u128(number));
    let person = Teammate { id: id.into(), acting_as: Assignee::Recipient(id) };
    Claimant {
        person,
        is_assignee: false,
        is_assignee_disabled: false,
        is_assignees_job: false,
        is_escalating: false,
    }
}

fn message(kind: MessageKind) -> Event {
    Event::Message(NewMessage { kind, channel: MessageChannel::Widget, is_announcement_pending: false })
}

fn reply() -> Event {
    Event::Reply { by: Some(phone(1)) }
}

fn not_urgent(seen: i64) -> Event {
    Event::NotUrgent { seen, last_urgent_seq: 2, announced_seq: 2 }
}

fn step(from: &Change, event: Event) -> Result<Change, Refusal> {
    apply(from.chat, from.handling, event, from.now.plus(Duration::from_mins(1)))
}

/// Applies the events to a new chat, a minute apart.
fn after(events: &[Event]) -> Change {
    let new = Change::new(Chat::started(START), Handling::default(), START);
    events.iter().fold(new, |change, event| step(&change, *event).unwrap())
}

fn needs_reply_after(events: &[Event]) -> bool {
    after(events).chat.needs_reply_since().is_some()
}

fn wait_enders() -> [Event; 7] {
    [
        reply(),
        Event::Reply { by: None },
        Event::Spoke { by: phone(2), seen: 1 },
        Event::CallAnswered { by: phone(2).person.id },
        Event::NoReplyNeeded { seen: 1 },
        Event::Close { seen: None },
        Event::Block,
    ]
}

fn other_events() -> Vec<Event> {
    let mut events = vec![
        Event::Claim(phone(1)),
        Event::TakeOver(phone(2)),
        Event::Assign { to: phone(2).person, customer_wrote_at: WROTE },
        Event::Release { customer_wrote_at: WROTE },
        Event::Transfer { customer_wrote_at: WROTE },
        Event::ReplyFailed { seq: 1 },
        Event::Reopen,
        Event::Unblock,
        Event::ClaimAbandoned,
        Event::MarkUrgent { customer_wrote_at: WROTE },
        not_urgent(2),
        Event::Checked(WaitCheck::default()),
    ];
    events.extend([Silent, Acknowledgment, Request, Urgent, NewHazard].map(message));
    events
}

/// Calls `check` with the state before, the event, and the result, for every sequence of up to four events.
fn for_each_transition(check: impl Fn(&Change, Event, &Change)) {
    let events = [wait_enders().to_vec(), other_events()].concat();
    let mut pending = vec![(after(&[]), 1)];
    while let Some((before, depth)) = pending.pop() {
        for event in &events {
            let Ok(change) = step(&before, *event) else { continue };
            check(&before, *event, &change);
            if depth < 4 {
                pending.push((change, depth + 1));
            }
        }
    }
}

#[test]
fn only_a_response_or_closing_ends_a_wait() {
    for event in wait_enders() {
        assert!(!needs_reply_after(&[event]), "{event:?}");
        assert_eq!(after(&[event]).timers.repeat, Timer::Clear, "{event:?}");
    }
    for event in other_events() {
        assert_eq!(after(&[event]).chat.open_wait(), Some(START), "{event:?}");
    }
}

#[test]
fn unseen_request_keeps_waiting() {
    for event in [Event::NoReplyNeeded { seen: 1 }, Event::Close { seen: Some(1) }] {
        assert_eq!(step(&after(&[message(Request)]), event), Err(Refusal::UnseenMessages));
    }
    assert!(needs_reply_after(&[message(Request), Event::Spoke { by: phone(1), seen: 1 }]));
    assert!(needs_reply_after(&[
        message(Request),
        reply(),
        Event::ReplyMissed { seen: 1, request_at: WROTE }
    ]));
}

#[test]
fn releasing_an_answered_chat_restarts_only_an_emergency() {
    let release = Event::Release { customer_wrote_at: WROTE };
    assert!(!needs_reply_after(&[reply(), release]));
    assert!(needs_reply_after(&[message(Urgent), reply(), release]));
}

#[test]
fn reply_is_the_claim_unless_someone_claims_on_purpose() {
    let user = Assignee::User(UserId::from_uuid(Uuid::from_u128(3)));
    let in_panel = Claimant { person: Teammate { id: user.into(), acting_as: user }, ..phone(3) };
    let assignee = Claimant { is_assignee: true, ..phone(1) };
    let taking_over = Claimant { is_escalating: true, ..phone(2) };
    let reply_by = |by| Event::Reply { by: Some(by) };

    for (events, is_claimed_by_reply) in [
        (vec![reply()], true),
        (vec![reply(), reply_by(assignee)], true),
        (vec![reply_by(in_panel), Event::Claim(in_panel)], true),
        (vec![Event::Claim(phone(1)), reply_by(taking_over)], true),
        (vec![Event::Claim(phone(1)), reply_by(assignee)], false),
        (vec![Event::Claim(phone(1)), reply_by(phone(2)), reply_by(assignee)], false),
        (vec![reply(), Event::Claim(assignee)], false),
    ] {
        assert_eq!(after(&events).handling.claiming_reply_seq.is_some(), is_claimed_by_reply, "{events:?}");
    }
}

#[test]
fn removing_a_mistaken_claim_does_not_postpone_the_escalation_of_a_later_message() {
    let removal = Event::ReplyRemoved { waiting_since: START, assignee: None, was_claim: true };
    let asked = after(&[message(Urgent), reply(), message(Request)]);

    let removed = step(&asked, removal).unwrap();
    assert!(!removed.owner().is_claimed());
    assert_eq!(removed.handling.restarted_at, Some(asked.now));
}

#[test]
fn done_lasts_until_someone_responds_to_the_customer() {
    let assignee = Claimant { is_assignee: true, ..phone(1) };
    let done = [message(Urgent), reply(), Event::Done { by: assignee }];
    let is_done_after = |events: &[Event]| after(&[&done, events].concat()).handling.is_done;
    let reply = Event::Reply { by: Some(assignee) };

    assert!(is_done_after(&[reply, message(Request)]));
    assert!(!is_done_after(&[message(Request), reply]));
    assert!(!is_done_after(&[message(Request), Event::Claim(assignee)]));
}

#[test]
fn claim_is_refused_only_while_a_teammate_handles_the_chat() {
    let claimed = after(&[Event::Claim(phone(1))]);
    assert_eq!(step(&claimed, Event::Claim(phone(2))), Err(Refusal::ClaimedBy(phone(1).person.acting_as)));
    assert!(step(&claimed, Event::Claim(Claimant { is_escalating: true, ..phone(2) })).is_ok());
    let next_day = Change { now: START.plus(Duration::from_hours(24)), ..claimed };
    assert!(step(&next_day, Event::Claim(phone(2))).is_ok());
}

#[test]
fn failed_reply_leaves_an_emergency_claimed_but_unconfirmed() {
    let failed = after(&[message(Urgent), reply(), Event::ReplyFailed { seq: 2 }]);
    assert_eq!(failed.owner(), Owner::Claimed(phone(1).person.id));
    assert!(!failed.handling.is_confirmed);
}

#[test]
fn not_urgent_covers_only_the_messages_seen() {
    assert_eq!(step(&after(&[message(Urgent)]), not_urgent(1)), Err(Refusal::UnseenMessages));
    assert_eq!(after(&[message(Urgent), message(Request), not_urgent(2)]).chat.urgent_since, None);
    assert!(after(&[message(Urgent), not_urgent(2), message(Urgent)]).effects.raises_urgent_notice);
}

#[test]
fn expired_urgency_stays_expired() {
    let next_day = Change { now: START.plus(Duration::from_hours(24)), ..after(&[message(Urgent), reply()]) };
    for event in
        [message(Request), Event::Transfer { customer_wrote_at: WROTE }, Event::ReplyFailed { seq: 2 }]
    {
        assert_eq!(step(&next_day, event).unwrap().chat.urgent_since, None, "{event:?}");
    }
}

#[test]
fn closed_chat_has_a_closing_time_and_blocked_chat_never_repeats() {
    for_each_transition(|_, event, Change { chat, timers, effects, .. }| {
        assert_eq!(chat.status == Closed, chat.closed_at.is_some(), "{event:?}");
        if chat.is_blocked {
            assert_eq!(chat.status, Closed, "{event:?}");
            assert!(!matches!(timers.repeat, Timer::At(_)), "{event:?}");

            let is_heard = effects.raises_urgent_notice || matches!(timers.announce, Timer::At(_));
            assert_eq!(
                is_heard,
                matches!(event, Event::Message(NewMessage { kind: NewHazard, .. })),
                "{event:?}"
            );
        }
    });
}

#[test]
fn hazard_in_a_blocked_chat_alerts_once_an_hour() {
    let hazard = message(NewHazard);
    let alerts_after = |events: &[Event]| after(events).effects.raises_urgent_notice;

    assert!(alerts_after(&[hazard, Event::Block, hazard]), "the first alert came before the block");
    assert!(!alerts_after(&[Event::Block, hazard, hazard]));
    assert!(!alerts_after(&[Event::Block, hazard, Event::Block, Event::Close { seen: None }, hazard]));

    let alerted = after(&[reply(), Event::Block, hazard]);
    let in_an_hour = alerted.now.plus(Duration::from_hours(1));
    assert_eq!(after(&[reply(), Event::Block, hazard, hazard]).timers.announce, Timer::At(in_an_hour));
    assert_eq!(alerted.chat.blocked_alert_held_until(in_an_hour), None);
    assert!(alerted.chat.has_blocked_hazard(alerted.now.plus(Duration::from_hours(23))));
    assert!(!alerted.chat.has_blocked_hazard(alerted.now.plus(Duration::from_hours(24))));
}

#[test]
fn unblocking_resumes_only_a_hazard_that_was_reported_while_blocked() {
    let hazard = message(NewHazard);

    assert!(needs_reply_after(&[reply(), Event::Block, hazard, Event::Reopen]));
    assert!(needs_reply_after(&[reply(), Event::Block, hazard, Event::Unblock]));
    assert!(!needs_reply_after(&[hazard, Event::Block, Event::Unblock]));
}

#[test]
fn chat_that_comes_to_need_a_reply_is_due() {
    for_each_transition(|before, event, change| {
        if before.chat.needs_reply_since().is_none() && change.chat.needs_reply_since().is_some() {
            assert_eq!(change.timers.repeat, Timer::At(change.now), "{event:?}");
        }
    });
}

/// chat-api applies these events, and its database role can't write those columns.
#[test]
fn customer_and_timer_events_leave_staff_columns_alone() {
    for_each_transition(|before, event, change| {
        if matches!(
            event,
            Event::Message(_) | Event::CallAnswered { .. } | Event::NotUrgent { .. } | Event::Checked(_)
        ) {
            assert_eq!(change.chat.assignee_id, before.chat.assignee_id);
            assert_eq!(change.chat.assigned_recipient_id, before.chat.assigned_recipient_id);
            assert_eq!(change.chat.seen_by_agent, before.chat.seen_by_agent);
            assert_eq!(change.chat.first_reply_at, before.chat.first_reply_at);
            assert_eq!(change.chat.is_blocked, before.chat.is_blocked);
            assert!(!change.effects.cancels_assignment_notice);
        }
    });
}

#[test]
fn message_needs_only_the_columns_that_ingest_reads() {
    let with_ingest_columns = |chat: Chat, rest: Chat| Chat {
        status: chat.status,
        closed_at: chat.closed_at,
        waiting_since: chat.waiting_since,
        urgent_since: chat.urgent_since,
        last_seq: chat.last_seq,
        last_message_at: chat.last_message_at,
        is_blocked: chat.is_blocked,
        ..rest
    };
    for_each_transition(|before, event, change| {
        if let Event::Message(_) = event {
            let read = with_ingest_columns(before.chat, Chat::started(START));
            let ingested = apply(read, Handling::default(), event, change.now).unwrap();
            let chat = with_ingest_columns(ingested.chat, before.chat);
            assert_eq!(Change { chat, handling: before.handling, ..ingested }, *change);
        }
    });
}
