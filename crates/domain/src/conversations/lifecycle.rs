//! Decides how a chat changes. The store locks the chat, calls [`apply`], and saves the result.
//!
//! A customer's request starts a **wait**. These end it:
//!
//! - A reply from a teammate or an API token. If a teammate replied by text, requests that their phone hadn't shown
//!   keep waiting. So does an emergency that this teammate has passed.
//! - Speaking to the customer or choosing **No reply needed**, unless the customer has written since.
//! - Closing or blocking the chat. If staff reopen it, the wait resumes.
//!
//! Reading, claiming, assigning, auto-replies, and an API token's automatic replies don't. Nor does a text from someone
//! who doesn't know that the customer is waiting, such as a **New text** from an API token or to a chat with unread
//! messages ([`Chat::is_answered_by_new_text`]). The store adds it without an event.
//!
//! An answered chat needs a reply again if the reply isn't delivered, whoever removes it says so, the chat is transferred or marked
//! urgent, or it's an emergency that is released, passed, or assigned before it's done.
//!
//! An urgent message, an assignment, a transfer, and a failed reply each have a notice of their own. Otherwise, events
//! only make a chat due, and `notices/policy.rs` decides who is notified, and when.

mod change;
mod chat;
mod event;
mod urgency;

pub use change::{Change, Effects, Refusal, Timer, Timers};
pub use chat::{Assignee, Chat};
pub use event::{Claimant, Event, MessageKind, NewMessage, Teammate};
pub(crate) use urgency::BLOCKED_ALERT_GAP;

use std::time::Duration;

use super::ConversationStatus::{Closed, Open, Waiting};
use super::channel::MessageChannel;
use super::owner::{CLAIM_CHECK, Handling, Owner};
use super::wait_check::{Occasion, WaitCheck};
use crate::ids::TeammateId;
use crate::time::Timestamp;

/// Delay before the first check for an auto-reply, and between checks for whether an urgent notice was sent.
pub const AUTO_REPLY_POLL_INTERVAL: Duration = Duration::from_secs(2);

pub fn apply(chat: Chat, handling: Handling, event: Event, now: Timestamp) -> Result<Change, Refusal> {
    let mut change = Change::new(chat, handling, now);
    match event {
        Event::Message(message) => change.receive(message),
        Event::BlockedForm => change.discard(),
        Event::BlockedHazard => change.start_blocked(),
        Event::CallAnswered { by } => change.answer_call(by),

        Event::Reply { by } => change.reply(by),
        Event::ReplyMissed { seen, request_at } => change.resume_wait(seen, request_at),
        Event::ReplyFailed { seq } => change.fail_reply(seq),
        Event::ReplyRemoved { waiting_since, assignee, was_claim } => {
            change.remove_reply(waiting_since, assignee, was_claim);
        }
        Event::FirstReplyRemoved { next_at } => change.chat.first_reply_at = next_at,
        Event::FailedReplyRemoved => change.drop_failed_reply(),
        Event::TextsAllowed => change.allow_texts(),
        Event::Spoke { by, seen } => change.speak(by, seen),
        Event::NoReplyNeeded { seen } => {
            change.require_seen(seen)?;
            change.mark_no_reply_needed();
        }
        Event::Done { by } => change.finish(by),

        Event::MarkUrgent { customer_wrote_at } => {
            change.mark_urgent(customer_wrote_at.ok_or(Refusal::NoCustomerMessage)?);
        }
        Event::NotUrgent { seen, last_urgent_seq, announced_seq } => {
            if seen < last_urgent_seq {
                return Err(Refusal::UnseenMessages);
            }
            change.mark_not_urgent(announced_seq);
        }

        Event::Claim(by) => {
            change.require_claimable(by)?;
            change.claim(by);
        }
        Event::TakeOver(by) => change.claim(by),
        Event::ClaimMissed { seen } => change.limit_claim(seen),
        Event::ClaimAbandoned => change.abandon_claim(),
        Event::ScriptTexted { handling_before } => change.set_handling(handling_before),
        Event::Assign { to, customer_wrote_at } => change.assign(to, customer_wrote_at),
        Event::Release { customer_wrote_at } => {
            change.release(customer_wrote_at.filter(|_| chat.is_open_emergency(now)));
        }
        Event::Pass { by, customer_wrote_at, has_someone_to_alert } => {
            change.require_passable(by, has_someone_to_alert)?;
            change.pass(by.person.id, customer_wrote_at.ok_or(Refusal::NoCustomerMessage)?);
        }
        Event::Transfer { customer_wrote_at } => change.release(customer_wrote_at),

        Event::Close { seen } => {
            change.require_seen(seen.unwrap_or(chat.last_seq))?;
            change.close();
        }
        Event::Reopen => change.reopen(),
        Event::Block => {
            change.close();
            change.chat.is_blocked = true;
        }
        Event::Unblock if chat.has_blocked_hazard(now) => change.reopen(),
        Event::Unblock => change.chat.is_blocked = false,

        Event::StillHeld => change.set_handling(Handling { held_at: Some(now), ..handling }),
        Event::Checked(check) => change.record_check(check),
    }
    Ok(change)
}

