//! Startup and shutdown of the service.

use std::sync::Arc;
use std::time::Duration;

use actix_web::web::Data;
use anyhow::Context as _;
use deskbell_bus::Bus;
use deskbell_domain::Clock;
use deskbell_files::Files;
use deskbell_http::{BoundServer, Listener, Probes, StrictTransport, bind};
use deskbell_relay::{Relay, RelaySettings};
use deskbell_runtime::shutdown::drain;
use deskbell_runtime::{CancellationToken, Settings, Tasks};
use deskbell_store::Store;

use crate::connections::SavedConnections;
use crate::credentials::Credentials;
use crate::live::Live;
use crate::outbound_clients::OutboundClients;
use crate::rate_limits::Limits;
use crate::readiness::probes;
use crate::site_config::SiteConfig;
use crate::state::AppState;
use crate::{admin_panel, background, bootstrap, routes};

/// How long to keep publishing events after the last request. Any left over stay in the outbox.
const DRAIN_TIMEOUT: Duration = Duration::from_secs(5);

/// The admin API, bound to its port but not yet serving.
pub struct Application {
    server: BoundServer,
    probes: Probes,
    tasks: Tasks,
    relay_stop: CancellationToken,
    shutdown: CancellationToken,
}

impl Application {
    /// Seeds an empty database, binds the listener and starts the background tasks. Store and bus may be shared
    /// with other services.
    ///
    /// # Errors
    /// The database is unreachable, the seed settings are invalid, or the address cannot be bound.
    pub async fn build(
        settings: &Settings,
        store: Store,
        bus: Bus,
        clock: Arc<dyn Clock>,
        shutdown: CancellationToken,
    ) -> anyhow::Result<Self> {
        admin_panel::warn_unless_built();
        let credentials = Credentials::new(settings)?;
        bootstrap::run(settings, &store, &*clock, &credentials.passwords).await?;

        let relay_stop = CancellationToken::new();
        let relay = Relay::spawn(
            store.clone(),
            bus.clone(),
            Arc::clone(&clock),
            RelaySettings::from(settings),
            relay_stop.clone(),
        );
        let mut tasks = Tasks::new(shutdown.clone()).slower_while_idle(store.last_change());
        tasks.watch("publishing events", relay.task);

        let files = Files::open(settings, store.clone(), bus.clone(), Arc::clone(&clock))?;
        let (live, live_tasks) =
            Live::open(&store, &bus, &files.addresses, settings.notifications.default_country())
                .await
                .context("couldn't load names and the epoch from the database")?;
        // WebSockets are closed first: the HTTP server does not track them and would drop them.
        let drained = CancellationToken::new();
        tokio::spawn(Arc::clone(&live.registry).drain_after(shutdown.clone(), drained.clone()));
        live_tasks.start(&mut tasks, &drained);

        let state = Data::new(AppState {
            store,
            files,
            file_store_error: Default::default(),
            is_recheck_requested: false.into(),
            bus,
            clock,
            outbox: relay.events,
            credentials,
            limits: Limits::new(settings),
            site: SiteConfig::new(settings),
            outbound: OutboundClients::new(settings),
            connections: SavedConnections::new(settings, shutdown.clone()),
            live,
        });
        background::start(&mut tasks, &state.clone().into_inner(), settings, &shutdown);

        let probes = probes(&state.clone().into_inner());
        let public_probes = probes.clone();
        let strict_transport = StrictTransport::for_url(&settings.public.admin_url);
        let server = bind(&listener(settings), drained, move |config| {
            config.app_data(state.clone()).app_data(strict_transport.clone());
            public_probes.configure(config);
            routes::configure(config);
        })?;

        tracing::info!(address = %server.addr(), "admin API listening");
        Ok(Self { server, probes, tasks, relay_stop, shutdown })
    }

    pub fn probes(&self) -> Probes {
        self.probes.clone()
    }

    pub fn port(&self) -> u16 {
        self.server.port()
    }

    /// Serves until the token passed to [`build`](Self::build) is canceled, then finishes in-flight requests
    /// and publishes their events, with a timeout. Also drains if the server or a background task fails.
    pub async fn run_until_stopped(self) -> anyhow::Result<()> {
        let served = self.server.run_until_stopped().await;
        self.shutdown.cancel();
        self.relay_stop.cancel();
        let mut finished = Ok(());
        drain("in-flight work", DRAIN_TIMEOUT, async {
            finished = self.tasks.finish().await;
        })
        .await;
        served.context("admin API server failed").and(finished)
    }
}

fn listener(settings: &Settings) -> Listener {
    Listener {
        bind: settings.admin_api.bind,
        bind_setting: "ADMIN_API_BIND",
        workers: settings.admin_api.workers,
        http: settings.http.clone(),
        shutdown_timeout: settings.process.shutdown_timeout(),
    }
}
