//! How a message arrived, and where a chat started.

use serde::{Deserialize, Serialize};

/// How a message was sent.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema, strum::EnumMessage, strum::VariantArray))]
#[cfg_attr(feature = "diesel", derive(diesel::expression::AsExpression, diesel::deserialize::FromSqlRow))]
#[cfg_attr(feature = "diesel", diesel(sql_type = diesel::sql_types::Text))]
pub enum MessageChannel {
    /// The chat widget or the API. Most replies have this channel, even if they're also texted or emailed.
    Widget,
    /// A customer's text, or a reply that can go only to their phone.
    Sms,
    /// A customer's call, with any voicemail.
    Call,
    /// A contact form.
    Form,
}

crate::stable_names!(MessageChannel { Widget = "widget", Sms = "sms", Call = "call", Form = "form" });

impl MessageChannel {
    pub const fn is_phone(self) -> bool {
        matches!(self, Self::Sms | Self::Call)
    }
}

/// How a chat started.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema, strum::EnumMessage, strum::VariantArray))]
#[cfg_attr(feature = "diesel", derive(diesel::expression::AsExpression, diesel::deserialize::FromSqlRow))]
#[cfg_attr(feature = "diesel", diesel(sql_type = diesel::sql_types::Text))]
pub enum ChatSource {
    /// The chat widget or the API.
    Website,
    /// A text to your number.
    Text,
    /// A call to your number.
    Call,
    /// A contact form on your website.
    Form,
    /// A text from your team. No one was waiting, so reports count these chats only under their source.
    Staff,
}

crate::stable_names!(ChatSource { Website = "website", Text = "text", Call = "call", Form = "form", Staff = "staff" });

impl ChatSource {
    /// Whether the chat began with its customer's number, rather than with one that somebody typed.
    pub const fn is_phone(self) -> bool {
        matches!(self, Self::Text | Self::Call | Self::Staff)
    }
}

/// The source of a chat that a customer starts on this channel.
impl From<MessageChannel> for ChatSource {
    fn from(channel: MessageChannel) -> Self {
        match channel {
            MessageChannel::Widget => Self::Website,
            MessageChannel::Sms => Self::Text,
            MessageChannel::Call => Self::Call,
            MessageChannel::Form => Self::Form,
        }
    }
}
