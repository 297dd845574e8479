use std::sync::Arc;

use actix_web::web::Data;
use anyhow::Context as _;
use deskbell_bus::Bus;
use deskbell_domain::Clock;
use deskbell_files::Files;
use deskbell_http::{BoundServer, Listener, Origins, Probes, StrictTransport, bind};
use deskbell_runtime::{CancellationToken, Settings};
use deskbell_store::Store;

use crate::background::Background;
use crate::background::business_hours::BusinessHours;
use crate::background::settings_watch::SettingsWatch;
use crate::intake::urgent_chat_limits::EmergencyLimiter;
use crate::live::{Live, VisitorPresence};
use crate::rate_limits::RateLimits;
use crate::readiness::probes;
use crate::routes::Routes;
use crate::state::AppState;
use crate::widget::installations::Installations;
use crate::widget::landing_page::AdminUrl;
use crate::widget::loader::Loader;
use crate::widget::standalone_chat_page::BasePath;
use crate::widget::static_files;
use crate::widget::typical_reply_time::ReplyTimeCache;

/// The chat API, bound to its port but not yet serving.
pub struct Application {
    server: BoundServer,
    probes: Probes,
    background: Background,
    shutdown: CancellationToken,
}

impl Application {
    /// Binds the listener and starts the background tasks. Store and bus may be shared with other services.
    pub async fn build(
        settings: &Settings,
        store: Store,
        bus: Bus,
        clock: Arc<dyn Clock>,
        shutdown: CancellationToken,
    ) -> anyhow::Result<Self> {
        // Allow our own origin explicitly: a proxy may drop the port from the Host header.
        let own_origin = settings.public.chat_url.origin().ascii_serialization();
        let origins = Origins::new(&[settings.chat_api.allowed_origins(), vec![own_origin.clone()]].concat());
        let (watch, refresher) = SettingsWatch::load(store.clone(), &bus, origins.clone())
            .await
            .context("couldn't load notification settings from the database")?;

        let probes = probes(&store, &bus);
        let (mut background, ingest) =
            Background::spawn(settings, &store, &bus, &clock, refresher, &shutdown);

        let hours = BusinessHours::new(watch.clone(), Arc::clone(&clock));
        let files = Files::open(settings, store.clone(), bus.clone(), Arc::clone(&clock))?;
        let (live, updater) = Live::open(&settings.chat_api, &store, &bus, hours.clone(), &files)
            .await
            .context("couldn't load the epoch from the database")?;

        // WebSockets are closed first: the HTTP server does not track them and would drop them.
        let drained = CancellationToken::new();
        tokio::spawn(Arc::clone(&live.registry).drain_after(shutdown.clone(), drained.clone()));

        let presence = VisitorPresence {
            store: store.clone(),
            bus: bus.clone(),
            clock: Arc::clone(&clock),
            rooms: Arc::clone(&live.rooms),
            visits: Arc::clone(&live.visits),
            poll_interval: settings.chat_api.live_refresh_interval(),
        };
        background.spawn_live_tasks(&live, updater, hours, presence, &drained);

        let limits = RateLimits::new(&settings.chat_api);
        let networks = EmergencyLimiter::new(store.clone(), settings.chat_api.urgent_marks_per_hour);
        let reply_time = ReplyTimeCache::default();
        let (installations, recorder) =
            Installations::new(store.clone(), Arc::clone(&clock), origins.clone(), own_origin);
        background.spawn_installation_recorder(recorder, &shutdown);

        let state = Data::new(AppState {
            store,
            ingest,
            files,
            bus,
            default_country: settings.notifications.default_country(),
            settings: watch,
            clock,
            limits,
            emergency_limiter: networks,
            live,
            installations,
            reply_time,
        });
        background.spawn_customer_texts(&state.clone().into_inner(), &shutdown);

        let routes = Routes {
            state,
            probes: probes.clone(),
            origins,
            strict_transport: StrictTransport::for_url(&settings.public.chat_url),
            loader: Data::new(Loader::new(settings.public.chat_url.as_str())),
            demo: static_files::is_demo_enabled(settings)
                .then(|| AdminUrl(settings.public.admin_url.to_string())),
            base_path: BasePath(settings.public.chat_url.path().trim_end_matches('/').to_owned()),
        };

        let server = bind(&listener(settings), drained, move |config| routes.configure(config))?;
        tracing::info!(address = %server.addr(), "chat API listening");
        Ok(Self { server, probes, background, shutdown })
    }

    pub fn probes(&self) -> Probes {
        self.probes.clone()
    }

    pub fn port(&self) -> u16 {
        self.server.port()
    }

    /// Serves until the token passed to [`build`](Self::build) is canceled, then finishes in-flight requests
    /// and flushes accepted messages and events, within a timeout. The flush also runs if the server failed.
    pub async fn run_until_stopped(self) -> anyhow::Result<()> {
        let served = self.server.run_until_stopped().await;
        self.shutdown.cancel();
        let finished = self.background.finish().await;
        served.context("chat API server failed").and(finished)
    }
}

fn listener(settings: &Settings) -> Listener {
    Listener {
        bind: settings.chat_api.bind,
        bind_setting: "CHAT_API_BIND",
        workers: settings.chat_api.workers,
        http: settings.http.clone(),
        shutdown_timeout: settings.process.shutdown_timeout(),
    }
}
