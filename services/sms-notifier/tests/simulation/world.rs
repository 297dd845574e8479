//! One seed's simulated world: its recipients, events and their order.

pub mod apps;
mod company;
pub mod setup;
mod turns;

use std::sync::{Arc, Mutex};
use std::time::Duration;

use deskbell_domain::delivery::{DeliveryPolicy, DeliveryState};
use deskbell_domain::notices::bundling::FloodRules;
use deskbell_domain::people::recipient::{MailWhen, Recipient, RecipientRole};
use deskbell_domain::phone::PhoneNumber;
use deskbell_domain::settings::NotificationSettings;
use deskbell_domain::{Clock as _, ConversationId, EventId, ManualClock, RecipientId, Timestamp};
use deskbell_events::v1::{Envelope, Event, SettingsChanged};
use deskbell_relay::{RelaySettings, Sweeper};
use deskbell_sms_notifier::engine::{Ended, Engine, EngineOptions};
use deskbell_sms_notifier::faults::{Crash, FaultPoint, Faults};
use deskbell_store::model::admin::AuditEntry;
use deskbell_store::model::event::OutboxEvent;
use deskbell_store::{ClaimedAttempt, SettingsChange, Store, StoreOptions};
use rand::rngs::StdRng;
use rand::seq::SliceRandom as _;
use rand::{RngExt as _, SeedableRng as _};

use self::setup::{options, replace_recipients, save};
use crate::broker::Broker;
use crate::check;
use crate::provider::{MailServer, Provider};
use crate::push_service::Unreliable;
use crate::totals::Totals;

pub use company::{LEFT_ALONE, Talk, Talks, with_hours};

/// One in this many seeds simulates several days.
const SEEDS_PER_COMPANY: u64 = 5;
/// One in this many seeds gives the recipients push devices.
const SEEDS_PER_APP: u64 = 3;
const ROUNDS_WITH_FAULTS: usize = 9;
/// Rounds in which everything must settle once the faults are over.
const ROUNDS_MAX: usize = 60;

/// Shared by consecutive seeds, each with its own range of days.
pub struct Database {
    pub store: Store,
    day: i64,
}

impl Database {
    pub async fn create() -> Self {
        let store = Store::open(&StoreOptions::new("sqlite::memory:")).unwrap();
        store.migrate().await.unwrap();
        Self { store, day: 0 }
    }
}

#[derive(Clone, Copy)]
pub struct Chat {
    pub event_id: EventId,
    pub conversation_id: ConversationId,
    /// Published by another program: the conversation is not in the store, and no outbox publishes the event again.
    pub stranger: bool,
}

pub struct World {
    pub store: Store,
    pub clock: Arc<ManualClock>,
    pub provider: Arc<Provider>,
    pub cap: u32,
    pub settings: NotificationSettings,
    pub started: Vec<Chat>,
    /// Empty unless `is_multi_day`.
    pub talks: Talks,
    pub recipients: Vec<Recipient>,
    /// Whether this seed simulates several days, with business hours, replies, and emails.
    pub days_pass: bool,
    has_apps: bool,
    /// Who viewed which chat, and when.
    pub looks: Vec<(ConversationId, RecipientId, Timestamp)>,
    pub totals: Totals,
    highest: check::Highest,
    rng: Arc<Mutex<StdRng>>,
    engine: Engine,
    mail_engine: Engine,
    push_engine: Engine,
    broker: Broker,
    sweeper: Sweeper,
    crashes: Arc<Mutex<[usize; FaultPoint::ALL.len()]>>,
    crash_rate: Arc<Mutex<u32>>,
    handed_over: Vec<OutboxEvent>,
    claimed: Vec<ClaimedAttempt>,
    ended: Vec<Ended>,
}

