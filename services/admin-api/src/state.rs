use std::sync::Arc;
use std::time::Duration;

use deskbell_bus::Bus;
use deskbell_doctor::{Check, Doctor};
use deskbell_domain::phone::Country;
use deskbell_domain::{Clock, RecipientId, Timestamp, UserId};
use deskbell_files::Files;
use deskbell_http::{NetworkKey, NetworkLimiter, Problem, RateLimiter};
use deskbell_push::ServiceAllowlist;
use deskbell_runtime::Settings;
use deskbell_store::Store;
use deskbell_store::model::event::OutboxEvent;
use tokio::sync::{Mutex, mpsc, watch};
use url::Url;

use crate::live::Live;
use crate::login::credentials::Credentials;
use crate::login::known_browser::Nonce;
use crate::outbound::OutboundClients;

/// Shared by all unrecognized browsers, to limit an attacker with many IP addresses.
const LOGINS_PER_ACCOUNT_PER_HOUR: u32 = 60;
/// Per network or per known browser; enough for a forgetful owner.
const LOGINS_PER_ACCOUNT_AND_CLIENT_PER_HOUR: u32 = 20;
const CONFIRMATIONS_PER_HOUR: u32 = 60;
/// Pending challenges are stored and capped, so one network must not be able to fill the cap.
const CHALLENGES_PER_IP_PER_MINUTE: u32 = 20;

/// Push notifications are free, and getting a phone's settings right can take several tries.
const TEST_PUSHES_PER_HOUR: u32 = 30;
const TRANSFERS_PER_HOUR: u32 = 60;
const TRANSCRIPTS_PER_HOUR: u32 = 60;
const WEBHOOK_TESTS_PER_MINUTE: u32 = 20;
const NEW_LINKS_PER_HOUR: u32 = 3;
/// Shared by all users, because each run queries the provider.
const DOCTOR_RUNS_PER_MINUTE: u32 = 10;

pub(crate) struct AppState {
    pub(crate) store: Store,
    pub(crate) files: Files,
    /// The problem found by the last file store check, if any.
    pub(crate) file_store_error: watch::Sender<Option<Check>>,
    pub(crate) bus: Bus,
    pub(crate) clock: Arc<dyn Clock>,
    pub(crate) outbox: mpsc::Sender<OutboxEvent>,
    pub(crate) credentials: Credentials,
    pub(crate) limits: Limits,
    pub(crate) site: SiteConfig,
    pub(crate) outbound: OutboundClients,
    pub(crate) live: Live,
}

impl AppState {
    pub(crate) fn now(&self) -> Timestamp {
        self.clock.now()
    }

    /// The country assumed for phone numbers without a country code.
    pub(crate) async fn country(&self) -> Result<Country, Problem> {
        let settings = self.store.settings().await?.settings;
        Ok(settings.country.unwrap_or(self.site.default_country))
    }

    /// End of this process's exclusive lease to publish an event committed now.
    pub(crate) fn lease_until(&self) -> Timestamp {
        self.now().plus(self.site.publish_lease)
    }

    /// Hands a committed event to the relay. If its queue is full, a sweeper publishes it.
    pub(crate) fn publish(&self, event: OutboxEvent) {
        let _left_to_the_sweeper = self.outbox.try_send(event);
    }
}

pub(crate) struct Limits {
    pub(crate) requests: NetworkLimiter,
    pub(crate) logins_by_network: NetworkLimiter,
    logins_by_account: RateLimiter<String>,
    /// Keyed by the widest network that one ISP customer gets, so that one attacker cannot exhaust the account's
    /// shared limit.
    logins_by_account_and_network: RateLimiter<(String, NetworkKey)>,
    pub(crate) logins_by_known_browser: RateLimiter<Nonce>,
    pub(crate) confirmations: RateLimiter<UserId>,
    pub(crate) challenges_by_network: NetworkLimiter,
    pub(crate) tests: RateLimiter<()>,
    pub(crate) test_pushes: RateLimiter<UserId>,
    /// Limited because each transfer texts the receiving group.
    pub(crate) transfers: RateLimiter<UserId>,
    pub(crate) new_links: RateLimiter<RecipientId>,
    pub(crate) doctor: RateLimiter<()>,
    pub(crate) transcripts: RateLimiter<UserId>,
    pub(crate) webhook_tests: RateLimiter<()>,
    /// Held while computing a report, which uses two database connections.
    pub(crate) report_lock: Mutex<()>,
    /// Held while an export runs.
    pub(crate) export_lock: Arc<Mutex<()>>,
}

