//! A conversation, its messages, and what a visitor's message raises.

use std::time::Duration;

use serde::{Deserialize, Serialize};

use crate::notice::NoticeType;
use crate::settings::NotificationSettings;
use crate::time::Timestamp;

/// For how long a visitor counts as being on the website after they were seen there.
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
    /// Everybody in the chat: that phone began it.
    Shown,
    /// Only the company: whoever began the chat may have typed somebody else's number.
    Withheld,
}

crate::stable_names!(TextPrivacy { Shown = "text", Withheld = "withheld_text" });

/// Why a message is urgent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Urgency {
    /// The visitor said so.
    Visitor,
    /// It holds one of the owner's urgent words.
    Word,
}

/// What a visitor's message raises.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RaisedNotice {
    /// The type of notice.
    pub kind: NoticeType,
    /// Why it is urgent, if it is.
    pub urgency: Option<Urgency>,
}

/// What the first message of a conversation raises: exactly one type of notice.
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

/// Whether a message is urgent, by the owner's words or, where the owner allows it, by the visitor's mark.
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
