//! Reads a chat event into what the planner needs. Its text is untrusted, so it's truncated.

use deskbell_domain::Timestamp;
use deskbell_domain::conversations::owner::Owner;
use deskbell_domain::conversations::wait_check::Occasion;
use deskbell_domain::integrations::webhooks::WebhookEvent;
use deskbell_domain::network_hash::NetworkHash;
use deskbell_domain::notice_facts::{
    Callback, ChatFacts, ClaimStatus, EmergencyFacts, NoticeFacts, QuotedMessage,
};
use deskbell_domain::notice_kinds::{NoticeKind, NoticeType};
use deskbell_domain::notices::excerpt::EXCERPT_CHARS;
use deskbell_domain::notices::planner::Notification;
use deskbell_domain::notices::recipients::Notice;
use deskbell_domain::urgent_keywords::is_hazard;

use super::enums::{decode_occasion, decode_quota_usage};
use crate::fields::{
    InvalidField, customer, optional_text, parse_id, parse_optional_id, truncate, truncate_for_storage,
};
use crate::v1::{self, ChatEvent};

pub(crate) fn decode(kind: NoticeType, chat: &ChatEvent) -> Result<Notification, InvalidField> {
    // To the team it's a new chat, but other consumers have already had its `offline_hours`.
    let kind = if chat.occasion() == v1::Occasion::Opening { NoticeType::NewChat } else { kind };

    let conversation_id = Some(parse_id(&chat.conversation_id, "conversation_id")?);
    let only = parse_optional_id(&chat.only_recipient_id, "only_recipient_id")?;
    let occasion = decode_occasion(chat.occasion());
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
        is_blocked: chat.blocked,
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

fn emergency(kind: NoticeType, chat: &ChatEvent) -> EmergencyFacts {
    EmergencyFacts {
        is_hazard: chat.hazard,
        cause: optional_text(&chat.urgent_preview),
        // The planner sets these two for each recipient.
        claim: ClaimStatus::Unclaimed,
        can_pass: false,
        quota_usage: decode_quota_usage(chat.emergency_share()),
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

/// A hazard that comes late in a long message would be cut off, so it's named first. So is a block.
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

    let labels = [
        (chat.blocked, "(Blocked chat) "),
        (is_hidden, "(Gas, fire, or CO reported) "),
        (chat.from_blocked_network && !is_hidden, "(Same IP as a blocked chat) "),
    ];
    labels.into_iter().filter(|(applies, _)| *applies).map(|(_, label)| label).chain([&*preview]).collect()
}

/// The notice type that would apply if the chat weren't urgent.
const fn non_urgent_type(chat: &ChatEvent) -> NoticeType {
    match (chat.seq, chat.repeat) {
        (1, 0) => NoticeType::NewChat,
        (_, 0) => NoticeType::CustomerReply,
        _ => NoticeType::UnassignedChat,
    }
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
