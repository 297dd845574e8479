//! Emails. They're planned with the texts but sent by a separate engine, so neither channel blocks the other.

use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use deskbell_domain::delivery::{DeliveryPolicy, MAIL};
use deskbell_domain::reaching::MailAudience;

use super::{Engine, EngineOptions, StepError};
use crate::providers::Provider;

/// Allows at least five emails per second, regardless of the SMS rate limit.
const MAIL_TIME_MAX: Duration = Duration::from_millis(200);

impl Engine {
    /// Shorter than the lease, to leave time for recording the outcome.
    pub fn mail_timeout(&self) -> Duration {
        self.policy().lease * 2 / 3
    }

    /// Returns an engine that sends the emails this engine plans.
    #[must_use]
    pub fn for_mail(&self, provider: Arc<dyn Provider>) -> Self {
        let policy = DeliveryPolicy {
            request_timeout: self.mail_timeout(),
            reconcile_window: Duration::ZERO,
            resend_when_unresolved: true,
            ..*self.policy()
        };
        let segment_time = self.options.segment_time.min(MAIL_TIME_MAX);
        let options = EngineOptions { policy, segment_time, ..EngineOptions::clone(&self.options) };
        Self { provider, options: Arc::new(options), ..self.clone() }
    }

    pub(crate) async fn announce_mail(&self) -> Result<(), StepError> {
        let audience = if self.options.customer_links_lead_nowhere() {
            MailAudience::Recipients
        } else {
            MailAudience::Everybody
        };
        let is_on =
            self.store.announce_mail(self.options.has_mail.then_some(audience), self.clock().now()).await?;
        if !self.is_mail_on.swap(is_on, Ordering::Relaxed) && is_on {
            tracing::warn!(
                "MAIL_URL is not set on this instance; leaving emails to the sms-notifier that recently had \
                 it set"
            );
        }
        Ok(())
    }

    pub(super) fn plans_mails(&self) -> bool {
        self.is_mail_on.load(Ordering::Relaxed)
    }

    pub(super) fn sends_mail(&self) -> bool {
        self.provider.name() == MAIL
    }
}
