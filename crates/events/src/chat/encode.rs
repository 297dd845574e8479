//! Builds the events that a customer's message, or a transfer, raises immediately.

use deskbell_domain::network_hash::{NetworkHash, UrgentQuotaUsage};
use deskbell_domain::notice_facts::Callback;
use deskbell_domain::notice_facts::excerpt::{PREVIEW_CHARS, Quote, fit_excerpt, fit_preview, join};
use deskbell_domain::notice_kinds::NoticeType;
use deskbell_domain::notices::first_message::MessageNotice;
use deskbell_domain::urgency::detect::Urgency;
use deskbell_domain::urgent_keywords::is_hazard;
use deskbell_domain::{Clock, EventId, GroupId, MessageId, TeammateId, Timestamp};

use super::enums::encode_quota_usage;
use super::{ChatDetails, MessageDetails};
use crate::NewEvent;
use crate::fields::or_empty;
use crate::v1::{self, ChatEvent, Event, UrgentReason};

pub(super) const FIRST_SEQ: u64 = 1;

/// A customer's message that's about to be stored.
#[derive(Debug)]
pub struct MessageEvent<'a> {
    pub chat: ChatDetails<'a>,
    pub message_id: MessageId,
    pub received_at: Timestamp,
    /// Oldest first. The last is this message.
    pub quotes: Vec<Quote>,
    pub callback: Option<Callback>,
    pub network: Option<NetworkHash>,
    pub is_network_blocked: bool,
    pub is_chat_blocked: bool,
    pub quota_usage: UrgentQuotaUsage,
}

impl MessageEvent<'_> {
    fn into_payload(self) -> ChatEvent {
        ChatEvent {
            callback: self.callback.map(encode_callback),
            network: self.network.map_or(0, NetworkHash::as_number),
            from_blocked_network: self.is_network_blocked,
            blocked: self.is_chat_blocked,
            emergency_share: encode_quota_usage(self.quota_usage),
            ..payload(self.chat, self.message_id, &self.quotes)
        }
    }
}

/// `new_chat`, `urgent_chat`, or `offline_hours`, for the message that starts a chat.
pub fn first_message(clock: &dyn Clock, message: MessageEvent<'_>, notice: MessageNotice) -> NewEvent {
    let received_at = message.received_at;
    let payload = ChatEvent { seq: FIRST_SEQ, ..message.into_payload() };

    let event = match (notice.urgency, notice.kind) {
        (Some(urgency), _) => urgent_chat(payload, urgency),
        (None, NoticeType::OfflineHours) => Event::OfflineHours(payload),
        (None, _) => Event::NewChat(payload),
    };
    NewEvent::new(EventId::mint(clock), received_at, event)
}

/// `urgent_chat`, for a later message. The store adds the sequence number when it assigns one.
pub fn urgent_message(
    clock: &dyn Clock,
    message: MessageEvent<'_>,
    urgency: Urgency,
    handler: Option<TeammateId>,
) -> NewEvent {
    let received_at = message.received_at;

    // No one has claimed a new emergency.
    let handler = v1::Handler { id: or_empty(handler), ..v1::Handler::default() };
    let payload = ChatEvent { handler: Some(handler), ..message.into_payload() };

    NewEvent::new(EventId::mint(clock), received_at, urgent_chat(payload, urgency))
}

/// Notifies the group as if the chat were new.
pub fn transferred(
    clock: &dyn Clock,
    chat: ChatDetails<'_>,
    topic: MessageDetails<'_>,
    group: GroupId,
    is_urgent: bool,
) -> NewEvent {
    let chat = ChatDetails { group_id: Some(group), assignee: None, page_url: None, ..chat };
    let payload = ChatEvent {
        seq: FIRST_SEQ,
        passed_on: true,
        hazard: is_hazard(topic.body),
        ..payload(chat, topic.id, &[topic.quote()])
    };

    let event = if is_urgent { Event::UrgentChat(payload) } else { Event::NewChat(payload) };
    NewEvent::new(EventId::mint(clock), clock.now(), event)
}

/// The fields that every chat event has.
pub(super) fn payload(chat: ChatDetails<'_>, message_id: MessageId, quotes: &[Quote]) -> ChatEvent {
    let words = join(&fit_excerpt(quotes));
    let (preview, excerpt) = if words.chars().count() <= PREVIEW_CHARS {
        (words, String::new())
    } else {
        (join(&fit_preview(quotes)), words)
    };
    let encode_quote = |quote: &Quote| v1::Quote {
        seq: quote.seq.map_or(0, i64::unsigned_abs),
        excerpt: quote.words.clone(),
    };

    ChatEvent {
        conversation_id: chat.id.to_string(),
        message_id: message_id.to_string(),
        customer_name: or_empty(chat.name),
        preview,
        excerpt,
        quotes: quotes.iter().map(encode_quote).collect(),
        locale: or_empty(chat.locale),
        page_url: or_empty(chat.page_url),
        group_id: or_empty(chat.group_id),
        assignee_id: or_empty(chat.assignee.map(TeammateId::from)),
        ..ChatEvent::default()
    }
}

pub(super) fn encode_callback(to: Callback) -> v1::Callback {
    v1::Callback { phone: to.phone, can_text: to.can_text }
}

fn urgent_chat(payload: ChatEvent, urgency: Urgency) -> Event {
    let reason = match urgency {
        Urgency::MarkedByVisitor => UrgentReason::Visitor,
        Urgency::Keyword | Urgency::MarkedWithKeyword | Urgency::Hazard | Urgency::MarkedHazard => {
            UrgentReason::Word
        }
    };
    Event::UrgentChat(ChatEvent { urgent_reason: reason.into(), hazard: urgency.is_hazard(), ..payload })
}
