//! An SMTP server, from `MAIL_URL` or the admin panel's form.

use std::fmt;
use std::net::IpAddr;
use std::str::FromStr;

use lettre::transport::smtp::authentication::Credentials;
use percent_encoding::percent_decode_str;
use url::Url;

const TLS_PORT: u16 = 465;
/// Offered by Amazon SES and others, for networks that block the standard port.
const ALTERNATE_TLS_PORT: u16 = 2465;
const STARTTLS_PORT: u16 = 587;

/// There is no opportunistic mode: a man in the middle could strip STARTTLS and read the password.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Encryption {
    Tls,
    StartTls,
    None,
}

/// An SMTP server. Displays as `host:port`.
#[derive(Clone, Debug)]
pub struct Server {
    pub(crate) host: String,
    pub(crate) port: u16,
    pub(crate) encryption: Encryption,
    pub(crate) credentials: Option<Credentials>,
    /// A PEM file with certificates trusted in addition to the system's.
    pub(crate) ca_file: Option<String>,
    /// Which of the host's addresses may be used. `None` allows all of them.
    pub(crate) address_filter: Option<fn(IpAddr) -> bool>,
}

/// Omits the URL, which holds a password.
#[derive(Debug, PartialEq, Eq, thiserror::Error)]
#[error(
    "expected smtps://user:password@host or smtp://user:password@host:587; the options are ?tls=none, ?tls=required and ?ca=FILE"
)]
pub struct UrlError;

impl Server {
    /// A server that a user chose. It must use TLS, and its addresses are checked on every connection.
    pub fn restricted(host: String, port: u16, is_allowed: fn(IpAddr) -> bool) -> Self {
        let encryption = match port {
            TLS_PORT | ALTERNATE_TLS_PORT => Encryption::Tls,
            _ => Encryption::StartTls,
        };
        Self { host, port, encryption, credentials: None, ca_file: None, address_filter: Some(is_allowed) }
    }

    #[must_use]
    pub fn with_login(self, username: &str, password: &str) -> Self {
        Self { credentials: Some((username, password).into()), ..self }
    }

    pub const fn is_restricted(&self) -> bool {
        self.address_filter.is_some()
    }

    /// The hostname, if the client logs in with a password.
    pub fn login_host(&self) -> Option<&str> {
        self.credentials.as_ref().map(|_| self.host.as_str())
    }
}

impl FromStr for Server {
    type Err = UrlError;

    fn from_str(text: &str) -> Result<Self, UrlError> {
        let (scheme, rest) = text.trim().split_once("://").ok_or(UrlError)?;
        // Split by hand: pasted passwords contain unescaped `@`, `/` and `#`, which a URL parser would misread.
        let (login, location) =
            rest.rsplit_once('@').map_or((None, rest), |(login, location)| (Some(login), location));
        let url = Url::parse(&format!("{scheme}://{location}")).map_err(|_| UrlError)?;
        let has_path = url.path().len() > 1;
        if has_path {
            return Err(UrlError);
        }
        let host = url.host_str().ok_or(UrlError)?.trim_matches(['[', ']']).to_owned();

        let is_local = host == "localhost" || host.parse().is_ok_and(|ip: IpAddr| ip.is_loopback());
        let has_ca = url.query_pairs().any(|(name, _)| name == "ca");
        // The two well-known ports override the scheme, which people mix up.
        let mut encryption = match (url.scheme(), url.port()) {
            ("smtps", Some(STARTTLS_PORT)) => Encryption::StartTls,
            ("smtps", _) | ("smtp", Some(TLS_PORT)) => Encryption::Tls,
            ("smtp", _) if is_local && !has_ca => Encryption::None,
            ("smtp", _) => Encryption::StartTls,
            _ => return Err(UrlError),
        };

        let mut ca_file = None;
        for (name, value) in url.query_pairs() {
            match (&*name, &*value) {
                ("tls", "required") if encryption == Encryption::Tls => {}
                ("tls", "required") => encryption = Encryption::StartTls,
                ("tls", "none") if url.scheme() == "smtp" => encryption = Encryption::None,
                ("ca", file) => ca_file = Some(file.to_owned()),
                _ => return Err(UrlError),
            }
        }

        let port = url.port().unwrap_or(if encryption == Encryption::Tls { TLS_PORT } else { STARTTLS_PORT });
        let credentials = login.map(credentials).transpose()?;
        Ok(Self { host, port, encryption, credentials, ca_file, address_filter: None })
    }
}

fn credentials(login: &str) -> Result<Credentials, UrlError> {
    let (user, password) = login.split_once(':').ok_or(UrlError)?;
    let decoded = |text: &str| percent_decode_str(text).decode_utf8().unwrap_or(text.into()).into_owned();
    Ok(Credentials::new(decoded(user), decoded(password)))
}

impl fmt::Display for Server {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:{}", self.host, self.port)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_localhost_defaults_to_plaintext() {
        for (url, port, encryption) in [
            ("smtps://mail.example", 465, Encryption::Tls),
            ("SMTP://mail.example/", 587, Encryption::StartTls),
            ("smtp://mail.example:25", 25, Encryption::StartTls),
            ("smtp://mail.example:465", 465, Encryption::Tls),
            ("smtps://mail.example:587", 587, Encryption::StartTls),
            ("smtp://relay:25?tls=none", 25, Encryption::None),
            ("smtp://[::1]:25", 25, Encryption::None),
            ("smtp://localhost?ca=ca.pem", 587, Encryption::StartTls),
            ("smtp://localhost?tls=required", 587, Encryption::StartTls),
        ] {
            let server: Server = url.parse().unwrap();
            assert_eq!((server.port, server.encryption), (port, encryption), "{url}");
        }
        for url in [
            "mail.example:587",
            "https://mail.example",
            "smtp://",
            "smtp://sam@mail.example",
            "smtps://a?tls=none",
        ] {
            assert_eq!(url.parse::<Server>().unwrap_err(), UrlError, "{url}");
        }
    }

    #[test]
    fn password_may_be_raw_or_escaped_and_is_never_displayed() {
        for login in ["sam@acme.example:p@ss/w#rd?+ :", "sam%40acme.example:p%40ss%2Fw%23rd%3F+%20%3A"] {
            let server: Server = format!("smtps://{login}@mail.example").parse().unwrap();
            assert_eq!(server.credentials, Some(("sam@acme.example", "p@ss/w#rd?+ :").into()));
            assert!(!format!("{server} {server:?}").contains("p@ss"));
        }
    }
}
