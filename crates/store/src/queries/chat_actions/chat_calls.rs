//! Records phone calls between teammates and customers. Speaking to a customer ends their wait, as a reply does.

use std::collections::HashMap;

use deskbell_domain::conversations::channel::{ChatSource, MessageChannel};
use deskbell_domain::conversations::lifecycle::Event;
use deskbell_domain::conversations::markers::ANSWERED_CALL;
use deskbell_domain::conversations::{Author, ConversationStatus, TextPrivacy};
use deskbell_domain::incoming_calls::CallOutcome;
use deskbell_domain::offline_replies::TextConsent;
use deskbell_domain::team::bearer_token::TokenHash;
use deskbell_domain::{ConversationId, ManualClock, MessageId, RecipientId};
use diesel::QueryResult;
use diesel::prelude::*;
use uuid::Uuid;

use super::Conn;
use super::conversations::{auto_replies, chat_extras, conversation, customer_matching, handling, lifecycle};
use super::offline_replies::{consent, reachability};
use crate::model::chat_call::ChatCall;
use crate::model::conversation::{Assignee, Conversation};
use crate::model::offline_reply::{InboundText, TextedChat};
use crate::run_query::RunQueryDsl;
use crate::schema::{chat_calls, conversations, customer_texts, messages};

const CALLS_MAX: i64 = 10_000;

pub(crate) async fn chat_calls(
    conn: &mut Conn,
    ids: &[ConversationId],
) -> QueryResult<HashMap<ConversationId, Vec<ChatCall>>> {
    let rows: Vec<(ConversationId, ChatCall)> = chat_calls::table
        .filter(chat_calls::conversation_id.eq_any(ids.to_vec()))
        .order((chat_calls::called_at, chat_calls::id))
        .limit(CALLS_MAX)
        .select((chat_calls::conversation_id, ChatCall::as_select()))
        .load(conn)
        .await?;
    let mut by_chat: HashMap<_, Vec<_>> = HashMap::new();
    for (id, call) in rows {
        by_chat.entry(id).or_default().push(call);
    }
    Ok(by_chat)
}

pub(crate) async fn log_outgoing_call(
    conn: &mut Conn,
    id: ConversationId,
    call: &ChatCall,
    by: Assignee,
    seen: i64,
) -> QueryResult<Option<Conversation>> {
    in_transaction!(conn, async |conn| {
        let Some((chat, _)) = reachability::lock(conn, id).await? else { return Ok(None) };

        let has_spoken = call.outcome == CallOutcome::Spoke;
        let is_first_response = has_spoken && has_no_response(conn, &chat).await?;
        insert(conn, id, &ChatCall { is_first_response, ..call.clone() }).await?;

        if has_spoken {
            let by = handling::claimant(conn, &chat, by, call.called_at).await?;
            let seen = auto_replies::skip_auto_replies(conn, id, seen).await?;
            lifecycle::apply(conn, &chat, Event::Spoke { by, seen }, call.called_at).await?;
        }

        conversation::conversation(conn, id).await
    })
    .await
}

pub(crate) async fn log_answered_call(
    conn: &mut Conn,
    text: &InboundText,
    found: Option<TextedChat>,
) -> QueryResult<Option<ConversationId>> {
    // The previous release didn't record who was rung.
    let by = Assignee::Recipient(text.teammate_id.unwrap_or(RecipientId::from_uuid(Uuid::nil())));
    let call = ChatCall::new(
        CallOutcome::Answered,
        by,
        text.teammate_name.as_deref().unwrap_or("A teammate"),
        text.received_at,
    );

    in_transaction!(conn, async |conn| {
        if diesel::delete(customer_texts::table.find(text.id)).execute(conn).await? == 0 {
            return Ok(None);
        }

        let Some(found) = found else {
            let (id, is_new) = call_only_chat(conn, text).await?;
            insert(conn, id, &ChatCall { started_chat: is_new, is_first_response: is_new, ..call }).await?;
            return Ok(Some(id));
        };
        let Some((chat, _)) = reachability::lock(conn, found.id).await? else { return Ok(None) };

        // Anyone can type a number on the website, so that chat's customer may not be the caller.
        let is_response = found.privacy == TextPrivacy::Shown && chat.status != ConversationStatus::Closed;
        let is_first_response = is_response && has_no_response(conn, &chat).await?;
        insert(conn, chat.id, &ChatCall { is_first_response, ..call }).await?;

        if is_response {
            lifecycle::apply(conn, &chat, Event::CallAnswered { by: by.into() }, text.received_at).await?;
        }

        Ok(Some(chat.id))
    })
    .await
}

