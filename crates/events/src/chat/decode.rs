//! Reads a chat event into what the planner needs. Its text is untrusted, so it's truncated.

use deskbell_domain::conversations::owner::Owner;
use deskbell_domain::conversations::wait_check::Occasion;
use deskbell_domain::integrations::webhooks::WebhookEvent;
use deskbell_domain::network_hash::NetworkHash;
use deskbell_domain::notice_facts::excerpt::{EXCERPT_CHARS, Quote};
use deskbell_domain::notice_facts::{Callback, ChatFacts, ClaimStatus, EmergencyFacts, NoticeFacts};
use deskbell_domain::notice_kinds::{NoticeKind, NoticeType};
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
        quotes: quotes(&chat.quotes),
        warning: warning(chat),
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
        NoticeFacts { waiting_s: chat.waiting_seconds, ..NoticeFacts::new(content, lone_preview(chat)) };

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
        cause: optional_text(&chat.urgent_preview)
            .map(|words| Quote { seq: known_seq(chat.urgent_seq), words }),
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

/// From a list that's too long, keeps the first message and the latest ones.
fn quotes(quotes: &[v1::Quote]) -> Vec<Quote> {
    const LATEST_MAX: usize = 19;
    let Some((first, later)) = quotes.split_first() else { return Vec::new() };
    let latest = &later[later.len().saturating_sub(LATEST_MAX)..];

    let decode = |quote: &v1::Quote| Quote {
        seq: known_seq(quote.seq),
        words: truncate(&quote.excerpt, EXCERPT_CHARS),
    };
    [first].into_iter().chain(latest).map(decode).collect()
}

fn known_seq(seq: u64) -> Option<i64> {
    i64::try_from(seq).ok().filter(|seq| *seq > 0)
}

/// Empty if the event lists its quotes.
fn lone_preview(chat: &ChatEvent) -> String {
    if !chat.quotes.is_empty() {
        String::new()
    } else if chat.excerpt.is_empty() {
        truncate_for_storage(&chat.preview)
    } else {
        truncate(&chat.excerpt, EXCERPT_CHARS)
    }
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
fn warning(chat: &ChatEvent) -> String {
    const ALWAYS_SHOWN_CHARS: usize = 100;
    let is_hidden = chat.hazard
        && !is_hazard(&truncate(&chat.preview, ALWAYS_SHOWN_CHARS))
        && !is_hazard(&chat.urgent_preview);

    let labels = [
        (chat.blocked, "(Blocked chat) "),
        (is_hidden, "(Gas, fire, or CO reported) "),
        (chat.from_blocked_network && !is_hidden, "(Same IP as a blocked chat) "),
    ];
    labels.into_iter().filter(|(applies, _)| *applies).map(|(_, label)| label).collect()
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
        let label = |preview: String| warning(&ChatEvent { hazard: true, preview, ..ChatEvent::default() });
        assert_eq!(label("I smell gas".to_owned()), "");
        assert!(label("It knocks. ".repeat(15) + "I smell gas").starts_with("(Gas"));
    }
}
