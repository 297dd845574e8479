//! Logs texts instead of sending them, so Deskbell can be tried without an account.

use async_trait::async_trait;
use deskbell_domain::delivery::{DRY_RUN, SendOutcome};
use deskbell_domain::offline_replies::SenderKind;
use deskbell_domain::phone::PhoneNumber;

use super::{Provider, SendRequest, SendResult, SmsProvider};

/// Used when there's no provider account or SMS is turned off.
#[derive(Clone, Copy, Debug)]
pub struct DryRun {
    pub defers_to: Option<&'static str>,
    /// Texts hold customers' words and working links, so they're logged only on a local trial.
    pub logs_text: bool,
}

#[async_trait]
impl Provider for DryRun {
    fn name(&self) -> &'static str {
        DRY_RUN
    }

    async fn send(&self, text: &SendRequest<'_>) -> SendResult {
        let body = if self.logs_text { text.body } else { "see Mobile Notifications > Log" };
        let masked = PhoneNumber::from_e164_stored(text.to).map_or_default(|number| number.masked());
        tracing::info!(attempt.id = %text.attempt_id, to = %masked, "SMS (dry run, not sent): {body}");
        SendResult { outcome: SendOutcome::Simulated, status: None, code: None }
    }
}

impl SmsProvider for DryRun {
    fn sender(&self) -> &'static str {
        DRY_RUN
    }

    fn kind(&self) -> SenderKind {
        SenderKind::Simulated
    }

    fn defers_to(&self) -> Option<&'static str> {
        self.defers_to
    }
}
