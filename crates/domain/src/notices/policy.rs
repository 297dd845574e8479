//! Decides who is notified about a chat after its first message, and when.
//!
//! - **Announce** (this file): every unread message except a bare thanks goes to the handler once. In an unclaimed
//!   emergency, it goes to the team.
//! - **Remind** ([`waits`]): an ordinary wait gets up to two reminders, and is listed in up to two digests. Without
//!   them, a chat that no one was notified about because it started after hours is announced at opening.
//! - **Escalate** ([`emergencies`]): an emergency repeats for up to 12 hours, until a claim is confirmed, its wait
//!   ends, or it's marked not urgent. A reply from an API token ends it too, unless its replies are automatic.
//!
//! The **handler** last replied, claimed, or was assigned, within 12 hours. An API token is never the handler, and a
//! chat that the customer reopens has none. If there is none, or they can't be reached, their notices go to whoever is
//! on call. The **team** is whoever routing selects for the chat. With the default settings:
//!
//! | The chat is waiting with | Who is notified next |
//! |---|---|
//! | A question, or no handler | Everyone after 5 minutes, and again 30 minutes later |
//! | A statement, and a handler | The handler after 30 minutes, unless it's short or says thanks, and in the next digest |
//! | A request that was then claimed or assigned | Everyone, 30 minutes after that |
//! | An undelivered reply | The phone that replied at once. If no phone did, the team after 15 minutes. Then the handler after 30 |
//! | An unclaimed emergency | On call and the business owner after 3 minutes. Everyone after 10 and 30, then hourly for 12 hours |
//! | An emergency that a teammate passed | Everyone else at once, and for each new message. Then as for an unclaimed one |
//! | A claimed emergency | The claimant after 30 and 33 minutes, everyone after 40 and 60, then the claimant and the business owner hourly. Ignoring a new message escalates sooner |
//! | A statement in an answered emergency | The handler after 3 minutes, with a call if it came over 15 minutes after the reply |
//! | One statement after `done` | The handler after 3 minutes, then everyone after 10, once and with no calls |
//! | A statement after that call, a third late statement, a second one after `done` or after an urgent answer, or any question, missed call, or teammate's mark | The handler after 3 minutes, then everyone after 10 |
//!
//! In those last three rows, photos alone aren't statements, and a call about a photo or a thank-you may be ignored. A
//! customer who keeps asking alerts everyone again, at most every 30 minutes.
//!
//! Without routing groups, everyone is on call. If a group has an office, its ordinary reminders to everyone go only to
//! the office, the handler, and the business owner. Reminders pause outside business hours and during quiet hours, but
//! emergencies don't.
//!
//! The whole schedule is derived from the chat on every check, so checking early or twice is harmless. Code that
//! changes a chat only has to make it due. `conversations/lifecycle.rs` decides when a wait starts and ends, and
//! `notices/escalation.rs` turns each notice into recipients.

mod emergencies;
mod timing;
mod waits;

use std::time::Duration;

use crate::conversations::ConversationStatus;
use crate::conversations::emergency::stays_urgent;
use crate::conversations::lifecycle::BLOCKED_ALERT_GAP;
use crate::conversations::owner::{ACTIVE_CHAT_WINDOW, Handling, OWNERSHIP, Owner};
use crate::conversations::wait_check::{Audience, Occasion, WaitCheck, WaitNotice};
use crate::ids::{GroupId, RecipientId};
use crate::notice_kinds::NoticeType;
use crate::settings::NotificationSettings;
use crate::time::Timestamp;
use crate::urgent_keywords::is_hazard;

pub use emergencies::THIRD_REPEAT;

/// The longest that a message waits for more to join its announcement.
pub const BATCHING_MAX: Duration = Duration::from_hours(1);
/// The batching delay for someone who is expecting the customer's messages.
const SHORT_BATCHING: Duration = Duration::from_secs(10);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Intent {
    /// "OK", or a reaction.
    Acknowledgment,
    WordlessCall,
    /// Photos with no words.
    Photo,
    /// A statement with a word of thanks, such as "Thank you for coming out".
    Thanks,
    /// A short statement, which probably closes the conversation: "That works".
    Remark,
    /// A statement that may be a request, such as "Please move us to Friday".
    Statement,
    /// A statement with an urgent keyword that answers an emergency's claimant. See [`Handling::expects_answer`].
    UrgentAnswer,
    /// It has a question mark, or is a call or another urgent message in a claimed emergency.
    Question,
}

