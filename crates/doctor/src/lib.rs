//! Installation checks and their remedies, for `deskbell doctor` and the admin panel.
//!
//! The only database write is a heartbeat, since only a write reveals a full disk. Nothing changes at Twilio
//! except through [`Doctor::fix_webhooks`] and [`TwilioConnector`].
//! Titles and remedies are for display; code should use [`Check::status`].

mod backups;
mod calls;
mod check;
mod database_contents;
mod disk;
mod email;
mod files;
mod findings;
mod integrations;
mod offline_replies;
mod offsite_backups;
mod outage;
mod public_urls;
mod push;
mod sms_provider;
mod twilio;

pub use backups::check_archived_backups;
pub use check::{Check, Status, Subject};
pub use database_contents::{
    check_chat_numbers, check_sms_rejection, is_sending_broken, is_waiting_for_provider, late_remedy,
};
pub use deskbell_offsite::DAYS_KEPT as OFFSITE_BACKUP_DAYS;
pub use email::{check_email_queue, email_form_remedy};
pub use integrations::check_integrations;
pub use offline_replies::check_text_consent;
pub use outage::{Cause, Outage, database_damaged, scan_for_damage};
pub use twilio::{ConnectError, NumberChoice, Takeover, TwilioConnector, awaits_registration};

use std::path::PathBuf;
use std::time::Duration;

use deskbell_backup::SqliteFile;
use deskbell_bus::Bus;
use deskbell_domain::phone::Country;
use deskbell_domain::time::CLOCK_SKEW_MAX;
use deskbell_domain::{Clock as _, SystemClock, Timestamp};
use deskbell_runtime::Settings;
use deskbell_runtime::settings::sms_provider::SmsProviderSettings;
use deskbell_runtime::settings::{
    BackupSettings, FileLocation, PublicSettings, SettingsWarning, WarningTopic,
};
use deskbell_store::{Store, StoreError};
use tokio::sync::watch;

/// The name of the doctor's own heartbeat.
const DOCTOR: &str = "doctor";
/// The services' heartbeat names.
const SERVICES: [&str; 3] = ["admin-api", "chat-api", "sms-notifier"];
/// Services write a heartbeat every few seconds.
const HEARTBEAT_TIMEOUT: Duration = Duration::from_secs(20);

#[derive(Clone, Debug)]
pub struct Doctor {
    sms: Result<SmsProviderSettings, String>,
    email: Option<deskbell_mail::Account>,
    push_disabled_reason: Option<&'static str>,
    public: PublicSettings,
    backup: BackupSettings,
    file_location: Option<FileLocation>,
    file_bytes_max: i64,
    disk_paths: Vec<PathBuf>,
    default_country: Country,
    warnings: Vec<SettingsWarning>,
    needs_broker: bool,
    has_sms_settings: bool,
    broker_timeout: Duration,
    /// The latest results about Twilio numbers, shared by clones.
    number_checks: watch::Sender<Vec<Check>>,
}

impl Doctor {
    /// For a process that has all services' settings: the all-in-one process or a command.
    pub fn new(settings: &Settings) -> Self {
        Self {
            sms: settings.sms_provider().map_err(|error| error.to_string()),
            email: settings.email.account(),
            push_disabled_reason: settings.push_contact().err(),
            public: settings.public.clone(),
            backup: settings.backup.clone(),
            file_location: settings.file_location(),
            file_bytes_max: settings.files.max_total_bytes(),
            disk_paths: disk::watched_paths(settings),
            default_country: settings.notifications.default_country(),
            warnings: settings.warnings(),
            needs_broker: !settings.bus.is_memory(),
            has_sms_settings: true,
            broker_timeout: Duration::from_secs(10),
            number_checks: watch::Sender::default(),
        }
    }

    /// For use inside one service, which may lack Twilio credentials. Shortens timeouts because a user is
    /// waiting.
    #[must_use]
    pub fn for_single_service(mut self) -> Self {
        self.has_sms_settings = !self.needs_broker;
        self.broker_timeout = Duration::from_secs(2);
        // This copy lasts as long as the service, so it must not keep a one-time agreement.
        if let Ok(SmsProviderSettings::Twilio(account)) = &mut self.sms
            && let Some(connection) = &mut account.connection
        {
            connection.is_takeover_pending = false;
        }
        self
    }

