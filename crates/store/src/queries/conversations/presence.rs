//! Tracks whether customers have their chat open.

use std::collections::{HashMap, HashSet};

use deskbell_domain::{ConversationId, Timestamp};
use diesel::QueryResult;
use diesel::prelude::*;

use super::Conn;
use crate::model::bulk_rows::PresenceInsert;
use crate::run_query::RunQueryDsl;
use crate::schema::visitor_presence as table;

pub(crate) async fn set_online_chunk(
    conn: &mut Conn,
    ids: Vec<ConversationId>,
    until: Timestamp,
) -> QueryResult<()> {
    in_transaction!(conn, async |conn| {
        let existing: Vec<ConversationId> =
            diesel::update(table::table.filter(table::conversation_id.eq_any(ids.clone())))
                .set(table::online_until.eq(until))
                .returning(table::conversation_id)
                .get_results(conn)
                .await?;
        let existing: HashSet<ConversationId> = existing.into_iter().collect();

        let new: Vec<_> = ids
            .into_iter()
            .filter(|id| !existing.contains(id))
            .map(|conversation_id| PresenceInsert { conversation_id, online_until: until })
            .collect();
        if !new.is_empty() {
            insert_rows!(conn, table::table, new, table::conversation_id as ConversationId)?;
        }
        Ok(())
    })
    .await
}

pub(crate) async fn record_left_chunk(
    conn: &mut Conn,
    ids: Vec<ConversationId>,
    left_at: Timestamp,
    recorded_until: Timestamp,
) -> QueryResult<usize> {
    diesel::update(table::table.filter(table::conversation_id.eq_any(ids)))
        .filter(table::online_until.le(recorded_until))
        .set(table::online_until.eq(left_at))
        .execute(conn)
        .await
}

pub(crate) async fn visitors_online_until(
    conn: &mut Conn,
    ids: &[ConversationId],
) -> QueryResult<HashMap<ConversationId, Timestamp>> {
    let rows: Vec<(ConversationId, Timestamp)> = table::table
        .filter(table::conversation_id.eq_any(ids))
        .select((table::conversation_id, table::online_until))
        .load(conn)
        .await?;
    Ok(rows.into_iter().collect())
}

pub(crate) async fn purge_presence(conn: &mut Conn, before: Timestamp) -> QueryResult<usize> {
    purge_batch!(conn, table::conversation_id as ConversationId, table::online_until.lt(before))
}
