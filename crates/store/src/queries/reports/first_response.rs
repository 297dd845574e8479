//! SQL expressions for a chat's first response, which may be a phone call.

use super::wait_sql;

const WRITTEN_AT: &str = "conversations.first_reply_at";
const WRITTEN_BY: &str = "(SELECT coalesce(author_id, recipient_id) FROM messages \
    WHERE conversation_id = conversations.id AND seq > 1 AND author = 'agent' AND auto IS NULL AND NOT is_automated \
    AND (removed_at IS NULL OR created_at >= conversations.first_reply_at) \
    ORDER BY seq LIMIT 1)";
pub(super) const IS_FIRST_CALL: &str =
    "chat_calls.conversation_id = conversations.id AND chat_calls.is_first_response";
/// The wait ended without a reply or a call. Closing a chat doesn't end its wait.
pub(super) const NEEDED_NO_REPLY: &str = "(conversations.first_reply_at IS NULL AND conversations.waiting_since IS NULL \
    AND NOT EXISTS (SELECT 1 FROM chat_calls AS calls WHERE calls.conversation_id = conversations.id AND calls.is_first_response))";

pub(crate) struct FirstResponse {
    /// Null if there's no response.
    pub(super) at: String,
    /// The user or recipient who responded.
    pub(super) by: String,
}

impl FirstResponse {
    pub(crate) fn written() -> Self {
        Self { at: WRITTEN_AT.to_owned(), by: WRITTEN_BY.to_owned() }
    }

    /// `call_column` gives the SQL for a column of the chat's first call.
    pub(super) fn new(counts_calls: bool, call_column: fn(&str) -> String) -> Self {
        if !counts_calls {
            return Self::written();
        }
        Self {
            at: format!("coalesce({}, {WRITTEN_AT})", call_column("called_at")),
            by: format!("coalesce({}, {WRITTEN_BY})", call_column("teammate_id")),
        }
    }

    pub(super) fn wait_s(&self) -> String {
        wait_sql(&self.at)
    }

    /// The index of a chat's funnel step. A bundled notice uses its bundle's delivery state.
    pub(crate) fn funnel_step(&self) -> String {
        format!(
            "CASE WHEN {} IS NOT NULL THEN 4 \
             WHEN conversations.seen_by_agent > 0 OR conversations.assignee_id IS NOT NULL OR conversations.taker_id IS NOT NULL THEN 3 \
             ELSE (SELECT coalesce(max(CASE WHEN sent.state = 'delivered' OR sent.shown_at IS NOT NULL THEN 2 \
                    WHEN sent.state IN ('accepted', 'sent', 'undelivered') THEN 1 END), 0) \
                FROM deliveries AS notice JOIN deliveries AS sent ON sent.id = coalesce(notice.told_with, notice.id) \
                WHERE notice.conversation_id = conversations.id AND notice.recipient_id IS NOT NULL) END",
            self.at
        )
    }
}
