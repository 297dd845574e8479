//! Finds the staff texts that are too old to forward, so that one receipt can report them all.

use deskbell_domain::Timestamp;
use deskbell_domain::conversations::recovery::Staleness;
use deskbell_domain::phone_auto_replies::should_ignore;
use deskbell_domain::staff_texts::StaffTextState;
use diesel::QueryResult;
use diesel::prelude::*;

use super::Conn;
use super::business::settings;
use super::notices::last_restore;
use crate::model::staff_text::StaffTextRow;
use crate::run_query::RunQueryDsl;
use crate::schema::staff_texts;

const ROWS_MAX: i64 = 1_000;

pub(super) struct StaleReplies {
    pub(super) cause: Staleness,
    pub(super) rows: Vec<StaffTextRow>,
    /// The texts that a person wrote, oldest first.
    pub(super) quotes: Vec<String>,
}

/// `None` unless `sms` itself is stale.
pub(super) async fn from_sender_of(
    conn: &mut Conn,
    sms: &StaffTextRow,
    now: Timestamp,
) -> QueryResult<Option<StaleReplies>> {
    let restored_at = last_restore::restored_at(conn, now).await?;
    let staleness = |sms: &StaffTextRow| Staleness::of(sms.received_at, restored_at, now);
    let cause = match staleness(sms) {
        None => return Ok(None),
        // A held text expires with its question.
        Some(Staleness::Outage) if sms.is_held() => return Ok(None),
        Some(cause) => cause,
    };

    let mut rows: Vec<StaffTextRow> = staff_texts::table
        .filter(
            staff_texts::recipient_id
                .eq(sms.recipient_id)
                .and(staff_texts::state.ne(StaffTextState::Settled)),
        )
        .order((staff_texts::received_at, staff_texts::sid))
        .limit(ROWS_MAX)
        .select(StaffTextRow::as_select())
        .load(conn)
        .await?;
    rows.retain(|row| staleness(row).is_some());

    let business_name = settings::settings(conn).await?.settings.business_name;
    let quotes = rows
        .iter()
        .filter(|row| row.conversation_id.is_none())
        .map(|row| if row.has_other_media { format!("{} (Attachment)", row.body) } else { row.label() })
        .filter(|text| !text.trim().is_empty() && !should_ignore(text, &business_name))
        .collect();
    Ok(Some(StaleReplies { cause, rows, quotes }))
}
