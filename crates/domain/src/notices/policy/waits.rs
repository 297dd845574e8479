//! Reminders and digests for a wait that isn't an emergency.
//!
//! A **team wait** has a question, or no handler. Any other wait holds only statements, and concerns only the handler.

use std::time::Duration;

use super::{CustomerMessage, Intent, Wait};
use crate::conversations::emergency::EMERGENCY_LIFETIME;
use crate::conversations::owner::OWNERSHIP;
use crate::conversations::wait_check::{Audience, Occasion, WaitNotice};
use crate::settings::NotificationSettings;
use crate::time::Timestamp;

/// Before the second team reminder, and after a claim, an assignment, or a failed reply.
const TEAM_GAP: Duration = Duration::from_mins(30);
const STATEMENT_GAP: Duration = Duration::from_mins(30);
const DIGESTS_MAX: usize = 2;
/// A digest leaves out a message this recent.
const DIGEST_GAP: Duration = Duration::from_mins(5);
/// It also leaves out a chat that was handled, or had a reminder, this recently.
const ACTIVITY_GAP: Duration = Duration::from_mins(15);

impl Wait {
    pub fn is_team_wait(&self) -> bool {
        self.reminded_request()
            .is_some_and(|request| self.is_for_team(request) || !self.has_undelivered_reply)
    }

    /// False for a wait that holds only calls with no words.
    pub fn has_words(&self) -> bool {
        self.worded_requests().next().is_some()
    }

    pub(super) fn reminders(&self, settings: &NotificationSettings) -> Vec<WaitNotice> {
        let mut reminders = self.request_reminders(settings);

        // A statement needs no reminder of its own if a digest or another reminder follows it.
        let covered_until = reminders.last().map(|last| last.at).max(self.handling.repeated_at);
        let mut uncovered =
            self.requests.iter().filter(|request| covered_until.is_none_or(|at| request.at >= at));
        if let Some(statement) = uncovered.find(|request| self.is_statement_to_handler(request, settings)) {
            let at = settings.reminder_after(statement.at, STATEMENT_GAP);
            reminders.push(WaitNotice::new(at, Occasion::HandlerReminder, Audience::Handler));
        }
        reminders
    }

    fn is_statement_to_handler(&self, request: &CustomerMessage, settings: &NotificationSettings) -> bool {
        request.intent == Intent::Statement
            && !self.is_for_team(request)
            && !self.is_emergency(settings, request.at)
    }

    /// The reminders about a question, or about a request that arrived before the chat had a handler.
    fn request_reminders(&self, settings: &NotificationSettings) -> Vec<WaitNotice> {
        let Some(request) = self.reminded_request() else { return Vec::new() };

        // A claim or an assignment restarts the clock.
        let waiting_since = request.at.max(self.handling.handled_at);
        let has_escalated = self.is_emergency(settings, waiting_since);
        if has_escalated {
            return Vec::new();
        }

        // No one has picked up the request, so the team is reminded twice.
        let to_team = |at| WaitNotice::new(at, Occasion::TeamReminder, Audience::Team);
        if !self.was_handled_after(request) {
            let first = settings.reminder_after(waiting_since, Duration::ZERO);
            let second = settings.reminder_after(first, TEAM_GAP);
            return vec![to_team(first), to_team(second)];
        }

        // Someone has, so there's one reminder. If their reply failed, that has its own notification, and only they
        // are reminded.
        let at = settings.reminder_after(waiting_since, TEAM_GAP);
        if self.has_undelivered_reply {
            vec![WaitNotice::new(at, Occasion::HandlerReminder, Audience::Handler)]
        } else {
            vec![to_team(at)]
        }
    }

