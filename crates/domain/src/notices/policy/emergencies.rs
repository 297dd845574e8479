//! An emergency repeats until its wait ends, a claim is confirmed, or it's marked not urgent. Reading it doesn't stop that.

use std::time::Duration;

use super::timing::after_gap;
use super::{CustomerMessage, Intent, Wait};
use crate::conversations::emergency::EMERGENCY_LIFETIME;
use crate::conversations::owner::{CLAIM_CHECK, Handling};
use crate::conversations::wait_check::{Audience, Occasion, WaitNotice};
use crate::ids::TeammateId;
use crate::settings::NotificationSettings;
use crate::time::Timestamp;

const SECOND_REPEAT: Duration = Duration::from_mins(10);
/// The last step of an escalation. Later repeats reach no one new.
pub const THIRD_REPEAT: Duration = Duration::from_mins(30);
/// This soon after a reply or claim, a statement is probably an address, and its reader is driving there.
const JUST_HANDLED: Duration = Duration::from_mins(15);
/// Later in an emergency, replies are about things such as the bill, and an urgent keyword is news.
const DISPATCH_TIME: Duration = Duration::from_hours(1);
/// The least time between the team's alerts about a customer who keeps asking.
const ASKING_GAP: Duration = Duration::from_mins(30);
/// A customer who writes more often than this is asking for someone, even if they give up before the call.
const LATE_STATEMENTS_MAX: usize = 2;

impl Handling {
    /// Whether an urgent keyword at this time may only be part of an answer to the claimant's reply, as in "24 Elm St,
    /// please hurry". That holds for the customer's first message since the reply.
    pub fn expects_answer(
        &self,
        urgent_since: Option<Timestamp>,
        replied_at: Timestamp,
        at: Timestamp,
    ) -> bool {
        let has_reached_customer = self.claimed_seq.is_some() && self.is_confirmed;
        let is_dispatching =
            urgent_since.is_some_and(|since| at.since(since) <= DISPATCH_TIME) && !self.is_done;
        let has_just_replied = replied_at <= at && at.since(replied_at) <= JUST_HANDLED;

        has_reached_customer && is_dispatching && has_just_replied
    }
}

impl Wait {
    /// Whether an emergency's repeats concern only its handler.
    pub fn is_winding_down(&self, settings: &NotificationSettings, now: Timestamp) -> bool {
        let steps = self.since.into_iter().flat_map(|since| self.steps_after_claim(since, settings));
        self.owner(now).is_claimed()
            && steps.map(|step| step.audience).all(|audience| audience == Audience::Handler)
    }

    /// The teammate who passed the emergency, if this notice is for everyone else. That includes the first repeat,
    /// whose call wakes those who slept through the text. Later repeats tell the passer that no one has taken it.
    pub fn passer_to_skip(&self, notice: WaitNotice, now: Timestamp) -> Option<TeammateId> {
        let is_news = notice.is_urgent && matches!(notice.occasion, Occasion::Passed | Occasion::Message);
        let is_first_repeat =
            notice.escalates_from.is_some_and(|from| notice.at < after_gap(from, SECOND_REPEAT));

        self.passer(now).filter(|_| is_news || is_first_repeat)
    }

    /// `None` once the chat has a handler again.
    fn passer(&self, now: Timestamp) -> Option<TeammateId> {
        self.handling.passers.latest().filter(|_| self.owner(now).handler().is_none())
    }

    pub(super) fn escalation(
        &self,
        since: Timestamp,
        settings: &NotificationSettings,
        now: Timestamp,
    ) -> Vec<WaitNotice> {
        let mut steps = if self.owner(now).is_claimed() {
            self.steps_after_claim(since, settings)
        } else {
            let restarts = [self.urgent_since, self.handling.restarted_at];
            let from = restarts.into_iter().flatten().fold(since, Ord::max);
            let mut steps = steps_from(from, Audience::Team, settings);

            // Unlike an urgent message, a teammate's mark has no notice of its own.
            let marked_at = self.handling.marked_urgent_at.filter(|at| Some(*at) == self.urgent_since);
            steps.extend(marked_at.map(|at| urgent(at, Occasion::MarkedUrgent, Audience::Team)));

            let passed_at = self.pass_alert_at(settings, now);
            steps.extend(passed_at.map(|at| urgent(at, Occasion::Passed, Audience::Team)));
            steps
        };

        steps.retain(|step| self.is_urgent(step.at));
        steps
    }

