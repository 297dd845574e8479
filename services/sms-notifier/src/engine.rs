//! The steps of a notice's lifecycle. Each is one function that reads, decides, and commits; callers do the
//! looping.

mod channel_limits;
mod consume;
mod database_outage;
mod expire_leases;
mod hints;
mod inbound;
mod inbound_recovery;
mod lease;
mod opt_out_replay;
mod poll_status;
mod reconcile;
mod register_capabilities;
mod send;
mod settle;
mod status_report;
mod unreachable_recipients;

use std::fmt;
use std::sync::atomic::AtomicBool;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use database_outage::OutageTexts;
use deskbell_bus::Bus;
use deskbell_domain::delivery::{Backoff, DeliveryPolicy, Jitter};
use deskbell_domain::notices::bundling::FloodRules;
use deskbell_domain::phone::Country;
use deskbell_domain::{Clock, Timestamp};
use deskbell_live::hint::{NoticeHint, Work};
use deskbell_runtime::Settings;
use deskbell_runtime::settings::Reachability;
use deskbell_store::{Store, StoreError};
use hints::HintSender;
use rand::rngs::StdRng;
use rand::{RngExt as _, SeedableRng as _};
use tokio::sync::Notify;

use crate::fault_injection::{Crash, Faults};
use crate::providers::{Provider, SMS_PROVIDER_NAMES, SmsProvider};

pub use consume::{ConsumedBatch, RawEvent};
pub(crate) use database_outage::OutageWatch;
pub use send::CompletedAttempt;
pub use status_report::AttemptReport;

#[derive(Clone, Debug)]
pub struct EngineOptions {
    pub policy: DeliveryPolicy,
    /// How much of the sender's rate limit one segment uses.
    pub segment_time: Duration,
    pub flood: FloodRules,
    /// Maximum concurrent requests.
    pub in_flight: usize,
    /// Additional requests reserved for urgent notices.
    pub urgent_in_flight: usize,
    /// Base of recipients' links: `{admin_url}/r/<token>`.
    pub admin_url: String,
    pub link_ttl: Duration,
    /// Base of customers' links: `{chat_url}/c/<token>`.
    pub chat_url: String,
    pub customer_link_ttl: Duration,
    /// Whether the chat is reachable from other machines.
    pub is_chat_public: bool,
    /// Whether the admin panel is reachable from other machines.
    pub is_admin_public: bool,
    pub has_email: bool,
    /// Whether file storage is available for MMS attachments.
    pub stores_files: bool,
    /// Determines the time format in texts if the business hasn't set a country.
    pub default_country: Country,
    /// Earlier texts and calls were meant for another system, so they aren't recovered.
    pub connected_at: Option<Timestamp>,
    /// Whether the server settings turn texting off.
    pub is_sms_disabled: bool,
}

impl EngineOptions {
    const fn are_customer_links_unreachable(&self) -> bool {
        self.is_admin_public && !self.is_chat_public
    }
}

/// Poll Twilio sooner when it cannot call back.
const POLL_DELAY_WITHOUT_CALLBACKS: Duration = Duration::from_secs(15);

impl From<&Settings> for EngineOptions {
    fn from(settings: &Settings) -> Self {
        let notifier = &settings.notifier;
        let poll_after = if settings.public.notifier_url.is_some() {
            notifier.receipt_wait()
        } else {
            notifier.receipt_wait().min(POLL_DELAY_WITHOUT_CALLBACKS)
        };
        let policy = DeliveryPolicy {
            lease: notifier.lease(),
            request_timeout: settings.sms.twilio.request_timeout(),
            reconcile_window: notifier.reconcile_window(),
            resend_when_unresolved: notifier.resend_when_unresolved,
            backoff: Backoff {
                initial: Duration::from_millis(notifier.retry_delay_min_ms),
                max: Duration::from_millis(notifier.retry_delay_max_ms),
            },
            circuit_open: Duration::from_millis(notifier.circuit_open_ms),
            poll_after,
            ..DeliveryPolicy::default()
        };

        Self {
            policy,
            segment_time: Duration::from_secs_f64(1.0 / notifier.segments_per_second),
            in_flight: notifier.in_flight,
            urgent_in_flight: notifier.urgent_in_flight,
            flood: FloodRules { texts_max: notifier.chat_texts_per_10_min },
            admin_url: settings.public.admin_url.as_str().trim_end_matches('/').to_owned(),
            link_ttl: settings.admin.link_ttl(),
            chat_url: settings.public.chat_url.as_str().trim_end_matches('/').to_owned(),
            customer_link_ttl: Duration::from_secs(settings.chat_api.customer_link_ttl_s),
            is_chat_public: Reachability::from_url(&settings.public.chat_url) != Reachability::Loopback,
            is_admin_public: Reachability::from_url(&settings.public.admin_url) != Reachability::Loopback,
            has_email: settings.email.account().is_some(),
            stores_files: settings.file_location().is_some(),
            default_country: settings.notifications.default_country(),
            is_sms_disabled: !settings.notifications.enabled,
            connected_at: settings.twilio_connection().and_then(|connection| connection.connected_at),
        }
    }
}

