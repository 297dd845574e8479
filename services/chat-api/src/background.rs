//! Background tasks. They stop in this order: timers, then the writer, then the relay.

pub(crate) mod business_hours;
pub(crate) mod settings_watch;
pub(crate) mod wait_reminders;

use std::sync::Arc;
use std::time::Duration;

use deskbell_bus::Bus;
use deskbell_domain::Clock;
use deskbell_live::hint::Work;
use deskbell_live::{RoomUpdater, WorkHints};
use deskbell_relay::{Relay, RelaySettings, start_heartbeat};
use deskbell_runtime::shutdown::drain;
use deskbell_runtime::{CancellationToken, Schedule, Settings, Tasks};
use deskbell_store::{IngestLimits, IngestWriter, Store};

use self::business_hours::BusinessHours;
use self::settings_watch::SettingsRefresher;
use self::wait_reminders::WaitReminders;
use crate::intake::customer_texts;
use crate::live::{Live, VisitorPresence};
use crate::state::AppState;
use crate::widget::installations::InstallationRecorder;

/// Time allowed for draining after the last request. Unpublished events stay in the outbox.
const DRAIN_TIMEOUT: Duration = Duration::from_secs(5);

#[derive(Debug)]
pub(crate) struct Background {
    tasks: Tasks,
    relay: Tasks,
    relay_stop: CancellationToken,
}

impl Background {
    /// The timers stop on `shutdown`; the writer stops when the last `IngestWriter` is dropped.
    pub(crate) fn spawn(
        settings: &Settings,
        store: &Store,
        bus: &Bus,
        clock: &Arc<dyn Clock>,
        refresher: SettingsRefresher,
        shutdown: &CancellationToken,
    ) -> (Self, IngestWriter) {
        // Requests in flight still raise events during shutdown, so the relay has its own token.
        let relay_stop = CancellationToken::new();
        let Relay { events, task: relay } = Relay::spawn(
            store.clone(),
            bus.clone(),
            Arc::clone(clock),
            RelaySettings::from(settings),
            relay_stop.clone(),
        );

        let lease = settings.outbox.lease();
        let limits = IngestLimits { publish_lease: lease, ..IngestLimits::default() };
        let (ingest, writer) = IngestWriter::spawn(store.clone(), limits, events.clone());

        let waits = WaitReminders {
            store: store.clone(),
            clock: Arc::clone(clock),
            events,
            publish_lease: lease,
            default_country: settings.notifications.default_country(),
        };

        let mut tasks = Tasks::new(shutdown.clone()).slower_while_idle(store.last_change());
        tasks.watch("storing messages", writer);
        tasks.spawn("reloading settings", refresher.run(shutdown.clone()));
        start_heartbeat(&mut tasks, store, clock, "chat-api");
        tasks.every("reminders", wait_reminders::SCHEDULE, &Arc::new(waits), WaitReminders::poll);

        let mut relay_tasks = Tasks::new(shutdown.clone());
        relay_tasks.watch("publishing events", relay);

        (Self { tasks, relay: relay_tasks, relay_stop }, ingest)
    }

    pub(crate) fn spawn_installation_recorder(
        &mut self,
        recorder: InstallationRecorder,
        stop: &CancellationToken,
    ) {
        self.tasks.spawn("recording widget installations", recorder.run(stop.clone()));
    }

    pub(crate) fn spawn_customer_texts(&mut self, state: &Arc<AppState>, stop: &CancellationToken) {
        let work = WorkHints::listen(&mut self.tasks, &state.bus, stop);
        let text_arrives = work.wakeup_for(Work::IncomingText);
        self.tasks.every_or_when(
            "customer texts",
            Schedule::POLL,
            text_arrives,
            state,
            customer_texts::process_batch,
        );
    }

    pub(crate) fn spawn_live_tasks(
        &mut self,
        live: &Live,
        updater: RoomUpdater,
        hours: BusinessHours,
        presence: VisitorPresence,
        stop: &CancellationToken,
    ) {
        let registry = Arc::clone(&live.registry);
        let registry_stop = stop.clone();
        self.tasks.spawn("updating open chats", updater.run(stop.clone()));
        self.tasks.spawn(
            "announcing business hours",
            hours.broadcast_changes(Arc::clone(&live.rooms), stop.clone()),
        );
        self.tasks.spawn("recording presence", presence.run(stop.clone()));
        self.tasks
            .spawn("maintaining connections", async move { registry.run_keepalive(registry_stop).await });
    }

    /// Waits up to `DRAIN_TIMEOUT` for accepted messages to be stored and published. Fails if a task failed.
    pub(crate) async fn finish(self) -> anyhow::Result<()> {
        let mut result = Ok(());
        drain("in-flight work", DRAIN_TIMEOUT, async {
            result = self.tasks.finish().await;
            self.relay_stop.cancel();
            let relayed = self.relay.finish().await;
            result = std::mem::replace(&mut result, Ok(())).and(relayed);
        })
        .await;
        result
    }
}
