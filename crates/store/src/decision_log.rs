//! Logs what happens to each chat, so that an operator can follow one by its `conversation.id`.
//!
//! Lines hold IDs and reasons, never names, numbers, or words. Queries note their decisions inside a transaction, but
//! the lines are written only once it commits. Otherwise, each retry on a full disk would log texts that weren't sent.

use std::cell::RefCell;

use deskbell_domain::conversations::Author;
use deskbell_domain::conversations::wait_check::WaitNotice;
use deskbell_domain::delivery::{Delivery, DeliveryReason};
use deskbell_domain::staff_texts::outcome::{StaffText, StaffTextOutcome};
use deskbell_domain::{ConversationId, EventId};
use deskbell_events::{DecodedEvent, decode_event};
use futures_util::future::BoxFuture;

use crate::StoreResult;
use crate::model::conversation::Message;

/// The name to use in `RUST_LOG`.
const TARGET: &str = "deskbell_decisions";

type WriteLine = Box<dyn FnOnce() + Send>;

tokio::task_local! {
    /// The lines that the running `Store` method has noted.
    static PENDING: RefCell<Vec<WriteLine>>;
}

/// Runs a `Store` method that changes data, and logs its decisions unless it fails.
pub(crate) async fn write_on_success<T>(change: BoxFuture<'_, StoreResult<T>>) -> StoreResult<T> {
    let run = async {
        let result = change.await?;
        for write_line in PENDING.with(RefCell::take) {
            write_line();
        }
        Ok(result)
    };
    PENDING.scope(RefCell::default(), run).await
}

fn defer(write_line: impl FnOnce() + Send + 'static) {
    let _outside_a_change = PENDING.try_with(|pending| pending.borrow_mut().push(Box::new(write_line)));
}

/// A customer's message or a teammate's reply was added to a chat.
pub(crate) fn message_stored(&Message { conversation_id, seq, author, .. }: &Message) {
    let what = if author == Author::Visitor { "customer message" } else { "reply" };
    defer(
        move || tracing::info!(target: TARGET, { conversation.id = %conversation_id, seq }, "{what} stored"),
    );
}

/// The broker confirmed an event. That's no change to the database, so the line is written at once.
pub fn event_published(name: &str, payload: &[u8]) {
    if tracing::enabled!(target: TARGET, tracing::Level::INFO)
        && let Ok(event) = decode_event(payload)
    {
        tracing::info!(
            target: TARGET,
            {
                conversation.id = event.conversation_id().map(display),
                event.id = %event.event_id,
                event.name = name,
                request.id = event.trace_id,
            },
            "event published"
        );
    }
}

/// The notifier received an event for the first time.
pub(crate) fn event_consumed(event: &DecodedEvent) {
    let chat = event.conversation_id();
    let id = event.event_id;
    let trace_id = event.trace_id.clone();
    defer(move || {
        tracing::info!(
            target: TARGET,
            { conversation.id = chat.map(display), event.id = %id, request.id = trace_id },
            "event consumed"
        );
    });
}

/// A delivery was planned or postponed, or its state changed.
pub(crate) fn delivery(delivery: &Delivery) {
    let delivery = delivery.clone();
    defer(move || write_delivery(&delivery));
}

fn write_delivery(delivery: &Delivery) {
    tracing::info!(
        target: TARGET,
        {
            conversation.id = delivery.conversation_id.map(display),
            event.id = %delivery.event_id,
            delivery.id = %delivery.id,
            recipient.id = delivery.recipient_id.map(display),
            kind = delivery.kind.as_str(),
            provider = delivery.provider,
            reason = delivery.reason.map(DeliveryReason::as_str),
            code = delivery.code,
            bundled_with = delivery.bundled_with.map(display),
            next_at = delivery.next_at.map(display),
        },
        "delivery {}",
        delivery.state.as_str()
    );
}

/// A later message, a reminder, or an escalation step came due.
pub(crate) fn due_notice(chat: ConversationId, event: EventId, notice: WaitNotice) {
    defer(move || {
        tracing::info!(
            target: TARGET,
            {
                conversation.id = %chat,
                event.id = %event,
                occasion = ?notice.occasion,
                audience = ?notice.audience,
                urgent = notice.is_urgent,
            },
            "notification due"
        );
    });
}

/// A question is logged once for each chat that it offers.
pub(crate) fn staff_text(sid: &str, text: &StaffText) {
    let (outcome, reason) = match &text.outcome {
        StaffTextOutcome::Quiet => {
            let Some(question) = &text.open_question else { return };
            ("needs confirmation", Some(format!("{:?}", question.doubt)))
        }
        StaffTextOutcome::Sent { .. } => ("added to the chat", None),
        StaffTextOutcome::Claimed { by: None, .. } => ("claimed the chat", None),
        StaffTextOutcome::Claimed { .. } => ("couldn't claim a teammate's chat", None),
        StaffTextOutcome::Closed(_) => ("was about a closed chat", None),
        StaffTextOutcome::NoReplyNeeded(_) => ("marked as needing no reply", None),
        StaffTextOutcome::MarkedNotUrgent { .. } => ("marked the chat not urgent", None),
        StaffTextOutcome::NeedsClaim { .. } => ("left an emergency that the sender hasn't claimed", None),
        StaffTextOutcome::Blocked { .. } => ("blocked the chat", None),
        StaffTextOutcome::Passed { .. } => ("passed the emergency", None),
        StaffTextOutcome::NoOneToAlert(_) => ("had no one to pass the emergency to", None),
        StaffTextOutcome::NeedsName(request) => {
            ("needs a customer's name", Some(format!("{:?}", request.command)))
        }
        StaffTextOutcome::Declined(reason) => ("not sent", Some(format!("{reason:?}"))),
        StaffTextOutcome::UnsupportedAttachment(_) => ("had an unsupported attachment", None),
    };

    let sender = text.sender.id;
    let log = |chat: Option<ConversationId>| {
        let sid = sid.to_owned();
        let reason = reason.clone();
        defer(move || {
            tracing::info!(
                target: TARGET,
                { conversation.id = chat.map(display), recipient.id = %sender, sms.sid = %sid, reason },
                "staff text {outcome}"
            );
        });
    };

    let chats = text.outcome_chats();
    if chats.is_empty() {
        log(None);
    }
    for chat in chats {
        log(Some(chat));
    }
}