pub fn is_question(text: &str) -> bool {
    text.contains(['?', '؟', '？'])
}

/// Whether the text neither asks something nor reports a safety hazard.
pub fn is_mere_statement(text: &str) -> bool {
    !is_question(text) && !is_hazard(text)
}

/// A customer's message, other than a bare thanks.
#[derive(Clone, Copy, Debug)]
pub struct CustomerMessage {
    pub seq: i64,
    pub at: Timestamp,
    pub intent: Intent,
}

#[derive(Clone, Copy, Debug)]
pub struct PhoneReply {
    pub by: RecipientId,
    pub at: Timestamp,
}

#[derive(Clone, Debug)]
pub struct Wait {
    pub status: ConversationStatus,
    /// The chat's routing group.
    pub group: Option<GroupId>,
    /// `None` if the customer needs no reply.
    pub since: Option<Timestamp>,
    pub urgent_since: Option<Timestamp>,
    pub has_undelivered_reply: bool,
    /// A blocked chat doesn't wait, and announces only safety hazards.
    pub is_blocked: bool,
    /// Whether it's probably spam, so that its only repeat is in the next day's first digest.
    pub is_from_blocked_network: bool,
    pub handling: Handling,
    /// The last reply, if it came from a phone.
    pub phone_reply: Option<PhoneReply>,
    /// The messages that need a reply, oldest first.
    pub requests: Vec<CustomerMessage>,
    /// The first message that was neither read nor announced.
    pub unannounced: Option<CustomerMessage>,
    /// How many messages after the first were announced, and are still unread.
    pub ignored: u32,
    /// When the last of those was written.
    pub last_ignored_at: Timestamp,
}

impl Wait {
    /// A chat whose first message was just announced.
    pub fn new_chat(at: Timestamp, is_urgent: bool) -> Self {
        Self {
            status: ConversationStatus::Waiting,
            group: None,
            since: Some(at),
            urgent_since: is_urgent.then_some(at),
            has_undelivered_reply: false,
            is_blocked: false,
            is_from_blocked_network: false,
            handling: Handling::default(),
            phone_reply: None,
            requests: vec![CustomerMessage { seq: 1, at, intent: Intent::Statement }],
            unannounced: None,
            ignored: 0,
            last_ignored_at: at,
        }
    }

    pub fn check(&self, settings: &NotificationSettings, now: Timestamp) -> WaitCheck {
        let repeats = self.remaining_repeats(settings, now);
        let announcement = self.announcement(settings, now);

        // A check sends one notice, and a new message goes first. A repeat that's also due stays due.
        if announcement.is_some_and(|notice| notice.at <= now) {
            let repeat_at = repeats.first().map(|repeat| repeat.at.max(now));
            return WaitCheck { notice: announcement, announce_at: None, repeat_at };
        }

        let (due, later) = repeats.split_at(repeats.partition_point(|repeat| repeat.at <= now));
        WaitCheck {
            // After an outage, one notice stands for all that were missed.
            notice: due.iter().copied().max_by_key(|repeat| repeat.occasion),
            announce_at: announcement.map(|notice| notice.at),
            repeat_at: later.first().map(|repeat| repeat.at),
        }
    }

    /// Sending a **New text** doesn't claim a chat. But once the customer responds to it, an ordinary chat belongs to
    /// whoever sent it.
    pub fn owner(&self, at: Timestamp) -> Owner {
        let stored = self.handling.owner(self.status, at);
        let Some(reply) = self.phone_reply else { return stored };

        // Any other reply would have updated `handled_at`.
        let is_new_text = reply.at > self.handling.handled_at;
        let is_recent = at.since(reply.at) < OWNERSHIP;
        let last_message = self.unannounced.or(self.requests.last().copied());
        let has_response = last_message.is_some_and(|message| reply.at < message.at.min(at));

        if is_new_text && is_recent && has_response && !self.is_urgent(at) {
            Owner::Assigned(reply.by.into())
        } else {
            stored
        }
    }

