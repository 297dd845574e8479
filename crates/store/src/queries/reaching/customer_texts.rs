//! Queues customers' texts from the notifier, which may not write to chats, for chat-api, which does.

use std::time::Duration;

use deskbell_domain::conversations::files::Attachments;
use deskbell_domain::conversations::{ConversationStatus, TextPrivacy};
use deskbell_domain::people::token::TokenHash;
use deskbell_domain::reaching::message_of_text;
use deskbell_domain::time::CLOCK_SKEW_MAX;
use deskbell_domain::{ClientMessageId, ManualClock, Timestamp};
use diesel::QueryResult;
use diesel::prelude::*;
use diesel_async::RunQueryDsl;

use super::company::site;
use super::conversations::{blocking, conversation};
use super::{Conn, files, reach};
use crate::model::conversation::Message;
use crate::model::reach::{InboundText, ReachRow, TextedChat};
use crate::model::sms_answer::InboundSms;
use crate::schema::{conversations, customer_reach, customer_texts, recipients, visitor_keys};

/// A text arriving later than this after ours starts a new chat.
const GOES_ON_FOR: Duration = Duration::from_secs(30 * 86_400);
/// A chat keeps a phone's texts for this long after the phone texted in it or opened its link. Otherwise anybody
/// could hijack them by typing the number into another chat and getting an answer.
const KEEPS_FOR: Duration = Duration::from_secs(2 * 86_400);

/// Returns false if the SMS is empty or not from a customer.
pub(crate) async fn keep(conn: &mut Conn, sms: &InboundSms<'_>) -> QueryResult<bool> {
    let takes_files = !sms.media.is_empty() && !site::section(conn).await?.0.widget.refuses_files;
    let announced = if takes_files { files::mms::announce(sms) } else { Attachments::default() };
    let has_others = announced.len() < sms.media.len();
    let Some(body) = message_of_text(sms.from, sms.body, &announced, has_others) else { return Ok(false) };
    let listed = recipients::table.filter(recipients::phone.eq(sms.from));
    if diesel::select(diesel::dsl::exists(listed)).get_result(conn).await? {
        return Ok(false);
    }
    files::mms::hold(conn, sms, &announced).await?;
    let text = (
        customer_texts::files.eq(announced.to_json()),
        customer_texts::id.eq(ClientMessageId::mint(&ManualClock::new(sms.received_at))),
        customer_texts::phone.eq(sms.from),
        customer_texts::body.eq(body.into_string()),
        customer_texts::received_at.eq(sms.received_at),
    );
    Ok(diesel::insert_into(customer_texts::table).values(text).execute(conn).await? > 0)
}

pub(crate) async fn waiting(conn: &mut Conn, limit: i64) -> QueryResult<Vec<InboundText>> {
    let oldest_first = customer_texts::table.order((customer_texts::received_at, customer_texts::id));
    oldest_first.limit(limit).select(InboundText::as_select()).load(conn).await
}

pub(crate) async fn chat_of(conn: &mut Conn, text: &InboundText) -> QueryResult<Option<TextedChat>> {
    // A link is created when a text is sent. A merely planned text must not draw replies from another chat.
    let was_sent = customer_reach::conversation_id.eq_any(
        visitor_keys::table.filter(visitor_keys::phone.eq(&text.phone)).select(visitor_keys::conversation_id),
    );
    let is_later = customer_reach::texted_at.gt(text.received_at.plus(CLOCK_SKEW_MAX));
    // Typing a number into a chat that gets blocked must not silence the number's owner.
    let is_sender_blocked = blocking::is_blocked(conn, &text.phone).await?;
    let heard = conversations::table
        .filter(conversations::id.eq(customer_reach::conversation_id))
        .filter(conversations::is_blocked.eq_any([false, is_sender_blocked]));
    let open = conversations::table
        .filter(conversations::id.eq(customer_reach::conversation_id))
        .filter(conversations::status.ne(ConversationStatus::Closed.as_str()));
    let is_running = customer_reach::confirmed_at
        .is_not_null()
        .and(customer_reach::confirmed_at.gt(text.received_at.minus(KEEPS_FOR)))
        .and(diesel::dsl::exists(open));
    let latest: Option<ReachRow> = customer_reach::table
        .filter(customer_reach::phone.eq(&text.phone))
        .filter(customer_reach::texted_at.gt(text.received_at.minus(GOES_ON_FOR)))
        .filter(diesel::dsl::exists(heard))
        .order((
            is_running.desc(),
            customer_reach::confirmed_at.is_not_null().or(was_sent).desc(),
            is_later,
            customer_reach::texted_at.desc(),
        ))
        .select(ReachRow::as_select())
        .first(conn)
        .await
        .optional()?;
    let Some(ReachRow { conversation_id: id, texted_at: Some(texted_at), corrections, .. }) = latest else {
        return Ok(None);
    };
    Ok(conversation::token_hash(conn, id).await?.map(|token_hash| {
        let has_begun_it = token_hash == TokenHash::NONE && corrections == 0;
        let privacy = if has_begun_it { TextPrivacy::Shown } else { TextPrivacy::Withheld };
        TextedChat { id, token_hash, privacy, texted_at }
    }))
}

pub(crate) async fn settle(
    conn: &mut Conn,
    text: &InboundText,
    message: &Message,
    now: Timestamp,
) -> QueryResult<()> {
    let id = message.conversation_id;
    in_transaction!(conn, async |conn| {
        if let Some((_, row)) = reach::lock(conn, id).await? {
            files::mms::attach(conn, message, now).await?;
            if row.texted_at.is_none() {
                reach::bind(conn, id, &text.phone, text.received_at).await?;
            }
            reach::confirm(conn, id, &text.phone, now).await?;
            diesel::update(reach::row(id)).set(customer_reach::has_new_text.eq(true)).execute(conn).await?;
        }
        discard(conn, text).await
    })
    .await
}

pub(crate) async fn discard(conn: &mut Conn, text: &InboundText) -> QueryResult<()> {
    files::release(conn, files::mms::keys(&text.files)).await?;
    diesel::delete(customer_texts::table.find(text.id)).execute(conn).await.map(drop)
}
