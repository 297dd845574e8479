use serde_json::json;
use uuid::Uuid;

use super::*;
use crate::SentMessage;

const fn id(number: u128) -> Uuid {
    Uuid::from_u128(number)
}

const CONVERSATION: Uuid = id(1);
const FIRST: Uuid = id(2);
const SECOND: Uuid = id(3);
const EVENT: Uuid = id(4);
const NOTICE: Uuid = id(5);
const ATTEMPT: Uuid = id(6);

fn sent(client_message_id: Uuid, body: &str, seq: i64) -> SentMessage {
    let acknowledged = Some((CONVERSATION, seq));
    SentMessage { client_message_id, body: body.to_owned(), acknowledged }
}

fn message(client_message_id: Uuid, body: &str, seq: i64) -> Message {
    let author = "visitor".to_owned();
    let body = body.to_owned();
    Message { conversation_id: CONVERSATION, seq, client_message_id, author, body }
}

/// A two-message chat that notified the owner.
fn valid_facts() -> DatabaseSnapshot {
    DatabaseSnapshot {
        sent: vec![sent(FIRST, "a", 1), sent(SECOND, "b", 2)],
        stored: Stored {
            messages: vec![message(FIRST, "a", 1), message(SECOND, "b", 2)],
            events: vec![Event { id: EVENT, name: "new_chat".to_owned(), published_at: Some(json!(1)) }],
            recorded: vec![RecordedEvent { id: EVENT }],
            transfers: Vec::new(),
            deliveries: vec![Delivery {
                id: NOTICE,
                event_id: EVENT,
                conversation_id: Some(CONVERSATION),
                phone: "+14155552671".to_owned(),
                kind: "new_chat".to_owned(),
                provider: "twilio".to_owned(),
                state: "delivered".to_owned(),
                reason: None,
                resend: None,
            }],
            attempts: vec![Attempt { id: ATTEMPT, delivery_id: NOTICE }],
        },
        texts: vec![text("SM1", Some(ATTEMPT))],
    }
}

fn text(sid: &str, attempt_id: Option<Uuid>) -> Text {
    Text { sid: sid.to_owned(), attempt_id, to: "+14155552671".to_owned() }
}

fn violations_after(change: impl FnOnce(&mut DatabaseSnapshot)) -> Vec<Violation> {
    let mut snapshot = valid_facts();
    change(&mut snapshot);
    violations(&snapshot)
}

fn violations_in_state(state: &str) -> Vec<Violation> {
    violations_after(|snapshot| snapshot.stored.deliveries[0].state = state.to_owned())
}

#[test]
fn accepts_valid_chat() {
    assert_eq!(violations_after(|_| ()), []);
}

#[test]
fn accepts_retried_message_acknowledged_once() {
    let again = SentMessage { acknowledged: None, ..sent(FIRST, "a", 1) };
    assert_eq!(violations_after(|snapshot| snapshot.sent.insert(0, again.clone())), []);
    assert_eq!(violations_after(|snapshot| snapshot.sent.push(again)), []);
}

#[test]
fn unacknowledged_message_may_be_missing() {
    assert_eq!(violations_after(|snapshot| snapshot.sent[1].acknowledged = None), []);
    let unstored = violations_after(|snapshot| {
        snapshot.sent[1].acknowledged = None;
        snapshot.stored.messages.pop();
    });
    assert_eq!(unstored, []);
}

#[test]
fn detects_lost_message() {
    assert_eq!(violations_after(|snapshot| drop(snapshot.stored.messages.pop())), [Violation::Lost(SECOND)]);
}

#[test]
fn detects_duplicate_message() {
    let doubled = violations_after(|snapshot| snapshot.stored.messages.push(message(SECOND, "b", 3)));
    assert_eq!(doubled, [Violation::Duplicated(SECOND)]);
}

#[test]
fn detects_altered_body() {
    let altered = violations_after(|snapshot| snapshot.stored.messages[0].body.push(' '));
    assert_eq!(altered, [Violation::Altered(FIRST)]);
}

#[test]
fn detects_sequence_gap_and_wrong_position() {
    let misplaced = violations_after(|snapshot| snapshot.stored.messages[1].seq = 3);
    assert_eq!(misplaced, [Violation::Misplaced(SECOND), Violation::Gap(CONVERSATION)]);
    let same = violations_after(|snapshot| {
        snapshot.stored.messages[1].seq = 1;
        snapshot.sent[1].acknowledged = None;
    });
    assert_eq!(same, [Violation::Gap(CONVERSATION)]);
}

#[test]
fn detects_message_that_was_never_sent() {
    assert_eq!(violations_after(|snapshot| drop(snapshot.sent.pop())), [Violation::NeverSent(SECOND)]);
}