    /// When everyone else is alerted about a pass. With routing groups, a new hazard alerts them again, because its
    /// own notice goes only to whoever is on call, and that's often who passed.
    fn pass_alert_at(&self, settings: &NotificationSettings, now: Timestamp) -> Option<Timestamp> {
        let passed_at = self.passer(now).and(self.handling.passed_at)?;
        let is_routed = !settings.routing.groups.is_empty();
        let at = if is_routed { passed_at.max(self.urgent_since?) } else { passed_at };

        let has_changed_hands_since = at < self.handling.handled_at;
        (!has_changed_hands_since).then_some(at)
    }

    /// The handler gets the first chance. Escalation starts over if they ignore a pressing message, a teammate's mark,
    /// or the check on their claim.
    fn steps_after_claim(&self, since: Timestamp, settings: &NotificationSettings) -> Vec<WaitNotice> {
        let claimed_at = self.handling.handled_at;
        let check_at = (!self.handling.is_confirmed).then(|| after_gap(claimed_at, CLAIM_CHECK).max(since));
        let marked_at = self.handling.marked_urgent_at.filter(|at| *at > claimed_at && *at >= since);
        let early = self.requests_after_claim().find(|message| !self.is_late(message));
        let after_done = self.first_statement_after_done();

        let repeat_at =
            |message: &CustomerMessage| after_gap(message.at.max(claimed_at), settings.first_urgent_gap());

        // A late statement may be "All dry now" or "My wife is on oxygen", so its repeat also rings. Further photos
        // add nothing to that.
        let mut calls: Vec<Timestamp> = Vec::new();
        for message in self.late_requests() {
            if calls.last().is_none_or(|call_at| message.at >= *call_at && message.intent != Intent::Photo) {
                calls.push(repeat_at(message));
            }
        }

        // The handler may ignore a call about a photo or a thank-you.
        let first_ask = self.late_requests().find(|message| !is_photo_or_thanks(message));
        let call_at = first_ask.and_then(|ask| calls.iter().copied().find(|call_at| *call_at > ask.at));

        let handler_steps = [
            (check_at, Occasion::ClaimCheck),
            (marked_at, Occasion::MarkedUrgent),
            (early.map(repeat_at), Occasion::HandlerReminder),
        ];
        // The team's text follows a statement after `done`, so it needs no call.
        let is_about_done = |at| after_done.is_some_and(|message| repeat_at(message) == at);
        let late_step = |at| {
            (Some(at), if is_about_done(at) { Occasion::HandlerReminder } else { Occasion::HandlerCall })
        };
        let mut steps: Vec<_> = handler_steps
            .into_iter()
            .chain(calls.into_iter().map(late_step))
            .filter_map(|(at, occasion)| Some(urgent(at?, occasion, Audience::Handler)))
            .collect();

        let pressing = self.pressing_requests(since, call_at).map(|message| message.at.max(claimed_at));
        let mut asked_at: Vec<_> = pressing.chain(marked_at).collect();
        asked_at.sort();

        // It may be "All dry now" or "Nobody came", so the team gets one text, with no calls or repeats.
        steps.extend(after_done.map(|message| WaitNotice {
            escalates_from: Some(message.at),
            ..urgent(after_gap(message.at, SECOND_REPEAT), Occasion::TeamReminder, Audience::Team)
        }));

        // The earliest cause starts a full escalation, which replaces the handler's later steps.
        let Some(cause_at) = asked_at.iter().copied().chain(check_at).min() else { return steps };
        let from = cause_at.max(self.handling.restarted_at.unwrap_or(cause_at));
        steps.retain(|step| step.at <= from || step.audience == Audience::Team);
        steps.extend(steps_from(from, Audience::Handler, settings));

        // After the team's two alerts, a claim is believed unless the customer or a teammate says otherwise.
        if asked_at.is_empty() {
            for step in steps.iter_mut().filter(|step| step.occasion == Occasion::HourlyRepeat) {
                step.audience = Audience::Handler;
            }
        }

        add_alerts_for_asking(&mut steps, asked_at.into_iter().map(|at| at.max(from)), settings);
        steps
    }

