use std::fmt;
use std::time::Duration;

use lapin::uri::AMQPUri;
use url::{Host, Position, Url};

#[derive(Clone)]
pub struct BusSettings {
    /// `amqp://user:password@host:port/vhost`, the same with `amqps`, or `memory:` for the in-process bus.
    pub url: String,
    /// Shown in the broker's list of connections.
    pub connection_name: String,
    pub role: Role,
    /// How many deliveries a consumer may hold unsettled.
    pub prefetch: u16,
    /// How long a publish waits for its confirm.
    pub publish_timeout: Duration,
    /// Maximum publishes in flight; further ones wait.
    pub publish_concurrency: u16,
    /// How long opening a session may take.
    pub connect_timeout: Duration,
    /// Delay before the first retry; doubles on each attempt.
    pub retry_delay_min: Duration,
    pub retry_delay_max: Duration,
    /// How many hints a slow receiver may lag behind before it misses some.
    pub hint_capacity: usize,
    /// Maximum unsettled events before the in-process bus rejects publishes.
    pub memory_capacity: usize,
    /// A PEM CA certificate trusted for `amqps` in addition to the system roots.
    pub tls_ca_pem: Option<String>,
}

/// Which part of the topology a process needs. Every process declares all of it if its broker user may; otherwise
/// it only verifies what its role needs.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Role {
    /// Publishes events and exchanges hints.
    Publisher,
    /// Consumes events as well.
    Consumer,
    /// Exchanges hints only.
    LiveOnly,
}

impl BusSettings {
    pub fn new(url: impl Into<String>, connection_name: impl Into<String>) -> Self {
        Self {
            url: url.into(),
            connection_name: connection_name.into(),
            role: Role::Consumer,
            prefetch: 64,
            publish_timeout: Duration::from_secs(5),
            publish_concurrency: 256,
            connect_timeout: Duration::from_secs(10),
            retry_delay_min: Duration::from_millis(100),
            retry_delay_max: Duration::from_secs(30),
            hint_capacity: 1024,
            memory_capacity: 10_000,
            tls_ca_pem: None,
        }
    }

    #[must_use]
    pub const fn with_role(mut self, role: Role) -> Self {
        self.role = role;
        self
    }

    pub fn validate(&self) -> Result<(), BusSettingsError> {
        self.endpoint().map(drop)
    }

    pub(crate) fn endpoint(&self) -> Result<Endpoint, BusSettingsError> {
        // The URL contains a password, so errors never include it.
        let mut url = Url::parse(&self.url).map_err(|_| BusSettingsError::InvalidUrl)?;
        match url.scheme() {
            "memory" => Ok(Endpoint::Memory),
            // An unescaped password: its first part would be mistaken for the host.
            "amqp" | "amqps" if url[Position::AfterHost..].contains('@') => Err(BusSettingsError::InvalidUrl),
            "amqp" | "amqps" => {
                // Ignore trailing slashes: no virtual host is called "" or "deskbell/".
                let path = url.path().trim_end_matches('/').to_owned();
                url.set_path(&path);

                let mut uri: AMQPUri = url.as_str().parse().map_err(|_| BusSettingsError::InvalidUrl)?;
                if let Some(Host::Ipv6(address)) = url.host() {
                    // The AMQP parser drops an IPv6 host and would use localhost.
                    uri.authority.host = address.to_string();
                }
                Ok(Endpoint::Rabbit(Box::new(uri)))
            }
            scheme => Err(BusSettingsError::UnknownScheme(scheme.to_owned())),
        }
    }
}

impl fmt::Debug for BusSettings {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("BusSettings")
            .field("url", &"[redacted]")
            .field("connection_name", &self.connection_name)
            .field("role", &self.role)
            .field("prefetch", &self.prefetch)
            .field("publish_timeout", &self.publish_timeout)
            .field("publish_concurrency", &self.publish_concurrency)
            .finish_non_exhaustive()
    }
}

#[derive(Debug, Clone)]
pub(crate) enum Endpoint {
    Memory,
    Rabbit(Box<AMQPUri>),
}

#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum BusSettingsError {
    #[error(
        "AMQP_URL is not a valid URL: expected amqp://user:password@host:5672/vhost or memory: (in the \
         password, encode @ / ? # % as %40 %2F %3F %23 %25)"
    )]
    InvalidUrl,
    #[error("AMQP_URL has an unsupported scheme `{0}`; use amqp, amqps, or memory")]
    UnknownScheme(String),
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(url: &str) -> Result<(), BusSettingsError> {
        BusSettings::new(url, "test").validate()
    }

    #[test]
    fn accepts_memory_amqp_and_amqps_schemes() {
        for url in ["memory:", "amqp://guest:guest@localhost", "amqps://u:p@broker.example:5671/deskbell"] {
            assert_eq!(check(url), Ok(()), "{url}");
        }
    }

    #[test]
    fn parses_host_and_vhost() {
        for (url, host, vhost) in [
            ("amqp://u:p@[2001:db8::5]:5672/%2f", "2001:db8::5", "/"),
            ("amqp://u:p@10.0.0.5", "10.0.0.5", "/"),
            ("amqp://u:p@broker/", "broker", "/"),
            ("amqp://u:p@broker//", "broker", "/"),
            ("amqp://u:p@broker/deskbell", "broker", "deskbell"),
            ("amqps://u:p@broker/deskbell/", "broker", "deskbell"),
            ("amqp://u:p@broker/desk%2Fbell%2F", "broker", "desk/bell/"),
        ] {
            let Ok(Endpoint::Rabbit(uri)) = BusSettings::new(url, "test").endpoint() else { panic!("{url}") };
            assert_eq!((uri.authority.host.as_str(), uri.vhost.as_str()), (host, vhost), "{url}");
        }
    }

    #[test]
    fn invalid_url_error_names_setting_and_hides_url() {
        assert_eq!(check("kafka://u:secret@x"), Err(BusSettingsError::UnknownScheme("kafka".into())));
        for url in [
            "",
            "localhost",
            "amqp://u:secret@host:notaport/",
            "//u:secret@host",
            "amqp://u:p/secret@host/deskbell",
            "amqp://u:p@ss?secret@host/deskbell",
            "amqp://u:p@ss/secret@host/deskbell",
            "amqp://u:p@ss#secret@host/deskbell",
        ] {
            let error = check(url).unwrap_err();
            assert_eq!(error, BusSettingsError::InvalidUrl, "{url}");
            assert!(error.to_string().contains("AMQP_URL") && !error.to_string().contains("secret"));
        }
    }

    #[test]
    fn debug_output_redacts_password() {
        let output = format!("{:?}", BusSettings::new("amqp://u:secret@host", "test"));
        assert!(!output.contains("secret"), "{output}");
    }
}
