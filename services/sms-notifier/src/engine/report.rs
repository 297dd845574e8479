//! Status reports that the provider sends later about an attempt.

use deskbell_domain::AttemptId;
use deskbell_domain::delivery::{StatusReport, after_status};
use deskbell_store::{AttemptEnd, DeliveryChange};

use super::hints::of_applied;
use super::{Engine, StepError};

#[derive(Clone, Debug)]
pub struct Report {
    pub attempt_id: AttemptId,
    /// The provider's id of the message.
    pub sid: String,
    /// The provider's raw status.
    pub status_text: String,
    pub report: StatusReport,
}

impl Engine {
    /// Applies a report; duplicates and reordering give the same result. `false` if the attempt is unknown.
    /// The provider does not resend a report after an error, but polling recovers the status.
    pub async fn report(&self, report: Report) -> Result<bool, StepError> {
        let (now, policy, status) = (self.clock().now(), *self.policy(), report.report);
        let change = DeliveryChange {
            attempt_id: report.attempt_id,
            end: AttemptEnd {
                outcome: None,
                sid: Some(report.sid),
                status: Some(report.status_text),
                code: status.code,
            },
            decide: Box::new(move |progress, current| after_status(progress, current, &status, &policy, now)),
            now,
        };
        let known = self.store.apply(self.provider.sender(), &[change]).await?;
        self.send_hints(of_applied(&known));
        Ok(known.first().is_some_and(Option::is_some))
    }
}
