//! Conversation states, message content, and message classification.

pub mod channel;
pub mod emergency;
pub mod expiry;
pub mod files;
pub mod job;
pub mod lifecycle;
pub mod markers;
pub mod message_input;
pub mod no_reply_needed;
pub mod opening;
pub mod owner;
pub mod passers;
pub mod quick_reply;
pub mod rating;
pub mod recovery;
pub mod removal;
pub mod search;
pub mod vcard;
pub mod visitor_name;
pub mod wait_check;

use std::time::Duration;

use serde::{Deserialize, Serialize};

/// How long a customer counts as being on the website after they were last seen there.
pub const PRESENCE_TTL: Duration = Duration::from_secs(180);

/// The status of a chat.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema, strum::EnumMessage, strum::VariantArray))]
#[cfg_attr(feature = "diesel", derive(diesel::expression::AsExpression, diesel::deserialize::FromSqlRow))]
#[cfg_attr(feature = "diesel", diesel(sql_type = diesel::sql_types::Text))]
pub enum ConversationStatus {
    /// The chat is new, or is back in the queue after being transferred, unassigned, or reopened.
    Waiting,
    /// Someone has claimed the chat or replied. The customer may still be waiting for a reply.
    Open,
    /// The chat has ended. A customer's message reopens it, unless it's a simple thanks or the chat is blocked.
    Closed,
}

impl ConversationStatus {
    pub const NOT_CLOSED: [Self; 2] = [Self::Waiting, Self::Open];
}

/// Who sent the message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema, strum::EnumMessage, strum::VariantArray))]
#[cfg_attr(feature = "diesel", derive(diesel::expression::AsExpression, diesel::deserialize::FromSqlRow))]
#[cfg_attr(feature = "diesel", diesel(sql_type = diesel::sql_types::Text))]
pub enum Author {
    /// The customer.
    Visitor,
    /// A teammate.
    Agent,
}

crate::stable_names!(ConversationStatus { Waiting = "waiting", Open = "open", Closed = "closed" });
crate::stable_names!(Author { Visitor = "visitor", Agent = "agent" });

/// What a customer's message said about urgency, as judged when it arrived.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "diesel", derive(diesel::expression::AsExpression, diesel::deserialize::FromSqlRow))]
#[cfg_attr(feature = "diesel", diesel(sql_type = diesel::sql_types::Text))]
pub enum MessageUrgency {
    /// It only has an urgent keyword.
    Guessed,
    /// The customer marked it. Up to 1.4, every hazard was also stored this way.
    Certain,
    /// "It can wait", which corrects a guess.
    Withdrawn,
    /// The same words, when there's no guess that their sender may correct. They count as an "OK".
    CanWait,
}

crate::stable_names!(MessageUrgency { Guessed = "guessed", Certain = "certain", Withdrawn = "withdrawn", CanWait = "can_wait" });

impl MessageUrgency {
    pub const URGENT: [Self; 2] = [Self::Guessed, Self::Certain];
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReplySource {
    Person,
    /// An API token. Its reply ends the wait, but its creator doesn't become the chat's handler.
    Token,
    /// An API token whose replies are automatic. The customer is still waiting for a person.
    AutomaticToken,
}

/// A messaging channel other than the chat widget.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema, strum::EnumMessage, strum::VariantArray))]
pub enum Via {
    /// SMS.
    Text,
    /// Email. Used only for messages from the business to a customer.
    Mail,
}

/// Who may read a customer's text, or a reply to it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "diesel", derive(diesel::expression::AsExpression, diesel::deserialize::FromSqlRow))]
#[cfg_attr(feature = "diesel", diesel(sql_type = diesel::sql_types::Text))]
pub enum TextPrivacy {
    /// Everyone in the conversation, because that phone started it.
    Shown,
    /// Not the visitor who started the conversation, who may have typed someone else's number.
    Withheld,
}

crate::stable_names!(TextPrivacy { Shown = "text", Withheld = "withheld_text" });
