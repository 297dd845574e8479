//! The events that admin-api raises. Each function that builds one is followed by the one that reads it.

use deskbell_domain::notice_facts::{Content, NoticeFacts};
use deskbell_domain::notice_kinds::NoticeKind;
use deskbell_domain::notices::planner::Notification;
use deskbell_domain::notices::recipients::Notice;
use deskbell_domain::staff_texts::receipt::Receipt;
use deskbell_domain::text::labels::{escape_quotes, quote};
use deskbell_domain::{Clock, DeliveryId, EventId, RecipientId, UserId};

use crate::NewEvent;
use crate::chat::ChatDetails;
use crate::fields::{
    InvalidField, customer, or_empty, parse_id, parse_optional_id, truncate, truncate_for_storage,
};
use crate::v1::{AnswerReceipt, ChatTaken, Event, LinkRequested, SettingsChanged, TestNotification};

/// A receipt may list six customers to choose from.
const RECEIPT_CHARS_MAX: usize = 400;
/// Enough to tell "On my way" from a refusal.
const QUOTED_REPLY_CHARS: usize = 80;

/// Notifies no one.
pub fn settings_changed(clock: &dyn Clock) -> NewEvent {
    let event = Event::SettingsChanged(SettingsChanged { section: "notifications".to_owned() });
    NewEvent::new(EventId::mint(clock), clock.now(), event)
}

/// `None` tests all recipients.
pub fn test_notification(
    clock: &dyn Clock,
    recipient: Option<RecipientId>,
    requested_by: UserId,
) -> NewEvent {
    let id = EventId::mint(clock);
    let event = Event::TestNotification(TestNotification {
        recipient_id: or_empty(recipient),
        requested_by: requested_by.to_string(),
        test_id: id.to_string(),
    });
    NewEvent::new(id, clock.now(), event)
}

pub(crate) fn decode_test_notification(event: &TestNotification) -> Result<Notification, InvalidField> {
    let only = parse_optional_id(&event.recipient_id, "recipient_id")?;
    let words = "It works! You'll be notified of new chats like this.";

    Ok(Notification {
        notice: Notice { only, ..Notice::new(NoticeKind::Test) },
        conversation_id: None,
        facts: NoticeFacts::new(Content::Test { is_urgent: false }, words),
    })
}

/// Idempotent on `id`.
pub fn link_requested(
    clock: &dyn Clock,
    id: EventId,
    recipient: RecipientId,
    chat: ChatDetails<'_>,
    opening: String,
) -> NewEvent {
    let event = Event::LinkRequested(LinkRequested {
        conversation_id: chat.id.to_string(),
        recipient_id: recipient.to_string(),
        customer_name: or_empty(chat.name),
        opening,
    });
    NewEvent::new(id, clock.now(), event)
}

pub(crate) fn decode_link_requested(event: &LinkRequested) -> Result<Notification, InvalidField> {
    Ok(Notification {
        conversation_id: Some(parse_id(&event.conversation_id, "conversation_id")?),
        notice: notice_to(&event.recipient_id, NoticeKind::NewLink)?,
        facts: NoticeFacts::new(Content::ChatUpdate(customer(&event.customer_name, &event.opening)), ""),
    })
}

/// Why a teammate can stop responding to an emergency.
#[derive(Clone, Copy, Debug)]
pub enum Resolution<'a> {
    Claimed {
        by: &'a str,
    },
    /// The reply may be a refusal, so teammates need its words.
    Replied {
        by: &'a str,
        reply: &'a str,
        /// False if the customer has left, and can't be texted or emailed.
        can_be_sent: bool,
    },
    Done {
        by: &'a str,
    },
    Closed {
        by: &'a str,
    },
    /// `by` is `None` for the customer.
    NotUrgent {
        by: Option<&'a str>,
    },
}

/// Reuses the original notification's delivery ID as the event ID, so the recipient is notified only once.
pub fn chat_taken(
    clock: &dyn Clock,
    delivery: DeliveryId,
    recipient: RecipientId,
    chat: ChatDetails<'_>,
    opening: &str,
    resolution: Resolution<'_>,
) -> NewEvent {
    let taken_by = match resolution {
        Resolution::Claimed { by }
        | Resolution::Replied { by, .. }
        | Resolution::Done { by }
        | Resolution::Closed { by } => by.to_owned(),
        Resolution::NotUrgent { by } => or_empty(by),
    };
    let reply = if let Resolution::Replied { reply, .. } = resolution { reply } else { "" };

    let event = Event::ChatTaken(ChatTaken {
        conversation_id: chat.id.to_string(),
        recipient_id: recipient.to_string(),
        customer_name: or_empty(chat.name),
        opening: opening.to_owned(),
        taken_by,
        closed: matches!(resolution, Resolution::Closed { .. }),
        not_urgent: matches!(resolution, Resolution::NotUrgent { .. }),
        done: matches!(resolution, Resolution::Done { .. }),
        reply: truncate_for_storage(reply),
        reply_not_sent: matches!(resolution, Resolution::Replied { can_be_sent: false, .. }),
    });
    NewEvent::new(EventId::from_uuid(delivery.as_uuid()), clock.now(), event)
}

pub(crate) fn decode_chat_taken(event: &ChatTaken) -> Result<Notification, InvalidField> {
    let name = truncate_for_storage(&event.taken_by);
    let words = if event.not_urgent && name.is_empty() {
        "the customer says it's not urgent".to_owned()
    } else if event.not_urgent {
        format!("{name} marked it not urgent")
    } else if event.closed {
        format!("{name} closed it")
    } else if event.done {
        format!("{name} marked it done")
    } else if event.reply_not_sent {
        format!("{name} claimed it, but their reply couldn't be sent")
    } else if event.reply.is_empty() {
        format!("{name} claimed it")
    } else {
        format!("{name} claimed it and replied {}", quote(&escape_quotes(&event.reply), QUOTED_REPLY_CHARS))
    };

    Ok(Notification {
        conversation_id: Some(parse_id(&event.conversation_id, "conversation_id")?),
        notice: notice_to(&event.recipient_id, NoticeKind::ChatClaimed)?,
        facts: NoticeFacts::new(Content::ChatUpdate(customer(&event.customer_name, &event.opening)), words),
    })
}

pub fn reply_receipt(
    clock: &dyn Clock,
    id: EventId,
    recipient: RecipientId,
    receipt: Receipt,
    in_thread: bool,
) -> NewEvent {
    let event = Event::AnswerReceipt(AnswerReceipt {
        conversation_id: or_empty(receipt.chat),
        recipient_id: recipient.to_string(),
        receipt: receipt.text,
        in_thread,
    });
    NewEvent::new(id, clock.now(), event)
}

pub(crate) fn decode_reply_receipt(event: &AnswerReceipt) -> Result<Notification, InvalidField> {
    let content = Content::ReplyReceipt { is_from_chat_number: event.in_thread };

    Ok(Notification {
        notice: notice_to(&event.recipient_id, NoticeKind::ReplyReceipt)?,
        conversation_id: parse_optional_id(&event.conversation_id, "conversation_id")?,
        facts: NoticeFacts::new(content, truncate(&event.receipt, RECEIPT_CHARS_MAX)),
    })
}

fn notice_to(recipient_id: &str, kind: NoticeKind) -> Result<Notice, InvalidField> {
    Ok(Notice { only: Some(parse_id(recipient_id, "recipient_id")?), ..Notice::new(kind) })
}
