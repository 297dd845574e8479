//! Applies the provider's status callbacks to attempts.

use deskbell_domain::AttemptId;
use deskbell_domain::delivery::{AttemptEvent, Delivery, ProviderStatus, StatusReport};
use deskbell_live::hint::Work;
use deskbell_store::AttemptEnd;

use super::{Engine, StepError};

#[derive(Clone, Debug)]
pub struct AttemptReport {
    pub attempt_id: AttemptId,
    /// The provider's message ID.
    pub sid: String,
    /// The provider's raw status.
    pub status_text: String,
    pub report: StatusReport,
}

impl Engine {
    /// Applies a report; duplicates and reordering give the same result. `false` if the attempt is unknown.
    /// The provider does not resend a report after an error, but polling recovers the status.
    pub async fn apply_report(&self, report: AttemptReport) -> Result<bool, StepError> {
        let AttemptReport { attempt_id, sid, status_text, report } = report;
        let end = AttemptEnd { outcome: None, sid: Some(sid), status: Some(status_text), code: report.code };
        self.apply(&[self.delivery_change(attempt_id, end, AttemptEvent::Reported(report))]).await
    }

    /// Records that the recipient pressed 1 during the call. Idempotent.
    pub async fn claim_by_keypress(
        &self,
        attempt_id: AttemptId,
        sid: String,
        call: &Delivery,
    ) -> Result<(), StepError> {
        self.store.record_keypress(attempt_id, call, self.clock().now()).await?;
        self.announce(Work::IncomingText);

        let report = ProviderStatus::Delivered.into();
        self.apply_report(AttemptReport { attempt_id, sid, status_text: "pressed 1".to_owned(), report })
            .await
            .map(drop)
    }
}
