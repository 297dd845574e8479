//! Records the outcomes of provider requests.

use deskbell_domain::AttemptId;
use deskbell_domain::delivery::{AttemptOutcome, CALL, MAIL, PUSH, SendOutcome, Update};
use deskbell_store::{AttemptEnd, DeliveryChange};

use super::hints::of_applied;
use super::{Ended, Engine, StepError};

impl Engine {
    /// Records outcomes. Retry on error; if the process dies first, the leases expire and the attempts count as
    /// interrupted.
    pub async fn settle(&self, ended: &[Ended]) -> Result<(), StepError> {
        let changes: Vec<DeliveryChange> = ended.iter().map(|ended| self.end_of(ended)).collect();
        self.apply(&changes).await?;
        let counter = match self.provider.name() {
            MAIL => "mail_attempts_total",
            CALL => "call_attempts_total",
            PUSH => "push_attempts_total",
            _ => "sms_attempts_total",
        };
        for ended in ended {
            metrics::counter!(counter, "outcome" => AttemptOutcome::from(&ended.sent.outcome).as_str())
                .increment(1);
        }
        Ok(())
    }

    fn end_of(&self, Ended { attempt_id, sent }: &Ended) -> DeliveryChange {
        let sid = match &sent.outcome {
            SendOutcome::Accepted { sid, .. } => Some(sid.clone()),
            _ => None,
        };
        let end = AttemptEnd {
            outcome: Some((&sent.outcome).into()),
            sid,
            status: sent.status.clone(),
            code: sent.code,
        };
        self.change(*attempt_id, end, Update::Ended(sent.outcome.clone(), self.jitter()))
    }

    pub(super) fn change(&self, attempt_id: AttemptId, end: AttemptEnd, update: Update) -> DeliveryChange {
        DeliveryChange { attempt_id, end, update, policy: *self.policy(), now: self.clock().now() }
    }

    /// Updates delivery states and sends hints. Returns whether all the attempts exist.
    pub(super) async fn apply(&self, changes: &[DeliveryChange]) -> Result<bool, StepError> {
        let applied = self.store.apply(self.provider.sender(), changes).await?;
        self.send_hints(of_applied(&applied));
        Ok(applied.iter().all(Option::is_some))
    }
}
