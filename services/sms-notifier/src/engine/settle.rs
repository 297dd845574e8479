//! Records the outcomes of provider requests.

use deskbell_domain::AttemptId;
use deskbell_domain::delivery::{AttemptEvent, AttemptOutcome, Channel, SendOutcome};
use deskbell_store::{AttemptEnd, DeliveryChange};

use super::hints::hints_for_applied;
use super::{CompletedAttempt, Engine, StepError};

impl Engine {
    /// Records outcomes. Retry on error; if the process dies first, the leases expire and the attempts count as
    /// interrupted.
    pub async fn settle(&self, completed: &[CompletedAttempt]) -> Result<(), StepError> {
        let changes: Vec<DeliveryChange> =
            completed.iter().map(|completed| self.change_for_completed(completed)).collect();
        self.apply(&changes).await?;

        let counter = match self.channel() {
            Channel::Email => "mail_attempts_total",
            Channel::Voice => "call_attempts_total",
            Channel::Push => "push_attempts_total",
            Channel::Sms => "sms_attempts_total",
        };
        for completed in completed {
            metrics::counter!(counter, "outcome" => AttemptOutcome::from(&completed.result.outcome).as_str())
                .increment(1);
        }
        Ok(())
    }

    fn change_for_completed(
        &self,
        CompletedAttempt { attempt_id, result }: &CompletedAttempt,
    ) -> DeliveryChange {
        let sid = match &result.outcome {
            SendOutcome::Accepted { sid, .. } => Some(sid.clone()),
            _ => None,
        };
        let end = AttemptEnd {
            outcome: Some((&result.outcome).into()),
            sid,
            status: result.status.clone(),
            code: result.code,
        };
        self.delivery_change(*attempt_id, end, AttemptEvent::Ended(result.outcome.clone(), self.jitter()))
    }

    pub(super) fn delivery_change(
        &self,
        attempt_id: AttemptId,
        end: AttemptEnd,
        update: AttemptEvent,
    ) -> DeliveryChange {
        DeliveryChange { attempt_id, end, update, policy: *self.policy(), now: self.clock().now() }
    }

    /// Updates delivery states and sends hints. Returns whether all the attempts exist.
    pub(super) async fn apply(&self, changes: &[DeliveryChange]) -> Result<bool, StepError> {
        let applied = self.store.apply_delivery_changes(self.sender(), changes).await?;
        self.send_hints(hints_for_applied(&applied));
        Ok(applied.iter().all(Option::is_some))
    }
}
