//! Judges the promises from what people did and what their phones showed. It never sees the database.

use std::collections::{BTreeSet, HashMap};
use std::ops::Range;
use std::time::Duration;

use deskbell_domain::Timestamp;

use super::{Channel, Words};
use crate::reply_routing::STAFF;
use crate::reply_routing::recording_providers::Received;

const HALF_DAY: Duration = Duration::from_hours(12);
const OPEN: Range<u64> = 8..18;
const AWAKE: Range<u64> = 7..21;
/// For bundling.
const SLACK: Duration = Duration::from_secs(5);

/// A text that must arrive.
#[derive(Debug)]
struct Expected {
    promise: Promise,
    words: String,
    /// `None` for any teammate.
    to: Option<usize>,
    after: Timestamp,
    by: Timestamp,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Promise {
    Announce,
    Wake,
    Repeat,
    Remind,
}

/// The text that tells a customer how to undo "not urgent".
#[derive(Clone, Copy, Default, PartialEq, Eq)]
enum UndoOffer {
    #[default]
    NotOwed,
    OnNextRequest,
    DueBy(Timestamp),
    Sent,
}

#[derive(Default)]
pub struct Oracle {
    pub is_waiting: bool,
    is_closed: bool,
    /// Whether the customer heard from someone who is still responsible.
    was_reached: bool,
    expected: Vec<Expected>,
    unread: u32,
    emergency_at: Option<Timestamp>,
    escalates_from: Option<Timestamp>,
    /// Who has taken responsibility since the emergency began.
    responsible: BTreeSet<usize>,
    /// Who got an urgent text since anyone last did.
    woken: BTreeSet<usize>,
    owned_at: Option<Timestamp>,
    replied_at: Option<Timestamp>,
    /// Cleared when anything but time could restart the escalation.
    claimed_at: Option<Timestamp>,
    /// When the handler's repeat about a late statement is due.
    statement_repeat_at: Option<Timestamp>,
    late_statements: u32,
    /// Whether the customer has yet to answer the last reply.
    awaits_answer: bool,
    /// Whether their answer had an urgent keyword. It counts as a statement, but their next message doesn't.
    had_urgent_answer: bool,
    /// Whether the last reply crossed a message that no one had seen, which may be escalating by itself.
    has_crossed_message: bool,
    lowered_at: Option<Timestamp>,
    undo_offer: UndoOffer,
    last_texts: HashMap<String, String>,
    now: Timestamp,
    log: Vec<String>,
}

impl Oracle {
    pub fn log(&mut self, line: &str) {
        self.log.push(format!("{} {line}", self.now));
    }

    #[track_caller]
    pub fn require(&self, holds: bool, problem: &str) {
        assert!(holds, "{problem}\n{}", self.log.join("\n"));
    }

    pub fn advance_to(&mut self, now: Timestamp) {
        self.now = now;
        let is_offer_late = matches!(self.undo_offer, UndoOffer::DueBy(by) if by < now);
        self.require(!is_offer_late, "the customer wasn't told how to make the chat urgent again");
        if let Some(missed) = self.expected.iter().find(|text| text.by < now) {
            self.require(false, &format!("nothing arrived by {}: {missed:?}", missed.by));
        }
    }

    /// Leaves out repeats, which would make every sequence last 12 hours.
    pub fn next_deadline(&self) -> Option<Timestamp> {
        self.expected.iter().filter(|text| text.promise != Promise::Repeat).map(|text| text.by).min()
    }

    pub fn last_text_to(&self, phone: &str) -> &str {
        self.last_texts.get(phone).map_or("", String::as_str)
    }

    pub fn can_reply(&self, staff: usize) -> bool {
        !self.is_closed && self.last_texts.contains_key(STAFF[staff].1)
    }

    pub fn was_woken(&self, staff: usize) -> bool {
        self.is_emergency_at(self.now) && self.woken.contains(&staff)
    }

    /// Ordinary emergency offers may resume later, once the business closes.
    pub fn was_just_lowered(&self) -> bool {
        self.lowered_at.is_some_and(|at| self.now.since(at) < Duration::from_mins(15))
    }

