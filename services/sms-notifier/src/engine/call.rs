//! Phone calls. They're planned with an urgent chat's texts and placed by a separate engine.

use std::sync::Arc;
use std::time::Duration;

use deskbell_domain::AttemptId;
use deskbell_domain::delivery::{CALL, Delivery, DeliveryPolicy, ProviderStatus};
use deskbell_domain::notices::bundling::FloodRules;

use super::{AttemptReport, Engine, EngineOptions, StepError};
use crate::providers::Provider;

/// A call that can't be placed within this time is left to the next escalation round.
const RETRY_WINDOW: Duration = Duration::from_secs(5 * 60);
/// Twilio places one call per second per account.
const CALL_TIME_MAX: Duration = Duration::from_secs(1);
/// Long enough for the phone to ring and the message to play twice.
const STATUS_POLL_DELAY: Duration = Duration::from_secs(90);

impl Engine {
    /// Returns an engine that places the calls this engine plans.
    #[must_use]
    pub fn for_calls(&self, provider: Arc<dyn Provider>) -> Self {
        let options = EngineOptions {
            policy: DeliveryPolicy {
                expire_after: RETRY_WINDOW,
                poll_after: self.policy().poll_after.min(STATUS_POLL_DELAY),
                ..*self.policy()
            },
            segment_time: self.options.segment_time.min(CALL_TIME_MAX),
            // Calls have separate limits and are never bundled.
            flood: FloodRules { texts_max: 0 },
            ..EngineOptions::clone(&self.options)
        };
        Self { provider, options: Arc::new(options), ..self.clone() }
    }

    /// Stores which call features are available, for the admin panel.
    pub(crate) async fn register_call_capability(&self) -> Result<(), StepError> {
        Ok(self.store.announce_calling(self.provider.call_capability()).await?)
    }

    /// Records that the recipient pressed 1 during the call. Idempotent.
    pub async fn claim_by_keypress(
        &self,
        attempt_id: AttemptId,
        sid: String,
        call: &Delivery,
    ) -> Result<(), StepError> {
        self.store.record_keypress(attempt_id, call, self.clock().now()).await?;
        let report = ProviderStatus::Delivered.into();
        self.apply_report(AttemptReport { attempt_id, sid, status_text: "pressed 1".to_owned(), report })
            .await
            .map(drop)
    }

    pub(super) fn makes_calls(&self) -> bool {
        self.provider.name() == CALL
    }
}
