//! What the widget shows about a chat.

use deskbell_domain::team::bearer_token::TokenHash;
use deskbell_domain::{ConversationId, Timestamp};

use crate::backend::{Store, methods};
use crate::error::StoreResult;
use crate::methods::conversations::IDS_PER_QUERY;
use crate::model::widget_state::{FirstReply, LiveView};

methods! {
    in widget_state:

    /// `None` unless the token grants access to the conversation.
    pub read live_view(id: ConversationId, token: TokenHash, now: Timestamp) -> Option<LiveView>;
    /// Newest first.
    pub read first_replies(since: Timestamp, limit: u16) -> Vec<FirstReply>;
    /// Epoch of the sequence numbers. A different one means that a backup was restored.
    pub read epoch() -> String;
    read live_views_chunk(ids: Vec<ConversationId>) -> Vec<LiveView>;
}

impl Store {
    /// Unknown ids are skipped.
    pub async fn live_views(&self, ids: &[ConversationId]) -> StoreResult<Vec<LiveView>> {
        let mut views = Vec::with_capacity(ids.len());
        for chunk in ids.chunks(IDS_PER_QUERY) {
            views.extend(self.live_views_chunk(chunk.to_vec()).await?);
        }
        Ok(views)
    }
}
