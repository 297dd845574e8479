use std::sync::Arc;
use std::time::Duration;

use actix_web::web::Data;
use anyhow::Context as _;
use deskbell_bus::Bus;
use deskbell_doctor::{Doctor, TwilioMonitor};
use deskbell_domain::Clock;
use deskbell_domain::delivery::Channel;
use deskbell_files::Files;
use deskbell_http::{BoundServer, Dependency, Listener, Probes, bind};
use deskbell_live::WorkHints;
use deskbell_live::hint::Work;
use deskbell_mail::Mailer;
use deskbell_relay::{start_heartbeat, watch_queue};
use deskbell_runtime::{Settings, Tasks, shutdown};
use deskbell_store::Store;
use tokio::sync::Notify;
use tokio_util::sync::CancellationToken;

use crate::engine::{Engine, EngineOptions};
use crate::fault_injection::Faults;
use crate::inbound_sms::InboundSmsReceiver;
use crate::incoming_calls::IncomingCalls;
use crate::mms::MmsFetcher;
use crate::providers::{NativePush, PushService};
use crate::routes::{AppState, configure, document};
use crate::{background, consumer, dispatcher, providers};

/// The service, bound to its address but not yet running.
pub struct Application {
    bound: BoundServer,
    probes: Probes,
    /// One per available channel.
    engines: Vec<Engine>,
    inbound_sms: Arc<InboundSmsReceiver>,
    mms: Option<MmsFetcher>,
    native_push: Option<Arc<NativePush>>,
    twilio_monitor: Option<TwilioMonitor>,
    bus: Bus,
    clock: Arc<dyn Clock>,
    self_check_interval: Duration,
    poll_interval: Duration,
    oldest_due_alarm: Duration,
    drain: Duration,
    shutdown: CancellationToken,
}

impl Application {
    /// Fails if the address is in use or the settings are inconsistent. Doesn't consume or send anything yet.
    pub async fn build(
        settings: &Settings,
        store: Store,
        bus: Bus,
        clock: Arc<dyn Clock>,
        faults: Faults,
        shutdown: CancellationToken,
    ) -> anyhow::Result<Self> {
        let (provider, auth_tokens) = providers::open(settings, &store, Arc::clone(&clock)).await?;
        let files = Files::open(settings, store.clone(), bus.clone(), Arc::clone(&clock))?;
        let mms = provider.media().map(|media| MmsFetcher { media, files, store: store.clone() });
        // Without an account, calls are left to the notifier that has one.
        let calls = provider.defers_to().is_none().then(|| provider.call_provider());

        let options = EngineOptions::from(settings);
        let email_timeout = options.clone().for_channel(Channel::Email).policy.request_timeout;
        let native_push = native_push(settings, &store, &clock)?;
        let twilio_monitor = twilio_monitor(settings, &store, &clock);
        let engine = Engine::new(store, Arc::clone(&clock), provider, options, faults, rand::random())
            .with_hints(bus.clone());
        engine.note_last_heartbeat().await?;

        let mut engines =
            vec![engine.clone(), engine.for_pushes(push_service(settings)?, native_push.clone())];
        engines.extend(calls.map(|calls| engine.with_provider(calls)));
        if let Some(account) = settings.email.account() {
            let mailer = Mailer::new(account, email_timeout).context("MAIL_URL")?;
            engines.push(engine.with_provider(Arc::new(providers::Smtp(mailer))));
        }

        let oldest_due_alarm = Duration::from_millis(settings.notifier.oldest_due_alarm_ms);
        let probes = Probes::new(
            "sms-notifier",
            dependencies(engine.store(), &bus, Arc::clone(&clock), oldest_due_alarm),
            document,
        );

        let inbound_sms = Arc::new(InboundSmsReceiver::new());
        let state = Data::new(AppState {
            engine: engine.clone(),
            inbound_sms: Arc::clone(&inbound_sms),
            auth_tokens,
            incoming_calls: settings
                .public
                .notifier_url
                .clone()
                .map(|url| IncomingCalls::new(engine.clone(), url, settings)),
            public_url: settings
                .public
                .notifier_url
                .as_ref()
                .map_or_else(String::new, |url| url.as_str().trim_end_matches('/').to_owned()),
        });

        let listener = Listener {
            bind: settings.sms_notifier.bind,
            bind_setting: "SMS_NOTIFIER_BIND",
            workers: settings.sms_notifier.workers,
            http: settings.http.clone(),
            shutdown_timeout: settings.process.shutdown_timeout(),
        };
        let public_probes = probes.clone();
        let bound = bind(&listener, shutdown.clone(), move |routes| {
            configure(routes, state.clone(), &public_probes);
        })?;

        let drain = settings.process.shutdown_timeout();
        Ok(Self {
            bound,
            probes,
            engines,
            inbound_sms,
            mms,
            native_push,
            twilio_monitor,
            bus,
            clock,
            self_check_interval: Duration::from_millis(settings.admin_api.self_check_interval_ms),
            poll_interval: settings.notifier.poll_interval(),
            oldest_due_alarm,
            drain,
            shutdown,
        })
    }

    pub fn probes(&self) -> Probes {
        self.probes.clone()
    }

    pub fn port(&self) -> u16 {
        self.bound.port()
    }

