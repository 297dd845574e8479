//! A customer's conversation with the company: its states, and what the words in it mean.

pub mod auto_answer;
pub mod body;
pub mod files;
pub mod quick_reply;
pub mod rating;
pub mod search;
pub mod sms_answer;
pub mod thanks;
pub mod urgency;

use std::time::Duration;

use serde::{Deserialize, Serialize};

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

/// Who may read a customer's text, or a reply to it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TextPrivacy {
    /// Everyone in the conversation, because that phone started it.
    Shown,
    /// Not the visitor who started the conversation, who may have typed someone else's number.
    Withheld,
}

crate::stable_names!(TextPrivacy { Shown = "text", Withheld = "withheld_text" });
