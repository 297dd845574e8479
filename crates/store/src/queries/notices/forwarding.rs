//! Forwards staff texts to a chat.

use std::time::Duration;

use deskbell_domain::conversations::Author;
use deskbell_domain::conversations::body::MessageBody;
use deskbell_domain::conversations::files::Attachments;
use deskbell_domain::conversations::sms_answer::KnownChat;
use deskbell_domain::notices::wording::fits_a_text;
use deskbell_domain::reaching::ReplyOutlook;
use deskbell_domain::{ClientMessageId, ConversationId, MessageId, RecipientId};
use diesel::QueryResult;
use diesel::prelude::*;
use diesel_async::RunQueryDsl;

use super::conversations::{conversation, waits};
use super::reaching::unseen_answers;
use super::{Conn, files, known_chats};
use crate::model::conversation::{Message, NewReply};
use crate::model::sms_answer::{SettleAnswer, SettledAnswer};
use crate::schema::messages;

/// Minimum time between receipts saying that a text is held until morning.
const LATELY: Duration = Duration::from_secs(10 * 60);

/// Adds the sender's texts to the chat as replies.
pub(super) async fn send(
    conn: &mut Conn,
    known: &[KnownChat],
    id: ConversationId,
    (sender, texts): (RecipientId, &[(&str, &Attachments)]),
    how: &SettleAnswer<'_>,
    is_confirmed: bool,
) -> QueryResult<SettledAnswer> {
    let last_answer = last_answer(conn, id).await?;
    let told_at = known.iter().find(|chat| chat.id == id).map(|chat| chat.told_at);
    let unknown = match (conversation::find(conn, id).await?, told_at) {
        (Some(chat), Some(told_at)) => waits::unknown_to_phone(conn, &chat, told_at).await?,
        _ => None,
    };
    let mut messages = Vec::with_capacity(texts.len());
    for (words, files) in texts {
        let Ok(body) = MessageBody::beside(words, files) else { continue };
        let reply = NewReply {
            conversation_id: id,
            id: MessageId::mint(how.clock),
            client_message_id: ClientMessageId::mint(how.clock),
            author_id: None,
            recipient_id: Some(sender),
            body: body.into_string(),
            files: (*files).clone(),
            last_seen_seq: None,
            now: how.clock.now(),
        };
        if let Some(message) = conversation::add_reply(conn, &reply).await? {
            files::mms::attach(conn, &message, reply.now).await?;
            messages.push(message);
        }
    }
    files::fill(conn, &mut messages).await?;
    if let Some(unknown) = &unknown {
        waits::go_on(conn, unknown, how.clock.now()).await?;
    }

    let Some(customer) = known_chats::customer(conn, known, id, sender).await? else {
        return Ok(SettledAnswer::NoChat);
    };
    let now = how.clock.now();
    let goes_on = last_answer
        .as_ref()
        .is_some_and(|last| last.recipient_id == Some(sender) && now.since(last.created_at) < LATELY);
    let (outlook, is_texted) = unseen_answers::outlook(conn, id, how.clock, how.default_country).await?;
    let is_shortened = is_texted && messages.iter().any(|message| !fits_a_text(&message.marked()));
    let is_confirmed = match outlook {
        ReplyOutlook::Sent => is_confirmed,
        ReplyOutlook::Held(_) => is_confirmed || !goes_on,
        // The failure gets a notification of its own.
        ReplyOutlook::Undeliverable => false,
    };
    let before = last_answer.filter(|last| last.recipient_id != Some(sender));
    Ok(SettledAnswer::Sent { customer, messages, is_confirmed, before, outlook, is_shortened })
}

/// Returns the last reply, unless the customer has written since.
async fn last_answer(conn: &mut Conn, id: ConversationId) -> QueryResult<Option<Message>> {
    let last: Option<Message> = messages::table
        .filter(messages::conversation_id.eq(id))
        .filter(messages::auto.is_null())
        .order(messages::seq.desc())
        .select(Message::as_select())
        .first(conn)
        .await
        .optional()?;
    Ok(last.filter(|last| last.author == Author::Agent))
}