    pub fn phone_showed(&mut self, Received { to, text, .. }: Received) {
        let staff = STAFF.iter().position(|(_, phone)| *phone == to);
        self.log(&format!("    to {}: {text}", staff.map_or("customer", |staff| STAFF[staff].0)));
        if let Some(staff) = staff.filter(|_| !text.contains("Your reply")) {
            self.expected.retain(|expected| {
                self.now < expected.after
                    || !text.contains(&expected.words)
                    || expected.to.is_some_and(|to| to != staff)
            });
            self.require(
                self.is_owned() || !text.contains("claimed by"),
                "a previous owner is named as the claimant",
            );
            let was_just_claimed =
                self.claimed_at.is_some_and(|at| self.now.since(at) < Duration::from_mins(5));
            self.require(
                !was_just_claimed || !text.contains("waiting"),
                "a reminder came just after a claim",
            );
            let is_up = self.replied_at.is_some_and(|at| self.now.since(at) <= Duration::from_mins(35));
            let is_allowed = is_up || self.is_emergency_at(self.now.minus(Duration::from_mins(4)));
            self.require(
                is_allowed || next_within(AWAKE, self.now) == self.now,
                "a text came in quiet hours",
            );
            if text.contains("if you're on it") {
                // A repeated claim may be checked too. Once it is, the emergency must at least repeat hourly.
                self.escalates_from.get_or_insert_default();
            }
            if text.contains("URGENT") {
                self.require(self.emergency_at.is_some(), "a chat that isn't urgent woke someone");
                self.woken.insert(staff);
                self.expect_repeat();
            }
        }
        if staff.is_none() && text.contains("Reply URGENT") {
            let is_repeated = self.undo_offer == UndoOffer::Sent && self.was_just_lowered();
            self.require(!is_repeated, "the offer to undo was repeated");
            self.undo_offer = UndoOffer::Sent;
        }
        self.last_texts.insert(to, text);
    }

    pub fn customer_wrote(&mut self, words: Words, text: &str, channel: Channel) {
        let is_urgent_answer = words == Words::Emergency && channel != Channel::Call && self.expects_answer();
        let words = match words {
            Words::Emergency if is_urgent_answer => Words::Statement,
            Words::CannotWait => Words::Emergency,
            other => other,
        };
        let is_request = !matches!(words, Words::Okay | Words::Thanks);
        self.awaits_answer &= !is_request;
        self.is_waiting |= is_request;
        self.claimed_at = None;
        if is_request && std::mem::take(&mut self.is_closed) {
            self.owned_at = None;
            self.emergency_at = None;
        }
        let is_repeated = self.emergency_at.is_some_and(|at| self.now.since(at) < Duration::from_mins(30));
        if words == Words::Emergency && !is_repeated {
            self.start_emergency();
        }
        let is_lowered =
            self.emergency_at.is_none() && self.lowered_at.is_some_and(|at| self.now.since(at) < HALF_DAY);
        let answers_a_reply = self.replied_at.is_some_and(|at| self.now.since(at) <= Duration::from_mins(30));
        if is_request && is_lowered && !answers_a_reply && self.undo_offer == UndoOffer::OnNextRequest {
            self.expect_undo_offer(channel);
        }

        let is_late = self.owned_at.is_none_or(|at| self.now.since(at) > Duration::from_mins(15));
        let was_ignored = self.statement_repeat_at.is_some_and(|at| at <= self.now);
        let keeps_asking = was_ignored
            || self.had_urgent_answer
            || self.late_statements >= 2
            || channel == Channel::Call
            || (is_late && !self.was_reached);
        let is_pressing = matches!(words, Words::Emergency | Words::Question) || (is_request && keeps_asking);
        if is_request && is_late && self.was_reached && self.escalates_from.is_none() {
            self.expect_step(None, self.now.plus(Duration::from_mins(2)));
            self.late_statements += 1;
            self.statement_repeat_at.get_or_insert(self.now.plus(Duration::from_mins(3)));
        }
        if is_pressing && self.escalates_from.is_none_or(|from| from > self.now) {
            self.escalate_from(self.now);
        }
        self.had_urgent_answer |= is_urgent_answer;
        // Batches get longer while no one reads the chat.
        let batched = self.now.plus(Duration::from_secs(30 << self.unread));
        let by =
            if is_request && self.is_emergency_at(batched) { batched } else { next_within(AWAKE, batched) };
        if words != Words::Thanks {
            self.expect(Promise::Announce, text, None, by);
        }
        self.unread += 1;
    }

