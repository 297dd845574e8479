//! Decodes broker messages into [`DecodedEvent`]s.
//!
//! Input is untrusted: other programs may publish, and a newer release may send unknown events.

use std::str::FromStr;

use deskbell_domain::conversations::owner::Owner;
use deskbell_domain::integrations::webhooks::WebhookEvent;
use deskbell_domain::notices::excerpt::EXCERPT_CHARS;
use deskbell_domain::notices::kind::{NoticeKind, NoticeType};
use deskbell_domain::notices::network_hash::{NetworkHash, UrgentQuotaUsage};
use deskbell_domain::notices::planner::Notification;
use deskbell_domain::notices::policy::Occasion;
use deskbell_domain::notices::recipients::Notice;
use deskbell_domain::notices::template_facts::{
    Callback, ChatFacts, ClaimStatus, Content, Customer, EmergencyFacts, NoticeFacts, QuotedMessage,
};
use deskbell_domain::urgency::is_hazard;
use deskbell_domain::{EventId, Timestamp};
use deskbell_events::DecodeError;
use deskbell_events::v1::{self, ChatEvent, Envelope, Event};

#[derive(Clone, Debug)]
pub struct DecodedEvent {
    pub event_id: EventId,
    /// `None` if the publisher did not set it.
    pub occurred_at: Option<Timestamp>,
    /// `None` for events that don't notify anyone.
    pub notification: Option<Notification>,
}

/// A message that can't be decoded, so retrying won't help.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct InvalidEvent {
    pub event_id: Option<EventId>,
    pub reason: String,
}

#[derive(Debug, thiserror::Error)]
#[error("the event's {0} is not valid")]
pub struct InvalidField(&'static str);

/// Limit for stored names and previews.
const STORED_CHARS_MAX: usize = 200;
/// A receipt may list six customers to choose from.
const RECEIPT_CHARS_MAX: usize = 400;

fn truncate_for_storage(text: &str) -> String {
    truncate(text, STORED_CHARS_MAX)
}

/// Truncates untrusted text and strips NUL, which PostgreSQL rejects.
fn truncate(text: &str, chars: usize) -> String {
    text.chars().filter(|letter| *letter != '\0').take(chars).collect()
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
    })
}

fn notification(event: &Event) -> Result<Option<Notification>, InvalidField> {
    let build = |kind, only, conversation_id, facts| Notification {
        notice: Notice { only, ..Notice::new(kind) },
        conversation_id,
        facts,
    };

    Ok(Some(match event {
        Event::SettingsChanged(_) => return Ok(None),
        Event::NewChat(chat) => chat_notification(NoticeType::NewChat, chat)?,
        Event::UrgentChat(chat) => chat_notification(NoticeType::UrgentChat, chat)?,
        Event::OfflineHours(chat) => chat_notification(NoticeType::OfflineHours, chat)?,
        Event::CustomerReply(chat) => chat_notification(NoticeType::CustomerReply, chat)?,
        Event::UnassignedChat(chat) => chat_notification(NoticeType::UnassignedChat, chat)?,
        Event::TestNotification(test) => {
            let words = "It works! You'll be notified of new chats like this.";
            let facts = NoticeFacts::new(Content::Test { is_urgent: false }, words);
            build(NoticeKind::Test, parse_optional_id(&test.recipient_id, "recipient_id")?, None, facts)
        }
        Event::LinkRequested(request) => {
            let chat = Some(parse_id(&request.conversation_id, "conversation_id")?);
            let facts =
                NoticeFacts::new(Content::ChatUpdate(customer(&request.customer_name, &request.opening)), "");
            build(NoticeKind::NewLink, Some(parse_id(&request.recipient_id, "recipient_id")?), chat, facts)
        }
        Event::ChatTaken(taken) => {
            let chat = Some(parse_id(&taken.conversation_id, "conversation_id")?);
            let content = Content::ChatUpdate(customer(&taken.customer_name, &taken.opening));
            let facts = NoticeFacts::new(content, describe_taken(taken));
            build(NoticeKind::ChatClaimed, Some(parse_id(&taken.recipient_id, "recipient_id")?), chat, facts)
        }
        Event::AnswerReceipt(receipt) => {
            let recipient = Some(parse_id(&receipt.recipient_id, "recipient_id")?);
            let chat = parse_optional_id(&receipt.conversation_id, "conversation_id")?;
            let content = Content::ReplyReceipt { is_from_chat_number: receipt.in_thread };
            let facts = NoticeFacts::new(content, truncate(&receipt.receipt, RECEIPT_CHARS_MAX));
            build(NoticeKind::ReplyReceipt, recipient, chat, facts)
        }
    }))
}

