//! Conversation states, and the notice that a customer's message raises.

use std::time::Duration;

use serde::{Deserialize, Serialize};

use crate::notice::NoticeType;
use crate::settings::NotificationSettings;
use crate::time::Timestamp;

/// How long a customer counts as being on the website after they were last seen there.
pub const VISIT_HOLDS: Duration = Duration::from_secs(180);

/// Where a conversation stands.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub enum ConversationStatus {
    /// Nobody has claimed or answered it.
    Waiting,
    /// Someone has.
    Open,
    /// It is over, until somebody writes again.
    Closed,
}

/// Who wrote a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub enum Author {
    /// The customer on the website.
    Visitor,
    /// Someone of the company.
    Agent,
}

crate::stable_names!(ConversationStatus { Waiting = "waiting", Open = "open", Closed = "closed" });
crate::stable_names!(Author { Visitor = "visitor", Agent = "agent" });

/// How a customer's message came, if not through the chat window.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub enum Via {
    /// By SMS.
    Text,
    /// By mail; only from the company to a customer.
    Mail,
}

/// Who may read what a customer has sent by SMS.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TextPrivacy {
    /// Everyone in the conversation, because that phone started it.
    Shown,
    /// Only the company: the person who started the conversation may have typed someone else's number.
    Withheld,
}

crate::stable_names!(TextPrivacy { Shown = "text", Withheld = "withheld_text" });

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Urgency {
    /// The customer marked it as urgent.
    Visitor,
    /// It contains one of the owner's urgent words.
    Word,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RaisedNotice {
    pub kind: NoticeType,
    pub urgency: Option<Urgency>,
}

pub fn notice_for_first_message(
    urgency: Option<Urgency>,
    settings: &NotificationSettings,
    now: Timestamp,
) -> RaisedNotice {
    let open = settings.opening_hours.as_ref().is_none_or(|hours| hours.is_open(now));
    let kind = match (urgency, open) {
        (Some(_), _) => NoticeType::UrgentChat,
        (None, true) => NoticeType::NewChat,
        (None, false) => NoticeType::OfflineHours,
    };
    RaisedNotice { kind, urgency }
}

pub fn urgency_of(text: &str, is_marked: bool, settings: &NotificationSettings) -> Option<Urgency> {
    if settings.urgent_words.matches(text).is_some() {
        return Some(Urgency::Word);
    }
    (settings.visitor_may_mark_urgent && is_marked).then_some(Urgency::Visitor)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_mark_counts_only_where_it_decides_and_is_allowed() {
        let settings = NotificationSettings::default();
        assert_eq!(urgency_of("Gas leak in the kitchen!", true, &settings), Some(Urgency::Word));
        assert_eq!(urgency_of("Hello", true, &settings), Some(Urgency::Visitor));
        assert_eq!(urgency_of("Hello", false, &settings), None);
        let forbidden = NotificationSettings { visitor_may_mark_urgent: false, ..settings };
        assert_eq!(urgency_of("Hello", true, &forbidden), None);
    }
}
