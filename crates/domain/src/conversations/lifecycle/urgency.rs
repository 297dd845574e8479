//! What starts and ends an emergency. A keyword is only a guess, so a person's word outranks it.

use std::time::Duration;

use super::{Change, Chat, Claimant, MessageKind, Refusal, Timer};
use crate::conversations::emergency::should_raise_urgent;
use crate::conversations::owner::Handling;
use crate::ids::TeammateId;
use crate::time::Timestamp;

/// The least time between a blocked chat's alerts.
pub(crate) const BLOCKED_ALERT_GAP: Duration = Duration::from_hours(1);
/// For this long, unblocking a chat that reported a hazard makes it an emergency.
const BLOCKED_HAZARD_LIFETIME: Duration = Duration::from_hours(24);

impl Chat {
    /// When the chat last alerted the team to a hazard while it was blocked. An alert from before the block doesn't
    /// count.
    pub fn blocked_alert_at(&self, now: Timestamp) -> Option<Timestamp> {
        self.urgent_since.filter(|at| self.is_blocked && Some(*at) >= self.closed_at && !at.is_ahead_of(now))
    }

    pub fn has_blocked_hazard(&self, now: Timestamp) -> bool {
        self.blocked_alert_at(now).is_some_and(|at| now.since(at) < BLOCKED_HAZARD_LIFETIME)
    }

    /// When the alert about another hazard in a blocked chat may be sent, unless that's now.
    pub fn blocked_alert_held_until(&self, now: Timestamp) -> Option<Timestamp> {
        self.blocked_alert_at(now).map(|at| at.plus(BLOCKED_ALERT_GAP)).filter(|until| *until > now)
    }
}

impl Change {
    pub(super) fn receive_urgent(&mut self, kind: MessageKind, auto_reply_at: Option<Timestamp>) {
        // The message may need safety advice, even if it's part of the same emergency.
        if let Some(at) = auto_reply_at {
            self.timers.auto_reply = Timer::At(at);
        }
        if kind == MessageKind::NewHazard || should_raise_urgent(self.chat.urgent_since, self.now) {
            self.chat.urgent_since = Some(self.now);
            self.timers.repeat = Timer::At(self.now);
            self.effects.raises_urgent_notice = true;
        }
    }

    /// The chat stays closed, so nothing repeats. Unblocking it makes it an emergency like any other.
    pub(super) fn receive_blocked_hazard(&mut self, auto_reply_at: Option<Timestamp>) {
        if let Some(at) = auto_reply_at {
            self.timers.auto_reply = Timer::At(at);
        }
        if let Some(until) = self.chat.blocked_alert_held_until(self.now) {
            self.timers.announce = Timer::At(until);
        } else {
            self.chat.waiting_since = Some(self.now);
            self.chat.urgent_since = Some(self.now);
            self.effects.raises_urgent_notice = true;
        }
    }

    /// A new wait doesn't bring back the Urgent badge.
    pub(super) fn drop_expired_urgency(&mut self) {
        if !self.chat.is_urgent(self.now) {
            self.chat.urgent_since = None;
        }
    }

    /// A running escalation keeps its pace, but the customer can no longer call it off. In a claimed emergency, the
    /// mark counts like a question from the customer.
    pub(super) fn mark_urgent(&mut self, customer_wrote_at: Timestamp) {
        let is_emergency = self.chat.is_open_emergency(self.now);
        let is_claimed = is_emergency && self.owner().is_claimed();
        let waited_since = self.chat.needs_reply_since();

        if is_claimed && waited_since.is_none() {
            self.handling.restarted_at = Some(self.now);
        } else if !is_emergency || waited_since.is_none() {
            self.reopen();
            self.hand_off(self.owner().handler());
            self.handling.repeated_at = None;
            self.chat.urgent_since = Some(self.now);
        }
        self.chat.waiting_since.get_or_insert(customer_wrote_at);
        self.make_due();

        // A second mark mustn't postpone the escalation that the first one began.
        let is_marked_already = self.handling.marked_urgent_at.is_some_and(|at| {
            let is_in_this_wait = waited_since.is_some_and(|since| at >= since);
            let was_claimed_since = is_claimed && at <= self.handling.handled_at;
            let is_in_this_emergency = self.chat.urgent_since.is_none_or(|since| at >= since);
            is_in_this_wait && is_in_this_emergency && !was_claimed_since
        });
        if !is_marked_already {
            self.set_handling(Handling { marked_urgent_at: Some(self.now), ..self.handling });
        }
    }

    /// The escalation picks up where it would be without the claim.
    pub(super) fn abandon_claim(&mut self) {
        let restarted_at = self.handling.restarted_at;
        self.release(None);
        self.set_handling(Handling { restarted_at, repeated_at: None, ..self.handling });
    }

    /// The claimant keeps the chat, but never meant to take the emergency, so the repeats resume. If the customer has
    /// written since, they count from that message.
    pub(super) fn undo_claim(&mut self) {
        self.hand_off(self.owner().handler());
        if let Some(since) = self.chat.waiting_since {
            self.set_handling(Handling { restarted_at: Some(since), repeated_at: None, ..self.handling });
        }
    }

    pub(super) fn require_passable(&self, by: Claimant, has_someone_to_alert: bool) -> Result<(), Refusal> {
        if !self.chat.is_open_emergency(self.now) {
            return Err(Refusal::NotUrgent);
        }

        self.require_claimable(by)?;
        if has_someone_to_alert { Ok(()) } else { Err(Refusal::NoOneToAlert) }
    }

    /// The emergency is unclaimed and waiting again, even after a reply. Everyone else is alerted, unless they already
    /// were and no one has had the chat since.
    pub(super) fn pass(&mut self, by: TeammateId, customer_wrote_at: Timestamp) {
        if !self.handling.is_with_team(self.chat.status, self.now) {
            self.release(Some(customer_wrote_at));
            self.set_handling(Handling { passed_at: Some(self.now), repeated_at: None, ..self.handling });
        }

        self.set_handling(Handling { passers: self.handling.passers.with(by), ..self.handling });
    }

    /// Leaves an ordinary wait, without the reminders that it would have had by now.
    pub(super) fn mark_not_urgent(&mut self, announced_seq: i64) {
        if self.chat.urgent_since.take().is_none() {
            return;
        }
        self.set_handling(Handling {
            repeated_at: Some(self.now),
            marked_urgent_at: None,
            marked_not_urgent_at: Some(self.now),
            ..self.handling.unpassed()
        });
        // Until now, `urgent_since` was the only record that its message was announced.
        self.effects.announced_seq = Some(announced_seq);
        self.effects.was_false_alarm = true;
        self.make_due();
    }
}
