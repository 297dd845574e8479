//! Polls the provider about messages whose final status is overdue.

use deskbell_domain::delivery::{AttemptEvent, Lookup};
use deskbell_store::model::delivery::Attempt;
use deskbell_store::{AttemptEnd, DeliveryChange};
use futures_util::future::join_all;

use super::reconcile::BATCH_MAX;
use super::{Engine, StepError};

impl Engine {
    /// Polls the provider for accepted messages without a final status; returns how many.
    pub async fn poll_statuses(&self) -> Result<usize, StepError> {
        let now = self.clock().now();
        let due =
            self.store.lease_unconfirmed(&self.served_providers(), now, self.policy(), BATCH_MAX).await?;
        let results = join_all(due.iter().map(|attempt| self.poll_status(attempt))).await;
        let changes: Vec<DeliveryChange> = results.into_iter().flatten().collect();
        self.apply(&changes).await?;
        Ok(due.len())
    }

    async fn poll_status(&self, attempt: &Attempt) -> Option<DeliveryChange> {
        let found = self.provider.fetch_status(attempt.sid.as_deref()?).await?;
        let Lookup::Found(report) = found.lookup else { return None };
        let end = AttemptEnd { outcome: None, sid: found.sid, status: found.status, code: found.code };
        Some(self.delivery_change(attempt.id, end, AttemptEvent::Reported(report)))
    }
}