fn describe_taken(taken: &v1::ChatTaken) -> String {
    let name = truncate_for_storage(&taken.taken_by);
    if taken.not_urgent && name.is_empty() {
        "the customer says it's not urgent".to_owned()
    } else if taken.not_urgent {
        format!("{name} marked it not urgent")
    } else if taken.closed {
        format!("{name} closed it")
    } else {
        format!("{name} claimed it")
    }
}

fn chat_notification(kind: NoticeType, chat: &ChatEvent) -> Result<Notification, InvalidField> {
    let conversation_id = Some(parse_id(&chat.conversation_id, "conversation_id")?);
    let only = parse_optional_id(&chat.only_recipient_id, "only_recipient_id")?;
    let occasion = occasion(chat);
    let fallback_type = (kind == NoticeType::UrgentChat).then(|| non_urgent_type(chat));

    let content = ChatFacts {
        customer: customer(&chat.customer_name, &chat.opening),
        recap: recap(&chat.recap),
        occasion,
        // An event names one recipient only if their phone just replied.
        is_talking_to_customer: only.is_some(),
        callback: chat
            .callback
            .as_ref()
            .map(|to| Callback { phone: truncate_for_storage(&to.phone), can_text: to.can_text }),
        network: (chat.network != 0).then(|| NetworkHash::from_number(chat.network)),
        is_from_blocked_network: chat.from_blocked_network,
        emergency: emergency(kind, chat),
        webhook_event: webhook_event(kind, occasion, chat),
    };
    let facts =
        NoticeFacts { waiting_s: chat.waiting_seconds, ..NoticeFacts::new(content, labeled_preview(chat)) };

    let waited_s = if chat.urgent_seconds > 0 { chat.urgent_seconds } else { chat.waiting_seconds };
    Ok(Notification {
        notice: Notice {
            kind: NoticeKind::Chat(kind),
            fallback_type,
            only,
            group: chat.group_id.parse().ok(),
            owner: owner(chat),
            is_for_handler: chat.handler.as_ref().is_some_and(|handler| handler.notify_alone),
            occasion,
            passed_by: chat.passed_by_id.parse().ok(),
            waited_s,
        },
        conversation_id,
        facts,
    })
}

fn customer(name: &str, opening: &str) -> Customer {
    Customer { name: optional_text(name), opening: optional_text(opening) }
}

fn emergency(kind: NoticeType, chat: &ChatEvent) -> EmergencyFacts {
    let quota_usage = match chat.emergency_share() {
        v1::EmergencyShare::Unspecified => UrgentQuotaUsage::Available,
        v1::EmergencyShare::Begun => UrgentQuotaUsage::ReserveSpent,
        v1::EmergencyShare::UsedUp => UrgentQuotaUsage::UsedUp,
    };

    EmergencyFacts {
        is_hazard: chat.hazard,
        cause: optional_text(&chat.urgent_preview),
        // The planner sets these two for each recipient.
        claim: ClaimStatus::Unclaimed,
        can_pass: false,
        quota_usage,
        locale: if kind == NoticeType::UrgentChat { optional_text(&chat.locale) } else { None },
    }
}

fn webhook_event(kind: NoticeType, occasion: Option<Occasion>, chat: &ChatEvent) -> Option<WebhookEvent> {
    if occasion.is_some_and(|occasion| !occasion.is_reminder()) {
        return None;
    }
    if kind == NoticeType::UnassignedChat {
        return Some(WebhookEvent::Waiting);
    }

    match non_urgent_type(chat) {
        NoticeType::UnassignedChat if kind == NoticeType::UrgentChat => Some(WebhookEvent::Waiting),
        NoticeType::NewChat if chat.waiting_seconds == 0 && !chat.passed_on => Some(WebhookEvent::Started),
        _ => None,
    }
}

