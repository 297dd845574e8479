//! Chat fields that don't fit in `conversations`, such as its source, rating request, and verified customer.

use std::collections::HashMap;

use deskbell_domain::conversations::channel::ChatSource;
use deskbell_domain::integrations::identity_token::VerifiedCustomer;
use deskbell_domain::{ConversationId, RecipientId, Timestamp};
use diesel::QueryResult;
use diesel::prelude::*;

use super::{Conn, conversation};
use crate::model::integration::ConversationExtras;
use crate::model::job::Job;
use crate::run_query::RunQueryDsl;
use crate::schema::conversation_extras as table;

pub(crate) async fn extras_by_conversation(
    conn: &mut Conn,
    ids: &[ConversationId],
) -> QueryResult<HashMap<ConversationId, ConversationExtras>> {
    let rows = table::table.filter(table::conversation_id.eq_any(ids));
    let rows: Vec<(ConversationId, ConversationExtras)> =
        rows.select((table::conversation_id, ConversationExtras::as_select())).load(conn).await?;
    Ok(rows.into_iter().collect())
}

pub(crate) async fn find(conn: &mut Conn, id: ConversationId) -> QueryResult<ConversationExtras> {
    Ok(extras_by_conversation(conn, &[id]).await?.remove(&id).unwrap_or_default())
}

pub(crate) async fn jobs(
    conn: &mut Conn,
    ids: &[ConversationId],
) -> QueryResult<HashMap<ConversationId, Job>> {
    let rows = table::table.filter(table::conversation_id.eq_any(ids));
    let rows: Vec<(ConversationId, Job)> =
        rows.select((table::conversation_id, Job::as_select())).load(conn).await?;
    Ok(rows.into_iter().collect())
}

pub(crate) async fn job(conn: &mut Conn, id: ConversationId) -> QueryResult<Job> {
    let row = table::table.find(id).select(Job::as_select()).first(conn).await;
    Ok(row.optional()?.unwrap_or_default())
}

pub(crate) async fn set_job_recipient(
    conn: &mut Conn,
    id: ConversationId,
    to: Option<RecipientId>,
) -> QueryResult<usize> {
    diesel::update(table::table.find(id)).set(table::job_recipient_id.eq(to)).execute(conn).await
}

pub(crate) async fn ensure(conn: &mut Conn, id: ConversationId) -> QueryResult<usize> {
    diesel::insert_into(table::table)
        .values(table::conversation_id.eq(id))
        .on_conflict_do_nothing()
        .execute(conn)
        .await
}

pub(crate) async fn mark_was_urgent(conn: &mut Conn, id: ConversationId) -> QueryResult<usize> {
    ensure(conn, id).await?;
    diesel::update(table::table.find(id)).set(table::was_urgent.eq(true)).execute(conn).await
}

pub(crate) async fn chat_source(conn: &mut Conn, id: ConversationId) -> QueryResult<ChatSource> {
    let stored: Option<Option<ChatSource>> =
        table::table.find(id).select(table::source).first(conn).await.optional()?;
    Ok(stored.flatten().unwrap_or(ChatSource::Website))
}

pub(crate) async fn set_source(
    conn: &mut Conn,
    id: ConversationId,
    source: ChatSource,
) -> QueryResult<usize> {
    ensure(conn, id).await?;
    diesel::update(table::table.find(id)).set(table::source.eq(source)).execute(conn).await
}

pub(crate) async fn request_rating(
    conn: &mut Conn,
    id: ConversationId,
    now: Timestamp,
) -> QueryResult<usize> {
    ensure(conn, id).await?;
    diesel::update(table::table.find(id)).set(table::asked_at.eq(now)).execute(conn).await
}

pub(crate) async fn end_rating_request(conn: &mut Conn, id: ConversationId) -> QueryResult<usize> {
    diesel::update(table::table.find(id)).set(table::is_question_over.eq(true)).execute(conn).await
}

pub(crate) async fn set_verified_customer(
    conn: &mut Conn,
    id: ConversationId,
    customer: &VerifiedCustomer,
) -> QueryResult<bool> {
    in_transaction!(conn, async |conn| write_verified_customer(conn, id, customer).await).await
}

pub(crate) async fn write_verified_customer(
    conn: &mut Conn,
    id: ConversationId,
    customer: &VerifiedCustomer,
) -> QueryResult<bool> {
    if conversation::lock(conn, id).await?.is_none() {
        return Ok(false);
    }
    ensure(conn, id).await?;
    let is_unset_or_same = table::customer_id.is_null().or(table::customer_id.eq(&customer.id));
    let identity = (table::customer_id.eq(&customer.id), table::customer_name.eq(&customer.name));
    Ok(diesel::update(table::table.find(id).filter(is_unset_or_same)).set(identity).execute(conn).await? > 0)
}