/// What starts a wait.
impl Change {
    fn receive(&mut self, message: NewMessage) {
        self.chat.last_seq += 1;
        self.chat.last_message_at = self.chat.last_message_at.max(self.now);
        if message.kind == MessageKind::Silent {
            return;
        }

        // Auto-replies appear only in the widget.
        let auto_reply_at =
            (message.channel == MessageChannel::Widget).then(|| self.now.plus(AUTO_REPLY_POLL_INTERVAL));
        if self.chat.is_blocked {
            if message.kind == MessageKind::NewHazard {
                self.receive_blocked_hazard(auto_reply_at);
            }
            return;
        }

        if message.kind != MessageKind::Acknowledgment {
            self.start_wait(auto_reply_at);
        }

        // The message joins a pending announcement, but an emergency's schedule can't wait for that.
        if !message.is_announcement_pending || self.chat.urgent_since.is_some() {
            self.timers.announce = Timer::At(self.now);
        }
        if matches!(message.kind, MessageKind::Urgent | MessageKind::NewHazard) {
            self.receive_urgent(message.kind, auto_reply_at);
        }
    }

    fn start_wait(&mut self, auto_reply_at: Option<Timestamp>) {
        if self.chat.status == Closed {
            self.chat.status = Waiting;
            self.chat.closed_at = None;
            self.chat.waiting_since = None;
            self.chat.urgent_since = None;
        }
        if self.chat.waiting_since.is_none() {
            self.drop_expired_urgency();
            self.chat.waiting_since = Some(self.now);
            self.timers.repeat = Timer::At(self.now);
            self.timers.auto_reply = auto_reply_at.into();
        }
    }

    fn resume_wait(&mut self, seen: i64, request_at: Option<Timestamp>) {
        // The reply came from whoever passed the emergency, so its wait never ended.
        if self.handling.passers.latest().is_some() && self.chat.waiting_since.is_some() {
            return;
        }

        self.chat.waiting_since = request_at;
        self.chat.seen_by_agent = seen;
        self.effects.announced_seq = Some(seen);
        self.timers.announce = Timer::At(self.now);
        self.limit_claim(seen);
    }

    fn fail_reply(&mut self, seq: i64) {
        if self.chat.is_blocked {
            return;
        }

        self.lose_contact();
        if self.chat.status == Closed {
            self.open();
            self.chat.waiting_since = None;
        }
        self.chat.undelivered_seq = seq;
        self.make_due();
    }

    /// The customer never got the refused reply, so they wait for another. It's too old to send now.
    fn allow_texts(&mut self) {
        if self.chat.has_undelivered_reply() {
            self.chat.waiting_since = self.chat.needs_reply_since();
            self.drop_failed_reply();
            self.make_due();
        }
    }

    const fn drop_failed_reply(&mut self) {
        self.chat.undelivered_seq = 0;
        self.effects.drops_undelivered_reply = true;
    }

    fn remove_reply(&mut self, waiting_since: Timestamp, assignee: Option<TeammateId>, was_claim: bool) {
        // A stray reply in a teammate's chat made its sender the handler.
        if assignee.is_some() {
            self.set_handling(Handling { handler_id: assignee, ..self.handling });
        }

        if was_claim {
            self.undo_claim();
        } else {
            self.lose_contact();
        }
        self.chat.waiting_since = Some(waiting_since);
        self.make_due();
    }

    /// The handler keeps the chat, but their reply no longer shows that they reached the customer.
    fn lose_contact(&mut self) {
        if self.chat.is_urgent(self.now) && self.owner().is_claimed() {
            // The check on their claim follows. Even after an old reply, it leaves them time to reach the customer.
            let handled_at = self.handling.handled_at.max(self.now.minus(CLAIM_CHECK / 2));
            self.set_handling(Handling { is_confirmed: false, handled_at, ..self.handling });
        } else {
            self.hand_off(self.owner().handler());
        }
    }

    fn reopen(&mut self) {
        if self.chat.status == Closed {
            let is_waiting = self.chat.waiting_since.is_some();
            if is_waiting {
                self.hand_off(self.owner().handler());
            }
            self.open();
            if is_waiting && self.chat.assignee().is_none() {
                self.chat.status = Waiting;
            }
        }
        self.chat.is_blocked = false;
        self.make_due();
    }
}

