//! Decodes broker messages into [`DecodedEvent`]s.
//!
//! Input is untrusted: other programs may publish, and a newer release may send unknown events.

use std::str::FromStr;

use deskbell_domain::connections::hook::HookEvent;
use deskbell_domain::notices::facts::NoticeFacts;
use deskbell_domain::notices::kind::{NoticeKind, NoticeType};
use deskbell_domain::notices::network::{EmergencyShare, NetworkHash};
use deskbell_domain::notices::recipients::Notice;
use deskbell_domain::{ConversationId, EventId, Timestamp};
use deskbell_events::DecodeError;
use deskbell_events::v1::{self, ChatEvent, Envelope, Event, UrgentReason};

#[derive(Clone, Debug)]
pub struct DecodedEvent {
    pub event_id: EventId,
    /// `None` if the publisher did not set it.
    pub occurred_at: Option<Timestamp>,
    /// `None` for events that don't notify anyone.
    pub notification: Option<Notification>,
}

#[derive(Clone, Debug)]
pub struct Notification {
    pub notice: Notice,
    pub conversation_id: Option<ConversationId>,
    /// The business name is filled in during planning.
    pub facts: NoticeFacts,
}

/// A message that can't be decoded, so retrying won't help.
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
/// A receipt may list six customers to choose from.
const RECEIPT_CHARS: usize = 400;

fn kept(text: &str) -> String {
    truncated(text, KEPT_CHARS)
}

/// Truncates untrusted text and strips NUL, which PostgreSQL rejects.
fn truncated(text: &str, chars: usize) -> String {
    text.chars().filter(|letter| *letter != '\0').take(chars).collect()
}

/// On failure, the caller stores the message as a dead letter.
pub fn read(body: &[u8]) -> Result<DecodedEvent, Unreadable> {
    let envelope = Envelope::decode(body).map_err(|error| Unreadable {
        event_id: match error {
            DecodeError::UnknownEvent { event_id } => Some(EventId::from_uuid(event_id)),
            _ => None,
        },
        reason: error.to_string(),
    })?;
    let event_id = EventId::from_uuid(envelope.id().expect("decoded envelope has an ID"));
    let event = envelope.event.as_ref().expect("decoded envelope has an event");
    let notification = notification(event)
        .map_err(|error| Unreadable { event_id: Some(event_id), reason: error.to_string() })?;
    Ok(DecodedEvent {
        event_id,
        occurred_at: envelope.occurred_at_micros().map(Timestamp::from_micros),
        notification,
    })
}

fn notification(event: &Event) -> Result<Option<Notification>, BadField> {
    let to = |kind, only, conversation_id, facts| Notification {
        notice: Notice { only, ..Notice::of(kind) },
        conversation_id,
        facts,
    };
    let says = |preview| NoticeFacts { preview, ..NoticeFacts::default() };
    Ok(Some(match event {
        Event::SettingsChanged(_) => return Ok(None),
        Event::NewChat(chat) => of_chat(NoticeType::NewChat, chat)?,
        Event::UrgentChat(chat) => of_chat(NoticeType::UrgentChat, chat)?,
        Event::OfflineHours(chat) => of_chat(NoticeType::OfflineHours, chat)?,
        Event::CustomerReply(chat) => of_chat(NoticeType::CustomerReply, chat)?,
        Event::UnassignedChat(chat) => of_chat(NoticeType::UnassignedChat, chat)?,
        Event::TestNotification(test) => {
            let facts = says("It works! You'll be notified of new chats like this.".to_owned());
            to(NoticeKind::Test, optional_id(&test.recipient_id, "recipient_id")?, None, facts)
        }
        Event::LinkRequested(request) => {
            let chat = Some(id(&request.conversation_id, "conversation_id")?);
            let facts = NoticeFacts { customer_name: name(&request.customer_name), ..NoticeFacts::default() };
            to(NoticeKind::NewLink, Some(id(&request.recipient_id, "recipient_id")?), chat, facts)
        }
        Event::ChatTaken(taken) => {
            let chat = Some(id(&taken.conversation_id, "conversation_id")?);
            let what = format!(
                "{} {}",
                kept(&taken.taken_by),
                if taken.closed { "closed it" } else { "claimed it" }
            );
            let facts = NoticeFacts { customer_name: name(&taken.customer_name), ..says(what) };
            to(NoticeKind::ChatTaken, Some(id(&taken.recipient_id, "recipient_id")?), chat, facts)
        }
        Event::AnswerReceipt(receipt) => {
            let recipient = Some(id(&receipt.recipient_id, "recipient_id")?);
            let chat = optional_id(&receipt.conversation_id, "conversation_id")?;
            let facts = NoticeFacts {
                is_in_thread: receipt.in_thread,
                ..says(truncated(&receipt.receipt, RECEIPT_CHARS))
            };
            to(NoticeKind::AnswerReceipt, recipient, chat, facts)
        }
    }))
}

