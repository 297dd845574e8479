//! Twilio's call resource.

use jiff::Timestamp;
use serde::{Deserialize, Deserializer};

use crate::message::{date, lenient, non_empty};

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum CallStatus {
    Queued,
    Ringing,
    InProgress,
    /// Answered by a person or voicemail, then ended.
    Completed,
    Busy,
    NoAnswer,
    Failed,
    Canceled,
    /// An unrecognized status.
    Other(String),
}

impl CallStatus {
    pub const fn has_ended(&self) -> bool {
        matches!(self, Self::Completed | Self::Busy | Self::NoAnswer | Self::Failed | Self::Canceled)
    }

    pub fn as_str(&self) -> &str {
        match self {
            Self::Queued => "queued",
            Self::Ringing => "ringing",
            Self::InProgress => "in-progress",
            Self::Completed => "completed",
            Self::Busy => "busy",
            Self::NoAnswer => "no-answer",
            Self::Failed => "failed",
            Self::Canceled => "canceled",
            Self::Other(value) => value,
        }
    }
}

impl Default for CallStatus {
    fn default() -> Self {
        Self::Other(String::new())
    }
}

impl From<&str> for CallStatus {
    fn from(value: &str) -> Self {
        match value {
            "queued" => Self::Queued,
            "ringing" => Self::Ringing,
            "in-progress" => Self::InProgress,
            "completed" => Self::Completed,
            "busy" => Self::Busy,
            "no-answer" => Self::NoAnswer,
            "failed" => Self::Failed,
            "canceled" => Self::Canceled,
            other => Self::Other(other.to_owned()),
        }
    }
}

/// Only the SID is required, as with [`Message`](crate::Message).
#[derive(Clone, Debug, Deserialize)]
pub struct Call {
    /// `CA…`.
    #[serde(deserialize_with = "non_empty")]
    pub sid: String,
    #[serde(default, deserialize_with = "status")]
    pub status: CallStatus,
    /// One-second precision.
    #[serde(default, deserialize_with = "date")]
    pub date_created: Option<Timestamp>,
    /// `inbound`, `outbound-api`, or `outbound-dial`.
    #[serde(default, deserialize_with = "lenient")]
    pub direction: Option<String>,
    #[serde(default, deserialize_with = "lenient")]
    pub from: Option<String>,
    #[serde(default, deserialize_with = "lenient")]
    pub to: Option<String>,
    /// The call whose `<Dial>` started this one.
    #[serde(default, deserialize_with = "lenient")]
    pub parent_call_sid: Option<String>,
}

fn status<'de, D: Deserializer<'de>>(deserializer: D) -> Result<CallStatus, D::Error> {
    Ok(lenient::<D, String>(deserializer)?.as_deref().map_or_else(CallStatus::default, CallStatus::from))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_sid_must_be_valid() {
        let read = |json: &str| serde_json::from_str::<Call>(json);
        let call = read(r#"{"sid":"CA1","status":7,"date_created":"soon"}"#).unwrap();
        assert_eq!((call.status, call.date_created), (CallStatus::default(), None));
        assert_eq!(read(r#"{"sid":"CA1","status":"no-answer"}"#).unwrap().status, CallStatus::NoAnswer);
        assert!(read(r#"{"sid":"","status":"queued"}"#).is_err());
    }
}
