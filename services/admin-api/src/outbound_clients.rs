//! The HTTP and email clients for webhooks and transcripts.

use std::sync::OnceLock;
use std::time::Duration;

use deskbell_http::ssrf::SsrfGuard;
use deskbell_mail::{Mailer, SendError};
use deskbell_runtime::Settings;

pub(crate) const TIMEOUT: Duration = Duration::from_secs(15);

pub(crate) struct OutboundClients {
    pub(crate) guard: SsrfGuard,
    /// Built lazily, because it loads all root certificates.
    pub(crate) http: OnceLock<reqwest::Result<reqwest::Client>>,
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

    pub(crate) const fn has_email(&self) -> bool {
        self.mailer.is_some()
    }
}
