use deskbell_domain::conversations::removal::Redactor;
use deskbell_domain::notices::excerpt::Quotes;
use deskbell_domain::urgency::is_hazard;
use deskbell_domain::{Clock, ConversationId, DeliveryId, EventId, GroupId, RecipientId, UserId};
use deskbell_events::v1::{
    AnswerReceipt, ChatEvent, ChatTaken, Envelope, Event, LinkRequested, SettingsChanged, TestNotification,
};
use deskbell_http::RequestTrace;
use deskbell_store::model::conversation::{Conversation, Message};
use deskbell_store::model::event::OutboxEvent;

pub(crate) fn settings_changed(clock: &dyn Clock, trace: RequestTrace) -> OutboxEvent {
    let event = Event::SettingsChanged(SettingsChanged { section: "notifications".to_owned() });
    to_outbox_event(EventId::mint(clock), event, clock, Some(trace))
}

/// Copies an event that quotes a removed message, with a new ID and without the quotes. `None` for any other event.
pub(crate) fn redacted(clock: &dyn Clock, payload: &[u8], redactor: &Redactor) -> Option<OutboxEvent> {
    let mut envelope = Envelope::decode(payload).ok()?;
    let event = envelope.event.as_mut()?;
    let name = event.name().as_str().to_owned();

    // The other events keep their IDs, which prevent duplicates. They quote at most a nameless customer's label.
    let (Event::NewChat(chat)
    | Event::UrgentChat(chat)
    | Event::OfflineHours(chat)
    | Event::UnassignedChat(chat)
    | Event::CustomerReply(chat)) = event
    else {
        return None;
    };

    let mut quotes = vec![&mut chat.preview, &mut chat.excerpt, &mut chat.urgent_preview, &mut chat.opening];
    quotes.extend(chat.recap.iter_mut().map(|message| &mut message.excerpt));
    if !redactor.redact_all(quotes) {
        return None;
    }

    let id = EventId::mint(clock);
    envelope.event_id = id.to_string();
    Some(OutboxEvent { id, name, payload: envelope.encode_to_bytes().into() })
}

/// `None` tests all recipients.
pub(crate) fn test_notification(
    clock: &dyn Clock,
    recipient: Option<RecipientId>,
    requested_by: UserId,
    trace: RequestTrace,
) -> OutboxEvent {
    let id = EventId::mint(clock);
    let event = Event::TestNotification(TestNotification {
        recipient_id: recipient.map(|id| id.to_string()).unwrap_or_default(),
        requested_by: requested_by.to_string(),
        test_id: id.to_string(),
    });
    to_outbox_event(id, event, clock, Some(trace))
}

/// Idempotent on `id`.
pub(crate) fn link_requested(
    clock: &dyn Clock,
    id: EventId,
    recipient: RecipientId,
    conversation: &Conversation,
    opening: String,
    trace: RequestTrace,
) -> OutboxEvent {
    let event = Event::LinkRequested(LinkRequested {
        conversation_id: conversation.id.to_string(),
        recipient_id: recipient.to_string(),
        customer_name: conversation.name.clone().unwrap_or_default(),
        opening,
    });
    to_outbox_event(id, event, clock, Some(trace))
}

/// Reuses the original notification's delivery ID as the event ID, so the recipient is notified only once.
pub(crate) fn chat_claimed(
    clock: &dyn Clock,
    delivery: DeliveryId,
    recipient: RecipientId,
    conversation: &Conversation,
    news: ChatTaken,
) -> OutboxEvent {
    let event = Event::ChatTaken(ChatTaken {
        conversation_id: conversation.id.to_string(),
        recipient_id: recipient.to_string(),
        customer_name: conversation.name.clone().unwrap_or_default(),
        ..news
    });
    to_outbox_event(EventId::from_uuid(delivery.as_uuid()), event, clock, None)
}

pub(crate) fn reply_receipt(
    clock: &dyn Clock,
    id: EventId,
    recipient: RecipientId,
    conversation: Option<ConversationId>,
    receipt: String,
    in_thread: bool,
) -> OutboxEvent {
    let event = Event::AnswerReceipt(AnswerReceipt {
        conversation_id: conversation.map(|id| id.to_string()).unwrap_or_default(),
        recipient_id: recipient.to_string(),
        receipt,
        in_thread,
    });
    to_outbox_event(id, event, clock, None)
}

/// Notifies the group as if the chat were new.
pub(crate) fn chat_transferred(
    clock: &dyn Clock,
    conversation: &Conversation,
    first: &Message,
    group: GroupId,
    trace: RequestTrace,
) -> OutboxEvent {
    let Quotes { preview, excerpt } = Quotes::new(&[first.body_with_file_labels()]);
    let chat = ChatEvent {
        conversation_id: conversation.id.to_string(),
        message_id: first.id.to_string(),
        seq: 1,
        customer_name: conversation.name.clone().unwrap_or_default(),
        preview,
        excerpt,
        locale: conversation.locale.clone().unwrap_or_default(),
        group_id: group.to_string(),
        passed_on: true,
        hazard: is_hazard(&first.body),
        ..ChatEvent::default()
    };

    let is_urgent = conversation.is_urgent(clock.now());
    let event = if is_urgent { Event::UrgentChat(chat) } else { Event::NewChat(chat) };
    to_outbox_event(EventId::mint(clock), event, clock, Some(trace))
}

fn to_outbox_event(id: EventId, event: Event, clock: &dyn Clock, trace: Option<RequestTrace>) -> OutboxEvent {
    let name = event.name().as_str().to_owned();
    let mut envelope = Envelope::new(id.as_uuid(), clock.now().as_micros(), event);
    if let Some(trace) = trace {
        envelope = envelope.with_traceparent(trace.traceparent());
    }
    OutboxEvent { id, name, payload: envelope.encode_to_bytes().into() }
}
