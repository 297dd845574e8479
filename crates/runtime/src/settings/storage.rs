use std::path::Path;
use std::time::Duration;

use secrecy::{ExposeSecret, SecretString};
use serde::Deserialize;

use super::validation::{Section, Validator};

#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct DatabaseSettings {
    /// `postgres://user:password@host/database` or `sqlite://path/to/file`. With TLS: `?sslmode=verify-full`, and
    /// `&sslrootcert=/path/to/ca.pem` for a CA that the machine does not already trust.
    pub url: SecretString,
    /// Maximum PostgreSQL connections. SQLite has one writer and a few readers.
    pub pool_size: u32,
    /// How long a request waits for a connection before it fails.
    pub connect_timeout_ms: u64,
}

impl DatabaseSettings {
    pub fn is_sqlite(&self) -> bool {
        self.url.expose_secret().starts_with("sqlite:")
    }

    /// `None` for PostgreSQL.
    pub fn file(&self) -> Option<&Path> {
        self.url.expose_secret().strip_prefix("sqlite://").map(Path::new)
    }

    pub fn connect_timeout(&self) -> Duration {
        Duration::from_millis(self.connect_timeout_ms)
    }
}

impl Section for DatabaseSettings {
    fn check(&self, check: &mut Validator<'_>) {
        check.scheme("url", &self.url, &["postgres://", "postgresql://", "sqlite://"]);
        check.in_range("pool_size", self.pool_size, 1, 1000);
        check.positive("connect_timeout_ms", self.connect_timeout_ms);
    }
}

#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct BusSettings {
    /// `amqp://user:password@host:5672/%2f`, or `memory:` within one process.
    pub url: SecretString,
    /// Maximum unacknowledged events per consumer.
    pub prefetch: u16,
    /// How long a publish waits for the broker's confirm before it counts as failed.
    pub publish_timeout_ms: u64,
}

impl BusSettings {
    pub fn is_memory(&self) -> bool {
        self.url.expose_secret().starts_with("memory:")
    }

    pub fn publish_timeout(&self) -> Duration {
        Duration::from_millis(self.publish_timeout_ms)
    }
}

impl Section for BusSettings {
    fn check(&self, check: &mut Validator<'_>) {
        check.scheme("url", &self.url, &["amqp://", "amqps://", "memory:"]);
        check.positive("prefetch", self.prefetch.into());
        check.positive("publish_timeout_ms", self.publish_timeout_ms);
    }
}

/// `[outbox]`: how events get from the database to the broker.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct OutboxSettings {
    /// Maximum events in flight to the broker.
    pub relay_in_flight: usize,
    /// How often the outbox is swept for events left by a crash or a broker outage.
    pub sweep_interval_ms: u64,
    /// When a published event that no consumer has recorded is published again.
    pub republish_after_ms: u64,
    /// How long one process may hold an event before another may lease it.
    pub lease_ms: u64,
}

impl OutboxSettings {
    pub fn sweep_interval(&self) -> Duration {
        Duration::from_millis(self.sweep_interval_ms)
    }

    pub fn republish_after(&self) -> Duration {
        Duration::from_millis(self.republish_after_ms)
    }

    pub fn lease(&self) -> Duration {
        Duration::from_millis(self.lease_ms)
    }
}

impl Section for OutboxSettings {
    fn check(&self, check: &mut Validator<'_>) {
        check.in_range("relay_in_flight", self.relay_in_flight, 1, 65_536);
        check.positive("sweep_interval_ms", self.sweep_interval_ms);
        check.positive("republish_after_ms", self.republish_after_ms);
        check.positive("lease_ms", self.lease_ms);
    }
}

/// `[retention]`: how long data is kept. 0 keeps it forever.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RetentionSettings {
    /// Conversations without a new message for this long are deleted with all related data.
    pub conversations_days: u32,
    /// The delivery log.
    pub deliveries_days: u32,
    pub audit_days: u32,
    /// Events that were published and consumed.
    pub events_days: u32,
    pub sweep_interval_ms: u64,
}

impl Section for RetentionSettings {
    fn check(&self, check: &mut Validator<'_>) {
        check.positive("sweep_interval_ms", self.sweep_interval_ms);
    }
}
