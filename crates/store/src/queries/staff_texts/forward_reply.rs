//! Forwards staff texts to a chat.

use std::time::Duration;

use deskbell_domain::conversations::ReplySource;
use deskbell_domain::conversations::files::Attachments;
use deskbell_domain::conversations::message_input::MessageBody;
use deskbell_domain::conversations::owner::Owner;
use deskbell_domain::conversations::{Author, ConversationStatus};
use deskbell_domain::delivery::DeliveryState;
use deskbell_domain::notices::templates::fits_in_text;
use deskbell_domain::offline_replies::ReplyForecast;
use deskbell_domain::staff_texts::{NotifiedChat, Reason};
use deskbell_domain::{ClientMessageId, Clock, ConversationId, MessageId, RecipientId, Timestamp};
use diesel::QueryResult;
use diesel::prelude::*;

use super::chat_actions::{passing, replies};
use super::conversations::{conversation, handling, unanswered};
use super::offline_replies::unseen_replies;
use super::{Conn, files, notified_chats};
use crate::model::conversation::{Assignee, Message, NewReply, PassStatus};
use crate::model::message::is_written_by_person;
use crate::model::staff_text::{SettleStaffText, StaffTextOutcome};
use crate::run_query::RunQueryDsl;
use crate::schema::{deliveries, messages};

/// Minimum time between receipts saying that a text is held until morning.
const HELD_RECEIPT_COOLDOWN: Duration = Duration::from_secs(10 * 60);
/// A teammate's reply is pointed out for this long, since both may be answering the same notification.
const OVERLAP: Duration = Duration::from_hours(2);

/// Adds the sender's texts to the chat as replies.
pub(super) async fn forward(
    conn: &mut Conn,
    known: &[NotifiedChat],
    id: ConversationId,
    sender: RecipientId,
    texts: &[(&str, &Attachments)],
    options: &SettleStaffText<'_>,
    is_confirmed: bool,
) -> QueryResult<StaffTextOutcome> {
    let needed_claim = match conversation::lock(conn, id).await? {
        Some(chat) if known.iter().any(|known| known.id == id && known.is_newly_urgent) => {
            handling::owner(conn, &chat, options.clock.now()).await? != Owner::Claimed(sender.into())
        }
        _ => false,
    };
    let last_reply = last_reply(conn, id).await?;
    let unseen = unseen_messages(conn, known, id, options.clock.now()).await?;

    let mut messages = Vec::with_capacity(texts.len());
    for (text, files) in texts {
        let Ok(body) = MessageBody::parse_with_files(text, files) else { continue };
        let reply = new_reply(id, sender, body, files, options.clock);
        let stored = if unseen.is_none() {
            replies::append_keeping_wait(conn, &reply).await?
        } else {
            replies::append_reply(conn, &reply).await?
        };
        if let Some(message) = stored {
            files::mms::attach(conn, &message, reply.now).await?;
            messages.push(message);
        }
    }
    files::load_attachments(conn, &mut messages).await?;

    if !messages.is_empty()
        && let Some(unseen) = unseen
    {
        replies::resume_wait(conn, &unseen, options.clock.now()).await?;
    }

    let Some(customer) = notified_chats::customer(conn, known, id, sender).await? else {
        return Ok(StaffTextOutcome::Declined(Reason::NoChat));
    };

    let now = options.clock.now();
    let is_continuation = last_reply.as_ref().is_some_and(|last| {
        last.recipient_id == Some(sender) && now.since(last.created_at) < HELD_RECEIPT_COOLDOWN
    });
    let (outlook, is_texted) =
        unseen_replies::outlook(conn, id, options.clock, options.default_country).await?;
    let is_shortened =
        is_texted && messages.iter().any(|message| !fits_in_text(&message.body_with_file_labels()));
    let is_confirmed = match outlook {
        ReplyForecast::Sent => is_confirmed,
        ReplyForecast::Held(_) => is_confirmed || !is_continuation,
        // The failure gets a notification of its own.
        ReplyForecast::Undeliverable => false,
    };

    let previous_reply = last_reply.filter(|last| {
        customer.may_open && last.recipient_id != Some(sender) && now.since(last.created_at) < OVERLAP
    });

    // The reply that takes an emergency may be a refusal, so its sender hears that the chat is now theirs.
    let took_emergency = needed_claim && customer.conversation.needs_reply_since().is_none();
    let pass_status =
        match passing::pass_status(conn, &customer.conversation, Assignee::Recipient(sender), now).await? {
            PassStatus::Available if !took_emergency => PassStatus::Unavailable,
            status => status,
        };
    let is_confirmed =
        is_confirmed || (pass_status != PassStatus::Unavailable && outlook != ReplyForecast::Undeliverable);

    Ok(StaffTextOutcome::Sent {
        customer,
        messages,
        is_confirmed,
        previous_reply: previous_reply.map(Box::new),
        outlook,
        is_shortened,
        pass_status,
    })
}

/// The messages that the reply doesn't answer. `None` if it answers nothing: its sender was never told about the
/// chat, which is urgent or has a notification on hold.
async fn unseen_messages(
    conn: &mut Conn,
    known: &[NotifiedChat],
    id: ConversationId,
    now: Timestamp,
) -> QueryResult<Option<Vec<Message>>> {
    let known = known.iter().find(|chat| chat.id == id);
    let Some((chat, known)) = conversation::conversation(conn, id).await?.zip(known) else {
        return Ok(Some(Vec::new()));
    };
    if known.was_shown {
        return unanswered::unseen_by_phone(conn, &chat, known.notified_at).await.map(Some);
    }

    let on_hold = deliveries::table
        .filter(deliveries::conversation_id.eq(id).and(deliveries::state.eq(DeliveryState::Ready)));
    let is_unread = chat.seen_by_agent < chat.last_seq && chat.status != ConversationStatus::Closed;
    if (is_unread || known.is_unannounced)
        && (chat.is_urgent(now) || on_hold.count().get_result::<i64>(conn).await? > 0)
    {
        return Ok(None);
    }

    unanswered::unseen_by_phone(conn, &chat, now).await.map(Some)
}

/// Returns the last message if it's a reply.
async fn last_reply(conn: &mut Conn, id: ConversationId) -> QueryResult<Option<Message>> {
    let last: Option<Message> = messages::table
        .filter(messages::conversation_id.eq(id))
        .filter(is_written_by_person())
        .order(messages::seq.desc())
        .select(Message::as_select())
        .first(conn)
        .await
        .optional()?;
    Ok(last.filter(|last| last.author == Author::Agent))
}

fn new_reply(
    id: ConversationId,
    sender: RecipientId,
    body: MessageBody,
    files: &Attachments,
    clock: &dyn Clock,
) -> NewReply {
    NewReply {
        conversation_id: id,
        id: MessageId::mint(clock),
        client_message_id: ClientMessageId::mint(clock),
        author_id: None,
        recipient_id: Some(sender),
        body: body.into_string(),
        files: files.clone(),
        last_seen_seq: None,
        source: ReplySource::Person,
        now: clock.now(),
    }
}
