//! Builds the events that follow a chat's first one: announcements, reminders, digests, and escalation steps.

use deskbell_domain::conversations::opening::{OPENING_CHARS, without_markers};
use deskbell_domain::conversations::owner::Owner;
use deskbell_domain::conversations::wait_check::{Audience, Occasion, WaitNotice};
use deskbell_domain::network_hash::{NetworkHash, UrgentQuotaUsage};
use deskbell_domain::notice_facts::Callback;
use deskbell_domain::notice_facts::excerpt::{Quote, fit_excerpt};
use deskbell_domain::settings::NotificationSettings;
use deskbell_domain::text::line::preview;
use deskbell_domain::urgent_keywords::is_hazard;
use deskbell_domain::{Clock, EventId, TeammateId, Timestamp};

use super::encode::{FIRST_SEQ, encode_callback, payload};
use super::enums::{encode_occasion, encode_quota_usage};
use super::{ChatDetails, MessageDetails};
use crate::NewEvent;
use crate::fields::or_empty;
use crate::v1::{self, ChatEvent, Event, UrgentReason};

const CAUSE_MAX_CHARS: usize = 120;

#[derive(Debug)]
pub struct DueNotice<'a> {
    pub chat: ChatDetails<'a>,
    pub notice: WaitNotice,
    pub owner: Owner,
    /// Reminders sent before this notice, during this wait.
    pub reminders_sent: i32,
    /// The teammate who passed the emergency, if the notice is for everyone else.
    pub passed_by: Option<TeammateId>,
    /// The first message that's announced, or that a repeat is about.
    pub trigger: MessageDetails<'a>,
    /// Oldest first.
    pub quoted: Vec<MessageDetails<'a>>,
    /// The words that a nameless customer is known by.
    pub opening: Option<&'a str>,
    /// The message that made the chat urgent, while it is.
    pub urgent_message: Option<MessageDetails<'a>>,
    /// Set if a quoted message is a missed call.
    pub callback: Option<Callback>,
    pub is_chat_blocked: bool,
    /// Set if a block covers the chat's network.
    pub blocked_network: Option<NetworkHash>,
    pub settings: &'a NotificationSettings,
    pub now: Timestamp,
}

/// `urgent_chat` during an emergency. Otherwise, `customer_reply` for new messages, or `unassigned_chat` for a reminder.
pub fn wait_event(clock: &dyn Clock, due: &DueNotice<'_>) -> NewEvent {
    let payload = wait_payload(due);

    let event = if due.notice.is_urgent {
        Event::UrgentChat(with_emergency(payload, due))
    } else if due.notice.occasion == Occasion::Message {
        Event::CustomerReply(ChatEvent { recap: recap(due), ..payload })
    } else {
        Event::UnassignedChat(payload)
    };
    NewEvent::new(EventId::mint(clock), due.now, event)
}

fn wait_payload(due: &DueNotice<'_>) -> ChatEvent {
    let quotes: Vec<_> = due.quoted.iter().map(MessageDetails::quote).collect();
    let (urgent_seq, urgent_preview) = unquoted_cause(due, &quotes).unwrap_or_default();

    let handler = v1::Handler {
        id: or_empty(due.owner.handler()),
        has_claimed: due.owner.is_claimed(),
        notify_alone: due.notice.audience != Audience::Team,
    };
    let mut payload = ChatEvent {
        seq: due.trigger.seq.unsigned_abs(),
        urgent_preview,
        urgent_seq,
        opening: unquoted_opening(due).unwrap_or_default(),
        callback: due.callback.clone().map(encode_callback),
        handler: Some(handler),
        occasion: encode_occasion(due.notice.occasion),
        passed_by_id: or_empty(due.passed_by),
        network: due.blocked_network.map_or(0, NetworkHash::as_number),
        blocked: due.is_chat_blocked,
        from_blocked_network: due.blocked_network.is_some(),
        ..payload(due.chat, due.trigger.id, &quotes)
    };

    if let Audience::ActivePhone(phone) = due.notice.audience {
        payload.only_recipient_id = phone.to_string();
    }

    // Only a repeat, or a notice that was held until opening, says how long the customer has waited.
    if !due.notice.occasion.is_announcement() {
        payload.waiting_seconds = due.now.since(due.trigger.created_at).as_secs().max(1);
        payload.repeat = due.reminders_sent.unsigned_abs() + 1;
    }
    payload
}

/// The sequence number and the start of the message that made the chat urgent, unless the quotes already say it.
fn unquoted_cause(due: &DueNotice<'_>, quotes: &[Quote]) -> Option<(u64, String)> {
    let message = due.urgent_message?;
    let cause = preview(&message.body_with_file_labels(), CAUSE_MAX_CHARS);
    let is_quoted =
        fit_excerpt(quotes).iter().any(|quote| quote.words.contains(cause.trim_end_matches(['…', '.'])));
    (!is_quoted).then_some((message.seq.unsigned_abs(), cause))
}

/// A nameless customer's opening words, unless the quotes start with them.
fn unquoted_opening(due: &DueNotice<'_>) -> Option<String> {
    let opening = due.opening?;
    let is_quoted = due.quoted.first().is_some_and(|first| without_markers(first.body) == opening);
    (!is_quoted).then(|| preview(opening, 2 * OPENING_CHARS))
}

/// Empty if the notice quotes only new messages.
fn recap(due: &DueNotice<'_>) -> Vec<v1::QuotedMessage> {
    if due.quoted.iter().chain(&due.urgent_message).all(|message| message.seq >= due.trigger.seq) {
        return Vec::new();
    }

    let quote = |message: &MessageDetails<'_>| v1::QuotedMessage {
        excerpt: message.quote().words,
        written_at_micros: message.created_at.as_micros(),
    };
    due.quoted.iter().map(quote).collect()
}

fn with_emergency(payload: ChatEvent, due: &DueNotice<'_>) -> ChatEvent {
    // With no reply yet and no urgent keyword, the customer must have marked the chat urgent.
    let has_keyword =
        |message: &MessageDetails<'_>| due.settings.urgent_words.matches(message.body).is_some();
    let is_only_marked =
        payload.seq == FIRST_SEQ && due.trigger.urgency.is_some() && !due.quoted.iter().any(has_keyword);
    let reason = if is_only_marked { UrgentReason::Visitor } else { UrgentReason::Unspecified };

    ChatEvent {
        urgent_reason: reason.into(),
        emergency_share: encode_quota_usage(UrgentQuotaUsage::ReserveSpent),
        urgent_seconds: due.notice.escalates_from.map_or(0, |from| due.now.since(from).as_secs()),
        hazard: due.quoted.iter().chain(&due.urgent_message).any(|message| is_hazard(message.body)),
        ..payload
    }
}
