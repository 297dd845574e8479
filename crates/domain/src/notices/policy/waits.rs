//! Reminders and digests for a wait that isn't an emergency.
//!
//! A **team wait** has a question, or no handler. Any other wait is probably "That works" or an address, so it
//! reminds only the handler.

use std::time::Duration;

use super::emergencies::EMERGENCY_LIFETIME;
use super::{Audience, CustomerMessage, Intent, Occasion, Wait, WaitNotice};
use crate::conversations::owner::OWNERSHIP;
use crate::settings::NotificationSettings;

const HANDLER_GAP: Duration = Duration::from_mins(15);
/// Before the second team reminder, and after a claim, an assignment, or a failed reply.
const TEAM_GAP: Duration = Duration::from_mins(30);
const DIGESTS_MAX: usize = 2;
/// A digest leaves out a message this recent.
const DIGEST_GAP: Duration = Duration::from_mins(5);

impl Wait {
    pub fn is_team_wait(&self) -> bool {
        self.reminded_request().is_some_and(|request| {
            self.is_for_team(request) || (self.was_handled_after(request) && !self.has_undelivered_reply)
        })
    }

    /// False for a wait that holds only calls with no words.
    pub fn has_words(&self) -> bool {
        self.worded_requests().next().is_some()
    }

    pub(super) fn reminders(&self, settings: &NotificationSettings) -> Vec<WaitNotice> {
        let Some(request) = self.reminded_request() else { return Vec::new() };
        let from = request.at.max(self.handling.handled_at);
        if self.is_emergency(settings, from) {
            // It has already escalated.
            return Vec::new();
        }
        let team = |at| WaitNotice::new(at, Occasion::TeamReminder, Audience::Team);
        let handler = |gap| {
            WaitNotice::new(settings.reminder_after(from, gap), Occasion::HandlerReminder, Audience::Handler)
        };
        match self.was_handled_after(request) {
            // The failure has a notification of its own.
            true if self.has_undelivered_reply => vec![handler(TEAM_GAP)],
            true => vec![team(settings.reminder_after(from, TEAM_GAP))],
            false if self.is_for_team(request) => {
                let first = settings.reminder_after(from, Duration::ZERO);
                vec![team(first), team(settings.reminder_after(first, TEAM_GAP))]
            }
            false => vec![handler(HANDLER_GAP)],
        }
    }

    pub(super) fn digests(&self, settings: &NotificationSettings) -> Vec<WaitNotice> {
        let Some(last) = self.worded_requests().last() else { return Vec::new() };
        let emergency_ends_at = self.urgent_since.map(|since| since.plus(EMERGENCY_LIFETIME));
        let from =
            [emergency_ends_at, self.handling.restarted_at].into_iter().flatten().fold(last.at, Ord::max);
        let active_at = self.handling.repeated_at.unwrap_or_default().max(self.handling.handled_at);
        settings
            .digest_times(from.plus(DIGEST_GAP))
            .take(DIGESTS_MAX)
            .filter(|at| at.since(active_at) >= HANDLER_GAP)
            .map(|at| WaitNotice::new(at, Occasion::Digest, Audience::Handler))
            .collect()
    }

    /// The request that reminders count from. "That works" may never get a reply, so a later request starts them
    /// over, unless the earlier one's reminders cover it.
    fn reminded_request(&self) -> Option<&CustomerMessage> {
        self.worded_requests().reduce(|earlier, later| {
            let gap = later.at.since(earlier.at);
            let is_covered = if self.is_urgent(earlier.at) && !self.is_urgent(later.at) {
                false
            } else if self.was_handled_after(earlier) {
                let is_pending =
                    later.at.since(self.handling.handled_at) < TEAM_GAP && !self.has_undelivered_reply;
                self.was_handled_after(later) || (is_pending && !self.is_for_team(later))
            } else if self.is_for_team(earlier) {
                gap < OWNERSHIP
            } else {
                gap < HANDLER_GAP && !self.is_for_team(later)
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
