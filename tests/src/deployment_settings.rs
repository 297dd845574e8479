//! A deployment's settings, by their environment variable names.

use std::collections::BTreeMap;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Mode {
    /// `deskbell`: everything in one process, on SQLite.
    Embedded,
    /// Three processes on PostgreSQL and RabbitMQ.
    Services,
}

pub const OWNER: &str = "+14155552671";
pub const MANAGER: &str = "+14155552672";
pub const SENDER: &str = "+15005550006";
pub const BUSINESS: &str = "Bright Homes";
pub const ADMIN_EMAIL: &str = "owner@example.com";
pub const ADMIN_PASSWORD: &str = "correct horse battery staple";

pub const ACCOUNT_SID: &str = "AC00000000000000000000000000000001";
pub const AUTH_TOKEN: &str = "e2e-auth-token";

/// Shortens delays so tests run in seconds. Lifts the per-IP and per-phone limits, because every customer
/// connects from this machine and notifies the same owner.
const FAST_SETTINGS: &[(&str, &str)] = &[
    ("DESKBELL__PROCESS__WORKER_THREADS", "2"),
    ("DESKBELL__PROCESS__STARTUP_TIMEOUT_MS", "20000"),
    ("DESKBELL__DATABASE__POOL_SIZE", "6"),
    ("DESKBELL__CHAT_API__WORKERS", "1"),
    ("DESKBELL__CHAT_API__CONVERSATIONS_PER_IP_PER_HOUR", "1000000"),
    ("DESKBELL__CHAT_API__URGENT_MARKS_PER_HOUR", "0"),
    ("DESKBELL__CHAT_API__MESSAGES_PER_IP_PER_MINUTE", "1000000"),
    ("DESKBELL__CHAT_API__MESSAGES_PER_VISITOR_PER_MINUTE", "1000000"),
    ("DESKBELL__CHAT_API__READS_PER_IP_PER_MINUTE", "1000000"),
    ("DESKBELL__CHAT_API__FILES_PER_IP_PER_HOUR", "1000000"),
    ("DESKBELL__ADMIN_API__REQUESTS_PER_IP_PER_MINUTE", "1000000"),
    ("DESKBELL__OUTBOX__SWEEP_INTERVAL_MS", "200"),
    ("DESKBELL__OUTBOX__LEASE_MS", "2000"),
    ("DESKBELL__TWILIO__REQUEST_TIMEOUT_MS", "1500"),
    ("DESKBELL__NOTIFIER__LEASE_MS", "2500"),
    ("DESKBELL__NOTIFIER__CLAIM_POLL_MS", "200"),
    ("DESKBELL__NOTIFIER__SEGMENTS_PER_SECOND", "1000"),
    ("DESKBELL__NOTIFIER__CHAT_TEXTS_PER_10_MIN", "0"),
    ("DESKBELL__NOTIFIER__RETRY_DELAY_MIN_MS", "200"),
    ("DESKBELL__NOTIFIER__RETRY_DELAY_MAX_MS", "1000"),
    ("DESKBELL__NOTIFIER__RECONCILE_WINDOW_MS", "3000"),
    ("DESKBELL__NOTIFIER__CIRCUIT_OPEN_MS", "1000"),
];

#[derive(Debug, Clone)]
pub struct Setup {
    settings: BTreeMap<String, String>,
    /// The test's own RabbitMQ; `None` uses the shared one.
    pub(crate) amqp_url: Option<String>,
    /// The test's own PostgreSQL database; `None` creates one on the shared server.
    pub(crate) database_url: Option<String>,
}

impl Setup {
    /// An owner with a phone, a Twilio account, and short delays.
    pub fn standard() -> Self {
        let setup = Self { settings: BTreeMap::new(), amqp_url: None, database_url: None };
        let quick = FAST_SETTINGS.iter().fold(setup, |setup, (name, value)| setup.with(name, value));
        quick
            .with("TWILIO_ACCOUNT_SID", ACCOUNT_SID)
            .with("TWILIO_AUTH_TOKEN", AUTH_TOKEN)
            .with("TWILIO_PHONE_NUMBER", SENDER)
            .with("OWNER_PHONE_NUMBER", OWNER)
            .with("DESKBELL__FILES__STORE", "files")
            .with("DESKBELL__PUSH__CONTACT", ADMIN_EMAIL)
            .with("DESKBELL__PUSH__EXPO_ENABLED", "true")
            .with("DESKBELL__PUSH__EXPO_ACCESS_TOKEN", "e2e-expo-token")
            .with("DESKBELL__OUTGOING__PRIVATE_HOSTS", "127.0.0.1")
            .with("BUSINESS_NAME", BUSINESS)
            .with("ADMIN_EMAIL", ADMIN_EMAIL)
            .with("ADMIN_PASSWORD", ADMIN_PASSWORD)
    }

    pub fn with(mut self, name: &str, value: &str) -> Self {
        self.settings.insert(name.to_owned(), value.to_owned());
        self
    }

    /// Enables email through the deployment's SMTP server.
    pub fn with_email(self) -> Self {
        self.with("MAIL_FROM", "chat@bright.example")
    }

    pub fn without_twilio(self) -> Self {
        self.without("TWILIO_ACCOUNT_SID").without("TWILIO_AUTH_TOKEN").without("TWILIO_PHONE_NUMBER")
    }

    pub fn without(mut self, name: &str) -> Self {
        self.settings.remove(name);
        self
    }

    /// Uses the test's own servers, which it can kill.
    pub fn with_servers(self, database_url: &str, amqp_url: &str) -> Self {
        Self { amqp_url: Some(amqp_url.to_owned()), database_url: Some(database_url.to_owned()), ..self }
    }

    pub(crate) fn settings(&self) -> impl Iterator<Item = (&String, &String)> {
        self.settings.iter()
    }
}