impl Limits {
    pub(crate) fn new(settings: &Settings) -> Self {
        Self {
            requests: NetworkLimiter::per_minute(settings.admin_api.requests_per_ip_per_minute),
            logins_by_network: NetworkLimiter::per_minute(settings.admin.logins_per_ip_per_minute),
            logins_by_account: RateLimiter::per_hour(LOGINS_PER_ACCOUNT_PER_HOUR),
            logins_by_account_and_network: RateLimiter::per_hour(LOGINS_PER_ACCOUNT_AND_CLIENT_PER_HOUR),
            logins_by_known_browser: RateLimiter::per_hour(LOGINS_PER_ACCOUNT_AND_CLIENT_PER_HOUR),
            confirmations: RateLimiter::per_hour(CONFIRMATIONS_PER_HOUR),
            challenges_by_network: NetworkLimiter::per_minute(CHALLENGES_PER_IP_PER_MINUTE),
            tests: RateLimiter::per_hour(settings.admin.test_notifications_per_hour),
            test_pushes: RateLimiter::per_hour(TEST_PUSHES_PER_HOUR),
            transfers: RateLimiter::per_hour(TRANSFERS_PER_HOUR),
            new_links: RateLimiter::per_hour(NEW_LINKS_PER_HOUR),
            doctor: RateLimiter::per_minute(DOCTOR_RUNS_PER_MINUTE),
            transcripts: RateLimiter::per_hour(TRANSCRIPTS_PER_HOUR),
            webhook_tests: RateLimiter::per_minute(WEBHOOK_TESTS_PER_MINUTE),
            report_lock: Mutex::default(),
            export_lock: Arc::default(),
        }
    }

    /// Rate limits a login attempt from an unrecognized browser.
    pub(crate) fn check_anonymous_login(&self, network: NetworkKey, email: &str) -> Result<(), Problem> {
        let account = email.to_owned();
        self.logins_by_network.check(network)?;
        self.logins_by_account_and_network.check(&(account.clone(), network.widest()))?;
        self.logins_by_account.check(&account)
    }
}

pub(crate) struct SiteConfig {
    /// The admin panel's origin, as browsers serialize it.
    pub(crate) origin: String,
    pub(crate) secure: bool,
    pub(crate) session_ttl: Duration,
    pub(crate) session_lifetime: Duration,
    pub(crate) publish_lease: Duration,
    pub(crate) default_country: Country,
    /// Health reports an alarm when a notice is overdue by more than this.
    pub(crate) overdue_threshold: Duration,
    /// The panel's URL, without a trailing slash.
    pub(crate) url: String,
    /// The chat's public URL.
    pub(crate) chat_url: Url,
    /// Days that deleted data stays in backups, or 0 if Deskbell doesn't create backups.
    pub(crate) backup_days: u16,
    pub(crate) doctor: Doctor,
    pub(crate) push_disabled_reason: Option<&'static str>,
    pub(crate) push_services: ServiceAllowlist,
    pub(crate) call_number: Option<String>,
}

impl SiteConfig {
    pub(crate) fn new(settings: &Settings) -> Self {
        let url = &settings.public.admin_url;
        Self {
            url: url.as_str().trim_end_matches('/').to_owned(),
            origin: url.origin().ascii_serialization(),
            secure: url.scheme() == "https",
            session_ttl: settings.admin.session_ttl(),
            session_lifetime: settings.admin.session_lifetime(),
            publish_lease: settings.outbox.lease(),
            default_country: settings.notifications.default_country(),
            overdue_threshold: Duration::from_millis(settings.notifier.oldest_due_alarm_ms),
            chat_url: settings.public.chat_url.clone(),
            backup_days: if settings.database.is_sqlite() { settings.backup.days } else { 0 },
            doctor: Doctor::new(settings).for_single_service(),
            call_number: match settings.sms_provider() {
                Ok(deskbell_runtime::settings::SmsProviderSettings::Twilio(account)) => {
                    account.call_number.clone()
                }
                _ => None,
            },
            push_disabled_reason: settings.push_contact().err(),
            push_services: ServiceAllowlist::new(&settings.push.services),
        }
    }

    /// CSP directives that allow photos and recordings, both uploaded and not yet sent.
    pub(crate) fn media_csp(&self) -> String {
        let chat = self.chat_url.origin().ascii_serialization();
        format!("img-src 'self' data: blob: {chat}; media-src blob: {chat}")
    }

    /// Derived from the expiry, since using a session extends it.
    pub(crate) fn last_seen(&self, expires_at: Timestamp) -> Timestamp {
        expires_at.minus(self.session_ttl)
    }
}
