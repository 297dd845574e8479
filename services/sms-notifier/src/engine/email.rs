//! Emails. They're planned with the texts but sent by a separate engine, so neither channel blocks the other.

use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use deskbell_domain::delivery::{DeliveryPolicy, EMAIL};
use deskbell_domain::offline_replies::EmailAudience;

use super::{Engine, EngineOptions, StepError};
use crate::providers::Provider;

/// Allows at least five emails per second, regardless of the SMS rate limit.
const EMAIL_TIME_MAX: Duration = Duration::from_millis(200);

impl Engine {
    /// Shorter than the lease, to leave time for recording the outcome.
    pub fn email_timeout(&self) -> Duration {
        self.policy().lease * 2 / 3
    }

    /// Returns an engine that sends the emails this engine plans.
    #[must_use]
    pub fn for_email(&self, provider: Arc<dyn Provider>) -> Self {
        let policy = DeliveryPolicy {
            request_timeout: self.email_timeout(),
            reconcile_window: Duration::ZERO,
            resend_when_unresolved: true,
            ..*self.policy()
        };
        let segment_time = self.options.segment_time.min(EMAIL_TIME_MAX);
        let options = EngineOptions { policy, segment_time, ..EngineOptions::clone(&self.options) };
        Self { provider, options: Arc::new(options), ..self.clone() }
    }

    pub(crate) async fn register_email_sender(&self) -> Result<(), StepError> {
        let audience = if self.options.are_customer_links_unreachable() {
            EmailAudience::Recipients
        } else {
            EmailAudience::Everyone
        };
        let is_enabled =
            self.store.announce_email(self.options.has_email.then_some(audience), self.clock().now()).await?;
        if !self.is_email_enabled.swap(is_enabled, Ordering::Relaxed) && is_enabled {
            tracing::warn!(
                "MAIL_URL is not set on this instance; leaving emails to the sms-notifier that recently had \
                 it set"
            );
        }
        Ok(())
    }

    pub(super) fn plans_emails(&self) -> bool {
        self.is_email_enabled.load(Ordering::Relaxed)
    }

    pub(super) fn sends_email(&self) -> bool {
        self.provider.name() == EMAIL
    }
}