    fn expects_answer(&self) -> bool {
        let was_just_replied =
            self.replied_at.is_some_and(|at| self.now.since(at) <= Duration::from_mins(15));
        let is_new = self.emergency_at.is_some_and(|at| self.now.since(at) <= Duration::from_hours(1));
        self.awaits_answer && was_just_replied && self.was_reached && is_new && !self.is_closed
    }

    pub fn marked_urgent(&mut self) {
        if !self.is_emergency_at(self.now) {
            self.is_closed = false;
            self.is_waiting = true;
            self.claimed_at = None;
            // Like an assignment, it renews the handler's 12 hours.
            self.owned_at = self.is_owned().then_some(self.now);
            self.start_emergency();
            self.expect_urgent(Promise::Wake, None, self.now);
        } else if self.escalates_from.is_none_or(|from| from > self.now) {
            self.is_waiting = true;
            self.claimed_at = None;
            self.escalate_from(self.now);
            // A running escalation keeps its pace.
            if !self.has_crossed_message {
                self.expect_urgent(Promise::Wake, None, self.now);
            }
        }
    }

    pub fn said_it_can_wait(&mut self, channel: Channel) {
        self.customer_wrote(Words::Thanks, "LATER", channel);
        self.marked_not_urgent();
        self.expect_undo_offer(channel);
    }

    /// The widget has a button, and a caller has the emergency key.
    fn expect_undo_offer(&mut self, channel: Channel) {
        if channel == Channel::Sms {
            self.undo_offer = UndoOffer::DueBy(self.now.plus(SLACK));
        }
    }

    pub fn marked_not_urgent(&mut self) {
        if self.is_emergency_at(self.now) {
            self.lowered_at = Some(self.now);
            self.undo_offer = UndoOffer::OnNextRequest;
        }
        self.emergency_at = None;
        self.stop_escalating();
        let batch = Duration::from_secs(30 << self.unread);
        for announcement in &mut self.expected {
            announcement.by = next_within(AWAKE, announcement.by.plus(batch)).plus(SLACK);
        }
    }

    pub fn has_unseen_emergency(&self) -> bool {
        self.expected.iter().any(|text| text.words.starts_with("Burst pipe"))
    }

    pub fn read(&mut self) {
        self.unread = 0;
        self.expected.retain(|text| text.promise != Promise::Announce);
    }

    pub fn claimed(&mut self, staff: usize, was_accepted: bool) {
        if !was_accepted {
            self.require(!self.was_woken(staff), "someone who was woken couldn't claim the chat");
            return self.require(self.is_owned(), "a previous owner blocked a claim");
        }
        let needs_check = self.is_waiting && !self.responsible.contains(&staff);
        self.is_closed = false;
        self.take_responsibility(staff);
        self.claimed_at = Some(self.now);
        if needs_check {
            self.escalate_from(self.now.plus(Duration::from_mins(30)));
        }
    }

    pub fn replied(&mut self, staff: usize) {
        self.is_closed = false;
        self.replied_at = Some(self.now);
        self.has_crossed_message = self.expected.iter().any(|text| text.promise == Promise::Announce);
        self.claimed_at = None;
        self.awaits_answer = true;
        self.reached_customer(staff);
    }

    pub fn reached_customer(&mut self, staff: usize) {
        self.take_responsibility(staff);
        self.was_reached = true;
        self.is_waiting = false;
    }

    pub fn reply_did_not_arrive(&mut self, expects_reminder: bool) {
        self.was_reached = false;
        // The claim stands until it's checked, but a message that crossed the reply may escalate sooner.
        self.escalates_from = Some(Timestamp::default());
        for staff in 0..STAFF.len() {
            self.expect_urgent(Promise::Wake, Some(staff), self.now.plus(Duration::from_mins(43)));
        }
        if expects_reminder {
            self.expect(
                Promise::Remind,
                "waiting",
                None,
                next_within(OPEN, self.now.plus(Duration::from_mins(35))),
            );
        }
    }

