use std::collections::HashMap;

use deskbell_domain::ConversationId;
use deskbell_domain::delivery::{AttemptOutcome, BESIDE_TEXTS};
use deskbell_domain::numbers::Step;
use diesel::QueryResult;
use diesel::dsl::sql;
use diesel::prelude::*;
use diesel_async::RunQueryDsl;
use serde_json::Value;

use super::connections::extras;
use super::{Conn, numbers};
use crate::model::conversation::{Conversation, FollowUp, Message};
use crate::model::export::{ChatNumber, ContactRecord, WhichChats, WholeChat};
use crate::model::note::Note;
use crate::schema::{
    attempts, chat_numbers, conversations, customer_reach, deliveries, follow_ups, messages, notes, settings,
};
use crate::sql::{Integer, SqlJson};

const CHATS_MAX: i64 = 500;
/// A page ends with the chat that reaches this message count.
const MESSAGES_MAX: i64 = 2_000;

pub(crate) async fn chats(
    conn: &mut Conn,
    which: WhichChats<'_>,
    messages_max: i64,
) -> QueryResult<Vec<WholeChat>> {
    let mut found = page(conn, which).await?;
    let mut held = 0;
    found.retain(|(chat, _)| {
        let has_room = held < MESSAGES_MAX;
        held += chat.last_seq.min(messages_max);
        has_room
    });
    let ids: Vec<ConversationId> = found.iter().map(|(chat, _)| chat.id).collect();
    let mut extras = extras::of(conn, &ids).await?;
    let said: Vec<Message> = messages::table
        .filter(messages::conversation_id.eq_any(ids.clone()).and(messages::seq.le(messages_max)))
        .order((messages::conversation_id, messages::seq))
        .select(Message::as_select())
        .load(conn)
        .await?;
    let noted = notes::table.filter(notes::conversation_id.eq_any(ids.clone())).order(notes::id);
    let noted: Vec<Note> = noted.select(Note::as_select()).load(conn).await?;
    let mut said = by_chat(said, |message| Some(message.conversation_id));
    let mut noted = by_chat(noted, |note| Some(note.conversation_id));
    let reminders =
        follow_ups::table.filter(follow_ups::conversation_id.eq_any(ids.clone())).order(follow_ups::user_id);
    let reminders: Vec<FollowUp> = reminders.select(FollowUp::as_select()).load(conn).await?;
    let mut reminders = by_chat(reminders, |follow_up| Some(follow_up.conversation_id));
    let mut contacts = contacts(conn, ids.clone()).await?;
    let mut numbers = by_chat(chat_numbers(conn, ids.clone()).await?, |(chat, _)| *chat);
    let texts = by_chat(texts(conn, ids).await?, |(chat, _)| *chat);
    let whole = found.into_iter().map(|(conversation, step)| WholeChat {
        extras: extras.remove(&conversation.id).unwrap_or_default(),
        messages: said.remove(&conversation.id).unwrap_or_default(),
        notes: noted.remove(&conversation.id).unwrap_or_default(),
        follow_ups: reminders.remove(&conversation.id).unwrap_or_default(),
        contact: contacts.remove(&conversation.id),
        chat_numbers: numbers
            .remove(&conversation.id)
            .into_iter()
            .flatten()
            .map(|(_, number)| number)
            .collect(),
        step: Step::ALL[step.unsigned_abs() as usize],
        segments: texts
            .get(&conversation.id)
            .into_iter()
            .flatten()
            .map(|(_, segments)| i64::from(*segments))
            .sum(),
        conversation,
    });
    Ok(whole.collect())
}

async fn page(conn: &mut Conn, which: WhichChats<'_>) -> QueryResult<Vec<(Conversation, i32)>> {
    let mut query =
        conversations::table.select((Conversation::as_select(), sql::<Integer>(numbers::STEP))).into_boxed();
    match which {
        WhichChats::One(id) => query = query.filter(conversations::id.eq(id)),
        WhichChats::After(after, counted) => {
            if let Some(after) = after {
                query = query.filter(conversations::id.gt(after));
            }
            if let Some(counted) = counted {
                query = query.filter(numbers::condition(counted));
            }
        }
    }
    query.order(conversations::id).limit(CHATS_MAX).load(conn).await
}

async fn contacts(
    conn: &mut Conn,
    ids: Vec<ConversationId>,
) -> QueryResult<HashMap<ConversationId, ContactRecord>> {
    let rows: Vec<(ConversationId, ContactRecord)> = customer_reach::table
        .filter(customer_reach::conversation_id.eq_any(ids))
        .select((customer_reach::conversation_id, ContactRecord::as_select()))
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

async fn texts(conn: &mut Conn, ids: Vec<ConversationId>) -> QueryResult<Vec<(Option<ConversationId>, i32)>> {
    let free =
        AttemptOutcome::ALL.into_iter().filter(|outcome| outcome.is_free()).map(AttemptOutcome::as_str);
    attempts::table
        .inner_join(deliveries::table)
        .filter(deliveries::conversation_id.eq_any(ids).and(deliveries::provider.ne_all(BESIDE_TEXTS)))
        .filter(attempts::outcome.is_null().or(attempts::outcome.ne_all(free)))
        .select((deliveries::conversation_id, attempts::segments))
        .load(conn)
        .await
}

fn by_chat<T>(rows: Vec<T>, chat: impl Fn(&T) -> Option<ConversationId>) -> HashMap<ConversationId, Vec<T>> {
    let mut sorted: HashMap<_, Vec<T>> = HashMap::new();
    for row in rows {
        if let Some(id) = chat(&row) {
            sorted.entry(id).or_default().push(row);
        }
    }
    sorted
}

pub(crate) async fn sections(conn: &mut Conn, names: &[&str]) -> QueryResult<Vec<(String, Value)>> {
    let stored = settings::table.filter(settings::section.eq_any(names)).order(settings::section);
    let stored: Vec<(String, SqlJson)> =
        stored.select((settings::section, settings::value)).load(conn).await?;
    Ok(stored.into_iter().map(|(name, value)| (name, value.0)).collect())
}
