//! An event as the notifier reads it.
//!
//! Input is untrusted: other programs may publish, and a newer release may send unknown events.

use deskbell_domain::notice_kinds::NoticeType;
use deskbell_domain::notices::planner::Notification;
use deskbell_domain::{ConversationId, EventId, Timestamp};

use crate::fields::InvalidField;
use crate::v1::{Envelope, Event};
use crate::{DecodeError, admin, chat};

#[derive(Clone, Debug)]
pub struct DecodedEvent {
    pub event_id: EventId,
    /// `None` if the publisher did not set it.
    pub occurred_at: Option<Timestamp>,
    /// `None` for events that don't notify anyone.
    pub notification: Option<Notification>,
    /// The trace ID of the request that caused the event, if the publisher sent a valid one.
    pub trace_id: Option<String>,
}

impl DecodedEvent {
    pub fn conversation_id(&self) -> Option<ConversationId> {
        self.notification.as_ref()?.conversation_id
    }
}

/// A message that can't be decoded, so retrying won't help.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct InvalidEvent {
    pub event_id: Option<EventId>,
    pub reason: String,
}

/// On failure, the caller stores the message as a dead letter.
pub fn decode_event(body: &[u8]) -> Result<DecodedEvent, InvalidEvent> {
    let envelope = Envelope::decode(body).map_err(|error| InvalidEvent {
        event_id: match error {
            DecodeError::UnknownEvent { event_id } => Some(EventId::from_uuid(event_id)),
            _ => None,
        },
        reason: error.to_string(),
    })?;

    let event_id = EventId::from_uuid(envelope.id().expect("decoded envelope has an ID"));
    let event = envelope.event.as_ref().expect("decoded envelope has an event");
    let notification = notification(event)
        .map_err(|error| InvalidEvent { event_id: Some(event_id), reason: error.to_string() })?;

    Ok(DecodedEvent {
        event_id,
        occurred_at: envelope.occurred_at_micros().map(Timestamp::from_micros),
        notification,
        trace_id: trace_id(&envelope.traceparent),
    })
}

/// The second part of a W3C `traceparent`. It goes in the log, so it can't be arbitrary text.
fn trace_id(traceparent: &str) -> Option<String> {
    let id = traceparent.split('-').nth(1)?;
    (id.len() == 32 && id.bytes().all(|byte| byte.is_ascii_hexdigit())).then(|| id.to_owned())
}

/// The ID under which a consumer records these bytes, even if it can't process them. The error says why there's none.
pub fn read_event_id(body: &[u8]) -> Result<EventId, String> {
    match decode_event(body) {
        Ok(event) => Ok(event.event_id),
        Err(InvalidEvent { event_id, reason }) => event_id.ok_or(reason),
    }
}

fn notification(event: &Event) -> Result<Option<Notification>, InvalidField> {
    Ok(Some(match event {
        Event::NewChat(event) => chat::decode(NoticeType::NewChat, event)?,
        Event::UrgentChat(event) => chat::decode(NoticeType::UrgentChat, event)?,
        Event::OfflineHours(event) => chat::decode(NoticeType::OfflineHours, event)?,
        Event::CustomerReply(event) => chat::decode(NoticeType::CustomerReply, event)?,
        Event::UnassignedChat(event) => chat::decode(NoticeType::UnassignedChat, event)?,
        Event::TestNotification(event) => admin::decode_test_notification(event)?,
        Event::LinkRequested(event) => admin::decode_link_requested(event)?,
        Event::ChatTaken(event) => admin::decode_chat_taken(event)?,
        Event::AnswerReceipt(event) => admin::decode_reply_receipt(event)?,
        Event::SettingsChanged(_) => return Ok(None),
    }))
}