    /// Runs until shutdown, then waits for in-flight requests to finish and be recorded.
    pub async fn run_until_stopped(self) -> anyhow::Result<()> {
        let last_change = self.engines[0].store().last_change();
        let mut tasks = Tasks::new(self.shutdown.clone()).slower_while_idle(last_change);
        let work = WorkHints::listen(&mut tasks, &self.bus, &self.shutdown);
        let wake = Arc::new(Notify::new());
        for engine in &self.engines {
            self.start_engine(&mut tasks, engine, &wake, &work);
        }
        background::start_provider_jobs(&mut tasks, &work, self.mms, self.native_push);
        if let Some(monitor) = self.twilio_monitor {
            background::start_twilio_monitor(&mut tasks, monitor, self.self_check_interval);
        }

        let served = self.bound.run_until_stopped().await;
        self.shutdown.cancel();
        let mut finished = Ok(());
        shutdown::drain("sms-notifier", self.drain, async { finished = tasks.finish().await }).await;
        served.map_err(Into::into).and(finished)
    }

    fn start_engine(
        &self,
        tasks: &mut Tasks,
        engine: &Engine,
        event_consumed: &Arc<Notify>,
        work: &WorkHints,
    ) {
        let channel = engine.channel();
        let stop = || self.shutdown.clone();
        let wake = || match channel {
            Channel::Sms | Channel::Email => Arc::clone(event_consumed),
            Channel::Push | Channel::Voice => Arc::clone(&engine.push_or_call_planned),
        };
        let queued = || work.wakeup_for(Work::Delivery);
        let ([lane, urgent_lane], recorder) = dispatcher::open_lanes(engine, self.poll_interval);

        if channel == Channel::Sms {
            let sms = || engine.clone();
            let bus = || self.bus.clone();
            tasks.spawn("event consumer", consumer::run(sms(), bus(), Arc::clone(&lane), wake(), stop()));
            tasks.spawn("dead letter consumer", consumer::run_dead_letters(sms(), bus(), wake(), stop()));
            tasks.spawn("inbound SMS poller", Arc::clone(&self.inbound_sms).run_poller(sms(), stop()));
            start_heartbeat(tasks, engine.store(), &self.clock, "sms-notifier");
            watch_queue(tasks, engine.store(), &self.bus, &self.clock);
            if engine.has_credentials() {
                background::start_outage_watch(tasks, engine, self.self_check_interval);
            }
        }

        tasks.spawn(&format!("{channel} sender"), lane.run(wake(), queued(), stop()));
        tasks.spawn(&format!("urgent {channel} sender"), urgent_lane.run(wake(), queued(), stop()));
        tasks.spawn(&format!("{channel} result recorder"), recorder);
        background::start(tasks, engine, self.oldest_due_alarm);
    }
}

fn push_service(settings: &Settings) -> anyhow::Result<Option<Arc<dyn PushService>>> {
    let Ok(contact) = settings.push_contact() else { return Ok(None) };
    let services = deskbell_push::ServiceAllowlist::new(&settings.push.services);
    Ok(Some(Arc::new(deskbell_push::Client::new(services, contact, settings.sms.twilio.request_timeout())?)))
}

fn native_push(
    settings: &Settings,
    store: &Store,
    clock: &Arc<dyn Clock>,
) -> anyhow::Result<Option<Arc<NativePush>>> {
    if settings.native_push_disabled_reason().is_some() {
        return Ok(None);
    }
    let push = &settings.push;
    let timeout = settings.sms.twilio.request_timeout();
    let expo = deskbell_push::ExpoClient::new(&push.expo_url, push.expo_access_token.clone(), timeout)?;
    Ok(Some(Arc::new(NativePush { expo, store: store.clone(), clock: Arc::clone(clock) })))
}

/// Without a broker, admin-api shares this process and its credentials, and checks the account itself.
fn twilio_monitor(settings: &Settings, store: &Store, clock: &Arc<dyn Clock>) -> Option<TwilioMonitor> {
    let doctor = Doctor::new(settings);
    let is_needed = doctor.has_provider() && !settings.bus.is_memory();
    is_needed.then(|| TwilioMonitor::new(doctor, store.clone(), Arc::clone(clock)))
}

/// Only the database makes the service unready, because that's all it needs to answer calls and store incoming texts.
fn dependencies(store: &Store, bus: &Bus, clock: Arc<dyn Clock>, alarm: Duration) -> Vec<Dependency> {
    let database = store.clone();
    let notices = store.clone();
    let bus = bus.clone();
    vec![
        Dependency::new(
            "database",
            "Fix the reported error, and check that the database at DATABASE_URL is running.",
            move || {
                let store = database.clone();
                async move { store.ping().await.and_then(|()| store.check_writes()) }
            },
        ),
        Dependency::new("broker", "Check that RabbitMQ is running and AMQP_URL is correct.", move || {
            std::future::ready(bus.health().check())
        })
        .non_critical(),
        Dependency::new(
            "notices",
            "Check the delivery log and this service's logs to see why notifications are delayed.",
            move || {
                let store = notices.clone();
                let clock = Arc::clone(&clock);
                async move {
                    let now = clock.now();
                    let health = store.notice_health(now).await.map_err(|error| error.to_string())?;
                    match health.oldest_due_at.map(|due_at| now.since(due_at)).filter(|age| *age > alarm) {
                        Some(age) => {
                            Err(format!("the oldest queued notification is {} s overdue", age.as_secs()))
                        }
                        None => Ok(()),
                    }
                }
            },
        )
        .non_critical(),
    ]
}
