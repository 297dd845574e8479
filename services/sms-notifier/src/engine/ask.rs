//! Polls the provider about messages whose final status is overdue.

use deskbell_domain::delivery::{Lookup, Update};
use deskbell_store::model::delivery::Attempt;
use deskbell_store::{AttemptEnd, DeliveryChange};
use futures_util::future::join_all;

use super::reconcile::STEP_MAX;
use super::{Engine, StepError};

impl Engine {
    /// Polls the provider for accepted messages without a final status; returns how many.
    pub async fn ask(&self) -> Result<usize, StepError> {
        let now = self.clock().now();
        let due =
            self.store.take_unconfirmed(self.provider.claims_for(), now, self.policy(), STEP_MAX).await?;
        let answers = join_all(due.iter().map(|attempt| self.ask_about(attempt))).await;
        let changes: Vec<DeliveryChange> = answers.into_iter().flatten().collect();
        self.apply(&changes).await?;
        Ok(due.len())
    }

    async fn ask_about(&self, attempt: &Attempt) -> Option<DeliveryChange> {
        let found = self.provider.ask(attempt.sid.as_deref()?).await?;
        let Lookup::Found(report) = found.lookup else { return None };
        let end = AttemptEnd { outcome: None, sid: found.sid, status: found.status, code: found.code };
        Some(self.change(attempt.id, end, Update::Reported(report)))
    }
}