    pub async fn run_all(&self, store: &Store, bus: &Bus, now: Timestamp) -> Vec<Check> {
        scan_for_damage(store).await;
        let mut checks = vec![self.check_database(store, now).await];
        checks.extend(self.check_services(store, now).await);
        checks.extend(self.check_clock(store).await);
        checks.extend(self.check_backup(store));
        checks.extend(self.check_offsite_backup(store).await);
        checks.extend(self.probe_backup_bucket().await);
        checks.push(self.check_files(store).await);
        checks.extend(self.check_disk());
        checks.push(self.check_broker(bus).await);
        checks.extend(self.check_settings());
        checks.extend(self.probe_public_urls().await);
        checks.extend(self.check_sms().await);
        checks.extend(self.check_calls(store).await);
        checks.extend(self.check_email_server().await);
        checks.push(self.check_push(store).await);
        checks.extend(check_integrations(store, now).await.ok().flatten());
        checks.extend(self.check_data(store, now).await);
        checks
    }

    /// Checks that the database is reachable, has the right schema and accepts writes.
    pub async fn check_database(&self, store: &Store, now: Timestamp) -> Check {
        if store.is_damaged() {
            return database_damaged();
        }
        match store.check_schema().await {
            Ok(()) => {}
            Err(error @ (StoreError::Schema(_) | StoreError::Query(_))) => return unusable_database(error),
            Err(error) => return database_unreachable(error),
        }
        let is_newer = store.migrations().await.is_ok_and(|migrations| !migrations.unknown.is_empty());
        match (store.heartbeat(DOCTOR, now).await, store.check_writes()) {
            (Ok(()), _) if is_newer => Check::warning(
                Subject::Database,
                "a newer release has upgraded the database; this release is still compatible",
            )
            .with_remedy("Upgrade this server to the newer release."),
            (Err(error), _) if error.is_transaction_pooling() => unusable_database(error),
            // This database user may lack write permission here, which is fine.
            (Ok(()) | Err(StoreError::Query(_)), _) => {
                Check::ok(Subject::Database, "connected and accepting writes")
            }
            (_, Err(refusal)) => writes_rejected(refusal),
            (Err(error), Ok(())) => database_unreachable(error),
        }
    }

    /// Checks the services' heartbeats. `None` if the database user may not read them.
    pub async fn check_services(&self, store: &Store, now: Timestamp) -> Option<Check> {
        let heartbeats = store.heartbeats().await.ok()?;
        let missing = missing_services(&heartbeats, now);
        // Without a broker, one process runs all services.
        let is_running = missing.len() < SERVICES.len();
        let check = if missing.is_empty() || (is_running && !self.needs_broker) {
            Check::ok(Subject::Services, "all services are running")
        } else if store.check_writes().is_err() {
            Check::warning(
                Subject::Services,
                "service status is unavailable while the database is rejecting writes",
            )
        } else if !is_running {
            not_running()
        } else {
            services_down(&missing)
        };
        Some(check)
    }

    /// Compares this machine's clock with the database's; `None` if they agree.
    pub async fn check_clock(&self, store: &Store) -> Option<Check> {
        let database_time = store.time().await.ok()?;
        let local_time = SystemClock.now();
        let skew = local_time.since(database_time).max(database_time.since(local_time));
        let check = Check::warning(
            Subject::Clock,
            format!("the server and database clocks are {} seconds apart", skew.as_secs()),
        );
        (skew > CLOCK_SKEW_MAX).then(|| check.with_remedy("Sync both clocks, for example with NTP."))
    }

    /// Checks the age of the last nightly backup. `None` for PostgreSQL, which has no nightly backups.
    pub fn check_backup(&self, store: &Store) -> Option<Check> {
        // The backups are dated by the system clock.
        Some(backups::check(&SqliteFile::new(store.file()?), &self.backup, SystemClock.now()))
    }

    pub async fn check_broker(&self, bus: &Bus) -> Check {
        if !self.needs_broker {
            return Check::ok(Subject::Broker, "not needed when Deskbell runs as a single process");
        }
        let _reported_below = tokio::time::timeout(self.broker_timeout, bus.wait_connected()).await;
        broker_problem(bus.health()).unwrap_or_else(|| Check::ok(Subject::Broker, "connected"))
    }

    /// Checks the public URLs, the proxies, and misspelled variables.
    pub fn check_settings(&self) -> Vec<Check> {
        let mut checks = vec![
            public_urls::check(&self.public, &self.warnings),
            public_urls::check_proxies(&self.warnings),
        ];
        checks.extend(self.warnings_for(WarningTopic::Ignored, Subject::Settings));
        checks
    }

    /// Reports public URLs that don't reach their service. Deskbell must be running.
    pub async fn probe_public_urls(&self) -> Vec<Check> {
        public_urls::probe_all(&self.public).await
    }

    /// Whether customers can send messages, or `None` if this server can't reach the chat's public URL.
    pub async fn is_chat_ready(&self) -> Option<bool> {
        public_urls::is_ready(&self.public.chat_url).await
    }

    fn warnings_for(&self, topic: WarningTopic, subject: Subject) -> impl Iterator<Item = Check> {
        let warnings = self.warnings.iter().filter(move |warning| warning.topic == topic);
        warnings.map(move |warning| Check::warning(subject, &warning.finding).with_remedy(&warning.remedy))
    }

