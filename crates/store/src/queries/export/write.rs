//! Imports exported data. Imported chats have no timers or events, so they notify no one, and no visitor
//! token opens them.

use deskbell_domain::team::time_off::TimeOff;
use deskbell_domain::{ClientMessageId, EventId, ManualClock, RecipientId, Timestamp};
use diesel::QueryResult;
use diesel::prelude::*;
use serde_json::Value;

use super::Conn;
use super::chat_actions::chat_calls;
use super::conversations::notes;
use super::team::{recipients, time_off};
use crate::model::conversation::{Conversation, Message};
use crate::model::export::FullConversation;
use crate::run_query::RunQueryDsl;
use crate::schema::{
    chat_numbers, conversation_extras as extras, conversations, customer_contacts, follow_ups, messages,
    settings,
};
use crate::sql::SqlJson;

pub(crate) async fn import_chats(
    conn: &mut Conn,
    chats: &[FullConversation],
    now: Timestamp,
) -> QueryResult<usize> {
    in_transaction!(conn, async |conn| {
        let mut new = 0;
        for chat in chats {
            if insert_conversation(conn, &chat.conversation).await? == 0 {
                continue;
            }
            new += 1;

            insert_extras(conn, chat).await?;
            insert_contact(conn, chat).await?;
            insert_follow_ups(conn, chat, now).await?;

            for message in &chat.messages {
                insert_message(conn, message).await?;
            }
            for call in &chat.calls {
                chat_calls::insert(conn, chat.conversation.id, call).await?;
            }
            for note in &chat.notes {
                notes::insert(conn, note).await?;
            }
        }
        Ok(new)
    })
    .await
}

pub(crate) async fn import_messages(conn: &mut Conn, messages: &[Message]) -> QueryResult<()> {
    let Some(first) = messages.first() else { return Ok(()) };
    in_transaction!(conn, async |conn| {
        let chat = conversations::table.find(first.conversation_id).select(conversations::last_seq);
        let last_seq: i64 = locked!(chat).get_result(conn).await.optional()?.unwrap_or(0);
        for message in messages.iter().take_while(|message| message.seq <= last_seq) {
            insert_message(conn, message).await?;
        }
        Ok(())
    })
    .await
}

async fn insert_conversation(conn: &mut Conn, chat: &Conversation) -> QueryResult<usize> {
    let row = (
        conversations::id.eq(chat.id),
        conversations::start_client_message_id.eq(ClientMessageId::from_uuid(uuid::Uuid::new_v4())),
        conversations::token_hash.eq(rand::random::<[u8; 32]>().to_vec()),
        conversations::status.eq(chat.status),
        conversations::name.eq(&chat.name),
        conversations::email.eq(&chat.email),
        conversations::phone.eq(&chat.phone),
        conversations::page_url.eq(&chat.page_url),
        conversations::locale.eq(&chat.locale),
        conversations::created_at.eq(chat.created_at),
        conversations::last_seq.eq(chat.last_seq),
        conversations::last_message_at.eq(chat.last_message_at),
        conversations::waiting_since.eq(chat.waiting_since),
        conversations::urgent_since.eq(chat.urgent_since),
        conversations::assignee_id.eq(chat.assignee_id),
        conversations::first_reply_at.eq(chat.first_reply_at),
        conversations::closed_at.eq(chat.closed_at),
        conversations::reminders_sent.eq(0),
        conversations::seen_by_visitor.eq(chat.seen_by_visitor),
        conversations::seen_by_agent.eq(chat.seen_by_agent),
        conversations::is_blocked.eq(chat.is_blocked),
        conversations::group_id.eq(chat.group_id),
    );
    diesel::insert_into(conversations::table).values(row).on_conflict_do_nothing().execute(conn).await
}

