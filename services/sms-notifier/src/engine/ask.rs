//! Polls the provider about messages whose final status is overdue.

use deskbell_domain::delivery::{Lookup, after_status, ask_again_at};
use deskbell_store::model::delivery::Attempt;
use deskbell_store::{AttemptEnd, DeliveryChange};
use futures_util::future::join_all;

use super::hints::of_applied;
use super::reconcile::STEP_MAX;
use super::{Engine, StepError};

impl Engine {
    /// Polls the provider for accepted messages without a final status; returns how many.
    pub async fn ask(&self) -> Result<usize, StepError> {
        let (now, policy) = (self.clock().now(), *self.policy());
        let again_at = move |started_at| ask_again_at(started_at, &policy, now);
        let due = self.store.take_unconfirmed(self.provider.providers(), now, &again_at, STEP_MAX).await?;
        let answers = join_all(due.iter().map(|attempt| self.ask_about(attempt))).await;
        let changes: Vec<DeliveryChange> = answers.into_iter().flatten().collect();
        let applied = self.store.apply(self.provider.sender(), &changes).await?;
        self.send_hints(of_applied(&applied));
        Ok(due.len())
    }

    async fn ask_about(&self, attempt: &Attempt) -> Option<DeliveryChange> {
        let found = self.provider.ask(attempt.sid.as_deref()?).await?;
        let Lookup::Found(report) = found.lookup else { return None };
        let (now, policy) = (self.clock().now(), *self.policy());
        Some(DeliveryChange {
            attempt_id: attempt.id,
            end: AttemptEnd { outcome: None, sid: found.sid, status: found.status, code: found.code },
            decide: Box::new(move |progress, current| after_status(progress, current, &report, &policy, now)),
            now,
        })
    }
}
