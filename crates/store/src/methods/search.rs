//! Searching chats.

use deskbell_domain::ConversationId;
use deskbell_domain::conversations::search::{SearchMatch, SearchQuery, SearchedText};

use crate::backend::{Store, methods};
use crate::error::{StoreError, StoreResult};

methods! {
    in search:

    read snippet_sources(id: ConversationId) -> (Vec<SearchedText>, Vec<SearchedText>);
}

impl Store {
    /// The best match in a chat's messages or notes.
    pub async fn search_hit(&self, id: ConversationId, text: &str) -> StoreResult<Option<SearchMatch>> {
        let (messages, notes) = self.snippet_sources(id).await?;
        let query = SearchQuery::new(text);
        let found = tokio::task::spawn_blocking(move || query.best_match(&messages, &notes));
        found.await.map_err(|error| StoreError::Unavailable(error.to_string()))
    }
}
