//! The search index.

use deskbell_domain::conversations::search::SearchDocument;

use crate::backend::{Store, methods};
use crate::error::{StoreError, StoreResult};
use crate::model::conversation::ChatPart;

/// Limits how long one call spends on a backlog, such as after an upgrade or an import.
const INDEX_BATCHES_MAX: usize = 5;

methods! {
    in search_index:

    pub read unindexed_parts() -> Vec<ChatPart>;
    /// Skips parts that changed after they were read.
    pub change index_parts(parts: &[(ChatPart, SearchDocument)]) -> ();
}

impl Store {
    /// Returns false if there may be more to index.
    pub async fn update_search_index(&self) -> StoreResult<bool> {
        for _ in 0..INDEX_BATCHES_MAX {
            let parts = self.unindexed_parts().await?;
            if parts.is_empty() {
                return Ok(true);
            }
            // Normalizing long texts is slow, so it holds neither a connection nor an async thread.
            let documents = tokio::task::spawn_blocking(move || {
                let documents: Vec<_> = parts.iter().map(|part| SearchDocument::new(&part.text)).collect();
                Vec::from_iter(parts.into_iter().zip(documents))
            });
            let documents = documents.await.map_err(|error| StoreError::Unavailable(error.to_string()))?;
            self.index_parts(&documents).await?;
        }
        Ok(false)
    }
}