    pub fn assigned(&mut self, staff: usize) {
        self.claimed_at = None;
        self.owned_at = Some(self.now);
        if std::mem::take(&mut self.is_closed) {
            // Reopening restores any wait, so an urgent text must at least repeat hourly.
            self.responsible.clear();
            self.escalates_from = Some(Timestamp::default());
            return;
        }
        self.handed_off();
        self.expect_urgent(Promise::Wake, Some(staff), self.now);
    }

    pub fn handed_off(&mut self) {
        self.was_reached = false;
        self.claimed_at = None;
        self.expected.retain(|text| text.promise != Promise::Remind);
        if !std::mem::take(&mut self.responsible).is_empty() || self.escalates_from.is_none() {
            self.escalate_from(self.now);
        }
    }

    pub fn ended_wait(&mut self) {
        self.is_waiting = false;
        self.stop_escalating();
    }

    pub fn closed(&mut self) {
        self.ended_wait();
        self.is_closed = true;
    }

    fn start_emergency(&mut self) {
        self.emergency_at = Some(self.now);
        self.was_reached = false;
        self.responsible.clear();
        self.woken.clear();
        self.escalate_from(self.now);
    }

    fn take_responsibility(&mut self, staff: usize) {
        self.owned_at = Some(self.now);
        self.responsible.insert(staff);
        self.stop_escalating();
    }

    fn stop_escalating(&mut self) {
        self.escalates_from = None;
        self.statement_repeat_at = None;
        self.late_statements = 0;
        self.had_urgent_answer = false;
        self.woken.clear();
        self.expected.retain(|text| text.promise == Promise::Announce);
    }

    fn escalate_from(&mut self, from: Timestamp) {
        self.escalates_from = Some(from);
        self.expected.retain(|text| !matches!(text.promise, Promise::Wake | Promise::Repeat));
        self.expect_step(None, from.plus(Duration::from_mins(3)));
        for staff in 0..STAFF.len() {
            self.expect_step(Some(staff), from.plus(Duration::from_mins(10)));
        }
    }

    /// A step comes up to a minute early for bundling, or three minutes late to a phone that was just texted.
    fn expect_step(&mut self, to: Option<usize>, at: Timestamp) {
        let after = at.minus(Duration::from_mins(2));
        let by = at.plus(Duration::from_mins(3) + SLACK);
        if self.is_emergency_at(by) {
            self.expected.push(Expected {
                promise: Promise::Wake,
                words: "URGENT".to_owned(),
                to,
                after,
                by,
            });
        }
    }

    fn expect_repeat(&mut self) {
        let Some(from) = self.escalates_from.filter(|from| *from <= self.now) else { return };
        let silence = match self.now.since(from).as_secs() / 60 {
            ..8 => 10,
            8..28 => 23,
            28.. => 63,
        };
        self.expect_urgent(Promise::Repeat, None, self.now.plus(Duration::from_mins(silence)));
    }

    fn expect_urgent(&mut self, promise: Promise, to: Option<usize>, by: Timestamp) {
        if self.is_emergency_at(by) {
            self.expect(promise, "URGENT", to, by);
        }
    }

    fn expect(&mut self, promise: Promise, words: &str, to: Option<usize>, by: Timestamp) {
        self.expected.push(Expected {
            promise,
            words: words.to_owned(),
            to,
            after: self.now,
            by: by.plus(SLACK),
        });
    }

    fn is_emergency_at(&self, at: Timestamp) -> bool {
        !self.is_closed && self.emergency_at.is_some_and(|since| at.since(since) < HALF_DAY)
    }

    fn is_owned(&self) -> bool {
        self.owned_at.is_some_and(|at| self.now.since(at) < HALF_DAY)
    }
}

/// `at`, or else the next start of these daily hours.
fn next_within(hours: Range<u64>, at: Timestamp) -> Timestamp {
    let midnight = Timestamp::from_utc_day(at.utc_day());
    let is_over = at.since(midnight) >= Duration::from_hours(hours.end);
    midnight.plus(Duration::from_hours(hours.start + if is_over { 24 } else { 0 })).max(at)
}
