//! Calls are planned with the texts about an emergency, and made by an engine of their own.

use std::sync::Arc;
use std::time::Duration;

use deskbell_domain::AttemptId;
use deskbell_domain::delivery::{CALL, Delivery, DeliveryPolicy, ProviderStatus};
use deskbell_domain::notices::bundling::FloodRules;

use super::{Engine, EngineOptions, Report, StepError};
use crate::providers::Provider;

/// A call that could not be made in this time is left to the next round.
const TRIED_FOR: Duration = Duration::from_secs(5 * 60);
/// Twilio makes one call a second for an account.
const CALL_TIME_MAX: Duration = Duration::from_secs(1);
/// Ringing and saying everything twice takes less.
const ASK_AFTER: Duration = Duration::from_secs(90);

impl Engine {
    /// The engine that makes the calls which this one plans.
    #[must_use]
    pub fn for_calls(&self, provider: Arc<dyn Provider>) -> Self {
        let options = EngineOptions {
            policy: DeliveryPolicy {
                expire_after: TRIED_FOR,
                ask_after: self.policy().ask_after.min(ASK_AFTER),
                ..*self.policy()
            },
            segment_time: self.options.segment_time.min(CALL_TIME_MAX),
            // Calls have limits of their own, and are never bundled.
            flood: FloodRules { texts_max: 0 },
            ..EngineOptions::clone(&self.options)
        };
        Self { provider, options: Arc::new(options), ..self.clone() }
    }

    /// Tells the panel what calls can do.
    pub(crate) async fn announce_calling(&self) -> Result<(), StepError> {
        Ok(self.store.announce_calling(self.provider.calling()).await?)
    }

    /// The recipient has pressed 1 in this call. Idempotent.
    pub async fn take_by_key(
        &self,
        attempt_id: AttemptId,
        sid: String,
        call: &Delivery,
    ) -> Result<(), StepError> {
        self.store.keep_key(attempt_id, call, self.clock().now()).await?;
        let report = ProviderStatus::Delivered.into();
        self.report(Report { attempt_id, sid, status_text: "pressed 1".to_owned(), report }).await.map(drop)
    }

    pub(super) fn makes_calls(&self) -> bool {
        self.provider.name() == CALL
    }
}
