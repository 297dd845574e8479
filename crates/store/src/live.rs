//! Presence, read marks and other live state of open chat windows.

use std::collections::HashMap;

use deskbell_domain::conversations::Author;
use deskbell_domain::people::token::TokenHash;
use deskbell_domain::{ConversationId, Timestamp};

use crate::backend::{Store, change, read};
use crate::error::StoreResult;
use crate::model::live::{FirstAnswer, LiveView};

/// Maximum conversations per query; longer lists are chunked.
const VIEWS_MAX: usize = 5_000;

impl Store {
    /// `None` unless the token opens the conversation.
    pub async fn live_view(&self, id: ConversationId, token: TokenHash) -> StoreResult<Option<LiveView>> {
        read!(self, |conn, queries| queries::conversations::open_windows::opened_by(conn, id, token))
    }

    /// Unknown ids are skipped.
    pub async fn live_views(&self, ids: &[ConversationId]) -> StoreResult<Vec<LiveView>> {
        let mut views = Vec::with_capacity(ids.len());
        for part in ids.chunks(VIEWS_MAX) {
            let keys = part.to_vec();
            views.extend(read!(self, |conn, queries| queries::conversations::open_windows::views(
                conn, keys
            ))?);
        }
        Ok(views)
    }

    pub async fn set_visitors_online_until(
        &self,
        ids: &[ConversationId],
        until: Timestamp,
    ) -> StoreResult<()> {
        for part in ids.chunks(VIEWS_MAX) {
            let keys = part.to_vec();
            change!(self, |conn, queries| queries::conversations::presence::set_online_until(
                conn, keys, until
            ))?;
        }
        Ok(())
    }

    /// Skips customers whom another process has since marked online past `noted_until`.
    pub async fn note_visitors_left(
        &self,
        ids: &[ConversationId],
        left_at: Timestamp,
        noted_until: Timestamp,
    ) -> StoreResult<()> {
        for part in ids.chunks(VIEWS_MAX) {
            let keys = part.to_vec();
            change!(self, |conn, queries| queries::conversations::presence::note_left(
                conn,
                keys,
                left_at,
                noted_until
            ))?;
        }
        Ok(())
    }

    /// Omits customers who never had the chat open or left long ago.
    pub async fn visitors_online_until(
        &self,
        ids: &[ConversationId],
    ) -> StoreResult<HashMap<ConversationId, Timestamp>> {
        let keys = ids.to_vec();
        read!(self, |conn, queries| queries::conversations::presence::online_until(conn, keys))
    }

    /// Returns false if the message was already seen or does not exist.
    pub async fn mark_seen(&self, id: ConversationId, by: Author, seq: i64) -> StoreResult<bool> {
        change!(self, |conn, queries| queries::conversations::open_windows::mark_seen(conn, id, by, seq))
    }

    /// Newest first.
    pub async fn first_answers(&self, since: Timestamp, limit: u16) -> StoreResult<Vec<FirstAnswer>> {
        read!(self, |conn, queries| queries::conversations::open_windows::first_answers(conn, since, limit))
    }

    /// Epoch of the sequence numbers. A different one means that a backup was restored.
    pub async fn epoch(&self) -> StoreResult<String> {
        read!(self, |conn, queries| queries::conversations::open_windows::epoch(conn))
    }
}