/// What ends a wait.
impl Change {
    fn reply(&mut self, by: Option<Claimant>) {
        let is_emergency = self.chat.is_open_emergency(self.now);
        if is_emergency && by.is_some_and(|by| self.handling.stands_aside(by.person.id, self.now)) {
            self.chat.first_reply_at.get_or_insert(self.now);
            return;
        }

        if let Some(by) = by {
            self.record_reply(by);
        }
        self.end_wait();
        self.chat.seen_by_agent = self.chat.last_seq;
        self.chat.first_reply_at.get_or_insert(self.now);
        self.timers.auto_reply = Timer::Clear;
    }

    fn record_reply(&mut self, by: Claimant) {
        // The admin panel claims an unassigned chat itself, and the API leaves it unassigned.
        let may_claim =
            self.chat.assignee().is_some() || matches!(by.person.acting_as, Assignee::Recipient(_));
        let takes_chat = may_claim && self.rival(by).is_none();

        let is_new_claim = !self.owner().is_claimed() || (takes_chat && !by.is_assignee);
        let claiming_reply_seq =
            if is_new_claim { Some(self.chat.last_seq) } else { self.handling.claiming_reply_seq };
        // "Thanks for choosing us" doesn't take back a `done`.
        let is_done = self.handling.is_done && self.chat.waiting_since.is_none();

        if takes_chat {
            self.claim(by);
        }
        self.record_contact(by.person.id, self.chat.last_seq);
        self.set_handling(Handling { claiming_reply_seq, is_done, ..self.handling });
    }

    /// It counts as speaking to the customer. Otherwise, their "Thanks" would bring back the check on the claim.
    fn finish(&mut self, by: Claimant) {
        self.speak(by, self.chat.last_seq);
        self.set_handling(Handling { is_done: true, ..self.handling });
    }

    fn speak(&mut self, by: Claimant, seen: i64) {
        if self.chat.status == Closed {
            return;
        }
        if self.require_claimable(by).is_ok() {
            self.claim(by);
        }
        if self.require_seen(seen).is_ok() {
            self.mark_no_reply_needed();
        }
        self.record_contact(by.person.id, seen.min(self.chat.last_seq));
    }

    fn answer_call(&mut self, by: TeammateId) {
        if self.chat.status == Closed || self.chat.is_blocked || self.chat.last_message_at > self.now {
            return;
        }
        self.end_wait();
        self.effects.drops_undelivered_reply = true;
        self.effects.settles_without_reply = true;
        self.record_contact(by, self.chat.last_seq);
    }

    fn mark_no_reply_needed(&mut self) {
        if self.chat.status == Closed {
            return;
        }
        // The chat becomes open, which mustn't make a previous handler responsible again.
        if let Owner::Previous(_) = self.owner() {
            self.hand_off(None);
        }
        self.end_wait();
        self.chat.seen_by_agent = self.chat.last_seq;
        self.effects.drops_undelivered_reply = true;
        self.effects.settles_without_reply = true;
    }

    fn end_wait(&mut self) {
        self.open();
        self.chat.waiting_since = None;
        self.timers.announce = Timer::Clear;
        self.stop_repeats();
    }

    /// Keeps `waiting_since` and `urgent_since`, so that reopening restores them.
    fn close(&mut self) {
        self.chat.status = Closed;
        // Blocking a chat again mustn't earn it another alert.
        if !self.chat.is_blocked {
            self.chat.closed_at = Some(self.now);
        }
        // Without a wait, the announcement is for an "OK" that no one may have read.
        if self.chat.waiting_since.is_some() {
            self.timers.announce = Timer::Clear;
        }
        if self.handling.passers.latest().is_some() {
            self.set_handling(self.handling.unpassed());
        }
        self.stop_repeats();
        self.timers.auto_reply = Timer::Clear;
        self.effects.cancels_assignment_notice = true;
        self.effects.drops_undelivered_reply = true;
    }

    fn discard(&mut self) {
        self.end_wait();
        self.chat.status = Closed;
        self.chat.closed_at = Some(self.now);
    }

    /// Keeps the wait, so that unblocking the chat starts its escalation.
    fn start_blocked(&mut self) {
        self.chat.status = Closed;
        self.chat.closed_at = Some(self.now);
        self.chat.is_blocked = true;
        self.stop_repeats();
    }

    fn require_seen(&self, seen: i64) -> Result<(), Refusal> {
        if self.chat.waiting_since.is_some() && seen < self.chat.last_seq {
            return Err(Refusal::UnseenMessages);
        }
        Ok(())
    }
}

/// Who is responsible.
impl Change {
    fn claim(&mut self, by: Claimant) {
        // The admin panel claims an unassigned chat as part of replying to it.
        let is_part_of_reply = self.chat.assignee().is_none() && self.owner().handler() == Some(by.person.id);
        if !is_part_of_reply {
            self.handling.claiming_reply_seq = None;
        }
        self.set_handling(self.handling.claimed(by.person.id, self.chat.last_seq, self.now));

        // Claiming by phone leaves the chat with the same person's account.
        let account = self.chat.assignee_id.filter(|_| by.is_assignee).map(Assignee::User);
        self.give_to(account.unwrap_or(by.person.acting_as));
    }

