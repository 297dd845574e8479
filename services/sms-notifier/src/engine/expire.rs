//! Attempts whose process died become ambiguous.

use deskbell_domain::delivery::{AttemptOutcome, after_crash};
use deskbell_store::{AttemptEnd, DeliveryChange};

use super::hints::of_applied;
use super::reconcile::STEP_MAX;
use super::{Engine, StepError};

impl Engine {
    /// Marks in-flight attempts with expired leases as ambiguous; returns how many.
    pub async fn expire(&self) -> Result<usize, StepError> {
        let now = self.clock().now();
        let lost = self.store.lost_attempts(now, STEP_MAX).await?;
        let changes: Vec<DeliveryChange> = lost
            .iter()
            .map(|attempt_id| DeliveryChange {
                attempt_id: *attempt_id,
                end: AttemptEnd { outcome: Some(AttemptOutcome::Interrupted), ..AttemptEnd::default() },
                decide: Box::new(move |progress, current| after_crash(progress, now).filter(|_| current)),
                now,
            })
            .collect();
        let applied = self.store.apply(self.provider.sender(), &changes).await?;
        self.send_hints(of_applied(&applied));
        if !lost.is_empty() {
            tracing::warn!(
                attempts = lost.len(),
                "requests were interrupted and are looked up at the provider"
            );
        }
        Ok(lost.len())
    }
}