    /// Whether this process is the one that sends texts and is in dry-run mode.
    pub fn is_dry_run(&self) -> bool {
        self.has_sms_settings && matches!(self.sms, Ok(SmsProviderSettings::DryRun { .. }))
    }

    /// Whether this process has an SMS provider's credentials.
    pub const fn has_provider(&self) -> bool {
        !matches!(self.sms, Ok(SmsProviderSettings::DryRun { .. }) | Err(_))
    }

    /// Whether this process has no credentials, but a separate sms-notifier might.
    pub const fn may_lack_credentials(&self) -> bool {
        !self.has_sms_settings && !self.has_provider()
    }

    /// The settings problem that customers or the owner will notice first.
    pub fn first_settings_issue(&self) -> Option<Check> {
        let checks =
            [public_urls::check(&self.public, &self.warnings), public_urls::check_proxies(&self.warnings)];
        checks.into_iter().find(|check| check.status != Status::Ok)
    }

    /// `None` if this process has no mail server configured.
    pub async fn check_email_server(&self) -> Option<Check> {
        Some(email::check_server(self.email.as_ref()?).await)
    }

    /// A service's own database user may not see every table; that gives a warning, not a failure.
    pub async fn check_data(&self, store: &Store, now: Timestamp) -> Vec<Check> {
        let mut checks = database_contents::checks(store, self.default_country, now).await;
        checks.extend(self.check_notifier_credentials(store).await.ok().flatten());
        checks
    }
}

pub fn missing_services(heartbeats: &[(String, Timestamp)], now: Timestamp) -> Vec<&'static str> {
    services_silent_for(HEARTBEAT_TIMEOUT, heartbeats, now)
}

fn services_silent_for(
    timeout: Duration,
    heartbeats: &[(String, Timestamp)],
    now: Timestamp,
) -> Vec<&'static str> {
    let is_running = |service: &&str| {
        heartbeats.iter().any(|(known, beat_at)| known == service && now.since(*beat_at) <= timeout)
    };
    SERVICES.into_iter().filter(|service| !is_running(service)).collect()
}

fn services_down(missing: &[&str]) -> Check {
    let services = missing.join(" and ");
    let are = if missing.len() > 1 { "are" } else { "is" };
    Check::failed(Subject::Services, format!("{services} {are} not running"))
        .with_remedy(format!("Start {services}, or check the server log."))
}

fn writes_rejected(error: impl std::fmt::Display) -> Check {
    Check::failed(Subject::Database, format!("customers can't send messages because {error}")).with_remedy(
        "Free up disk space on the server. With PostgreSQL, also check that DATABASE_URL isn't read-only.",
    )
}

fn broker_problem(health: deskbell_bus::Health) -> Option<Check> {
    if !health.connected {
        return Some(broker_unreachable(health.last_error.as_deref().unwrap_or("timed out")));
    }
    let check = Check::failed(Subject::Broker, format!("not accepting messages: {}", health.blocked?));
    Some(check.with_remedy("Free up memory or disk space on the RabbitMQ server."))
}

pub fn not_running() -> Check {
    Check::warning(Subject::Services, "Deskbell is not running").with_remedy(
        "Start Deskbell. If it won't start, check the server log (with systemd: `journalctl -u deskbell`).",
    )
}

pub fn database_unreachable(error: impl std::fmt::Display) -> Check {
    Check::failed(Subject::Database, error.to_string()).with_remedy(
        "Check that the database is running and has free disk space, and that DATABASE_URL has the \
         correct host and password.",
    )
}

/// For errors whose message already includes the fix.
pub fn unusable_database(error: impl std::fmt::Display) -> Check {
    Check::failed(Subject::Database, error.to_string())
}

/// For a SQLite file that the next start will create or migrate.
pub fn database_pending(title: impl Into<String>) -> Check {
    Check::warning(Subject::Database, title).with_remedy("Start Deskbell, then run this command again.")
}

pub fn broker_unreachable(error: impl std::fmt::Display) -> Check {
    Check::failed(Subject::Broker, format!("couldn't connect: {error}"))
        .with_remedy("Check that RabbitMQ is running and AMQP_URL is correct.")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn service_without_recent_heartbeat_is_missing() {
        let now = Timestamp::from_micros(1_780_000_000_000_000);
        let heartbeats = [("admin-api", 0), ("chat-api", 20), ("sms-notifier", 21)]
            .map(|(service, ago_s)| (service.to_owned(), now.minus(Duration::from_secs(ago_s))));
        assert_eq!(missing_services(&heartbeats, now), ["sms-notifier"]);
        assert_eq!(missing_services(&heartbeats[..1], now), ["chat-api", "sms-notifier"]);
    }
}
