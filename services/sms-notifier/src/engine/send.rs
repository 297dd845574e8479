//! Makes an attempt's single request.

use std::task::Poll;

use deskbell_domain::delivery::SendOutcome;
use deskbell_domain::reaching::TEXT_VALIDITY;
use deskbell_store::ClaimedAttempt;

use super::Engine;
use crate::faults::{Crash, FaultPoint};
use crate::providers::{Outgoing, Sent};

#[derive(Clone, Debug)]
pub struct Ended {
    pub attempt_id: deskbell_domain::AttemptId,
    pub sent: Sent,
}

impl Engine {
    /// Sends a claimed attempt. Returns `Err` only at a fault point; other failures are reported in the
    /// outcome.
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
}
