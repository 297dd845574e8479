//! Schedules the notices that follow a conversation's first notice while the customer waits.
//!
//! A wait runs from the first unanswered message, regardless of status, until staff reply or close the chat.
//! A simple thank-you doesn't start one. Each check of a due wait returns the notice to send and the next
//! check time:
//!
//! - First wait: a reminder (`unassigned_chat`) after a few minutes, then at increasing intervals.
//! - Later waits: one `customer_reply`. If a recipient just replied by phone, only they are notified,
//!   immediately. Otherwise everyone is, unless the message has been read. One reminder to everyone follows.
//! - Reminders pause outside business hours and during quiet hours, and resume one interval later.
//! - Reminders due in the same minute move to its start so they can be bundled.
//! - An urgent chat notifies everyone with `urgent_chat` at any hour, repeating after 3, 10, and 30 minutes
//!   until someone replies, claims it, or reads the customer's reply. A recipient who claimed it by phone is
//!   reminded once after 30 minutes, in case they fell asleep. Later reminders pause as usual.
//! - [`extra_messages`] handles additional messages during a wait. In an urgent chat, everyone is notified
//!   again if the assignee doesn't read them.

pub mod added;

use std::time::Duration;

use super::quiet_hours::reminders_resume_at;
use crate::ids::RecipientId;
use crate::notices::bundling::WINDOW;
use crate::notices::kind::NoticeType;
use crate::settings::NotificationSettings;
use crate::time::Timestamp;

/// The maximum number of reminders for a conversation's first wait.
const REMINDERS_MAX: u32 = 8;
/// How long a recipient counts as active in a chat after replying.
pub const IN_CONVERSATION: Duration = minutes(30);
/// The minimum reminder interval once the chat is claimed.
const TAKEN_GAP_MIN: Duration = minutes(30);
/// The longest gap between reminders, unless the first is longer.
const GAP_MAX: Duration = minutes(60);
/// Repeats of an urgent notice, counted from the first.
const URGENT_REPEATS: [Duration; 3] = [minutes(3), minutes(10), minutes(30)];
/// For this long after an urgent notice, further urgent messages do not raise another.
const URGENT_GAP: Duration = minutes(30);
/// A conversation is no longer urgent if the customer comes back after this long.
const URGENT_MAX: Duration = minutes(12 * 60);
/// Reminders are aligned to this grid, so that they can be bundled.
const TOGETHER: Duration = minutes(1);

/// The end of a gap, rounded down to the minute, but by no more than a third of the gap.
fn after_gap(from: Timestamp, gap: Duration) -> Timestamp {
    let grid = i64::try_from(TOGETHER.min(gap / 3).as_micros()).unwrap_or(i64::MAX).max(1);
    let end = from.plus(gap).as_micros();
    Timestamp::from_micros(end - end.rem_euclid(grid))
}

const fn minutes(minutes: u64) -> Duration {
    Duration::from_secs(minutes * 60)
}

