//! Releases an emergency whose claimant opted out of texts, since the check on their claim can't reach them.

use deskbell_domain::conversations::lifecycle::Event;
use deskbell_domain::conversations::owner::OWNERSHIP;
use deskbell_domain::team::recipient::DisabledReason;
use deskbell_domain::{ConversationId, RecipientId, TeammateId, Timestamp};
use diesel::QueryResult;
use diesel::prelude::*;

use super::conversations::{conversation, lifecycle, list};
use super::{Conn, audit};
use crate::model::settings_and_audit::AuditEntry;
use crate::run_query::RunQueryDsl;
use crate::schema::{chat_handling, recipients};

/// Per phone.
const CLAIMS_MAX: i64 = 1_000;

/// A claim made after opting out stands, because that person uses the app or the admin panel.
pub(crate) async fn abandoned_claims(conn: &mut Conn, now: Timestamp) -> QueryResult<Vec<ConversationId>> {
    let since = now.minus(OWNERSHIP);
    let opted_out: Vec<(RecipientId, Timestamp)> = recipients::table
        .filter(recipients::disabled_reason.eq(DisabledReason::OptedOut).and(recipients::opted_at.gt(since)))
        .select((recipients::id, recipients::opted_at.assume_not_null()))
        .load(conn)
        .await?;

    let mut abandoned = Vec::new();
    for (phone, opted_at) in opted_out {
        let claimed: Vec<ConversationId> = chat_handling::table
            .filter(chat_handling::updated_at.gt(since))
            .filter(
                chat_handling::handler_id
                    .eq(TeammateId::from(phone))
                    .and(chat_handling::handled_at.le(opted_at)),
            )
            .filter(chat_handling::claimed_seq.is_not_null().and(chat_handling::is_confirmed.eq(false)))
            .limit(CLAIMS_MAX)
            .select(chat_handling::conversation_id)
            .load(conn)
            .await?;

        let mut chats = list::conversations_by_ids(conn, &claimed).await?;
        chats.retain(|chat| chat.is_urgent(now) && chat.needs_reply_since().is_some());
        abandoned.extend(chats.iter().map(|chat| chat.id));
    }

    Ok(abandoned)
}

pub(crate) async fn release_abandoned_claim(
    conn: &mut Conn,
    id: ConversationId,
    entry: &AuditEntry,
) -> QueryResult<()> {
    in_transaction!(conn, async |conn| {
        conversation::lock(conn, id).await?;
        if abandoned_claims(conn, entry.at).await?.contains(&id) {
            lifecycle::lock_and_apply(conn, id, Event::ClaimAbandoned, entry.at).await?;
            audit::write_audit(conn, entry).await?;
        }
        Ok(())
    })
    .await
}
