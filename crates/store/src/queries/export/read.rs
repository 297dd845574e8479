use std::collections::HashMap;

use deskbell_domain::ConversationId;
use deskbell_domain::delivery::{AttemptOutcome, NON_SMS_PROVIDERS};
use deskbell_domain::reports::FunnelStep;
use diesel::QueryResult;
use diesel::dsl::{sql, sum};
use diesel::prelude::*;
use serde_json::Value;

use super::chat_actions::chat_calls;
use super::conversations::chat_extras;
use super::{Conn, reports};
use crate::model::conversation::{Conversation, FollowUp, Message};
use crate::model::export::{ChatNumber, ChatSelection, ContactRecord, FullConversation};
use crate::model::note::Note;
use crate::run_query::RunQueryDsl;
use crate::schema::{
    attempts, chat_numbers, conversations, customer_contacts, deliveries, follow_ups, messages, notes,
    settings,
};
use crate::sql::{Integer, SqlJson};

const CHATS_MAX: i64 = 500;
/// A page ends with the chat that reaches this message count.
const MESSAGES_MAX: i64 = 2_000;

pub(crate) async fn export_chats(
    conn: &mut Conn,
    which: ChatSelection<'_>,
    messages_max: i64,
) -> QueryResult<Vec<FullConversation>> {
    let mut found = page(conn, which).await?;
    let mut message_count = 0;
    found.retain(|(chat, ..)| {
        let has_room = message_count < MESSAGES_MAX;
        message_count += chat.last_seq.min(messages_max);
        has_room
    });

    let ids: Vec<ConversationId> = found.iter().map(|(chat, ..)| chat.id).collect();
    let mut extras = chat_extras::extras_by_conversation(conn, &ids).await?;
    let mut jobs = chat_extras::jobs(conn, &ids).await?;
    let chat_messages: Vec<Message> = messages::table
        .filter(messages::conversation_id.eq_any(ids.clone()).and(messages::seq.le(messages_max)))
        .order((messages::conversation_id, messages::seq))
        .select(Message::as_select())
        .load(conn)
        .await?;
    let mut chat_messages = group_by_chat(chat_messages, |message| Some(message.conversation_id));

    let chat_notes = notes::table.filter(notes::conversation_id.eq_any(ids.clone())).order(notes::id);
    let chat_notes: Vec<Note> = chat_notes.select(Note::as_select()).load(conn).await?;
    let mut chat_notes = group_by_chat(chat_notes, |note| Some(note.conversation_id));

    let reminders =
        follow_ups::table.filter(follow_ups::conversation_id.eq_any(ids.clone())).order(follow_ups::user_id);
    let reminders: Vec<FollowUp> = reminders.select(FollowUp::as_select()).load(conn).await?;
    let mut reminders = group_by_chat(reminders, |follow_up| Some(follow_up.conversation_id));

    let mut calls = chat_calls::chat_calls(conn, &ids).await?;
    let mut contacts = contacts(conn, ids.clone()).await?;
    let mut numbers = group_by_chat(chat_numbers(conn, ids).await?, |(chat, _)| *chat);

    let exported = found.into_iter().map(|(conversation, step, segments)| FullConversation {
        extras: extras.remove(&conversation.id).unwrap_or_default(),
        job: jobs.remove(&conversation.id).unwrap_or_default(),
        messages: chat_messages.remove(&conversation.id).unwrap_or_default(),
        notes: chat_notes.remove(&conversation.id).unwrap_or_default(),
        calls: calls.remove(&conversation.id).unwrap_or_default(),
        follow_ups: reminders.remove(&conversation.id).unwrap_or_default(),
        contact: contacts.remove(&conversation.id),
        chat_numbers: numbers
            .remove(&conversation.id)
            .into_iter()
            .flatten()
            .map(|(_, number)| number)
            .collect(),
        step: FunnelStep::ALL[step.unsigned_abs() as usize],
        segments: segments.unwrap_or(0),
        conversation,
    });
    Ok(exported.collect())
}

/// Each chat with its funnel step and its SMS segments.
async fn page(
    conn: &mut Conn,
    which: ChatSelection<'_>,
) -> QueryResult<Vec<(Conversation, i32, Option<i64>)>> {
    let step = sql::<Integer>(&reports::FirstResponse::written().funnel_step());

    // A subquery, because both databases would read every text to join them with a page of chats.
    let free = AttemptOutcome::ALL.into_iter().filter(|outcome| outcome.is_free());
    let segments = attempts::table
        .inner_join(deliveries::table)
        .filter(deliveries::conversation_id.eq(conversations::id.nullable()))
        .filter(deliveries::provider.ne_all(NON_SMS_PROVIDERS))
        .filter(attempts::outcome.is_null().or(attempts::outcome.ne_all(free)))
        .select(sum(attempts::segments))
        .single_value();

    let mut query = conversations::table.select((Conversation::as_select(), step, segments)).into_boxed();
    match which {
        ChatSelection::One(id) => query = query.filter(conversations::id.eq(id)),
        ChatSelection::After(after, counted) => {
            if let Some(after) = after {
                query = query.filter(conversations::id.gt(after));
            }
            if let Some(counted) = counted {
                query = query.filter(reports::condition(counted));
            }
        }
    }
    query.order(conversations::id).limit(CHATS_MAX).load(conn).await
}

async fn contacts(
    conn: &mut Conn,
    ids: Vec<ConversationId>,
) -> QueryResult<HashMap<ConversationId, ContactRecord>> {
    let rows: Vec<(ConversationId, ContactRecord)> = customer_contacts::table
        .filter(customer_contacts::conversation_id.eq_any(ids))
        .select((customer_contacts::conversation_id, ContactRecord::as_select()))
        .load(conn)
        .await?;
    Ok(rows.into_iter().filter(|(_, contact)| *contact != ContactRecord::default()).collect())
}

async fn chat_numbers(
    conn: &mut Conn,
    ids: Vec<ConversationId>,
) -> QueryResult<Vec<(Option<ConversationId>, ChatNumber)>> {
    chat_numbers::table
        .filter(chat_numbers::conversation_id.eq_any(ids))
        .order(chat_numbers::recipient_id)
        .select((chat_numbers::conversation_id, ChatNumber::as_select()))
        .load(conn)
        .await
}

fn group_by_chat<T>(
    rows: Vec<T>,
    chat: impl Fn(&T) -> Option<ConversationId>,
) -> HashMap<ConversationId, Vec<T>> {
    let mut grouped: HashMap<_, Vec<T>> = HashMap::new();
    for row in rows {
        if let Some(id) = chat(&row) {
            grouped.entry(id).or_default().push(row);
        }
    }
    grouped
}

pub(crate) async fn export_sections(conn: &mut Conn, names: &[&str]) -> QueryResult<Vec<(String, Value)>> {
    let stored = settings::table.filter(settings::section.eq_any(names)).order(settings::section);
    let stored: Vec<(String, SqlJson)> =
        stored.select((settings::section, settings::value)).load(conn).await?;
    Ok(stored.into_iter().map(|(name, value)| (name, value.0)).collect())
}
