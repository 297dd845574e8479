//! Makes an attempt's single request.

use std::task::Poll;

use deskbell_domain::delivery::SendOutcome;
use deskbell_domain::offline_replies::TEXT_VALIDITY;
use deskbell_store::LeasedAttempt;

use super::Engine;
use crate::fault_injection::{Crash, FaultPoint};
use crate::providers::{SendRequest, SendResult};

#[derive(Clone, Debug)]
pub struct CompletedAttempt {
    pub attempt_id: deskbell_domain::AttemptId,
    pub result: SendResult,
}

impl Engine {
    /// Sends a leased attempt. Returns `Err` only at a fault point; other failures are reported in the
    /// outcome.
    pub async fn send(&self, leased: &LeasedAttempt) -> Result<CompletedAttempt, Crash> {
        self.faults.check(FaultPoint::AttemptCommitted)?;

        let could_outlast_lease =
            self.clock().now().plus(self.policy().request_timeout) >= leased.lease_until;
        if could_outlast_lease {
            // This process stalled: the lease could expire before the request ends.
            let result = SendResult { outcome: SendOutcome::NotSent, status: None, code: None };
            return Ok(CompletedAttempt { attempt_id: leased.attempt_id, result });
        }

        let message = SendRequest {
            attempt_id: leased.attempt_id,
            delivery: &leased.delivery,
            to: &leased.delivery.phone,
            chat_number: leased.chat_number.as_deref(),
            body: &leased.body,
            validity: leased.delivery.is_to_customer().then_some(TEXT_VALIDITY),
        };

        let mut request = self.provider.send(&message);
        let result = match futures_util::poll!(&mut request) {
            Poll::Ready(result) => result,
            Poll::Pending => {
                self.faults.check(FaultPoint::MidPost)?;
                request.await
            }
        };

        self.faults.check(FaultPoint::ResponseRead)?;
        Ok(CompletedAttempt { attempt_id: leased.attempt_id, result })
    }
}