impl World {
    pub async fn new(seed: u64, database: &mut Database) -> Self {
        let rng = Arc::new(Mutex::new(StdRng::seed_from_u64(seed)));
        database.day += 30;
        let start = Timestamp::from_micros(1_780_000_000_000_000 + database.day * 86_400 * 1_000_000);
        let clock = Arc::new(ManualClock::new(start));
        let store = database.store.clone();
        let cap = if rng.lock().unwrap().random_range(0..5) == 0 { 3 } else { 1_000 };
        let days_pass = seed % SEEDS_PER_COMPANY == SEEDS_PER_COMPANY - 1;
        let cap = if days_pass { 1_000 } else { cap };
        let settings = NotificationSettings { daily_cap_segments: cap, ..NotificationSettings::default() };
        let settings = if days_pass { company::with_hours(settings) } else { settings };
        save(&store, &clock, &settings).await;
        let recipients = replace_recipients(&store, &clock, &rng).await;
        let provider = Arc::new(Provider::new(Arc::clone(&clock), Arc::clone(&rng)));
        let (crashes, crash_rate) = (Arc::default(), Arc::new(Mutex::new(8)));
        let options = options(days_pass, rng.lock().unwrap().random_range(0..3));
        let faults = script(&rng, &crashes, &crash_rate);
        let engine = Engine::new(
            store.clone(),
            Arc::clone(&clock) as _,
            Arc::clone(&provider) as _,
            options,
            faults,
            rng.lock().unwrap().random(),
        );
        Self {
            mail_engine: engine.for_mail(Arc::new(MailServer(Arc::clone(&provider)))),
            push_engine: engine.for_pushes(Some(Arc::new(Unreliable(Arc::clone(&rng))))),
            has_apps: seed.is_multiple_of(SEEDS_PER_APP),
            looks: Vec::new(),
            store,
            clock,
            provider,
            cap,
            settings,
            started: Vec::new(),
            talks: Talks::new(),
            recipients,
            days_pass,
            totals: Totals::default(),
            highest: check::Highest::default(),
            broker: Broker::new(Arc::clone(&rng)),
            sweeper: Sweeper::new(relay_settings()),
            rng,
            engine,
            crashes,
            crash_rate,
            handed_over: Vec::new(),
            claimed: Vec::new(),
            ended: Vec::new(),
        }
    }

    /// Runs with faults, then without until everything settles, then checks.
    pub async fn run(mut self) -> Result<Totals, String> {
        self.engine.announce().await.unwrap();
        if self.has_apps {
            self.install_apps().await;
        }
        for _ in 0..ROUNDS_WITH_FAULTS {
            self.round().await?;
        }
        self.broker.faulty = false;
        self.provider.faulty.store(false, std::sync::atomic::Ordering::SeqCst);
        *self.crash_rate.lock().unwrap() = 0;
        if self.days_pass {
            self.leave_alone().await?;
        }
        for round in 0.. {
            self.quiet_round().await?;
            let health = self.store.notice_health(self.clock.now()).await.unwrap();
            let quiet = health.unsettled == 0
                && health.oldest_mail_due_at.is_none()
                && health.unpublished == 0
                && self.nothing_on_its_way();
            let quiet = quiet
                && self.store.lost_attempts(Timestamp::from_micros(i64::MAX), 1).await.unwrap().is_empty();
            let all_planned = self.every_event_is_planned().await;
            if quiet && all_planned && (self.days_pass || self.every_end_is_known().await) {
                match self.store.next_due_at(self.clock.now(), false).await.unwrap() {
                    None => break,
                    // Held back by quiet hours.
                    Some(at) if self.days_pass => self.clock.set(at.max(self.clock.now())),
                    Some(_) if health.over_cap > 0 => self.sleep_until_midnight(health.over_cap),
                    Some(_) => {}
                }
            }
            if round > ROUNDS_MAX {
                return Err(format!(
                    "it does not come to rest: {health:?}, all events planned: {all_planned}"
                ));
            }
        }
        self.totals.crashes = *self.crashes.lock().unwrap();
        check::ended_well(&mut self).await?;
        Ok(self.totals)
    }

    /// Notices held back by the daily cap go out the next day.
    fn sleep_until_midnight(&mut self, held_back: i64) {
        self.totals.capped += usize::try_from(held_back).unwrap();
        self.clock.set(Timestamp::of_utc_day(self.clock.now().utc_day() + 1));
    }

    fn nothing_on_its_way(&self) -> bool {
        self.provider.records.lock().unwrap().receipts.is_empty()
            && self.claimed.is_empty()
            && self.ended.is_empty()
    }

