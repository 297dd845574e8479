use std::sync::Arc;
use std::time::Duration;

use actix_web::web::Data;
use anyhow::Context as _;
use deskbell_bus::Bus;
use deskbell_domain::Clock;
use deskbell_files::Files;
use deskbell_http::{BoundServer, Dependency, Listener, Probes, bind};
use deskbell_mail::Mailer;
use deskbell_relay::run_heartbeat;
use deskbell_runtime::{Settings, Tasks, shutdown};
use deskbell_store::Store;
use tokio::sync::Notify;
use tokio_util::sync::CancellationToken;

use crate::dispatcher::LaneOptions;
use crate::engine::{Engine, EngineOptions, PushService};
use crate::fault_injection::Faults;
use crate::inbound_sms::InboundSmsReceiver;
use crate::mms::MmsFetcher;
use crate::routes::{AppState, configure, document};
use crate::{consumer, dispatcher, maintenance, providers};

/// The service, bound to its address but not yet running.
pub struct Application {
    bound: BoundServer,
    probes: Probes,
    engine: Engine,
    email_engine: Option<Engine>,
    push_engine: Engine,
    /// `None` if another notifier has the Twilio account and places the calls.
    call_engine: Option<Engine>,
    inbound_sms: Arc<InboundSmsReceiver>,
    mms: Option<MmsFetcher>,
    bus: Bus,
    clock: Arc<dyn Clock>,
    lanes: [LaneOptions; 2],
    oldest_due_alarm: Duration,
    drain: Duration,
    shutdown: CancellationToken,
}

