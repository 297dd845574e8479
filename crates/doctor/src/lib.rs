//! Installation checks and their remedies, for `deskbell doctor` and the admin panel.
//!
//! The only database write is a heartbeat, since only a write reveals a full disk. Titles and remedies are
//! for display; code should use [`Check::status`].

mod account;
mod addresses;
mod alerts;
mod backups;
mod calls;
mod check;
mod connections;
mod content;
mod customers;
mod files;
mod mail;

pub use backups::earlier_backups;
pub use check::{Check, Status};
pub use connections::connections;
pub use content::{chat_numbers, late_remedy, refusal};
pub use mail::mails;

use std::time::Duration;

use deskbell_backup::SqliteFile;
use deskbell_bus::Bus;
use deskbell_domain::phone::Country;
use deskbell_domain::time::CLOCK_SKEW_MAX;
use deskbell_domain::{Clock as _, SystemClock, Timestamp};
use deskbell_runtime::Settings;
use deskbell_runtime::settings::{
    BackupSettings, FilePlace, PublicSettings, SettingsWarning, SmsProviderSettings, WarningTopic,
};
use deskbell_store::{Store, StoreError};

const DATABASE: &str = "Database";
const SERVICES_NAME: &str = "Services";
/// The name of the doctor's own heartbeat.
const DOCTOR: &str = "doctor";
/// The services' heartbeat names.
const SERVICES: [&str; 3] = ["admin-api", "chat-api", "sms-notifier"];
/// Services write a heartbeat every few seconds.
const SILENT_AFTER: Duration = Duration::from_secs(20);

#[derive(Clone, Debug)]
pub struct Doctor {
    sms: Result<SmsProviderSettings, String>,
    mail: Option<deskbell_mail::Account>,
    alerts_off: Option<&'static str>,
    public: PublicSettings,
    backup: BackupSettings,
    file_place: Option<FilePlace>,
    file_bytes_max: i64,
    default_country: Country,
    warnings: Vec<SettingsWarning>,
    needs_broker: bool,
    knows_account: bool,
    broker_timeout: Duration,
}

impl Doctor {
    /// For a process that has all services' settings: the all-in-one process or a command.
    pub fn new(settings: &Settings) -> Self {
        Self {
            sms: settings.sms_provider().map_err(|error| error.to_string()),
            mail: settings.mail.account(),
            alerts_off: settings.push_contact().err(),
            public: settings.public.clone(),
            backup: settings.backup.clone(),
            file_place: settings.file_place(),
            file_bytes_max: settings.files.max_total_bytes(),
            default_country: settings.notifications.default_country(),
            warnings: settings.warnings(),
            needs_broker: !settings.bus.is_memory(),
            knows_account: true,
            broker_timeout: Duration::from_secs(10),
        }
    }

    /// For use inside one service, which may lack Twilio credentials. Shortens timeouts because a user is
    /// waiting.
    #[must_use]
    pub fn of_one_service(mut self) -> Self {
        self.knows_account = !self.needs_broker;
        self.broker_timeout = Duration::from_secs(2);
        self
    }

    pub async fn examine(&self, store: &Store, bus: &Bus, now: Timestamp) -> Vec<Check> {
        let mut checks = vec![self.database(store, now).await];
        checks.extend(self.services(store, now).await);
        checks.extend(self.clock(store).await);
        checks.extend(self.backup(store, now));
        checks.push(self.files(store).await);
        checks.push(self.broker(bus).await);
        checks.extend(self.settings());
        checks.extend(self.sms().await);
        checks.extend(self.calls(store).await);
        checks.extend(self.mail().await);
        checks.push(self.alerts(store).await);
        checks.extend(self.content(store, now).await);
        checks
    }