#[test]
fn detects_unpublished_and_unrecorded_events() {
    let unpublished = violations_after(|snapshot| snapshot.stored.events[0].published_at = None);
    assert_eq!(unpublished, [Violation::Unpublished(EVENT)]);
    assert_eq!(violations_after(|snapshot| snapshot.stored.recorded.clear()), [Violation::Unrecorded(EVENT)]);
}

#[test]
fn detects_unannounced_chat() {
    let silent = violations_after(|snapshot| {
        snapshot.stored.deliveries.clear();
        snapshot.texts.clear();
    });
    assert_eq!(silent, [Violation::Unannounced(CONVERSATION)]);
}

#[test]
fn urgent_notice_counts_as_announcement() {
    assert_eq!(
        violations_after(|snapshot| snapshot.stored.deliveries[0].kind = "urgent_chat".to_owned()),
        []
    );
}

#[test]
fn detects_chat_announced_twice() {
    let twice = violations_after(|snapshot| {
        let first = snapshot.stored.deliveries[0].clone();
        let second = Delivery { id: id(50), event_id: id(40), ..first };
        snapshot.stored.deliveries.push(second);
        snapshot.stored.attempts.push(Attempt { id: id(60), delivery_id: id(50) });
        snapshot.texts.push(text("SM2", Some(id(60))));
    });
    assert_eq!(twice, [Violation::AnnouncedTwice(CONVERSATION)]);
}

#[test]
fn detects_duplicate_notice_for_one_number() {
    let second =
        Delivery { id: id(50), state: "failed".to_owned(), ..valid_facts().stored.deliveries[0].clone() };
    let second = Delivery { reason: Some("refused".to_owned()), ..second };
    let twice = violations_after(|snapshot| snapshot.stored.deliveries.push(second.clone()));
    assert_eq!(twice, [Violation::PlannedTwice(EVENT)]);
    let suppressed = Delivery { state: "suppressed".to_owned(), ..second };
    assert_eq!(violations_after(|snapshot| snapshot.stored.deliveries.push(suppressed)), []);
}

#[test]
fn detects_unsettled_notice() {
    for state in ["ready", "sending", "ambiguous", "anything new"] {
        assert_eq!(violations_in_state(state), [Violation::Unsettled(NOTICE, state.to_owned())]);
    }
}

#[test]
fn detects_failure_without_reason() {
    for state in ["failed", "undelivered", "unknown"] {
        assert_eq!(violations_in_state(state), [Violation::Unexplained(NOTICE, state.to_owned())]);
        let explained = violations_after(|snapshot| {
            snapshot.stored.deliveries[0].state = state.to_owned();
            snapshot.stored.deliveries[0].reason = Some("carrier".to_owned());
        });
        assert_eq!(explained, []);
    }
}

#[test]
fn detects_duplicate_sms_unless_flagged() {
    let again = |snapshot: &mut DatabaseSnapshot| snapshot.texts.push(text("SM2", Some(ATTEMPT)));
    assert_eq!(violations_after(again), [Violation::TextedTwice(NOTICE, 2)]);
    let flagged = violations_after(|snapshot| {
        again(snapshot);
        snapshot.stored.deliveries[0].resend = Some("possible_duplicate".to_owned());
    });
    assert_eq!(flagged, []);
}

#[test]
fn detects_duplicate_sms_across_attempts() {
    let again = violations_after(|snapshot| {
        snapshot.stored.attempts.push(Attempt { id: id(60), delivery_id: NOTICE });
        snapshot.texts.push(text("SM2", Some(id(60))));
    });
    assert_eq!(again, [Violation::TextedTwice(NOTICE, 2)]);
}

#[test]
fn detects_sms_for_suppressed_notice() {
    let reason =
        |snapshot: &mut DatabaseSnapshot| snapshot.stored.deliveries[0].reason = Some("type_off".to_owned());
    let denied = violations_after(|snapshot| {
        snapshot.stored.deliveries[0].state = "suppressed".to_owned();
        reason(snapshot);
    });
    assert_eq!(denied, [Violation::TextedWhileSuppressed(NOTICE, "suppressed".to_owned())]);
}

#[test]
fn detects_delivered_notice_without_sms() {
    let claimed = violations_after(|snapshot| snapshot.texts.clear());
    assert_eq!(claimed, [Violation::NeverTexted(NOTICE, "delivered".to_owned())]);
}

#[test]
fn detects_unplanned_sms() {
    for attempt in [None, Some(id(99))] {
        let stray = violations_after(|snapshot| snapshot.texts.push(text("SM2", attempt)));
        assert_eq!(stray, [Violation::Unaccounted("SM2".to_owned())]);
    }
}

#[test]
fn parses_attempt_id_from_callback_url() {
    assert_eq!(
        database_snapshot::parse_attempt_id(&format!("http://127.0.0.1:1/twilio/status/{ATTEMPT}")),
        Some(ATTEMPT)
    );
    assert_eq!(database_snapshot::parse_attempt_id("http://127.0.0.1:1/elsewhere"), None);
}
