//! Forwards staff texts to a chat.

use deskbell_domain::conversations::ReplySource;
use deskbell_domain::conversations::files::Attachments;
use deskbell_domain::conversations::message_input::MessageBody;
use deskbell_domain::conversations::owner::Owner;
use deskbell_domain::conversations::{Author, ConversationStatus};
use deskbell_domain::delivery::DeliveryState;
use deskbell_domain::staff_texts::outcome::{EarlierReply, StaffTextOutcome};
use deskbell_domain::staff_texts::receipt::ForwardedTexts;
use deskbell_domain::staff_texts::{NotifiedChat, Reason};
use deskbell_domain::{ClientMessageId, Clock, ConversationId, MessageId, RecipientId, Timestamp};
use diesel::QueryResult;
use diesel::prelude::*;

use super::chat_actions::{passing, replies};
use super::conversations::{conversation, handling, unanswered};
use super::offline_replies::unseen_replies;
use super::{Conn, files, notified_chats};
use crate::model::conversation::{Assignee, Message, NewReply};
use crate::model::message::is_written_by_person;
use crate::model::staff_text::SettleStaffText;
use crate::run_query::RunQueryDsl;
use crate::schema::{deliveries, messages};

pub(super) struct Forwarded {
    pub(super) outcome: StaffTextOutcome,
    pub(super) messages: Vec<Message>,
}

/// Adds the sender's texts to the chat as replies.
pub(super) async fn forward(
    conn: &mut Conn,
    known: &[NotifiedChat],
    id: ConversationId,
    sender: RecipientId,
    texts: &[(&str, &Attachments)],
    options: &SettleStaffText<'_>,
    needs_receipt: bool,
) -> QueryResult<Forwarded> {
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

    let Some(chat) = conversation::conversation(conn, id).await? else {
        return Ok(Forwarded { outcome: StaffTextOutcome::Declined(Reason::NoChat), messages });
    };

    let now = options.clock.now();
    let (outlook, is_texted) =
        unseen_replies::outlook(conn, id, options.clock, options.default_country).await?;
    let forwarded = ForwardedTexts {
        sender,
        customer: notified_chats::customer_of(conn, known, &chat, sender).await?,
        texts: messages.iter().map(Message::body_with_file_labels).collect(),
        needs_receipt,
        last_reply,
        outlook,
        is_texted,
        needed_claim,
        pass_status: passing::pass_status(conn, &chat, Assignee::Recipient(sender), now).await?,
    };
    Ok(Forwarded { outcome: forwarded.outcome(now), messages })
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
async fn last_reply(conn: &mut Conn, id: ConversationId) -> QueryResult<Option<EarlierReply>> {
    let last: Option<Message> = messages::table
        .filter(messages::conversation_id.eq(id))
        .filter(is_written_by_person())
        .order(messages::seq.desc())
        .select(Message::as_select())
        .first(conn)
        .await
        .optional()?;

    Ok(last.filter(|last| last.author == Author::Agent).map(|reply| EarlierReply {
        user_id: reply.author_id,
        recipient_id: reply.recipient_id,
        text: reply.body_with_file_labels(),
        at: reply.created_at,
    }))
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
