//! The steps in the life of a notice. Each is one function that reads, decides and commits; none of them loops.

mod claim;
mod customers;
mod hints;
mod inbound;
mod mail;
mod news;
mod reconcile;
mod record_events;
mod report;
mod send;

use std::fmt;
use std::sync::atomic::AtomicBool;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use deskbell_bus::Bus;
use deskbell_domain::Clock;
use deskbell_domain::delivery::{Backoff, DeliveryPolicy, Jitter};
use deskbell_domain::flood::FloodRules;
use deskbell_domain::phone::Country;
use deskbell_live::hint::NoticeHint;
use deskbell_runtime::Settings;
use deskbell_runtime::settings::Reach;
use deskbell_store::{Store, StoreError};
use rand::rngs::StdRng;
use rand::{RngExt as _, SeedableRng as _};

use crate::faults::{Crash, Faults};
use crate::providers::Provider;
use hints::HintSender;

pub use record_events::{RawEvent, TakenUp};
pub use report::Report;
pub use send::Ended;

/// The engine's settings.
#[derive(Clone, Debug)]
pub struct EngineOptions {
    /// The delivery machine's knobs.
    pub policy: DeliveryPolicy,
    /// Sender time that one segment takes.
    pub segment_time: Duration,
    /// How many texts a phone gets in a short time.
    pub flood: FloodRules,
    /// Where links lead: `{admin_url}/r/<token>`.
    pub admin_url: String,
    /// How long a link is good.
    pub link_ttl: Duration,
    /// Where customers' links lead: `{chat_url}/c/<token>`.
    pub chat_url: String,
    /// How long those are good.
    pub customer_link_ttl: Duration,
    /// Whether the chat can be reached from other machines than this one.
    pub is_chat_public: bool,
    /// Whether the panel can.
    pub is_panel_public: bool,
    /// Whether mails are sent, by an engine that [`Engine::for_mail`] makes.
    pub has_mail: bool,
    /// The country of a company that has not said where it is; texts say times as people do there.
    pub default_country: Country,
}

impl EngineOptions {
    const fn customer_links_lead_nowhere(&self) -> bool {
        self.is_panel_public && !self.is_chat_public
    }
}

/// Where Twilio cannot call back, it is asked soon.
const WAIT_WITHOUT_CALLBACKS: Duration = Duration::from_secs(15);

impl From<&Settings> for EngineOptions {
    fn from(settings: &Settings) -> Self {
        let notifier = &settings.notifier;
        let policy = DeliveryPolicy {
            lease: notifier.lease(),
            request_timeout: settings.twilio.request_timeout(),
            reconcile_window: notifier.reconcile_window(),
            resend_when_unresolved: notifier.resend_when_unresolved,
            backoff: Backoff {
                first: Duration::from_millis(notifier.retry_delay_min_ms),
                most: Duration::from_millis(notifier.retry_delay_max_ms),
            },
            circuit_open: Duration::from_millis(notifier.circuit_open_ms),
            ask_after: if settings.public.notifier_url.is_some() {
                notifier.receipt_wait()
            } else {
                notifier.receipt_wait().min(WAIT_WITHOUT_CALLBACKS)
            },
            ..DeliveryPolicy::default()
        };
        Self {
            policy,
            segment_time: Duration::from_secs_f64(1.0 / notifier.segments_per_second),
            flood: FloodRules { texts_max: notifier.chat_texts_per_10_min },
            admin_url: settings.public.admin_url.as_str().trim_end_matches('/').to_owned(),
            link_ttl: settings.admin.link_ttl(),
            chat_url: settings.public.chat_url.as_str().trim_end_matches('/').to_owned(),
            customer_link_ttl: Duration::from_secs(settings.chat_api.customer_link_ttl_s),
            is_chat_public: Reach::of(&settings.public.chat_url) != Reach::ThisMachine,
            is_panel_public: Reach::of(&settings.public.admin_url) != Reach::ThisMachine,
            has_mail: settings.mail.account().is_some(),
            default_country: settings.notifications.default_country(),
        }
    }
}

/// Why a step did not end.
#[derive(Debug, thiserror::Error)]
pub enum StepError {
    /// The database did not answer, or refused.
    #[error(transparent)]
    Store(#[from] StoreError),
    /// A fault point ended it.
    #[error(transparent)]
    Crash(#[from] Crash),
}

impl StepError {
    /// Whether the same step may end well later.
    pub const fn is_transient(&self) -> bool {
        match self {
            Self::Store(error) => error.is_transient(),
            Self::Crash(_) => true,
        }
    }
}

/// Store, clock, provider and rules. Cheap to clone.
#[derive(Clone)]
pub struct Engine {
    store: Store,
    clock: Arc<dyn Clock>,
    provider: Arc<dyn Provider>,
    options: Arc<EngineOptions>,
    faults: Faults,
    rng: Arc<Mutex<StdRng>>,
    hints: Option<Arc<HintSender>>,
    /// Whether this notifier or another has a mail server.
    is_mail_on: Arc<AtomicBool>,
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
    /// An engine whose randomness comes from `seed`: unguessable in production, chosen in a simulation.
    pub fn new(
        store: Store,
        clock: Arc<dyn Clock>,
        provider: Arc<dyn Provider>,
        options: EngineOptions,
        faults: Faults,
        seed: [u8; 32],
    ) -> Self {
        let rng = Arc::new(Mutex::new(StdRng::from_seed(seed)));
        let is_mail_on = Arc::new(options.has_mail.into());
        Self { store, clock, provider, options: Arc::new(options), faults, rng, hints: None, is_mail_on }
    }

    /// The same, telling open panels of what it does.
    #[must_use]
    pub fn with_hints(mut self, bus: Bus) -> Self {
        self.hints = Some(Arc::new(HintSender::new(bus)));
        self
    }

    fn send_hints(&self, notices: impl IntoIterator<Item = NoticeHint>) {
        if let Some(hints) = &self.hints {
            hints.send_hints(notices, self.clock.now());
        }
    }

    /// The store.
    pub const fn store(&self) -> &Store {
        &self.store
    }

    /// The clock.
    pub fn clock(&self) -> &dyn Clock {
        &*self.clock
    }

    /// The delivery machine's knobs.
    pub fn policy(&self) -> &DeliveryPolicy {
        &self.options.policy
    }

    fn jitter(&self) -> Jitter {
        Jitter(self.with_rng(StdRng::random))
    }

    fn with_rng<T>(&self, draw: impl FnOnce(&mut StdRng) -> T) -> T {
        draw(&mut self.rng.lock().expect("nothing panics while drawing a number"))
    }
}