async fn insert_extras(conn: &mut Conn, chat: &FullConversation) -> QueryResult<usize> {
    let row = (
        extras::conversation_id.eq(chat.conversation.id),
        extras::rating.eq(chat.extras.rating),
        extras::rating_words.eq(&chat.extras.rating_words),
        extras::rated_at.eq(chat.extras.rated_at),
        extras::customer_id.eq(&chat.extras.customer_id),
        extras::was_urgent.eq(chat.extras.was_urgent),
        extras::source.eq(chat.extras.source),
        extras::imported_at.eq(chat.extras.imported_at),
        extras::job_details.eq(&chat.job.details),
        extras::job_recipient_id.eq(chat.job.recipient_id),
        extras::outcome.eq(chat.job.outcome),
    );
    diesel::insert_into(extras::table).values(row).execute(conn).await
}

async fn insert_contact(conn: &mut Conn, chat: &FullConversation) -> QueryResult<()> {
    let Conversation { id, last_seq, .. } = chat.conversation;
    if let Some(contact) = &chat.contact {
        // Mark imported replies as sent so they aren't sent again.
        let row =
            (customer_contacts::conversation_id.eq(id), customer_contacts::planned_seq.eq(last_seq), contact);
        diesel::insert_into(customer_contacts::table).values(row).execute(conn).await?;
    }
    for number in &chat.chat_numbers {
        let row = (chat_numbers::conversation_id.eq(id), number);
        diesel::insert_into(chat_numbers::table).values(row).on_conflict_do_nothing().execute(conn).await?;
    }
    Ok(())
}

/// Overdue follow-ups are listed, but count as notified.
async fn insert_follow_ups(conn: &mut Conn, chat: &FullConversation, now: Timestamp) -> QueryResult<()> {
    for follow_up in &chat.follow_ups {
        let notice = (follow_up.due_at <= now).then(|| EventId::mint(&ManualClock::new(now)));
        let row = (follow_up, follow_ups::notice_id.eq(notice));
        diesel::insert_into(follow_ups::table).values(row).on_conflict_do_nothing().execute(conn).await?;
    }
    Ok(())
}

async fn insert_message(conn: &mut Conn, message: &Message) -> QueryResult<usize> {
    let row = (
        messages::conversation_id.eq(message.conversation_id),
        messages::seq.eq(message.seq),
        messages::id.eq(message.id),
        messages::author.eq(message.author),
        messages::author_id.eq(message.author_id),
        messages::recipient_id.eq(message.recipient_id),
        messages::client_message_id.eq(message.client_message_id),
        messages::body.eq(&message.body),
        messages::channel.eq(message.channel),
        messages::privacy.eq(message.privacy),
        messages::auto.eq(message.auto),
        messages::is_automated.eq(message.is_automated),
        messages::created_at.eq(message.created_at),
    );
    diesel::insert_into(messages::table).values(row).on_conflict_do_nothing().execute(conn).await
}

pub(crate) async fn import_section(
    conn: &mut Conn,
    name: &str,
    value: &Value,
    now: Timestamp,
) -> QueryResult<usize> {
    let set = (settings::value.eq(SqlJson(value.clone())), settings::updated_at.eq(now));
    diesel::insert_into(settings::table)
        .values((settings::section.eq(name), settings::version.eq(1), set.clone()))
        .on_conflict(settings::section)
        .do_update()
        .set((settings::version.eq(settings::version + 1), set))
        .execute(conn)
        .await
}

pub(crate) async fn import_time_off(
    conn: &mut Conn,
    recipient: RecipientId,
    time_off: &TimeOff,
    now: Timestamp,
) -> QueryResult<()> {
    let people = recipients::recipients(conn).await?;
    let exists = |id: &RecipientId| people.iter().any(|person| person.id == *id);
    let is_new = people.iter().flat_map(|person| &person.time_off).all(|existing| existing.id != time_off.id);

    if is_new && exists(&recipient) {
        let time_off = TimeOff { substitute: time_off.substitute.filter(exists), ..*time_off };
        time_off::insert(conn, recipient, &time_off, now).await?;
    }
    Ok(())
}
