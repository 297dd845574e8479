//! Sends email over SMTP. SMTP has no status lookup, so an ambiguous send is retried once with the same
//! message ID.

use async_trait::async_trait;
use deskbell_domain::delivery::{EMAIL, ProviderStatus, Rejection, SendOutcome};
use deskbell_domain::notices::templates::EmailText;
use deskbell_mail::{Email, Failure, Mailer};

use super::{Provider, SendRequest, SendResult};

#[derive(Debug)]
pub struct Smtp(pub Mailer);

#[async_trait]
impl Provider for Smtp {
    fn name(&self) -> &'static str {
        EMAIL
    }

    async fn send(&self, request: &SendRequest<'_>) -> SendResult {
        let id = request.delivery.id.to_string();
        let thread = request.delivery.conversation_id.map(|id| id.to_string());
        let (subject, body) = EmailText::parts(request.body);
        let sender_name = &request.delivery.facts.business_name;
        let email = Email { id: &id, thread: thread.as_deref(), sender_name, to: request.to, subject, body };

        let Err(error) = self.0.send(&email).await else {
            return SendResult {
                outcome: SendOutcome::Accepted { sid: id, report: ProviderStatus::Sent.into() },
                status: None,
                code: None,
            };
        };

        tracing::warn!(error = %error, "email not accepted; run `deskbell doctor` to test the mail server");
        let rejected = |rejection| SendOutcome::Rejected { code: None, rejection };
        let outcome = match error.failure {
            Failure::Unreachable => SendOutcome::NotSent,
            Failure::Deferred => SendOutcome::RateLimited { retry_after: None },
            // Retried with backoff: servers lock out clients that keep trying a wrong password.
            Failure::Account => rejected(Rejection::Sender),
            Failure::Address => rejected(Rejection::Address),
            Failure::Content => rejected(Rejection::Request),
            Failure::Unconfirmed => SendOutcome::Ambiguous,
        };
        SendResult { outcome, status: Some(error.detail), code: None }
    }
}
