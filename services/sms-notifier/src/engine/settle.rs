//! Records how requests ended.

use deskbell_domain::delivery::{AttemptOutcome, SendOutcome, after_send};
use deskbell_store::{AttemptEnd, DeliveryChange};

use super::hints::of_applied;
use super::{Ended, Engine, StepError};

impl Engine {
    /// Records outcomes. Retry on error; if the process dies first, the leases expire and the attempts count as
    /// interrupted.
    pub async fn settle(&self, ended: &[Ended]) -> Result<(), StepError> {
        let changes: Vec<DeliveryChange> = ended.iter().map(|ended| self.change(ended)).collect();
        let applied = self.store.apply(self.provider.sender(), &changes).await?;
        self.send_hints(of_applied(&applied));
        let counter = if self.sends_mail() { "mail_attempts_total" } else { "sms_attempts_total" };
        for ended in ended {
            metrics::counter!(counter, "outcome" => AttemptOutcome::from(&ended.sent.outcome).as_str())
                .increment(1);
        }
        Ok(())
    }

    fn change(&self, ended: &Ended) -> DeliveryChange {
        let (now, jitter) = (self.clock().now(), self.jitter());
        let (policy, outcome) = (*self.policy(), ended.sent.outcome.clone());
        let sid = match &outcome {
            SendOutcome::Accepted { sid, .. } => Some(sid.clone()),
            _ => None,
        };
        DeliveryChange {
            attempt_id: ended.attempt_id,
            end: AttemptEnd {
                outcome: Some(AttemptOutcome::from(&outcome)),
                sid,
                status: ended.sent.status.clone(),
                code: ended.sent.code,
            },
            decide: Box::new(move |progress, current| {
                after_send(progress, current, &outcome, &policy, jitter, now)
            }),
            now,
        }
    }
}
