//! Makes an attempt's single request and records its outcome.

use std::task::Poll;

use deskbell_domain::delivery::{AttemptOutcome, SendOutcome, after_send};
use deskbell_domain::reaching::TEXT_VALIDITY;
use deskbell_store::{AttemptEnd, ClaimedAttempt, DeliveryChange};

use super::hints::of_applied;
use super::{Engine, StepError};
use crate::faults::{Crash, FaultPoint};
use crate::providers::{Outgoing, Sent};

#[derive(Clone, Debug)]
pub struct Ended {
    pub attempt_id: deskbell_domain::AttemptId,
    pub sent: Sent,
}

impl Engine {
    /// Makes the request of a claimed attempt. Fails only at a fault point; any other failure is an outcome.
    pub async fn send(&self, claimed: &ClaimedAttempt) -> Result<Ended, Crash> {
        self.faults.pass(FaultPoint::AttemptCommitted)?;
        if self.clock().now().plus(self.policy().request_timeout) >= claimed.lease_until {
            // This process stalled: the lease could expire before the request ends.
            let sent = Sent { outcome: SendOutcome::NotSent, status: None, code: None };
            return Ok(Ended { attempt_id: claimed.attempt_id, sent });
        }
        let text = Outgoing {
            attempt_id: claimed.attempt_id,
            delivery: &claimed.delivery,
            to: &claimed.delivery.phone,
            chat_number: claimed.chat_number.as_deref(),
            body: &claimed.body,
            validity: claimed.delivery.is_to_customer().then_some(TEXT_VALIDITY),
        };
        let mut request = self.provider.send(&text);
        let sent = match futures_util::poll!(&mut request) {
            Poll::Ready(sent) => sent,
            Poll::Pending => {
                self.faults.pass(FaultPoint::MidPost)?;
                request.await
            }
        };
        self.faults.pass(FaultPoint::ResponseRead)?;
        Ok(Ended { attempt_id: claimed.attempt_id, sent })
    }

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
