//! The HTTP and email clients for webhooks, transcripts, and alerts.

use std::sync::OnceLock;
use std::time::Duration;

use deskbell_domain::self_check::FailedEmail;
use deskbell_domain::{Clock, EventId, Timestamp};
use deskbell_http::ssrf::{SsrfGuard, UrlRejection};
use deskbell_mail::{Email, Mailer, SendError};
use deskbell_runtime::Settings;
use deskbell_store::Store;

pub(crate) const TIMEOUT: Duration = Duration::from_secs(15);
const RECORD_TIMEOUT: Duration = Duration::from_secs(2);

pub(crate) struct OutboundClients {
    pub(crate) guard: SsrfGuard,
    /// Built lazily, because it loads all root certificates.
    http: OnceLock<reqwest::Result<reqwest::Client>>,
    pub(crate) mailer: Option<Result<Mailer, SendError>>,
}

impl OutboundClients {
    pub(crate) fn new(settings: &Settings) -> Self {
        Self {
            guard: SsrfGuard::new(settings.outgoing.private_hosts.iter().cloned()),
            http: OnceLock::new(),
            mailer: settings.email.account().map(|account| Mailer::new(account, TIMEOUT)),
        }
    }

    pub(crate) fn http(&self) -> Result<&reqwest::Client, &'static str> {
        let client = self.http.get_or_init(|| self.guard.client(TIMEOUT)).as_ref();
        client.map_err(
            |_| "The Deskbell server has no trusted certificates. Install the ca-certificates package.",
        )
    }

    pub(crate) const fn has_email(&self) -> bool {
        self.mailer.is_some()
    }
}

pub(crate) fn describe_request_error(error: reqwest::Error) -> String {
    match UrlRejection::from_request_error(&error) {
        Some(rejection) => rejection.to_string(),
        None if error.is_timeout() => "The endpoint didn't respond within 15 seconds.".to_owned(),
        None if format!("{:?}", error.without_url()).contains("Certificate") => {
            "The endpoint's certificate is invalid. Contact its administrator.".to_owned()
        }
        None => "Couldn't reach the endpoint. Check the URL and make sure the app is running.".to_owned(),
    }
}

/// Sends an email from Deskbell itself, rather than from the business.
pub(crate) async fn send_email(
    clock: &dyn Clock,
    mailer: &Mailer,
    to: &str,
    subject: &str,
    body: &str,
) -> Result<(), SendError> {
    let id = EventId::mint(clock).to_string();
    mailer.send(&Email { id: &id, thread: None, sender_name: "Deskbell", to, subject, body }).await
}

/// Shows a failure on the Health page until an email is sent. `purpose` is like "a password reset". One success among
/// the `results` is enough, since the others are then bad addresses.
pub(crate) async fn record_email_results(
    store: &Store,
    purpose: &str,
    results: &[Result<(), SendError>],
    now: Timestamp,
) {
    let failure = match results.iter().find(|result| result.is_ok()).or(results.first()) {
        None => return,
        Some(Ok(())) => None,
        Some(Err(error)) => {
            Some(FailedEmail { purpose: purpose.to_owned(), reason: error.to_string(), at: now })
        }
    };

    // An alert may be about the database, so this mustn't wait for it.
    let recorded = tokio::time::timeout(RECORD_TIMEOUT, store.record_email_outcome(failure, now)).await;
    if !matches!(recorded, Ok(Ok(()))) {
        tracing::debug!("couldn't record whether an email was sent");
    }
}
