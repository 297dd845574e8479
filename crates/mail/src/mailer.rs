//! Sends SMTP commands directly: a rejection's meaning depends on the step, which `lettre`'s transport hides.

use std::fmt;
use std::net::SocketAddr;
use std::time::Duration;

use lettre::Address;
use lettre::message::Mailbox;
use lettre::transport::smtp::authentication::DEFAULT_MECHANISMS;
use lettre::transport::smtp::client::{AsyncSmtpConnection, Certificate, TlsParameters};
use lettre::transport::smtp::extension::ClientId;
use lettre::transport::smtp::{Error, commands};
use tokio::net::lookup_host;
use tokio::time::{Instant, timeout, timeout_at};

use crate::Email;
use crate::server::{Encryption, Server};

const DETAIL_CHARS_MAX: usize = 300;
const QUIT_TIMEOUT: Duration = Duration::from_millis(500);

#[derive(Clone, Debug)]
pub struct Account {
    /// `MAIL_URL`.
    pub server: Server,
    /// `MAIL_FROM`; bounces go there.
    pub from: Mailbox,
    /// `MAIL_REPLY_TO`.
    pub reply_to: Option<Mailbox>,
}

/// Failures, grouped by remedy.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Failure {
    /// The connection failed, or closed before the email was transmitted.
    Unreachable,
    /// The server says to try again later (4xx), as greylisting does.
    Deferred,
    /// Encryption, login or sender was rejected; the settings need fixing.
    Account,
    /// There is no such mailbox.
    Address,
    /// The server rejected the email's content.
    Content,
    /// The email was transmitted, but the server didn't respond.
    Unconfirmed,
}

#[derive(Clone, Debug, thiserror::Error)]
#[error("{detail}")]
pub struct SendError {
    pub failure: Failure,
    /// The server's response on one line, with email addresses redacted for logging.
    pub detail: String,
}

impl SendError {
    pub const UNKNOWN_HOST: &str = "the hostname wasn't found";
    pub const PRIVATE_HOST: &str = "the host is on a private network";

    fn new(failure: Failure, detail: impl fmt::Display) -> Self {
        let detail = detail
            .to_string()
            .replace(char::is_control, " ")
            .replace("Connection error: ", "")
            .replace("internal client error: ", "");
        let words: Vec<&str> =
            detail.split_whitespace().map(|word| if word.contains('@') { "…" } else { word }).collect();
        Self { failure, detail: words.join(" ").chars().take(DETAIL_CHARS_MAX).collect() }
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Step {
    Opening,
    Recipient,
    Content,
}

impl Step {
    async fn run<T>(
        self,
        deadline: Instant,
        work: impl Future<Output = Result<T, Error>>,
    ) -> Result<T, SendError> {
        let interrupted = if self == Self::Content { Failure::Unconfirmed } else { Failure::Unreachable };
        let result =
            timeout_at(deadline, work).await.map_err(|_| SendError::new(interrupted, "timed out"))?;

        result.map_err(|error| {
            let failure = match self {
                _ if error.is_transient() => Failure::Deferred,
                Self::Content if error.is_permanent() => Failure::Content,
                Self::Recipient if error.is_permanent() && !is_sender_rejection(&error) => Failure::Address,
                Self::Opening | Self::Recipient if error.is_permanent() || error.is_client() => {
                    Failure::Account
                }
                _ => interrupted,
            };
            SendError::new(failure, error)
        })
    }
}

/// Postfix and Exim delay rejections of the client or sender until `RCPT TO`.
fn is_sender_rejection(error: &Error) -> bool {
    let detail = SendError::new(Failure::Account, error).detail.to_lowercase();
    !detail.contains("5.1.1")
        && ["5.7.", "relay", "sender", "auth", "helo"].iter().any(|marker| detail.contains(marker))
}

/// Opens a connection per email: servers drop idle ones, which would leave the next email's outcome unknown.
pub struct Mailer {
    account: Account,
    tls: Option<TlsParameters>,
    timeout: Duration,
}

impl fmt::Debug for Mailer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Mailer({})", self.account.server)
    }
}

impl Mailer {
    /// `timeout` covers a whole send, including connecting. Fails if the certificates cannot be read.
    pub fn new(account: Account, timeout: Duration) -> Result<Self, SendError> {
        let tls = (account.server.encryption != Encryption::None).then(|| tls(&account.server)).transpose();
        let tls = tls.map_err(|error| {
            SendError::new(Failure::Account, format!("couldn't read the CA certificates: {error}"))
        })?;
        Ok(Self { account, tls, timeout })
    }