impl Application {
    /// Fails if the address is in use or the settings are inconsistent. Doesn't consume or send anything yet.
    pub fn build(
        settings: &Settings,
        store: Store,
        bus: Bus,
        clock: Arc<dyn Clock>,
        faults: Faults,
        shutdown: CancellationToken,
    ) -> anyhow::Result<Self> {
        let (provider, auth_token) = providers::open(settings, Arc::clone(&clock))?;
        let files = Files::open(settings, store.clone(), bus.clone(), Arc::clone(&clock))?;
        let mms = provider.media_client().map(|twilio| MmsFetcher { twilio, files, store: store.clone() });
        let calls = provider.defers_to().is_none().then(|| provider.call_provider());
        let options = EngineOptions::from(settings);
        let engine = Engine::new(store, Arc::clone(&clock), provider, options, faults, rand::random())
            .with_hints(bus.clone());
        let mailer = settings.email.account().map(|account| Mailer::new(account, engine.email_timeout()));
        let email_engine = mailer
            .transpose()
            .context("MAIL_URL")?
            .map(|mailer| engine.for_email(Arc::new(providers::Smtp(mailer))));
        let push_engine = engine.for_pushes(push_service(settings)?);
        let oldest_due_alarm = Duration::from_millis(settings.notifier.oldest_due_alarm_ms);
        let probes = Probes::new(
            "sms-notifier",
            dependencies(engine.store(), &bus, Arc::clone(&clock), oldest_due_alarm),
            &document(),
        );
        let inbound_sms = Arc::new(InboundSmsReceiver::new());
        let state = Data::new(AppState {
            engine: engine.clone(),
            inbound_sms: Arc::clone(&inbound_sms),
            auth_token,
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
        let poll = settings.notifier.claim_poll();
        let lane = |in_flight, urgent_only| LaneOptions { in_flight, urgent_only, poll };
        let lanes =
            [lane(settings.notifier.in_flight, false), lane(settings.notifier.urgent_in_flight, true)];
        let drain = settings.process.shutdown_timeout();
        Ok(Self {
            bound,
            probes,
            call_engine: calls.map(|calls| engine.for_calls(Arc::new(calls))),
            engine,
            email_engine,
            push_engine,
            inbound_sms,
            mms,
            bus,
            clock,
            lanes,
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
        let wake = Arc::new(Notify::new());
        let (engine, bus, stop) = (|| self.engine.clone(), || self.bus.clone(), || self.shutdown.clone());
        let mut tasks = Tasks::new(stop());
        if let Some(engine) = self.email_engine {
            // Microsoft allows three concurrent connections per mailbox.
            let lanes = self
                .lanes
                .map(|lane| LaneOptions { in_flight: if lane.urgent_only { 1 } else { 2 }, ..lane });
            let ([lane, urgent_lane], recorder) = dispatcher::open_lanes(&engine, lanes);
            tasks.spawn("email sender", lane.run(Arc::clone(&wake), stop()));
            tasks.spawn("urgent email sender", urgent_lane.run(Arc::clone(&wake), stop()));
            tasks.spawn("email result recorder", recorder);
            tasks.spawn("email maintenance", maintenance::run_reconciliation(engine, stop()));
        }
        let ([lane, urgent_lane], recorder) = dispatcher::open_lanes(&self.push_engine, self.lanes);
        let planned = || Arc::clone(&self.engine.push_or_call_planned);
        tasks.spawn("push sender", lane.run(planned(), stop()));
        tasks.spawn("urgent push sender", urgent_lane.run(planned(), stop()));
        tasks.spawn("push result recorder", recorder);
        tasks.spawn("push maintenance", maintenance::run_reconciliation(self.push_engine, stop()));
        if let Some(engine) = self.call_engine {
            let ([lane, urgent_lane], recorder) = dispatcher::open_lanes(&engine, self.lanes);
            tasks.spawn("test call dialer", lane.run(planned(), stop()));
            tasks.spawn("call dialer", urgent_lane.run(planned(), stop()));
            tasks.spawn("call result recorder", recorder);
            tasks.spawn("call maintenance", maintenance::run_for_calls(engine, stop()));
        }
        let ([lane, urgent_lane], recorder) = dispatcher::open_lanes(&self.engine, self.lanes);
        let consuming = consumer::run(engine(), bus(), Arc::clone(&lane), Arc::clone(&wake), stop());
        tasks.spawn("event consumer", consuming);
        tasks.spawn(
            "dead letter consumer",
            consumer::run_dead_letters(engine(), bus(), Arc::clone(&wake), stop()),
        );
        tasks.spawn("SMS sender", lane.run(Arc::clone(&wake), stop()));
        tasks.spawn("urgent SMS sender", urgent_lane.run(wake, stop()));
        tasks.spawn("SMS result recorder", recorder);
        tasks.spawn("inbound SMS poller", self.inbound_sms.run_poller(engine(), stop()));
        if let Some(mms) = self.mms {
            tasks.spawn("MMS fetcher", mms.run(stop()));
        }
        let store = self.engine.store().clone();
        tasks.spawn("database write check", run_heartbeat(store, self.clock, "sms-notifier", stop()));
        tasks.spawn("SMS maintenance", maintenance::run(engine(), self.oldest_due_alarm, stop()));
        let served = self.bound.run_until_stopped().await;
        self.shutdown.cancel();
        let mut finished = Ok(());
        shutdown::drain("sms-notifier", self.drain, async { finished = tasks.finish().await }).await;
        served.map_err(Into::into).and(finished)
    }
}

fn push_service(settings: &Settings) -> anyhow::Result<Option<Arc<dyn PushService>>> {
    let Ok(contact) = settings.push_contact() else { return Ok(None) };
    let services = deskbell_push::ServiceAllowlist::new(&settings.push.services);
    Ok(Some(Arc::new(deskbell_push::Client::new(services, contact, settings.twilio.request_timeout())?)))
}

/// Readiness checks. Late notices are reported but do not make the service unready.
fn dependencies(store: &Store, bus: &Bus, clock: Arc<dyn Clock>, alarm: Duration) -> Vec<Dependency> {
    let (database, notices, bus) = (store.clone(), store.clone(), bus.clone());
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
            let health = bus.health();
            async move {
                if health.is_ready() {
                    Ok(())
                } else {
                    Err(health.last_error.or(health.blocked).unwrap_or_default())
                }
            }
        }),
        Dependency::new(
            "notices",
            "Check the delivery log and this service's logs to see why notifications are delayed.",
            move || {
                let (store, clock) = (notices.clone(), Arc::clone(&clock));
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
