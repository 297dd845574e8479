//! Sends email over SMTP. SMTP has no status lookup, so an ambiguous send is retried once with the same
//! message ID.

use async_trait::async_trait;
use deskbell_domain::delivery::{MAIL, ProviderStatus, Rejection, SendOutcome};
use deskbell_domain::notices::wording::MailText;
use deskbell_domain::reaching::SenderKind;
use deskbell_mail::{Failure, Mail, Mailer};

use super::{Outgoing, Provider, Sent};

#[derive(Debug)]
pub struct Smtp(pub Mailer);

#[async_trait]
impl Provider for Smtp {
    fn name(&self) -> &'static str {
        MAIL
    }

    fn sender(&self) -> &'static str {
        MAIL
    }

    fn kind(&self) -> SenderKind {
        SenderKind::OneWay
    }

    fn claims_for(&self) -> &'static [&'static str] {
        &[MAIL]
    }

    async fn send(&self, text: &Outgoing<'_>) -> Sent {
        let (id, thread) =
            (text.delivery.id.to_string(), text.delivery.conversation_id.map(|id| id.to_string()));
        let (subject, body) = MailText::parts(text.body);
        let sender_name = &text.delivery.facts.business_name;
        let mail = Mail { id: &id, thread: thread.as_deref(), sender_name, to: text.to, subject, body };
        let Err(error) = self.0.send(&mail).await else {
            return Sent {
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
        Sent { outcome, status: Some(error.detail), code: None }
    }
}