    /// Makes one attempt. Only [`Failure::Unconfirmed`] means that the server may have accepted the email
    /// anyway.
    pub async fn send(&self, email: &Email<'_>) -> Result<(), SendError> {
        let deadline = Instant::now() + self.timeout;
        let to = email.to.parse().map_err(|error| SendError::new(Failure::Address, error))?;
        let content =
            email.to_mime(&self.account, &to).map_err(|error| SendError::new(Failure::Content, error))?;
        let mut connection = self.begin(to, deadline).await?;
        Step::Opening.run(deadline, connection.command(commands::Data)).await?;
        Step::Content.run(deadline, connection.message(&content)).await?;
        let _already_accepted = timeout(QUIT_TIMEOUT, connection.quit()).await;
        Ok(())
    }

    /// Runs the SMTP session up to `RCPT TO` for the reply address, without sending an email.
    pub async fn check(&self) -> Result<(), SendError> {
        let reply_to = self.account.reply_to.as_ref().unwrap_or(&self.account.from);
        let mut connection = self.begin(reply_to.email.clone(), Instant::now() + self.timeout).await?;
        let _already_checked = timeout(QUIT_TIMEOUT, connection.quit()).await;
        Ok(())
    }

    async fn begin(&self, to: Address, deadline: Instant) -> Result<Box<AsyncSmtpConnection>, SendError> {
        let addresses = self.resolve(deadline).await?;
        let mut connection = Step::Opening.run(deadline, Box::pin(self.open(&addresses))).await?;
        self.log_in(&mut connection, deadline).await?;
        let from = commands::Mail::new(Some(self.account.from.email.clone()), Vec::new());
        Step::Opening.run(deadline, connection.command(from)).await?;
        Step::Recipient.run(deadline, connection.command(commands::Rcpt::new(to, Vec::new()))).await?;
        Ok(connection)
    }

    async fn log_in(&self, connection: &mut AsyncSmtpConnection, deadline: Instant) -> Result<(), SendError> {
        let server = &self.account.server;
        let Some(credentials) = &server.credentials else { return Ok(()) };
        match Step::Opening.run(deadline, connection.auth(DEFAULT_MECHANISMS, credentials)).await {
            // A server's response can quote the password, which the admin panel must never show.
            Err(error) if server.is_restricted() => Err(SendError::new(error.failure, "the login failed")),
            result => result.map(drop),
        }
    }

    /// Connecting to the addresses that were checked prevents DNS rebinding.
    async fn resolve(&self, deadline: Instant) -> Result<Vec<SocketAddr>, SendError> {
        let Server { host, port, address_filter, .. } = &self.account.server;
        let Ok(Ok(found)) = timeout_at(deadline, lookup_host((host.as_str(), *port))).await else {
            return Err(SendError::new(Failure::Unreachable, SendError::UNKNOWN_HOST));
        };
        let allowed: Vec<SocketAddr> = found
            .filter(|address| address_filter.is_none_or(|is_allowed| is_allowed(address.ip())))
            .collect();
        if allowed.is_empty() {
            return Err(SendError::new(Failure::Account, SendError::PRIVATE_HOST));
        }
        Ok(allowed)
    }

    async fn open(&self, addresses: &[SocketAddr]) -> Result<Box<AsyncSmtpConnection>, Error> {
        let Account { server, from, .. } = &self.account;
        // Many servers refuse an EHLO name that is not a domain, such as a container's hostname.
        let hello = ClientId::Domain(from.email.domain().to_owned());
        let tls_for = |encryption| self.tls.clone().filter(|_| server.encryption == encryption);

        // Half the timeout, so that a host's second address is tried if the first does not respond.
        let connect_timeout = Some(self.timeout / 2);
        let mut connection = AsyncSmtpConnection::connect_tokio1(
            addresses,
            connect_timeout,
            &hello,
            tls_for(Encryption::Tls),
            None,
        )
        .await?;

        if let Some(tls) = tls_for(Encryption::StartTls) {
            connection.starttls(tls, &hello).await?;
        }
        Ok(Box::new(connection))
    }
}

fn tls(server: &Server) -> Result<TlsParameters, Box<dyn std::error::Error>> {
    let mut tls = TlsParameters::builder(server.host.clone());
    if let Some(file) = &server.ca_file {
        let pem = std::fs::read_to_string(file).map_err(|error| format!("{file}: {error}"))?;
        if !pem.contains("BEGIN CERTIFICATE") {
            return Err(format!("no certificates found in {file}").into());
        }
        tls = tls.add_root_certificate(Certificate::from_pem(pem.as_bytes())?);
    }
    Ok(tls.build()?)
}
