//! Decodes broker messages into [`DecodedEvent`]s.
//!
//! Input is untrusted: other programs may publish, and a newer release may send unknown events.

mod answer_receipt;
mod chat;
mod chat_taken;
mod link_requested;
mod test_notification;

use deskbell_domain::notices::facts::NoticeFacts;
use deskbell_domain::notices::recipients::Notice;
use deskbell_domain::{ConversationId, EventId, Timestamp};
use deskbell_events::DecodeError;
use deskbell_events::v1::{Envelope, Event};

#[derive(Clone, Debug)]
pub struct DecodedEvent {
    pub event_id: EventId,
    /// `None` if the publisher did not set it.
    pub occurred_at: Option<Timestamp>,
    /// `None` for events that notify nobody.
    pub notification: Option<Notification>,
}

#[derive(Clone, Debug)]
pub struct Notification {
    pub notice: Notice,
    pub conversation_id: Option<ConversationId>,
    /// The business name is filled in during planning.
    pub facts: NoticeFacts,
}

/// A message that no retry can decode.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Unreadable {
    pub event_id: Option<EventId>,
    pub reason: String,
}

#[derive(Debug, thiserror::Error)]
#[error("the event's {0} is not valid")]
pub struct BadField(&'static str);

/// Limit for stored customer text; an SMS shows far less.
const KEPT_CHARS: usize = 200;

/// Truncates untrusted text and strips NUL, which PostgreSQL rejects.
fn kept(text: &str) -> String {
    text.chars().filter(|letter| *letter != '\0').take(KEPT_CHARS).collect()
}

/// An [`Unreadable`] event becomes a dead letter with its reason.
pub fn read(body: &[u8]) -> Result<DecodedEvent, Unreadable> {
    let envelope = Envelope::decode(body).map_err(|error| Unreadable {
        event_id: match error {
            DecodeError::UnknownEvent { event_id } => Some(EventId::from_uuid(event_id)),
            _ => None,
        },
        reason: error.to_string(),
    })?;
    let event_id = EventId::from_uuid(envelope.id().expect("a decoded envelope has an id"));
    let event = envelope.event.as_ref().expect("a decoded envelope has an event");
    let notification = match event {
        Event::TestNotification(test) => test_notification::notification(test).map(Some),
        Event::LinkRequested(request) => link_requested::notification(request).map(Some),
        Event::ChatTaken(taken) => chat_taken::notification(taken).map(Some),
        Event::AnswerReceipt(receipt) => answer_receipt::notification(receipt).map(Some),
        Event::SettingsChanged(_) => Ok(None),
        Event::NewChat(_)
        | Event::UrgentChat(_)
        | Event::OfflineHours(_)
        | Event::CustomerReply(_)
        | Event::UnassignedChat(_) => chat::notification(event).map(Some),
    };
    let notification =
        notification.map_err(|error| Unreadable { event_id: Some(event_id), reason: error.to_string() })?;
    Ok(DecodedEvent {
        event_id,
        occurred_at: envelope.occurred_at_micros().map(Timestamp::from_micros),
        notification,
    })
}
