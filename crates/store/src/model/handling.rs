//! How a chat's [`Handling`] is stored.

use deskbell_domain::conversations::owner::Handling;
use deskbell_domain::conversations::passers::Passers;
use deskbell_domain::{TeammateId, Timestamp};
use diesel::prelude::*;
use serde_json::json;

use crate::schema::chat_handling;
use crate::sql::SqlJson;

#[derive(Queryable, Selectable, Insertable, AsChangeset)]
#[diesel(table_name = chat_handling, treat_none_as_null = true, treat_none_as_default_value = false)]
pub(crate) struct HandlingRow {
    handler_id: Option<TeammateId>,
    handled_at: Timestamp,
    claimed_seq: Option<i64>,
    claiming_reply_seq: Option<i64>,
    is_confirmed: bool,
    is_done: bool,
    restarted_at: Option<Timestamp>,
    repeated_at: Option<Timestamp>,
    marked_urgent_at: Option<Timestamp>,
    marked_not_urgent_at: Option<Timestamp>,
    passed_at: Option<Timestamp>,
    passers: Option<SqlJson>,
    held_at: Option<Timestamp>,
}

impl From<HandlingRow> for Handling {
    fn from(row: HandlingRow) -> Self {
        Self {
            handler_id: row.handler_id,
            handled_at: row.handled_at,
            claimed_seq: row.claimed_seq,
            claiming_reply_seq: row.claiming_reply_seq,
            is_confirmed: row.is_confirmed,
            is_done: row.is_done,
            restarted_at: row.restarted_at,
            repeated_at: row.repeated_at,
            marked_urgent_at: row.marked_urgent_at,
            marked_not_urgent_at: row.marked_not_urgent_at,
            passed_at: row.passed_at,
            held_at: row.held_at,
            passers: row
                .passers
                .map_or_default(|json| serde_json::from_value(json.0).unwrap_or(Passers::UNKNOWN)),
        }
    }
}

impl From<Handling> for HandlingRow {
    fn from(handling: Handling) -> Self {
        Self {
            handler_id: handling.handler_id,
            handled_at: handling.handled_at,
            claimed_seq: handling.claimed_seq,
            claiming_reply_seq: handling.claiming_reply_seq,
            is_confirmed: handling.is_confirmed,
            is_done: handling.is_done,
            restarted_at: handling.restarted_at,
            repeated_at: handling.repeated_at,
            marked_urgent_at: handling.marked_urgent_at,
            marked_not_urgent_at: handling.marked_not_urgent_at,
            passed_at: handling.passed_at,
            held_at: handling.held_at,
            passers: Some(SqlJson(json!(handling.passers))),
        }
    }
}