#[derive(Debug, thiserror::Error)]
pub enum StepError {
    #[error(transparent)]
    Store(#[from] StoreError),
    /// Injected at a fault point.
    #[error(transparent)]
    Crash(#[from] Crash),
}

impl StepError {
    /// Whether a retry may succeed.
    pub const fn is_transient(&self) -> bool {
        match self {
            Self::Store(error) => error.is_transient(),
            Self::Crash(_) => true,
        }
    }
}

/// Cheap to clone.
#[derive(Clone)]
pub struct Engine {
    store: Store,
    clock: Arc<dyn Clock>,
    sms: Arc<dyn SmsProvider>,
    /// The provider for this engine's channel.
    provider: Arc<dyn Provider>,
    pub(crate) options: Arc<EngineOptions>,
    faults: Faults,
    rng: Arc<Mutex<StdRng>>,
    hints: Option<Arc<HintSender>>,
    /// Whether this notifier or another has a mail server.
    is_email_enabled: Arc<AtomicBool>,
    outage_texts: Arc<tokio::sync::Mutex<OutageTexts>>,
    /// Wakes the push and call lanes.
    pub(crate) push_or_call_planned: Arc<Notify>,
}

impl fmt::Debug for Engine {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Engine")
            .field("store", &self.store)
            .field("provider", &self.provider)
            .finish_non_exhaustive()
    }
}

impl Engine {
    /// `seed` must be unguessable in production; simulations choose it.
    pub fn new(
        store: Store,
        clock: Arc<dyn Clock>,
        sms: Arc<dyn SmsProvider>,
        options: EngineOptions,
        faults: Faults,
        seed: [u8; 32],
    ) -> Self {
        assert!(SMS_PROVIDER_NAMES.contains(&sms.name()), "add {} to SMS_PROVIDER_NAMES", sms.name());

        let rng = Arc::new(Mutex::new(StdRng::from_seed(seed)));
        let is_email_enabled = Arc::new(options.has_email.into());
        Self {
            store,
            clock,
            provider: Arc::clone(&sms) as _,
            sms,
            options: Arc::new(options),
            faults,
            rng,
            hints: None,
            is_email_enabled,
            outage_texts: Arc::default(),
            push_or_call_planned: Arc::default(),
        }
    }

    /// Enables the hints that refresh connected admin panels and wake background jobs.
    #[must_use]
    pub fn with_hints(mut self, bus: Bus) -> Self {
        self.hints = Some(Arc::new(HintSender::new(bus)));
        self
    }

    pub(crate) fn announce(&self, work: Work) {
        if let Some(hints) = &self.hints {
            hints.announce(work);
        }
    }

    fn send_hints(&self, notices: impl IntoIterator<Item = NoticeHint>) {
        if let Some(hints) = &self.hints {
            hints.send_hints(notices, self.clock.now());
        }
    }

    pub const fn store(&self) -> &Store {
        &self.store
    }

    pub fn clock(&self) -> &dyn Clock {
        &*self.clock
    }

    pub fn policy(&self) -> &DeliveryPolicy {
        &self.options.policy
    }

    fn jitter(&self) -> Jitter {
        Jitter(self.rng.lock().expect("RNG lock is not poisoned").random())
    }
}