    /// Checks that the database is reachable, has the right schema and accepts writes.
    pub async fn database(&self, store: &Store, now: Timestamp) -> Check {
        match store.check_schema().await {
            Ok(()) => {}
            Err(error @ (StoreError::Schema(_) | StoreError::Query(_))) => return unusable_database(error),
            Err(error) => return no_database(error),
        }
        let is_newer = store.migrations().await.is_ok_and(|migrations| !migrations.unknown.is_empty());
        match (store.beat(DOCTOR, now).await, store.check_writes()) {
            (Ok(()), _) if is_newer => Check::warning(
                DATABASE,
                "a newer release has upgraded the database; this release is still compatible",
            )
            .with_remedy("Upgrade this server to the newer release."),
            (Err(error), _) if error.is_transaction_pooling() => unusable_database(error),
            // This database user may lack write permission here, which is fine.
            (Ok(()) | Err(StoreError::Query(_)), _) => Check::ok(DATABASE, "connected and accepting writes"),
            (_, Err(refusal)) => Check::failed(DATABASE, refusal.to_string()).with_remedy(
                "Free up disk space on the database server, or point DATABASE_URL to a writable server.",
            ),
            (Err(error), Ok(())) => no_database(error),
        }
    }

    /// Checks the services' heartbeats. `None` if the database user may not read them.
    pub async fn services(&self, store: &Store, now: Timestamp) -> Option<Check> {
        let beats = store.heartbeats().await.ok()?;
        let missing = missing_services(&beats, now);
        // Without a broker, one process runs all services.
        let is_running = missing.len() < SERVICES.len();
        let check = if missing.is_empty() || (is_running && !self.needs_broker) {
            Check::ok(SERVICES_NAME, "all services are running")
        } else if store.check_writes().is_err() {
            Check::warning(
                SERVICES_NAME,
                "service status is unavailable while the database is rejecting writes",
            )
        } else if !is_running {
            not_running()
        } else {
            let (services, are) = (missing.join(" and "), if missing.len() > 1 { "are" } else { "is" });
            Check::failed(SERVICES_NAME, format!("{services} {are} not running"))
                .with_remedy(format!("Start {services}, or check the server log."))
        };
        Some(check)
    }

    /// Compares this machine's clock with the database's; `None` if they agree.
    pub async fn clock(&self, store: &Store) -> Option<Check> {
        let (right, own) = (store.time().await.ok()?, SystemClock.now());
        let off = own.since(right).max(right.since(own));
        let check = Check::warning(
            "Clock",
            format!("the server and database clocks are {} seconds apart", off.as_secs()),
        );
        (off > CLOCK_SKEW_MAX).then(|| check.with_remedy("Sync both clocks, for example with NTP."))
    }

    /// Checks the age of the last nightly backup. `None` for PostgreSQL, which Deskbell doesn't back up.
    pub fn backup(&self, store: &Store, now: Timestamp) -> Option<Check> {
        Some(backups::check(&SqliteFile::at(store.file()?), &self.backup, now))
    }

    pub async fn broker(&self, bus: &Bus) -> Check {
        if !self.needs_broker {
            return Check::ok("Broker", "not needed when Deskbell runs as a single process");
        }
        let reached = tokio::time::timeout(self.broker_timeout, bus.wait_connected()).await.is_ok();
        let health = bus.health();
        match (reached, health.blocked) {
            (true, None) => Check::ok("Broker", "connected"),
            (true, Some(reason)) => Check::failed("Broker", format!("not accepting messages: {reason}"))
                .with_remedy("Free up memory or disk space on the RabbitMQ server."),
            (false, _) => no_broker(health.last_error.unwrap_or_else(|| "timed out".to_owned())),
        }
    }

    /// Checks the public URLs, the proxies, and misspelled variables.
    pub fn settings(&self) -> Vec<Check> {
        let mut checks =
            vec![addresses::check(&self.public, &self.warnings), addresses::proxies(&self.warnings)];
        checks.extend(self.warned_of(WarningTopic::Names, "Settings"));
        checks
    }

    /// Reports public URLs that don't reach their service. Deskbell must be running.
    pub async fn try_addresses(&self) -> Vec<Check> {
        addresses::tried(&self.public).await
    }

    fn warned_of(&self, topic: WarningTopic, name: &'static str) -> impl Iterator<Item = Check> {
        let warnings = self.warnings.iter().filter(move |warning| warning.topic == topic);
        warnings.map(move |warning| Check::warning(name, &warning.finding).with_remedy(&warning.remedy))
    }

