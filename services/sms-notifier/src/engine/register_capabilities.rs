//! Records what this notifier can send, for the other services to read.

use std::sync::atomic::Ordering;

use deskbell_domain::offline_replies::{EmailAudience, SenderKind};
use deskbell_store::model::marker::Marker;

use super::{Engine, StepError};

impl Engine {
    /// Tells the other services what this notifier can send, so no customer is promised a text that cannot go out.
    pub async fn register_sender(&self) -> Result<(), StepError> {
        self.register_email_sender().await?;
        self.store.retry_rejected_emails(self.clock().now()).await?;

        let kind = match self.sms.kind() {
            SenderKind::Simulated if self.options.is_chat_public => None,
            _ if self.options.are_customer_links_unreachable() => {
                tracing::warn!(
                    "not sending texts or emails to customers because their links wouldn't work; set \
                     PUBLIC_CHAT_URL"
                );
                None
            }
            kind => Some(kind),
        };

        Ok(self.store.announce_sender(self.sms.sender(), kind, self.sms.defers_to().is_none()).await?)
    }

    pub(crate) fn has_credentials(&self) -> bool {
        self.sms.kind() != SenderKind::Simulated
    }

    /// Lets admin-api tell lost credentials from an installation that doesn't text.
    pub(crate) async fn register_credentials(&self) -> Result<(), StepError> {
        if self.has_credentials() {
            self.store.set_marker(Marker::TwilioInUse, Some(self.clock().now())).await?;
        } else if self.options.is_sms_disabled {
            self.store.set_marker(Marker::TwilioInUse, None).await?;
        }
        Ok(())
    }

    pub(crate) async fn register_email_sender(&self) -> Result<(), StepError> {
        let audience = if self.options.are_customer_links_unreachable() {
            EmailAudience::Recipients
        } else {
            EmailAudience::Everyone
        };
        let is_enabled =
            self.store.announce_email(self.options.has_email.then_some(audience), self.clock().now()).await?;

        let was_enabled = self.is_email_enabled.swap(is_enabled, Ordering::Relaxed);
        if is_enabled && !was_enabled {
            tracing::warn!(
                "MAIL_URL is not set on this instance; leaving emails to the sms-notifier that recently had \
                 it set"
            );
        }
        Ok(())
    }

    /// Stores which call features are available, for the admin panel.
    pub(crate) async fn register_call_capability(&self) -> Result<(), StepError> {
        Ok(self.store.announce_calling(self.provider.call_capability()).await?)
    }

    /// Generates the push signing key if there isn't one.
    pub async fn ensure_push_key(&self) -> Result<(), StepError> {
        let (private, public) = deskbell_push::generate_key();
        Ok(self.store.init_push_key(&private, &public, self.clock().now()).await?)
    }
}
