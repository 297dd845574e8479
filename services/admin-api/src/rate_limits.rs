//! Per-process rate and concurrency limits.

use std::sync::Arc;

use deskbell_domain::{RecipientId, TeammateId, UserId};
use deskbell_http::{NetworkKey, NetworkLimiter, Problem, RateLimiter};
use deskbell_runtime::Settings;
use tokio::sync::Mutex;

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
const URGENT_MARKS_PER_HOUR: u32 = 60;
const TRANSCRIPTS_PER_HOUR: u32 = 60;
const WEBHOOK_TESTS_PER_MINUTE: u32 = 20;
const CONNECTION_CHANGES_PER_MINUTE: u32 = 20;
const NEW_LINKS_PER_HOUR: u32 = 3;
/// Shared by all users, because each run queries the provider.
const DOCTOR_RUNS_PER_MINUTE: u32 = 10;

/// Identifies a browser that has logged in to the account before.
pub(crate) type BrowserNonce = [u8; 16];

pub(crate) struct Limits {
    pub(crate) requests: NetworkLimiter,
    pub(crate) logins_by_network: NetworkLimiter,
    logins_by_account: RateLimiter<String>,
    /// Keyed by the widest network that one ISP customer gets, so that one attacker cannot exhaust the account's
    /// shared limit.
    logins_by_account_and_network: RateLimiter<(String, NetworkKey)>,
    pub(crate) logins_by_known_browser: RateLimiter<BrowserNonce>,
    pub(crate) confirmations: RateLimiter<UserId>,
    pub(crate) challenges_by_network: NetworkLimiter,
    pub(crate) tests: RateLimiter<()>,
    pub(crate) test_pushes: RateLimiter<UserId>,
    /// Limited because each transfer texts the receiving group.
    pub(crate) transfers: RateLimiter<UserId>,
    pub(crate) urgent_marks: RateLimiter<TeammateId>,
    pub(crate) new_links: RateLimiter<RecipientId>,
    pub(crate) doctor: RateLimiter<()>,
    pub(crate) connection_changes: RateLimiter<()>,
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
            urgent_marks: RateLimiter::per_hour(URGENT_MARKS_PER_HOUR),
            new_links: RateLimiter::per_hour(NEW_LINKS_PER_HOUR),
            doctor: RateLimiter::per_minute(DOCTOR_RUNS_PER_MINUTE),
            connection_changes: RateLimiter::per_minute(CONNECTION_CHANGES_PER_MINUTE),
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
