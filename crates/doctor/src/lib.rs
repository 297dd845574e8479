//! Installation checks and their remedies, for `deskbell doctor` and the admin panel.
//!
//! A check's only database write is a heartbeat, since only a write reveals a full disk. Nothing changes at Twilio
//! except through [`Doctor::fix_webhooks`] and [`TwilioConnector`].
//! Titles and remedies are for display; code should use [`Check::status`].

mod backups;
mod calls;
mod check;
mod conditions;
mod configured_numbers;
mod database_contents;
mod disk;
mod email;
mod files;
mod findings;
mod integrations;
mod offline_replies;
mod offsite_backups;
mod public_urls;
mod push;
mod sms_provider;
mod twilio;
mod twilio_monitor;
mod upload_limit;

pub use backups::nightly_status;
pub use check::{Check, Status, Subject};
pub use conditions::servers::{
    database_damaged, database_pending, database_unreachable, not_running, unusable_database,
};
pub use conditions::{Cause, Condition, Snapshot};
pub use database_contents::check_chat_numbers;
pub use deskbell_offsite::DAYS_KEPT as OFFSITE_BACKUP_DAYS;
pub use email::email_form_remedy;
pub use integrations::check_integrations;
pub use offline_replies::check_text_consent;
pub use twilio::{ConnectError, NumberChoice, Takeover, TwilioConnector, awaits_registration, is_us_local};
pub use twilio_monitor::TwilioMonitor;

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
    BackupSettings, FileLocation, FirstStartSettings, PublicSettings, SettingsWarning, WarningTopic,
};
use deskbell_store::{Store, StoreError};
use tokio::sync::watch;

use crate::conditions::servers::{
    SERVICES, broker_problem, missing_services, services_down, writes_rejected,
};
use crate::twilio::TwilioReport;

/// The name of the doctor's own heartbeat.
const DOCTOR: &str = "doctor";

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
    configured: FirstStartSettings,
    warnings: Vec<SettingsWarning>,
    needs_broker: bool,
    has_sms_settings: bool,
    /// Whether accounts can be connected in the admin panel, which needs SQLite.
    can_save_accounts: bool,
    broker_timeout: Duration,
    /// The latest results about Twilio numbers, shared by clones.
    twilio_report: watch::Sender<TwilioReport>,
    /// How long a text can be overdue before it's reported.
    late_after: Duration,
}

impl Doctor {
    /// For a process that has all services' settings: the all-in-one process or a command.
    pub fn new(settings: &Settings) -> Self {
        Self {
            sms: settings.sms_provider().map_err(|error| error.to_string()),
            can_save_accounts: settings.database.is_sqlite(),
            email: settings.email.account(),
            push_disabled_reason: settings.push_contact().err(),
            public: settings.public.clone(),
            backup: settings.backup.clone(),
            file_location: settings.file_location(),
            file_bytes_max: settings.files.max_total_bytes(),
            disk_paths: disk::watched_paths(settings),
            default_country: settings.notifications.default_country(),
            configured: settings.notifications.clone(),
            warnings: settings.warnings(),
            needs_broker: !settings.bus.is_memory(),
            has_sms_settings: true,
            broker_timeout: Duration::from_secs(10),
            twilio_report: watch::Sender::default(),
            late_after: Duration::from_millis(settings.notifier.oldest_due_alarm_ms),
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
        checks.extend(self.check_backup(store).await);
        checks.extend(self.check_offsite_backup(store).await);
        checks.extend(self.probe_backup_bucket().await);
        checks.push(self.check_files(store).await);
        checks.extend(self.check_disk());

        let broker = self.probe_broker(bus).await;
        checks.push(self.check_broker(&broker));
        checks.extend(self.check_settings());
        checks.extend(self.probe_public_urls().await);
        checks.extend(self.probe_upload_limit().await);

        let _shown_by_check_database = self.load_twilio_report(store).await;
        checks.extend(self.check_sms().await);
        checks.extend(self.check_calls(store).await);
        checks.extend(self.check_email_server().await);
        checks.push(self.check_push(store).await);
        checks.extend(check_integrations(store, now).await.ok().flatten());

        self.add_data_checks(&mut checks, store, broker, now).await;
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

        // A service's heartbeat also tests its main table. The doctor's doesn't, and its success would erase that failure.
        if let Err(refusal) = store.check_writes() {
            return writes_rejected(refusal);
        }

        match (store.heartbeat(DOCTOR, now).await, store.check_writes()) {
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
        let are_all_running = missing.is_empty() || (is_running && !self.needs_broker);

        let check = if are_all_running {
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

    /// Whether admin-api should treat the notifier as stopped.
    pub async fn is_notifier_stopped(&self, store: &Store, now: Timestamp) -> Result<bool, StoreError> {
        // Without a broker, the notifier runs in this process, even if its heartbeat is late after a pause.
        if !self.needs_broker {
            return Ok(false);
        }
        let missing = missing_services(&store.heartbeats().await?, now);
        // If our own heartbeat looks old too, the clock has jumped.
        Ok(missing.contains(&"sms-notifier") && !missing.contains(&"admin-api"))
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

    /// Gives a new connection time to open.
    pub async fn probe_broker(&self, bus: &Bus) -> deskbell_bus::Health {
        let _shown_in_health = tokio::time::timeout(self.broker_timeout, bus.wait_connected()).await;
        bus.health()
    }

    pub fn check_broker(&self, health: &deskbell_bus::Health) -> Check {
        if !self.needs_broker {
            return Check::ok(Subject::Broker, "not needed when Deskbell runs as a single process");
        }
        broker_problem(health).unwrap_or_else(|| Check::ok(Subject::Broker, "connected"))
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

    /// Reports a proxy that rejects large attachments.
    pub async fn probe_upload_limit(&self) -> Option<Check> {
        self.file_location.as_ref()?;
        upload_limit::probe(&self.public).await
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
    pub async fn add_data_checks(
        &self,
        checks: &mut Vec<Check>,
        store: &Store,
        broker: deskbell_bus::Health,
        now: Timestamp,
    ) {
        checks.extend(database_contents::checks(store, self.default_country, now).await);

        let snapshot = match self.snapshot(store, broker, now).await {
            Ok(snapshot) => snapshot,
            Err(error) => {
                let subjects = [Subject::Recipients, Subject::Notices];
                checks.extend(subjects.map(|subject| database_contents::query_failed(subject, &error)));
                return;
            }
        };

        checks.extend(configured_numbers::checks(&self.configured, &snapshot));
        checks.extend(database_contents::passed_checks(&snapshot));
        for condition in snapshot.conditions() {
            conditions::include(checks, condition.check);
        }
    }
}

/// Reads the whole SQLite file, to find damage that no query has run into. See [`Store::is_damaged`].
pub async fn scan_for_damage(store: &Store) {
    let Some(file) = store.file().map(SqliteFile::new) else { return };
    if matches!(tokio::task::spawn_blocking(move || file.is_damaged()).await, Ok(true)) {
        store.mark_damaged();
    }
}
