//! Conversation state that is streamed to open widgets.

use deskbell_domain::conversations::ConversationStatus;
use deskbell_domain::team::bearer_token::TokenHash;
use deskbell_domain::{ConversationId, RecipientId, Timestamp};
use diesel::QueryResult;
use diesel::dsl::{Nullable, not, sql};
use diesel::prelude::*;
use diesel::result::Error::DeserializationError;
use diesel::sql_types::Bool;

use super::Conn;
use super::offline_replies::{customer_links, reply_visibility};
use super::reports::IS_STAFF_STARTED;
use crate::model::widget_state::{FirstReply, LiveView};
use crate::run_query::RunQueryDsl;
use crate::schema::{chat_handling, conversation_extras, conversations, settings, users};
use crate::sql::SqlJson;

const EPOCH: &str = "epoch";

type Columns = (
    conversations::id,
    conversations::last_seq,
    conversations::status,
    conversations::urgent_since,
    Nullable<users::name>,
    conversations::assigned_recipient_id,
    conversations::seen_by_visitor,
    conversations::seen_by_agent,
    Nullable<conversation_extras::safety_seq>,
    Nullable<chat_handling::marked_not_urgent_at>,
);

type Row = (
    ConversationId,
    i64,
    ConversationStatus,
    Option<Timestamp>,
    Option<String>,
    Option<RecipientId>,
    i64,
    i64,
    Option<i64>,
    Option<Timestamp>,
);

fn columns() -> Columns {
    (
        conversations::id,
        conversations::last_seq,
        conversations::status,
        conversations::urgent_since,
        users::name.nullable(),
        conversations::assigned_recipient_id,
        conversations::seen_by_visitor,
        conversations::seen_by_agent,
        conversation_extras::safety_seq.nullable(),
        chat_handling::marked_not_urgent_at.nullable(),
    )
}

/// Whoever has replied since the chat was assigned, or else the assignee. A phone has no name to show without an account.
#[diesel::dsl::auto_type(no_type_alias)]
fn is_teammate_to_name() -> _ {
    let is_assigned =
        conversations::assignee_id.is_not_null().or(conversations::assigned_recipient_id.is_not_null());
    let is_replier = is_assigned.and(chat_handling::replier_id.eq(users::id.nullable()));
    let is_assignee =
        chat_handling::replier_id.is_null().and(conversations::assignee_id.eq(users::id.nullable()));
    is_replier.or(is_assignee)
}

fn view_from_row(row: Row) -> LiveView {
    let (
        id,
        last_seq,
        status,
        urgent_since,
        agent,
        claimant,
        seen_by_visitor,
        seen_by_agent,
        safety_seq,
        lowered_at,
    ) = row;
    let is_called_off = lowered_at.is_some() && urgent_since.is_none();

    LiveView {
        is_claimed: status == ConversationStatus::Open && (agent.is_some() || claimant.is_some()),
        id,
        last_seq,
        status,
        urgent_since,
        agent,
        seen_by_visitor,
        seen_by_agent,
        safety_seq: if is_called_off { None } else { safety_seq },
        is_opened_by_link: false,
        proven_after: None,
    }
}

pub(crate) async fn live_view(
    conn: &mut Conn,
    id: ConversationId,
    token: TokenHash,
    now: Timestamp,
) -> QueryResult<Option<LiveView>> {
    let found: Option<(Vec<u8>, Row)> = conversations::table
        .left_join(chat_handling::table.on(chat_handling::conversation_id.eq(conversations::id)))
        .left_join(users::table.on(is_teammate_to_name()))
        .left_join(conversation_extras::table.on(conversation_extras::conversation_id.eq(conversations::id)))
        .filter(conversations::id.eq(id))
        .select((conversations::token_hash, columns()))
        .first(conn)
        .await
        .optional()?;
    let Some((hash, row)) = found else { return Ok(None) };

    let is_original_token =
        <[u8; 32]>::try_from(hash.as_slice()).is_ok_and(|hash| TokenHash::from_bytes(hash).matches(&token));
    let proven_after =
        if is_original_token { None } else { reply_visibility::verified_after(conn, id, token).await? };

    let has_access = is_original_token || customer_links::grants_access(conn, id, token, now).await?;
    if !has_access {
        return Ok(None);
    }

    Ok(Some(LiveView { is_opened_by_link: !is_original_token, proven_after, ..view_from_row(row) }))
}

pub(crate) async fn live_views_chunk(
    conn: &mut Conn,
    ids: Vec<ConversationId>,
) -> QueryResult<Vec<LiveView>> {
    let rows: Vec<Row> = conversations::table
        .left_join(chat_handling::table.on(chat_handling::conversation_id.eq(conversations::id)))
        .left_join(users::table.on(is_teammate_to_name()))
        .left_join(conversation_extras::table.on(conversation_extras::conversation_id.eq(conversations::id)))
        .filter(conversations::id.eq_any(ids))
        .select(columns())
        .load(conn)
        .await?;
    Ok(rows.into_iter().map(view_from_row).collect())
}

pub(crate) async fn first_replies(
    conn: &mut Conn,
    since: Timestamp,
    limit: u16,
) -> QueryResult<Vec<FirstReply>> {
    let rows: Vec<(Timestamp, Option<Timestamp>)> = conversations::table
        .filter(conversations::first_reply_at.ge(since))
        .filter(not(sql::<Bool>(IS_STAFF_STARTED)))
        .order(conversations::first_reply_at.desc())
        .limit(i64::from(limit))
        .select((conversations::created_at, conversations::first_reply_at))
        .load(conn)
        .await?;

    let to_first_reply = |(asked_at, replied_at): (Timestamp, Option<Timestamp>)| {
        replied_at.map(|replied_at| FirstReply { asked_at, replied_at })
    };
    Ok(rows.into_iter().filter_map(to_first_reply).collect())
}

pub(crate) async fn epoch(conn: &mut Conn) -> QueryResult<String> {
    #[derive(serde::Deserialize)]
    struct Stored {
        epoch: String,
    }
    let document: SqlJson =
        settings::table.filter(settings::section.eq(EPOCH)).select(settings::value).first(conn).await?;
    let stored: Stored =
        serde_json::from_value(document.0).map_err(|error| DeserializationError(error.into()))?;
    Ok(stored.epoch)
}
