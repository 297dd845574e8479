use std::sync::Arc;

use actix_web::web::Data;
use anyhow::Context as _;
use deskbell_bus::Bus;
use deskbell_domain::Clock;
use deskbell_files::Files;
use deskbell_http::{BoundServer, Listener, Origins, Probes, StrictTransport, bind};
use deskbell_runtime::{CancellationToken, Settings};
use deskbell_store::Store;

use crate::answer_time::AnswerTime;
use crate::background::Background;
use crate::business_hours::BusinessHours;
use crate::chat_page::BasePath;
use crate::front_page::PanelUrl;
use crate::installations::Installations;
use crate::limits::Limits;
use crate::live::{Live, VisitorPresence};
use crate::loader::Loader;
use crate::networks::Networks;
use crate::readiness::probes;
use crate::routes::Routes;
use crate::settings_watch::SettingsWatch;
use crate::state::AppState;
use crate::web_files;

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
        let own = settings.public.chat_url.origin().ascii_serialization();
        let origins = Origins::new(&[settings.chat_api.allowed_origins(), vec![own.clone()]].concat());
        let (watch, refresher) = SettingsWatch::load(store.clone(), &bus, origins.clone())
            .await
            .context("couldn't load notification settings from the database")?;
        let probes = probes(&store, &bus);
        let (mut background, ingest) =
            Background::spawn(settings, &store, &bus, &clock, (&watch, refresher), &shutdown);
        let hours = BusinessHours::new(watch.clone(), Arc::clone(&clock));
        let files = Files::open(settings, store.clone(), bus.clone(), Arc::clone(&clock))?;
        let (live, follower) = Live::open(&settings.chat_api, &store, &bus, hours.clone(), &files)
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
            look_interval: settings.chat_api.live_look_interval(),
        };
        background.spawn_live_tasks(&live, follower, hours, presence, &drained);
        let limits = Limits::new(&settings.chat_api);
        let networks = Networks::new(store.clone(), settings.chat_api.urgent_marks_per_hour);
        let answer_time = AnswerTime::default();
        let (installations, recorder) =
            Installations::new(store.clone(), Arc::clone(&clock), origins.clone(), own);
        background.record(recorder, &shutdown);
        let state = Data::new(AppState {
            store,
            ingest,
            files,
            bus,
            default_country: settings.notifications.default_country(),
            settings: watch,
            clock,
            limits,
            networks,
            live,
            installations,
            answer_time,
        });
        background.take_texts(state.clone().into_inner(), &shutdown);
        let routes = Routes {
            state,
            probes: probes.clone(),
            origins,
            strict_transport: StrictTransport::at(&settings.public.chat_url),
            loader: Data::new(Loader::at(settings.public.chat_url.as_str())),
            demo: web_files::demo_is_shown(settings).then(|| PanelUrl(settings.public.admin_url.to_string())),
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
