use deskbell_testkit::ReceivedEmail;
use deskbell_twilio_sim::{AcceptedMessage, SimCall};
use serde::Deserialize;
use serde_json::Value;
use uuid::Uuid;

use crate::SentMessage;

#[derive(Debug, Clone, Default)]
pub struct DatabaseSnapshot {
    pub sent: Vec<SentMessage>,
    pub stored: Stored,
    pub texts: Vec<Text>,
}

#[derive(Debug, Clone, Default)]
pub struct Stored {
    pub messages: Vec<Message>,
    /// The outbox.
    pub events: Vec<Event>,
    /// The inbox.
    pub recorded: Vec<RecordedEvent>,
    pub deliveries: Vec<Delivery>,
    pub attempts: Vec<Attempt>,
    pub transfers: Vec<Transfer>,
}

/// A transfer to another group, which announces the chat again.
#[derive(Debug, Clone, Deserialize)]
pub struct Transfer {
    /// The audit log entry's target.
    pub target: String,
}

#[derive(Debug, Clone, Deserialize)]
pub struct Message {
    pub conversation_id: Uuid,
    pub seq: i64,
    pub client_message_id: Uuid,
    /// `visitor` or `agent`; for a message that a customer texted, its `via` value.
    pub author: String,
    pub body: String,
}

#[derive(Debug, Clone, Deserialize)]
pub struct Event {
    pub id: Uuid,
    pub name: String,
    /// When the broker accepted it.
    pub published_at: Option<Value>,
}

#[derive(Debug, Clone, Deserialize)]
pub struct RecordedEvent {
    pub id: Uuid,
}

#[derive(Debug, Clone, Deserialize)]
pub struct Delivery {
    pub id: Uuid,
    pub event_id: Uuid,
    pub conversation_id: Option<Uuid>,
    pub phone: String,
    pub kind: String,
    pub provider: String,
    pub state: String,
    pub reason: Option<String>,
    /// Set if the text was deliberately resent.
    pub resend: Option<String>,
}

#[derive(Debug, Clone, Deserialize)]
pub struct Attempt {
    pub id: Uuid,
    pub delivery_id: Uuid,
}

/// An SMS or call accepted by Twilio, or an email accepted by the mail server.
#[derive(Debug, Clone)]
pub struct Text {
    pub sid: String,
    /// Taken from the callback URL.
    pub attempt_id: Option<Uuid>,
    pub to: String,
}

impl Text {
    pub(crate) fn from_call(call: SimCall) -> Self {
        let attempt_id =
            call.status_callback.and_then(|url| parse_attempt_id(url.trim_end_matches("/status")));
        Self { sid: call.sid, attempt_id, to: call.to }
    }

    /// An email identifies only its delivery, so any attempt of that delivery is used.
    pub(crate) fn from_email(email: ReceivedEmail, stored: &Stored) -> Self {
        let sid = email.header("Message-ID").unwrap_or_default();
        let attempt = stored.attempts.iter().find(|attempt| sid.contains(&attempt.delivery_id.to_string()));
        Self { attempt_id: attempt.map(|attempt| attempt.id), sid, to: email.to }
    }
}

/// The simulator's messages that were sent through the API.
pub fn texts(messages: &[AcceptedMessage]) -> Vec<Text> {
    let outbound = messages.iter().filter(|message| message.direction == "outbound-api");
    outbound
        .map(|message| Text {
            sid: message.sid.clone(),
            attempt_id: message.status_callback.as_deref().and_then(parse_attempt_id),
            to: message.to.clone(),
        })
        .collect()
}

pub(super) fn parse_attempt_id(callback: &str) -> Option<Uuid> {
    callback.rsplit('/').next()?.parse().ok()
}
