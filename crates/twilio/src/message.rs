//! Twilio's message and account resources. Any field but the id may be null.

use std::fmt;

use jiff::Timestamp;
use jiff::fmt::rfc2822::DateTimeParser;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Deserializer};
use serde_json::Value;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum MessageStatus {
    /// Accepted by a Messaging Service that has yet to choose a number.
    Accepted,
    Scheduled,
    Canceled,
    /// Waiting in the sending number's queue.
    Queued,
    Sending,
    /// Handed to the carrier; final for numbers without delivery receipts.
    Sent,
    /// Never left Twilio.
    Failed,
    Delivered,
    Undelivered,
    Receiving,
    Received,
    /// Opened by the recipient (channels with read receipts).
    Read,
    /// Delivered to only some recipients of a group message.
    PartiallyDelivered,
    /// An unrecognized status.
    Other(String),
}

impl MessageStatus {
    pub fn as_str(&self) -> &str {
        match self {
            Self::Accepted => "accepted",
            Self::Scheduled => "scheduled",
            Self::Canceled => "canceled",
            Self::Queued => "queued",
            Self::Sending => "sending",
            Self::Sent => "sent",
            Self::Failed => "failed",
            Self::Delivered => "delivered",
            Self::Undelivered => "undelivered",
            Self::Receiving => "receiving",
            Self::Received => "received",
            Self::Read => "read",
            Self::PartiallyDelivered => "partially_delivered",
            Self::Other(value) => value,
        }
    }
}

impl Default for MessageStatus {
    fn default() -> Self {
        Self::Other(String::new())
    }
}

impl From<&str> for MessageStatus {
    fn from(value: &str) -> Self {
        match value {
            "accepted" => Self::Accepted,
            "scheduled" => Self::Scheduled,
            "canceled" => Self::Canceled,
            "queued" => Self::Queued,
            "sending" => Self::Sending,
            "sent" => Self::Sent,
            "failed" => Self::Failed,
            "delivered" => Self::Delivered,
            "undelivered" => Self::Undelivered,
            "receiving" => Self::Receiving,
            "received" => Self::Received,
            "read" => Self::Read,
            "partially_delivered" => Self::PartiallyDelivered,
            other => Self::Other(other.to_owned()),
        }
    }
}

impl fmt::Display for MessageStatus {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.as_str())
    }
}

/// Only the id is required. A field of an unexpected type counts as absent, so that it cannot turn an accepted
/// message into an ambiguous one.
#[derive(Clone, Deserialize)]
pub struct Message {
    /// `SM…`.
    #[serde(deserialize_with = "non_empty")]
    pub sid: String,
    #[serde(default, deserialize_with = "status")]
    pub status: MessageStatus,
    /// E.164.
    #[serde(default, deserialize_with = "lenient")]
    pub to: Option<String>,
    /// Null until a Messaging Service has chosen a number.
    #[serde(default, deserialize_with = "lenient")]
    pub from: Option<String>,
    #[serde(default, deserialize_with = "lenient")]
    pub messaging_service_sid: Option<String>,
    /// Empty once redacted. A trial account prefixes it with a sentence.
    #[serde(default, deserialize_with = "lenient")]
    pub body: Option<String>,
    /// `outbound-api`, `inbound`, …
    #[serde(default, deserialize_with = "lenient")]
    pub direction: Option<String>,
    /// 0 until a Messaging Service has queued the message.
    #[serde(default, deserialize_with = "count")]
    pub num_segments: Option<u32>,
    #[serde(default, deserialize_with = "count")]
    pub num_media: Option<u32>,
    /// Negative, such as `-0.00750`; null until known.
    #[serde(default, deserialize_with = "lenient")]
    pub price: Option<String>,
    /// The failure reason; see [`crate::explain`].
    #[serde(default, deserialize_with = "lenient")]
    pub error_code: Option<u32>,
    /// One-second precision. For inbound messages, the time Twilio received them.
    #[serde(default, deserialize_with = "date")]
    pub date_created: Option<Timestamp>,
    /// When the message was sent or posted to the webhook (one-second precision); null until then.
    #[serde(default, deserialize_with = "date")]
    pub date_sent: Option<Timestamp>,
}

impl fmt::Debug for Message {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Message")
            .field("sid", &self.sid)
            .field("status", &self.status)
            .field("error_code", &self.error_code)
            .field("date_created", &self.date_created)
            .finish_non_exhaustive()
    }
}

#[derive(Clone, Debug, Deserialize)]
pub struct Account {
    pub sid: String,
    /// `active`, `suspended` or `closed`.
    pub status: Option<String>,
    /// `Trial` or `Full`; a trial account only texts numbers that were verified with Twilio.
    #[serde(rename = "type")]
    pub kind: Option<String>,
}

pub(crate) fn non_empty<'de, D: Deserializer<'de>>(deserializer: D) -> Result<String, D::Error> {
    let text = String::deserialize(deserializer)?;
    if text.is_empty() { Err(serde::de::Error::custom("the id is empty")) } else { Ok(text) }
}

pub(crate) fn lenient<'de, D: Deserializer<'de>, T: DeserializeOwned>(
    deserializer: D,
) -> Result<Option<T>, D::Error> {
    Ok(serde_json::from_value(Value::deserialize(deserializer)?).ok())
}

fn status<'de, D: Deserializer<'de>>(deserializer: D) -> Result<MessageStatus, D::Error> {
    Ok(lenient::<D, String>(deserializer)?
        .as_deref()
        .map_or_else(MessageStatus::default, MessageStatus::from))
}

/// A count, which Twilio writes as a string.
fn count<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Option<u32>, D::Error> {
    Ok(lenient::<D, String>(deserializer)?.and_then(|text| text.parse().ok()))
}

/// An RFC 2822 date.
pub(crate) fn date<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Option<Timestamp>, D::Error> {
    let text = lenient::<D, String>(deserializer)?;
    Ok(text.and_then(|text| DateTimeParser::new().parse_timestamp(&text).ok()))
}