async fn has_no_response(conn: &mut Conn, chat: &Conversation) -> QueryResult<bool> {
    let earlier =
        chat_calls::table.filter(chat_calls::conversation_id.eq(chat.id).and(chat_calls::is_first_response));
    Ok(chat.first_reply_at.is_none() && earlier.count().get_result::<i64>(conn).await? == 0)
}

/// Finds or creates the closed chat for a number's answered calls. Texts and missed calls don't join it, so they
/// start a chat with the usual notification. Also returns whether it's new.
async fn call_only_chat(conn: &mut Conn, call: &InboundText) -> QueryResult<(ConversationId, bool)> {
    let started_by_call =
        chat_calls::table.filter(chat_calls::started_chat).select(chat_calls::conversation_id);
    let earlier = conversations::table
        .filter(conversations::id.eq_any(started_by_call).and(conversations::phone.eq(&call.phone)));
    if let Some(id) = earlier.select(conversations::id).first(conn).await.optional()? {
        let latest =
            conversations::table.find(id).filter(conversations::last_message_at.lt(call.received_at));
        diesel::update(latest).set(conversations::last_message_at.eq(call.received_at)).execute(conn).await?;
        return Ok((id, false));
    }

    let at = call.received_at;
    let clock = ManualClock::new(call.received_at);
    let id = ConversationId::mint(&clock);
    let chat = (
        conversations::id.eq(id),
        conversations::start_client_message_id.eq(call.id),
        conversations::token_hash.eq(TokenHash::NONE.as_bytes().to_vec()),
        conversations::status.eq(ConversationStatus::Closed),
        conversations::name.eq(customer_matching::name_for_number(conn, &call.phone).await?),
        conversations::phone.eq(call.number()),
        conversations::created_at.eq(at),
        conversations::last_seq.eq(1),
        conversations::last_message_at.eq(at),
        conversations::closed_at.eq(Some(at)),
        conversations::reminders_sent.eq(0),
        conversations::seen_by_agent.eq(1),
    );
    diesel::insert_into(conversations::table).values(chat).execute(conn).await?;
    chat_extras::set_source(conn, id, ChatSource::Call).await?;

    let message = (
        messages::conversation_id.eq(id),
        messages::seq.eq(1),
        messages::id.eq(MessageId::mint(&clock)),
        messages::author.eq(Author::Visitor),
        messages::client_message_id.eq(call.id),
        messages::body.eq(ANSWERED_CALL),
        messages::created_at.eq(at),
        messages::channel.eq(MessageChannel::Call),
        messages::privacy.eq(TextPrivacy::Shown),
    );
    diesel::insert_into(messages::table).values(message).execute(conn).await?;

    consent::record_first(conn, id, call.number(), TextConsent::CallDeclined, at).await?;
    Ok((id, true))
}

pub(crate) async fn insert(conn: &mut Conn, chat: ConversationId, call: &ChatCall) -> QueryResult<()> {
    let row = (
        chat_calls::id.eq(MessageId::mint(&ManualClock::new(call.called_at))),
        chat_calls::conversation_id.eq(chat),
        chat_calls::called_at.eq(call.called_at),
        chat_calls::outcome.eq(call.outcome),
        chat_calls::teammate_id.eq(call.teammate_id),
        chat_calls::teammate_name.eq(&call.teammate_name),
        chat_calls::is_first_response.eq(call.is_first_response),
        chat_calls::started_chat.eq(call.started_chat),
    );
    diesel::insert_into(chat_calls::table).values(row).execute(conn).await.map(drop)
}
