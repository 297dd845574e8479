//! Hints between processes. A hint may get lost, so it only says what to reload or carries short-lived state.

use deskbell_bus::{Bus, Hint};
use deskbell_domain::conversations::Author;
use deskbell_domain::{ConversationId, EventId, UserId};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

const CONVERSATION: &str = "conversation";
const SETTINGS: &str = "settings";
const NOTICE: &str = "notice";
const TEAM: &str = "people";
const PRESENCE: &str = "presence";
const WORK: &str = "work";

/// Maximum users in one presence hint, which keeps it within the hint size limit.
pub const PRESENT_MAX: usize = 120;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ConversationHint {
    pub conversation_id: ConversationId,
    #[serde(flatten)]
    pub what: ConversationActivity,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "type", rename_all = "snake_case")]
pub enum ConversationActivity {
    Message {
        seq: i64,
    },
    /// One of this message's files was uploaded or removed.
    File {
        seq: i64,
    },
    /// This message's words and files were removed.
    Removed {
        seq: i64,
    },
    /// The conversation was reassigned, closed or reopened.
    Changed,
    Typing {
        author: Author,
        /// Set if the author is an admin panel user.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        agent: Option<UserId>,
    },
    Seen {
        author: Author,
        /// The last message seen.
        seq: i64,
    },
    /// An agent added or removed an internal note.
    Noted,
    /// The customer opened or left the chat on the website.
    VisitorPresence,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct NoticeHint {
    /// `None` for a test notice.
    pub conversation_id: Option<ConversationId>,
    pub event_id: EventId,
}

/// The users who have the admin panel open on one process. Replaces that process's previous hint and expires
/// soon.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PresenceHint {
    /// A number unique to the process.
    pub instance: u64,
    /// No duplicates.
    pub present: Vec<PresentUser>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PresentUser {
    pub user_id: UserId,
    /// The conversation on their screen.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub looking_at: Option<ConversationId>,
}

/// What a commit has left in the database for a background job. See [`WorkHints`](crate::WorkHints).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Work {
    /// A text, call, or keypress from a customer or a teammate. Wakes `settle_all` in admin-api's
    /// `background/staff_texts.rs`, and `process_batch` in chat-api's `intake/customer_texts.rs`.
    IncomingText,
    /// A customer's text that may need a receipt or safety advice.
    AutomaticText,
    /// A delivery that was queued without an event.
    Delivery,
}

/// Like all hints, this reaches this process too and never blocks.
pub fn publish_activity(bus: &Bus, conversation_id: ConversationId, activity: ConversationActivity) {
    send(bus, CONVERSATION, &ConversationHint { conversation_id, what: activity });
}

pub fn publish_notice(bus: &Bus, notice: NoticeHint) {
    send(bus, NOTICE, &notice);
}

/// Announces a change to a user's name, permissions, sessions or availability.
pub fn publish_team_changed(bus: &Bus) {
    bus.send_hint(Hint { topic: TEAM.to_owned(), body: "{}".into() });
}

pub fn publish_presence(bus: &Bus, presence: &PresenceHint) {
    send(bus, PRESENCE, presence);
}

pub fn publish_settings_changed(bus: &Bus) {
    bus.send_hint(Hint { topic: SETTINGS.to_owned(), body: r#"{"section":"notifications"}"#.into() });
}

/// Call after the commit, or the job may look too early.
pub fn publish_work(bus: &Bus, work: Work) {
    send(bus, WORK, &work);
}

/// `None` if the hint has another topic or is malformed.
pub fn parse_conversation(hint: &Hint) -> Option<ConversationHint> {
    parse(hint, CONVERSATION)
}

pub fn parse_notice(hint: &Hint) -> Option<NoticeHint> {
    parse(hint, NOTICE)
}

pub fn parse_presence(hint: &Hint) -> Option<PresenceHint> {
    parse(hint, PRESENCE)
}

pub(crate) fn parse_work(hint: &Hint) -> Option<Work> {
    parse(hint, WORK)
}

pub fn is_team_changed(hint: &Hint) -> bool {
    hint.topic == TEAM
}

pub fn is_settings_changed(hint: &Hint) -> bool {
    hint.topic == SETTINGS
}

fn send(bus: &Bus, topic: &str, payload: &impl Serialize) {
    let body = serde_json::to_vec(payload).expect("ids, numbers and names are plain JSON");
    bus.send_hint(Hint { topic: topic.to_owned(), body: body.into() });
}

fn parse<T: DeserializeOwned>(hint: &Hint, topic: &str) -> Option<T> {
    if hint.topic != topic {
        return None;
    }
    serde_json::from_slice(&hint.body).ok()
}