fn recap(messages: &[v1::QuotedMessage]) -> Vec<QuotedMessage> {
    const MESSAGES_MAX: usize = 20;
    let decode = |message: &v1::QuotedMessage| QuotedMessage {
        excerpt: truncate(&message.excerpt, EXCERPT_CHARS),
        written_at: Timestamp::from_micros(message.written_at_micros),
    };
    messages.iter().skip(messages.len().saturating_sub(MESSAGES_MAX)).map(decode).collect()
}

fn owner(chat: &ChatEvent) -> Owner {
    let owner = match &chat.handler {
        Some(handler) if handler.has_claimed => handler.id.parse().map(Owner::Claimed),
        Some(handler) => handler.id.parse().map(Owner::Assigned),
        None => chat.assignee_id.parse().map(Owner::Claimed),
    };
    owner.unwrap_or(Owner::None)
}

fn occasion(chat: &ChatEvent) -> Option<Occasion> {
    Some(match chat.occasion() {
        v1::Occasion::Unspecified => return None,
        v1::Occasion::Message => Occasion::Message,
        v1::Occasion::Digest => Occasion::Digest,
        v1::Occasion::HandlerReminder => Occasion::HandlerReminder,
        v1::Occasion::HandlerCall => Occasion::HandlerCall,
        v1::Occasion::TeamReminder => Occasion::TeamReminder,
        v1::Occasion::MarkedUrgent => Occasion::MarkedUrgent,
        v1::Occasion::ClaimCheck => Occasion::ClaimCheck,
        v1::Occasion::Escalation => Occasion::Escalation,
        v1::Occasion::HourlyRepeat => Occasion::HourlyRepeat,
        v1::Occasion::Passed => Occasion::Passed,
    })
}

/// A hazard that comes late in a long message would be cut off, so it's named first. So is a blocked address.
fn labeled_preview(chat: &ChatEvent) -> String {
    const ALWAYS_SHOWN_CHARS: usize = 100;
    let is_hidden = chat.hazard
        && !is_hazard(&truncate(&chat.preview, ALWAYS_SHOWN_CHARS))
        && !is_hazard(&chat.urgent_preview);
    let preview = if chat.excerpt.is_empty() {
        truncate_for_storage(&chat.preview)
    } else {
        truncate(&chat.excerpt, EXCERPT_CHARS)
    };

    if is_hidden {
        format!("(Gas, fire, or CO reported) {preview}")
    } else if chat.from_blocked_network {
        format!("(Same IP as a blocked chat) {preview}")
    } else {
        preview
    }
}

/// The notice type that would apply if the chat weren't urgent.
const fn non_urgent_type(chat: &ChatEvent) -> NoticeType {
    match (chat.seq, chat.repeat) {
        (1, 0) => NoticeType::NewChat,
        (_, 0) => NoticeType::CustomerReply,
        _ => NoticeType::UnassignedChat,
    }
}

fn parse_id<Id: FromStr>(text: &str, field: &'static str) -> Result<Id, InvalidField> {
    text.parse().map_err(|_| InvalidField(field))
}

fn parse_optional_id<Id: FromStr>(text: &str, field: &'static str) -> Result<Option<Id>, InvalidField> {
    if text.is_empty() { Ok(None) } else { parse_id(text, field).map(Some) }
}

fn optional_text(text: &str) -> Option<String> {
    Some(truncate_for_storage(text)).filter(|name| !name.is_empty())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn hazard_is_named_unless_the_preview_starts_with_it() {
        let label =
            |preview: String| labeled_preview(&ChatEvent { hazard: true, preview, ..ChatEvent::default() });
        assert_eq!(label("I smell gas".to_owned()), "I smell gas");
        assert!(label("It knocks. ".repeat(15) + "I smell gas").starts_with("(Gas"));
    }
}
