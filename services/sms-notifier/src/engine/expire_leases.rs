//! Recovers attempts whose process died mid-request.

use deskbell_domain::delivery::{AttemptEvent, AttemptOutcome};
use deskbell_store::AttemptEnd;

use super::reconcile::BATCH_MAX;
use super::{Engine, StepError};

impl Engine {
    /// Marks in-flight attempts with expired leases as ambiguous; returns how many.
    pub async fn expire_leases(&self) -> Result<usize, StepError> {
        let now = self.clock().now();
        let lost = self.store.lost_attempts(now, BATCH_MAX).await?;

        let end = AttemptEnd { outcome: Some(AttemptOutcome::Interrupted), ..AttemptEnd::default() };
        let changes: Vec<_> =
            lost.iter().map(|id| self.delivery_change(*id, end.clone(), AttemptEvent::Interrupted)).collect();
        self.apply(&changes).await?;

        if !lost.is_empty() {
            tracing::warn!(
                attempts = lost.len(),
                "requests were interrupted; checking their status with the provider"
            );
        }
        Ok(lost.len())
    }
}