#[derive(Clone, Copy, Debug)]
pub struct Wait {
    pub since: Timestamp,
    /// Whether this is the first wait, whose first message raised `new_chat` or its substitute.
    pub began_chat: bool,
    /// When a message last raised `urgent_chat`; `None` if the conversation is not urgent.
    pub urgent_since: Option<Timestamp>,
    pub is_taken: bool,
    /// The recipient who claimed the chat, if they did so through a link.
    pub taken_by_phone: Option<RecipientId>,
    /// Whether staff have seen the customer's last message.
    pub is_read: bool,
    /// The author and time of the last staff reply, if it came through a link.
    pub answered_by_phone: Option<(RecipientId, Timestamp)>,
    pub last_word_at: Timestamp,
    /// Notices that earlier checks of this wait have raised.
    pub told: u32,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct WaitNotice {
    /// `customer_reply`, or the reminder `unassigned_chat`.
    pub kind: NoticeType,
    /// The only recipient to notify; `None` means everyone.
    pub only: Option<RecipientId>,
    /// Whether to send the notice as `urgent_chat` instead.
    pub is_urgent: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct WaitLook {
    pub notice: Option<WaitNotice>,
    /// When to check again; `None` means never.
    pub again_at: Option<Timestamp>,
}

impl WaitLook {
    const fn later(at: Timestamp) -> Self {
        Self { notice: None, again_at: Some(at) }
    }
}

impl Wait {
    pub fn look(&self, settings: &NotificationSettings, now: Timestamp) -> WaitLook {
        let urgent_from = self.urgent_from(settings, now);
        let remind_at = match urgent_from {
            Some(from) => after_gap(from, settings.urgent_repeats()[0]),
            // The person who claimed the urgent chat has read the latest message.
            None if self.urgent_since.is_some() && self.is_taken && self.is_read => {
                after_gap(self.last_word_at, TAKEN_GAP_MIN)
            }
            None => after_gap(self.since, settings.unassigned_reminder_interval(0)),
        };
        if now >= remind_at {
            return self.remind(urgent_from, settings, now);
        }
        let later = WaitLook::later(remind_at);
        let rang_as_urgent = self.urgent_since.is_some_and(|at| at >= self.since);
        let is_wanted = urgent_from.is_some() || settings.types.contains(&NoticeType::CustomerReply);
        if self.began_chat || self.told > 0 || self.is_read || rang_as_urgent || !is_wanted {
            return later;
        }
        let only = self.in_conversation(self.since);
        let everybody_at = self.since.plus(Duration::from_secs(settings.customer_reply_after_s.into()));
        if only.is_none() && now < everybody_at {
            return WaitLook::later(everybody_at.min(remind_at));
        }
        let is_urgent = urgent_from.is_some();
        WaitLook { notice: Some(WaitNotice { kind: NoticeType::CustomerReply, only, is_urgent }), ..later }
    }

    /// Sends a reminder, unless the limit is reached or reminders are paused.
    fn remind(
        &self,
        urgent_from: Option<Timestamp>,
        settings: &NotificationSettings,
        now: Timestamp,
    ) -> WaitLook {
        if urgent_from.is_none() && self.began_chat && self.told >= REMINDERS_MAX {
            return WaitLook { notice: None, again_at: None };
        }
        let only = self.taken_by_phone.filter(|_| urgent_from.is_none() && self.is_forgotten(settings));
        let is_urgent = urgent_from.is_some() || only.is_some();
        let at = settings.after_pause(now);
        if !is_urgent && at > now {
            return WaitLook::later(at);
        }
        if !is_urgent && !settings.reminds() {
            return WaitLook::later(after_gap(now, self.gap(self.told, settings)));
        }
        let told = self.told + 1;
        let urgent_repeat = urgent_from.and_then(|from| {
            settings.urgent_repeats().into_iter().map(|gap| after_gap(from, gap)).find(|at| *at > now)
        });
        let goes_on = self.began_chat && told < REMINDERS_MAX;
        let reminder = || goes_on.then(|| settings.after_pause(after_gap(now, self.gap(told, settings))));
        let notice = WaitNotice { kind: NoticeType::UnassignedChat, only, is_urgent };
        WaitLook { notice: Some(notice), again_at: urgent_repeat.or_else(reminder) }
    }

    /// The interval until the next reminder, after `notice_count` notices.
    fn gap(&self, told: u32, settings: &NotificationSettings) -> Duration {
        if self.is_taken {
            settings.taken_reminder_interval(told)
        } else {
            settings.unassigned_reminder_interval(told)
        }
    }

    /// When urgent repeats start. `None` if the chat isn't urgent, is claimed and the customer has gone
    /// quiet, or the message was read: someone who reads an address may drive there without replying.
    fn urgent_from(&self, settings: &NotificationSettings, now: Timestamp) -> Option<Timestamp> {
        let from = self.urgent_since?.max(self.since);
        let is_known = self.is_read && (self.is_taken || !self.began_chat);
        let is_had = self.is_taken && now >= after_gap(from.max(self.last_word_at), TAKEN_GAP_MIN);
        let is_looked_after = is_known || is_had;
        (settings.types.contains(&NoticeType::UrgentChat) && !is_looked_after).then_some(from)
    }

    /// Whether an urgent chat is in its first wait and has had no reminder yet.
    fn is_forgotten(&self, settings: &NotificationSettings) -> bool {
        let is_urgent = self.urgent_since.is_some() && settings.types.contains(&NoticeType::UrgentChat);
        is_urgent && self.began_chat && self.told == 0
    }

    /// The recipient who replied by phone shortly before the customer's message at `message_at`. `None` if a
    /// teammate has claimed the chat by phone.
    fn in_conversation(&self, went_on_at: Timestamp) -> Option<RecipientId> {
        let (recipient, answered_at) = self.answered_by_phone?;
        if self.taken_by_phone.is_some_and(|taker| taker != recipient) {
            return None;
        }
        (went_on_at.since(answered_at) <= IN_CONVERSATION).then_some(recipient)
    }
}

/// Whether a further urgent message raises `urgent_chat`, which was last raised at `urgent_since`.
pub fn rings_as_urgent(urgent_since: Option<Timestamp>, now: Timestamp) -> bool {
    urgent_since.is_none_or(|rang_at| now.since(rang_at) >= URGENT_GAP || rang_at.is_ahead_of(now))
}

/// Whether a conversation is still urgent when a new wait begins.
pub fn stays_urgent(urgent_since: Timestamp, now: Timestamp) -> bool {
    now.since(urgent_since) < URGENT_MAX
}

impl NotificationSettings {
    /// The first reminder for a conversation that begins now; `None` if reminders are off.
    pub fn new_chat_reminder_at(&self, is_urgent: bool, now: Timestamp) -> Option<Timestamp> {
        if is_urgent && self.types.contains(&NoticeType::UrgentChat) {
            return Some(after_gap(now, self.urgent_repeats()[0]));
        }
        self.unassigned_reminder_at(now)
    }

    /// The next reminder for a waiting customer whose conversation has just become unassigned.
    pub fn unassigned_reminder_at(&self, now: Timestamp) -> Option<Timestamp> {
        self.reminds().then(|| after_gap(now, self.unassigned_reminder_interval(0)))
    }

    /// The next reminder for a conversation that was just claimed.
    pub fn taken_reminder_at(&self, now: Timestamp) -> Option<Timestamp> {
        self.reminds().then(|| after_gap(now, self.taken_reminder_interval(0)))
    }

    /// An upper bound for the next check of any wait. A later due time comes from a clock that was ahead, or from
    /// different settings.
    pub fn latest_look_at(&self, now: Timestamp) -> Timestamp {
        let gap = self.taken_reminder_interval(u32::MAX);
        let at = now.plus(gap);
        reminders_resume_at(self, at).unwrap_or(at).plus(gap)
    }

    /// When reminders resume for a phone last notified at `notified_at`; `None` if they already have.
    pub fn reminder_waits_until(
        &self,
        told_at: Timestamp,
        is_urgent: bool,
        now: Timestamp,
    ) -> Option<Timestamp> {
        let gap = if is_urgent { self.urgent_repeats()[0] } else { self.unassigned_reminder_interval(0) };
        let until = after_gap(told_at, gap.min(WINDOW));
        (until > now).then_some(until)
    }

    fn reminds(&self) -> bool {
        self.types.contains(&NoticeType::UnassignedChat)
    }

    /// The gap before a reminder. It doubles with each repeat, up to an hour or the first gap if that is longer.
    fn unassigned_reminder_interval(&self, repeat: u32) -> Duration {
        let first = Duration::from_secs(u64::from(self.unassigned_after_s));
        first.saturating_mul(1 << repeat.min(8)).min(first.max(GAP_MAX))
    }

    fn taken_reminder_interval(&self, repeat: u32) -> Duration {
        self.unassigned_reminder_interval(repeat).max(TAKEN_GAP_MIN)
    }

    /// The first repeat comes no later than an ordinary first reminder.
    fn urgent_repeats(&self) -> [Duration; 3] {
        let [first, second, third] = URGENT_REPEATS;
        [first.min(self.unassigned_reminder_interval(0)), second, third]
    }

    /// Returns `at` unless reminders are paused then. Otherwise returns one interval after the pause ends, or
    /// the end of the pause if another would have begun by then.
    fn after_pause(&self, at: Timestamp) -> Timestamp {
        let Some(end) = reminders_resume_at(self, at) else { return at };
        let later = end.plus(self.unassigned_reminder_interval(0));
        if reminders_resume_at(self, later).is_some() { end } else { later }
    }
}

#[cfg(test)]
mod tests;