fn of_chat(kind: NoticeType, chat: &ChatEvent) -> Result<Notification, BadField> {
    let conversation_id = Some(id(&chat.conversation_id, "conversation_id")?);
    let only = optional_id(&chat.only_recipient_id, "only_recipient_id")?;
    let in_place_of = (kind == NoticeType::UrgentChat).then(|| ordinary_type(chat));
    let facts = NoticeFacts {
        customer_name: name(&chat.customer_name),
        preview: kept(&chat.preview),
        urgent_preview: name(&chat.urgent_preview),
        waiting_s: chat.waiting_seconds,
        is_only_marked: chat.urgent_reason() == UrgentReason::Visitor,
        is_in_conversation: only.is_some(),
        hook_event: match ordinary_type(chat) {
            _ if kind == NoticeType::UnassignedChat => Some(HookEvent::Waiting),
            NoticeType::UnassignedChat if kind == NoticeType::UrgentChat => Some(HookEvent::Waiting),
            NoticeType::NewChat if chat.waiting_seconds == 0 && !chat.passed_on => Some(HookEvent::Started),
            _ => None,
        },
        locale: name(&chat.locale).filter(|_| kind == NoticeType::UrgentChat),
        network: (chat.network != 0).then(|| NetworkHash::from_number(chat.network)),
        emergency_share: match chat.emergency_share() {
            v1::EmergencyShare::Unspecified => EmergencyShare::Untouched,
            v1::EmergencyShare::Begun => EmergencyShare::Begun,
            v1::EmergencyShare::UsedUp => EmergencyShare::UsedUp,
        },
        ..NoticeFacts::default()
    };
    Ok(Notification {
        notice: Notice {
            kind: NoticeKind::Chat(kind),
            in_place_of,
            only,
            group: chat.group_id.parse().ok(),
            assignee: chat.assignee_id.parse().ok(),
            waited_s: if chat.urgent_seconds > 0 { chat.urgent_seconds } else { chat.waiting_seconds },
        },
        conversation_id,
        facts,
    })
}

/// The notice type that would apply if the chat weren't urgent.
const fn ordinary_type(chat: &ChatEvent) -> NoticeType {
    match (chat.seq, chat.repeat) {
        (1, 0) => NoticeType::NewChat,
        (_, 0) => NoticeType::CustomerReply,
        _ => NoticeType::UnassignedChat,
    }
}

fn id<Id: FromStr>(text: &str, field: &'static str) -> Result<Id, BadField> {
    text.parse().map_err(|_| BadField(field))
}

fn optional_id<Id: FromStr>(text: &str, field: &'static str) -> Result<Option<Id>, BadField> {
    if text.is_empty() { Ok(None) } else { id(text, field).map(Some) }
}

fn name(text: &str) -> Option<String> {
    Some(kept(text)).filter(|name| !name.is_empty())
}