    /// `call_at` is when the handler is rung about a late statement that they mustn't ignore.
    fn pressing_requests(
        &self,
        since: Timestamp,
        call_at: Option<Timestamp>,
    ) -> impl Iterator<Item = &CustomerMessage> {
        // The emergency's own wait is over, so this is a later one.
        let is_later_wait = self.urgent_since.is_none_or(|urgent_since| since > urgent_since);
        let was_reached = self.handling.is_confirmed && is_later_wait && !self.has_undelivered_reply;

        let has_words = |message: &&CustomerMessage| message.intent != Intent::Photo;
        let one_too_many = self.late_requests().filter(has_words).nth(LATE_STATEMENTS_MAX);

        // These get the benefit of the doubt once.
        let urgent_answer =
            self.requests_after_claim().find(|message| message.intent == Intent::UrgentAnswer);
        let excused = urgent_answer.or(self.first_statement_after_done());

        self.requests_after_claim().filter(move |message| {
            let asks_for_someone = matches!(message.intent, Intent::Question | Intent::WordlessCall);
            let follows_ignored_call = has_words(message) && call_at.is_some_and(|at| message.at >= at);
            let keeps_asking =
                follows_ignored_call || one_too_many.is_some_and(|other| other.seq == message.seq);
            let follows_excused =
                excused.is_some_and(|first| message.seq > first.seq) && !is_photo_or_thanks(message);

            asks_for_someone || keeps_asking || follows_excused || (self.is_late(message) && !was_reached)
        })
    }

    fn first_statement_after_done(&self) -> Option<&CustomerMessage> {
        let first = self.requests_after_claim().find(|message| !is_photo_or_thanks(message))?;
        (self.handling.is_done && matches!(first.intent, Intent::Statement | Intent::Remark)).then_some(first)
    }

    fn requests_after_claim(&self) -> impl Iterator<Item = &CustomerMessage> {
        self.requests.iter().filter(|message| self.handling.claimed_seq.is_none_or(|seq| message.seq > seq))
    }

    fn late_requests(&self) -> impl Iterator<Item = &CustomerMessage> {
        self.requests_after_claim().filter(|message| self.is_late(message))
    }

    fn is_late(&self, message: &CustomerMessage) -> bool {
        message.at.since(self.handling.handled_at) > JUST_HANDLED
    }
}

const fn is_photo_or_thanks(message: &CustomerMessage) -> bool {
    matches!(message.intent, Intent::Photo | Intent::Thanks)
}

/// Hourly repeats are too slow for "Is anyone coming?", so the team hears of each such message within ten minutes.
/// For those that follow that alert, the next one comes [`ASKING_GAP`] after it at the earliest.
fn add_alerts_for_asking(
    steps: &mut Vec<WaitNotice>,
    asked_at: impl Iterator<Item = Timestamp>,
    settings: &NotificationSettings,
) {
    let mut last_alert_at: Option<Timestamp> = None;
    for at in asked_at {
        let in_ten_minutes = after_gap(at, SECOND_REPEAT);
        let due_at = last_alert_at.map_or(in_ten_minutes, |last| in_ten_minutes.max(last.plus(ASKING_GAP)));

        let team_alerts = steps.iter().filter(|step| step.audience == Audience::Team).map(|step| step.at);
        let planned_at = team_alerts.filter(|alert_at| *alert_at > at && *alert_at <= due_at).min();
        last_alert_at = Some(planned_at.unwrap_or(due_at));

        if planned_at.is_none() {
            let step = |step_at, audience| WaitNotice {
                escalates_from: Some(at),
                ..urgent(step_at, Occasion::Escalation, audience)
            };
            steps.push(step(after_gap(at, settings.first_urgent_gap()), Audience::Handler));
            steps.push(step(due_at, Audience::Team));
        }
    }
}

/// After 3, 10, and 30 minutes, then hourly.
fn steps_from(from: Timestamp, first_audience: Audience, settings: &NotificationSettings) -> Vec<WaitNotice> {
    let step = |gap, occasion, audience| WaitNotice {
        escalates_from: Some(from),
        ..urgent(after_gap(from, gap), occasion, audience)
    };
    let mut steps = vec![
        step(settings.first_urgent_gap(), Occasion::Escalation, first_audience),
        step(SECOND_REPEAT, Occasion::Escalation, Audience::Team),
        step(THIRD_REPEAT, Occasion::Escalation, Audience::Team),
    ];
    let hourly = (1..)
        .map(|hours| THIRD_REPEAT + Duration::from_hours(hours))
        .take_while(|gap| *gap < EMERGENCY_LIFETIME);
    steps.extend(hourly.map(|gap| step(gap, Occasion::HourlyRepeat, Audience::Team)));
    steps
}

const fn urgent(at: Timestamp, occasion: Occasion, audience: Audience) -> WaitNotice {
    WaitNotice { is_urgent: true, ..WaitNotice::new(at, occasion, audience) }
}
