//! Corrects a false emergency.

use deskbell_domain::conversations::MessageUrgency;
use deskbell_domain::conversations::lifecycle::Event;
use diesel::QueryResult;
use diesel::prelude::*;

use super::{Conn, unanswered};
use crate::model::conversation::Conversation;
use crate::run_query::RunQueryDsl;
use crate::schema::messages;

/// The event for someone who has seen the messages up to `seen`.
pub(crate) async fn event(conn: &mut Conn, chat: &Conversation, seen: i64) -> QueryResult<Event> {
    let latest: Option<i64> = messages::table
        .filter(messages::conversation_id.eq(chat.id).and(messages::urgency.eq_any(MessageUrgency::URGENT)))
        .select(diesel::dsl::max(messages::seq))
        .first(conn)
        .await?;
    Ok(Event::NotUrgent {
        seen,
        last_urgent_seq: latest.max(unanswered::urgent_seq(conn, chat).await?).unwrap_or(0),
        announced_seq: unanswered::announced_seq(conn, chat).await?,
    })
}