    /// Whether this process is the one that sends texts and is in dry-run mode.
    pub fn only_shows_texts(&self) -> bool {
        self.knows_account && matches!(self.sms, Ok(SmsProviderSettings::DryRun { .. }))
    }

    /// The settings problem that customers or the owner will notice first.
    pub fn trouble_with_settings(&self) -> Option<Check> {
        let checks = [addresses::check(&self.public, &self.warnings), addresses::proxies(&self.warnings)];
        checks.into_iter().find(|check| check.status != Status::Ok)
    }

    /// Checks that texts can be sent and that delivery reports come back.
    pub async fn sms(&self) -> Vec<Check> {
        match &self.sms {
            Err(error) => vec![Check::failed("SMS", error)],
            Ok(SmsProviderSettings::DryRun { .. }) if !self.knows_account => vec![
                Check::warning(
                    "Twilio account",
                    "can't be checked here because only sms-notifier has the credentials",
                )
                .with_remedy("Run `deskbell doctor` with the sms-notifier settings."),
            ],
            Ok(SmsProviderSettings::DryRun { reason }) if self.needs_broker => vec![
                Check::warning(
                    "SMS",
                    format!("with these settings, texts are logged but not sent because {reason}"),
                )
                .with_remedy("Texts are sent by sms-notifier, so run `deskbell doctor` with its settings."),
            ],
            Ok(SmsProviderSettings::DryRun { reason }) => {
                vec![Check::warning("SMS", format!("texts are logged but not sent because {reason}"))]
            }
            Ok(SmsProviderSettings::Twilio(account)) => {
                let mut checks = account::checks(account, self.public.notifier_url.as_ref()).await;
                checks.extend(self.warned_of(WarningTopic::Sender, account::SENDER));
                checks
            }
        }
    }

    /// `None` if this process has no mail server configured.
    pub async fn mail(&self) -> Option<Check> {
        Some(mail::server(self.mail.as_ref()?).await)
    }

    /// A service's own database user may not see every table; that gives a warning, not a failure.
    pub async fn content(&self, store: &Store, now: Timestamp) -> Vec<Check> {
        content::checks(store, self.default_country, now).await
    }
}

pub fn missing_services(beats: &[(String, Timestamp)], now: Timestamp) -> Vec<&'static str> {
    let is_running = |service: &&str| {
        beats.iter().any(|(known, beat_at)| known == service && now.since(*beat_at) <= SILENT_AFTER)
    };
    SERVICES.into_iter().filter(|service| !is_running(service)).collect()
}

pub fn not_running() -> Check {
    Check::warning(SERVICES_NAME, "Deskbell is not running").with_remedy(
        "Start Deskbell. If it won't start, check the server log (with systemd: `journalctl -u deskbell`).",
    )
}

pub fn no_database(error: impl std::fmt::Display) -> Check {
    Check::failed(DATABASE, error.to_string()).with_remedy(
        "Check that the database is running and has free disk space, and that DATABASE_URL has the \
         correct host and password.",
    )
}

/// For errors whose message already includes the fix.
pub fn unusable_database(error: impl std::fmt::Display) -> Check {
    Check::failed(DATABASE, error.to_string())
}

/// For a SQLite file that the next start will create or migrate.
pub fn database_not_yet(title: impl Into<String>) -> Check {
    Check::warning(DATABASE, title).with_remedy("Start Deskbell, then run this command again.")
}

pub fn no_broker(error: impl std::fmt::Display) -> Check {
    Check::failed("Broker", format!("couldn't connect: {error}"))
        .with_remedy("Check that RabbitMQ is running and AMQP_URL is correct.")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn who_has_given_no_sign_of_life_lately_is_missing() {
        let now = Timestamp::from_micros(1_780_000_000_000_000);
        let beats = [("admin-api", 0), ("chat-api", 20), ("sms-notifier", 21)]
            .map(|(service, ago_s)| (service.to_owned(), now.minus(Duration::from_secs(ago_s))));
        assert_eq!(missing_services(&beats, now), ["sms-notifier"]);
        assert_eq!(missing_services(&beats[..1], now), ["chat-api", "sms-notifier"]);
    }
}