    /// Events that the broker confirmed and then lost are eventually republished.
    async fn every_event_is_planned(&self) -> bool {
        for chat in &self.started {
            if !self.is_planned(chat).await {
                return false;
            }
        }
        true
    }

    /// Even with lost receipts the final status is found, unless polling fails for hours.
    async fn every_end_is_known(&self) -> bool {
        for chat in &self.started {
            let notices = self.store.deliveries_of_conversation(chat.conversation_id, 100).await.unwrap();
            if notices.iter().any(|notice| notice.state == DeliveryState::Accepted) {
                return false;
            }
        }
        true
    }

    async fn is_planned(&self, chat: &Chat) -> bool {
        !self.store.deliveries_of_conversation(chat.conversation_id, 1).await.unwrap().is_empty()
    }

    pub fn now(&self) -> Timestamp {
        self.clock.now()
    }

    async fn check_step(&mut self) -> Result<(), String> {
        for chat in &self.started {
            for delivery in
                self.store.deliveries_of_conversation(chat.conversation_id, check::PAGE).await.unwrap()
            {
                self.highest.note(&delivery)?;
                if !self.days_pass {
                    check::due_in_time(self, &delivery)?;
                }
            }
        }
        Ok(())
    }

    fn draw(&self, below: u32) -> u32 {
        self.rng.lock().unwrap().random_range(0..below)
    }

    /// Runs the actors in random order, then advances the clock.
    async fn round(&mut self) -> Result<(), String> {
        let mut turns: Vec<u32> = (0..12).collect();
        turns.shuffle(&mut *self.rng.lock().unwrap());
        for turn in turns {
            match turn {
                0 | 1 if self.started.len() < 4 && self.draw(2) == 0 => self.start_chat().await,
                2 => {
                    self.relay().await;
                    if self.draw(8) == 0 {
                        self.hear_from_a_stranger().await;
                    }
                }
                3 if self.draw(2) == 0 => self.sweep().await,
                4 => self.consume().await,
                5 | 6 => self.claim().await,
                7 | 8 => self.send().await,
                9 => self.settle().await,
                10 => self.receipt().await?,
                11 if self.draw(2) == 0 => self.keep().await,
                _ => {}
            }
        }
        if self.days_pass {
            self.live().await;
        } else if self.has_apps {
            self.look_at_a_chat().await;
        }
        match self.draw(20) {
            0 => self.lose_disk().await,
            1 => self.die(),
            _ => {}
        }
        self.clock.advance(Duration::from_secs(u64::from(self.draw(60))));
        self.check_step().await
    }

    /// Runs every step once without faults, then advances the clock.
    async fn quiet_round(&mut self) -> Result<(), String> {
        if self.days_pass {
            self.look_at_waits().await;
            self.reach_customers().await;
        }
        self.relay().await;
        self.sweep().await;
        self.consume().await;
        self.keep().await;
        if self.days_pass {
            self.claim_all().await;
        } else {
            self.claim().await;
        }
        while !self.claimed.is_empty() {
            self.send().await;
        }
        self.settle().await;
        while !self.provider.records.lock().unwrap().receipts.is_empty() {
            self.receipt().await?;
        }
        self.check_step().await?;
        self.clock.advance(Duration::from_secs(95));
        Ok(())
    }
}

fn relay_settings() -> RelaySettings {
    RelaySettings {
        batch_max: 16,
        sweep_interval: Duration::from_secs(1),
        republish_after: Duration::from_secs(60),
        lease: Duration::from_secs(30),
        remember: Duration::from_secs(14 * 86_400),
    }
}

fn script(
    rng: &Arc<Mutex<StdRng>>,
    crashes: &Arc<Mutex<[usize; FaultPoint::ALL.len()]>>,
    rate: &Arc<Mutex<u32>>,
) -> Faults {
    let (rng, crashes, rate) = (Arc::clone(rng), Arc::clone(crashes), Arc::clone(rate));
    Faults::scripted(move |point| {
        if rng.lock().unwrap().random_range(0..100) >= *rate.lock().unwrap() {
            return Ok(());
        }
        let place = FaultPoint::ALL.iter().position(|known| *known == point).unwrap();
        crashes.lock().unwrap()[place] += 1;
        Err(Crash(point))
    })
}