    fn require_claimable(&self, by: Claimant) -> Result<(), Refusal> {
        // Someone who replied in a teammate's emergency gets its later messages, so they may claim it too.
        let handles_emergency = self.chat.is_urgent(self.now) && self.owner().handler() == Some(by.person.id);
        match self.rival(by) {
            Some(assignee) if !handles_emergency => Err(Refusal::ClaimedBy(assignee)),
            _ => Ok(()),
        }
    }

    /// The assignee, if that's someone else who is still handling the chat.
    fn rival(&self, by: Claimant) -> Option<Assignee> {
        // A job can be days away, so it stays with its technician until someone reassigns it.
        let has_lapsed = self.owner().handler().is_none() && !by.is_assignees_job;
        let is_open_to_others = by.is_assignee_disabled || by.is_escalating || has_lapsed;
        if by.is_assignee || is_open_to_others { None } else { self.chat.assignee() }
    }

    fn assign(&mut self, to: Teammate, customer_wrote_at: Option<Timestamp>) {
        let is_emergency = self.chat.is_open_emergency(self.now);
        let is_over = self.handling.is_done && self.chat.needs_reply_since().is_none();

        if is_emergency && is_over {
            // It stays done, so that the next assignment restarts nothing either.
            self.set_handling(Handling { handler_id: Some(to.id), handled_at: self.now, ..self.handling });
        } else {
            self.hand_off(Some(to.id));
        }

        // An emergency waits again until its new assignee takes responsibility.
        if is_emergency && !is_over {
            self.chat.waiting_since = self.chat.waiting_since.or(customer_wrote_at);
        }
        self.give_to(to.acting_as);
    }

    fn give_to(&mut self, assignee: Assignee) {
        self.set_assignee(Some(assignee));
        self.open();
        self.chat.reminders_sent = 0;
        self.make_due();
    }

    /// With `waits_again_since`, the chat waits even if it had a reply.
    fn release(&mut self, waits_again_since: Option<Timestamp>) {
        self.hand_off(None);
        self.set_assignee(None);
        self.chat.waiting_since = self.chat.waiting_since.or(waits_again_since);
        if self.chat.status == Open && self.chat.waiting_since.is_some() {
            self.chat.status = Waiting;
            self.chat.reminders_sent = 0;
        }
        self.make_due();
    }

    /// Ends any claim. Call it before changing the status or the wait.
    fn hand_off(&mut self, to: Option<TeammateId>) {
        let was_waiting = self.chat.needs_reply_since().is_some();
        if !was_waiting {
            self.drop_expired_urgency();
        }
        self.set_handling(self.handling.handed_off(to, was_waiting, self.now));
    }

    fn record_contact(&mut self, by: TeammateId, seen: i64) {
        let kept =
            Handling { restarted_at: None, repeated_at: None, marked_urgent_at: None, ..self.handling };
        self.set_handling(kept.reached(by, seen, self.now));
    }

    fn limit_claim(&mut self, seen: i64) {
        self.set_handling(Handling { claimed_seq: Some(seen), ..self.handling });
    }
}

/// When the notification policy runs.
impl Change {
    fn make_due(&mut self) {
        let needs_reply = self.chat.waiting_since.is_some() || self.chat.undelivered_seq > 0;
        if needs_reply && self.chat.status != Closed {
            self.timers.repeat = Timer::At(self.now);
        }
    }

    fn stop_repeats(&mut self) {
        self.chat.undelivered_seq = 0;
        self.chat.reminders_sent = 0;
        self.timers.repeat = Timer::Clear;
    }

    fn record_check(&mut self, check: WaitCheck) {
        self.chat = self.chat.as_of(self.now);
        self.timers.repeat = check.repeat_at.into();
        self.timers.announce = check.announce_at.into();
        // Saving it also corrects the times from a clock that ran ahead.
        self.effects.saves_handling = true;

        let Some(notice) = check.notice else { return };
        // A held alert starts the next hour.
        if self.chat.is_blocked {
            self.chat.urgent_since = Some(self.now);
        }

        let is_announcement = notice.occasion == Occasion::Message;
        self.chat.reminders_sent += i32::from(notice.occasion.is_reminder());
        if !is_announcement {
            self.handling.repeated_at = Some(self.now);
        }
        // With announcements off, reminders are what shows the messages.
        if is_announcement || check.announce_at.is_none() {
            self.effects.announced_seq = Some(self.chat.last_seq);
        }
    }
}

#[cfg(test)]
mod tests;