    fn is_urgent(&self, at: Timestamp) -> bool {
        self.urgent_since.is_some_and(|since| stays_urgent(since, at))
    }

    fn is_emergency(&self, settings: &NotificationSettings, now: Timestamp) -> bool {
        self.since.is_some() && self.is_urgent(now) && settings.types.contains(&NoticeType::UrgentChat)
    }

    fn announcement(&self, settings: &NotificationSettings, now: Timestamp) -> Option<WaitNotice> {
        let message = self.unannounced?;
        if self.is_blocked {
            let at = self.urgent_since?.plus(BLOCKED_ALERT_GAP);
            return Some(WaitNotice {
                is_urgent: true,
                ..WaitNotice::new(at, Occasion::Message, Audience::Team)
            });
        }

        let is_urgent = self.is_emergency(settings, now);
        if !is_urgent && !settings.types.contains(&NoticeType::CustomerReply) {
            return None;
        }

        let owner = self.owner(now);
        let active = self.phone_reply.filter(|reply| {
            owner.handler() == Some(reply.by.into()) && message.at.since(reply.at) <= ACTIVE_CHAT_WINDOW
        });
        let usual_delay = Duration::from_secs(settings.customer_reply_after_s.into());
        let (audience, delay) = if is_urgent && !owner.is_claimed() {
            (Audience::Team, SHORT_BATCHING)
        } else {
            match active {
                Some(reply) if self.ignored == 0 => (Audience::ActivePhone(reply.by), Duration::ZERO),
                Some(reply) => (Audience::ActivePhone(reply.by), SHORT_BATCHING),
                None if is_urgent => (Audience::Handler, SHORT_BATCHING),
                None if self.ignored == 0 => (Audience::Handler, usual_delay),
                None => (Audience::Handler, usual_delay.max(SHORT_BATCHING)),
            }
        };

        // Batches grow while no one reads the chat, so that one customer can't use up the daily limit.
        let messages_per_doubling = match owner.handler() {
            None => 1,
            Some(_) if is_urgent => 8,
            Some(_) => 4,
        };
        let gap = delay.saturating_mul(2_u32.saturating_pow(self.ignored / messages_per_doubling));
        let gap_ends_at = self.last_ignored_at.min(message.at).plus(gap.min(BATCHING_MAX));

        let at = if message.at.is_ahead_of(now) { now } else { message.at.plus(delay).max(gap_ends_at) };
        Some(WaitNotice { is_urgent, ..WaitNotice::new(at, Occasion::Message, audience) })
    }

    /// The reminders, escalation steps, and digests that haven't been sent, earliest first.
    fn remaining_repeats(&self, settings: &NotificationSettings, now: Timestamp) -> Vec<WaitNotice> {
        let Some(since) = self.since else { return Vec::new() };

        let mut repeats = Vec::new();
        if !self.is_from_blocked_network {
            repeats = if self.is_emergency(settings, now) {
                self.escalation(since, settings, now)
            } else {
                self.reminders(settings)
            };
            repeats.extend(self.digests(settings, &repeats));
            repeats.retain(|repeat| repeat.is_urgent || settings.types.contains(&NoticeType::UnassignedChat));
        }

        // Any reminder would name the chat at opening too.
        if repeats.is_empty() {
            repeats.extend(self.opening_notice(settings));
        }
        if self.is_from_blocked_network && settings.types.contains(&NoticeType::UnassignedChat) {
            repeats.extend(self.digest_after_midnight(settings));
        }

        repeats.retain(|repeat| self.handling.repeated_at.is_none_or(|repeated_at| repeat.at > repeated_at));

        for repeat in repeats.iter_mut().filter(|repeat| !repeat.is_urgent) {
            repeat.at = settings.reschedule_if_missed(repeat.at, now);
        }
        repeats.sort_by_key(|repeat| repeat.at);
        repeats
    }
}

#[cfg(test)]
mod tests;
