//! Post-chat ratings and verified customer identities.

use std::collections::HashMap;

use deskbell_domain::connections::customer_token::KnownCustomer;
use deskbell_domain::connections::hook::HookEvent;
use deskbell_domain::conversations::rating::{CHANGES_MAX, Rating};
use deskbell_domain::{ConversationId, Timestamp};
use diesel::QueryResult;
use diesel::prelude::*;
use diesel_async::RunQueryDsl;

use super::conversations::change;
use super::{Conn, raise};
use crate::model::connection::{Extras, Rated};
use crate::schema::conversation_extras as table;

pub(crate) async fn of(
    conn: &mut Conn,
    ids: &[ConversationId],
) -> QueryResult<HashMap<ConversationId, Extras>> {
    let rows = table::table.filter(table::conversation_id.eq_any(ids));
    let rows: Vec<(ConversationId, Extras)> =
        rows.select((table::conversation_id, Extras::as_select())).load(conn).await?;
    Ok(rows.into_iter().collect())
}

pub(crate) async fn of_one(conn: &mut Conn, id: ConversationId) -> QueryResult<Extras> {
    Ok(of(conn, &[id]).await?.remove(&id).unwrap_or_default())
}

pub(crate) async fn ensure(conn: &mut Conn, id: ConversationId) -> QueryResult<usize> {
    diesel::insert_into(table::table)
        .values(table::conversation_id.eq(id))
        .on_conflict_do_nothing()
        .execute(conn)
        .await
}

pub(super) async fn ask(conn: &mut Conn, id: ConversationId, now: Timestamp) -> QueryResult<usize> {
    ensure(conn, id).await?;
    diesel::update(table::table.find(id)).set(table::asked_at.eq(now)).execute(conn).await
}

pub(super) async fn end_question(conn: &mut Conn, id: ConversationId) -> QueryResult<usize> {
    diesel::update(table::table.find(id)).set(table::is_question_over.eq(true)).execute(conn).await
}

pub(crate) async fn rate(
    conn: &mut Conn,
    id: ConversationId,
    rating: Rating,
    words: Option<&str>,
    now: Timestamp,
) -> QueryResult<Rated> {
    in_transaction!(conn, async |conn| {
        change::lock(conn, id).await?;
        let known = of_one(conn, id).await?;
        let words = words.or(known.rating_words.as_deref());
        if !known.is_asked() || !raise::is_answered(conn, id).await? {
            return Ok(Rated::NotAsked);
        } else if (known.rating, known.rating_words.as_deref()) == (Some(rating), words) {
            return Ok(Rated::Done);
        } else if known.rating_changes >= CHANGES_MAX {
            return Ok(Rated::TooOften);
        }
        let given = (
            table::rating.eq(rating.as_str()),
            table::rating_words.eq(words),
            table::rated_at.eq(now),
            table::rating_changes.eq(known.rating_changes + 1),
        );
        diesel::update(table::table.find(id)).set(given).execute(conn).await?;
        raise::event(conn, HookEvent::Rated, id, now).await.map(|()| Rated::Done)
    })
    .await
}

pub(crate) async fn know(conn: &mut Conn, id: ConversationId, customer: &KnownCustomer) -> QueryResult<bool> {
    in_transaction!(conn, async |conn| {
        if !change::lock(conn, id).await? {
            return Ok(false);
        }
        ensure(conn, id).await?;
        let is_free = table::customer_id.is_null().or(table::customer_id.eq(&customer.id));
        let known = (table::customer_id.eq(&customer.id), table::customer_name.eq(&customer.name));
        Ok(diesel::update(table::table.find(id).filter(is_free)).set(known).execute(conn).await? > 0)
    })
    .await
}