    pub(super) fn digests(
        &self,
        settings: &NotificationSettings,
        reminders: &[WaitNotice],
    ) -> Vec<WaitNotice> {
        let Some(last) = self.worded_requests().last() else { return Vec::new() };
        let emergency_ends_at = self.urgent_since.map(|since| since.plus(EMERGENCY_LIFETIME));
        let from =
            [emergency_ends_at, self.handling.restarted_at].into_iter().flatten().fold(last.at, Ord::max);
        let earliest = from.plus(DIGEST_GAP);
        let active_at = self.handling.repeated_at.unwrap_or_default().max(self.handling.handled_at);

        // Statements are listed once, so that digest mustn't be one that leaves out a chat that was just handled.
        let (earliest, count) = match self.reminded_request() {
            Some(_) => (earliest, DIGESTS_MAX),
            None => (earliest.max(self.handling.handled_at.plus(ACTIVITY_GAP)), 1),
        };

        // A recent text went to someone else if the chat changes hands, so only a reminder that follows can stand in.
        let is_handover = |at: Timestamp| {
            let has_reminder =
                reminders.iter().any(|reminder| (at..at.plus(ACTIVITY_GAP)).contains(&reminder.at));
            !has_reminder && self.changes_hands(settings, at)
        };

        settings
            .digest_times(from)
            .filter(|at| *at > earliest || is_handover(*at))
            .take(count)
            .filter(|at| at.since(active_at) >= ACTIVITY_GAP || is_handover(*at))
            .map(|at| WaitNotice::new(at, Occasion::Digest, Audience::Handler))
            .collect()
    }

    /// Whether the chat becomes someone else's to answer at this opening or closing.
    fn changes_hands(&self, settings: &NotificationSettings, at: Timestamp) -> bool {
        let Some(group) = settings.routing.group(self.group) else { return false };

        let follows_routing = settings.opening_hours.is_some() && self.owner(at).handler().is_none();
        follows_routing && group.changes_hands(at.minus(ACTIVITY_GAP), at, &settings.local_time_zone())
    }

    /// A block covers its network until midnight. A real customer who shared that address may still be waiting.
    pub(super) fn digest_after_midnight(&self, settings: &NotificationSettings) -> Option<WaitNotice> {
        let midnight = settings.day_at(self.worded_requests().last()?.at).ends_at;
        let at = settings.digest_times(midnight).next()?;
        Some(WaitNotice::new(at, Occasion::Digest, Audience::Handler))
    }

    /// Announces a chat whose first message notified no one, and still needs a reply.
    pub(super) fn opening_notice(&self, settings: &NotificationSettings) -> Option<WaitNotice> {
        let was_announced_as_urgent =
            self.urgent_since.is_some() || self.handling.marked_not_urgent_at.is_some();
        if was_announced_as_urgent {
            return None;
        }

        let first = self.requests.first().filter(|request| request.seq == 1)?;

        // After a change of settings, it's treated like a chat that started then.
        let held_at = self.handling.held_at;
        let at = settings.new_chat_held_until(held_at.unwrap_or(first.at)).or(held_at)?;
        Some(WaitNotice::new(at, Occasion::Opening, Audience::Handler))
    }

    /// The request that reminders count from. A later one starts them over, unless the earlier one's reminders cover it.
    fn reminded_request(&self) -> Option<&CustomerMessage> {
        let requests = self
            .worded_requests()
            .filter(|request| self.is_for_team(request) || self.was_handled_after(request));
        requests.reduce(|earlier, later| {
            let has_emergency_ended = self.is_urgent(earlier.at) && !self.is_urgent(later.at);
            let is_covered = if has_emergency_ended {
                false
            } else if self.was_handled_after(earlier) {
                self.was_handled_after(later)
            } else {
                later.at.since(earlier.at) < OWNERSHIP
            };
            if is_covered { earlier } else { later }
        })
    }

    fn is_for_team(&self, request: &CustomerMessage) -> bool {
        request.intent == Intent::Question || self.owner(request.at).handler().is_none()
    }

    /// Whether the chat was claimed or assigned with this request already waiting.
    fn was_handled_after(&self, request: &CustomerMessage) -> bool {
        let is_earlier = self
            .handling
            .claimed_seq
            .map_or(request.at <= self.handling.handled_at, |seq| request.seq <= seq);
        is_earlier && self.owner(request.at).handler().is_some()
    }

    fn worded_requests(&self) -> impl Iterator<Item = &CustomerMessage> {
        self.requests.iter().filter(|request| request.intent != Intent::WordlessCall)
    }
}
