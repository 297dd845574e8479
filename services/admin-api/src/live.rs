//! Open panels: what agents say over their live connections, and what they are told.
//!
//! Followed conversations come through the rooms of `deskbell_live`, in order and without gap. Everything else that a
//! panel is told (which conversation changed, which notice moved, who is there) only says what to read again: it may get
//! lost, and panels read their lists again from time to time.

mod encoder;
pub(crate) mod frames;
mod panel_notifier;
mod panels;
mod people;
mod presence;
mod session;

use std::sync::Arc;
use std::time::Duration;

use deskbell_bus::Bus;
use deskbell_domain::phone::Country;
use deskbell_domain::{Clock, UserId};
use deskbell_live::{ConnectionLimits, ConnectionRegistry, RoomUpdater, Rooms, RoomsOptions};
use deskbell_runtime::{CancellationToken, Tasks};
use deskbell_store::{Store, StoreResult};

use panel_notifier::PanelNotifier;
use panels::Panels;
use people::People;

pub(crate) use session::{Visit, visit};

/// Most panels of one process.
const PANELS_MAX: usize = 2_000;
/// Most panels from one network, such as an office behind one address.
const PANELS_OF_ONE_NETWORK_MAX: usize = 200;
/// How often followed conversations are looked at in case hints got lost, on average.
const LOOK_INTERVAL: Duration = Duration::from_secs(10);

/// All open panels of this process.
pub(crate) struct Live {
    /// The conversations that they follow.
    pub(crate) rooms: Arc<Rooms>,
    /// Their connections.
    pub(crate) registry: Arc<ConnectionRegistry>,
    panels: Arc<Panels>,
    people: People,
}

/// What runs beside them.
pub(crate) struct BackgroundTasks {
    updater: RoomUpdater,
    panel_notifier: PanelNotifier,
    registry: Arc<ConnectionRegistry>,
}

impl Live {
    /// Creates it, with no connections yet.
    pub(crate) async fn open(
        store: &Store,
        bus: &Bus,
        clock: &Arc<dyn Clock>,
        default_country: Country,
    ) -> StoreResult<(Self, BackgroundTasks)> {
        let registry = ConnectionRegistry::new(ConnectionLimits {
            connections: PANELS_MAX,
            of_one_network: PANELS_OF_ONE_NETWORK_MAX,
        });
        let people = People::read(store.clone()).await?;
        let panels = Arc::new(Panels::default());
        let options = RoomsOptions { look_interval: LOOK_INTERVAL };
        let encoder = encoder::agent_encoder(people.clone());
        let (rooms, updater) =
            Rooms::open(store.clone(), bus, Arc::clone(&registry), encoder, options).await?;
        let panel_notifier = PanelNotifier::new(
            store.clone(),
            bus.clone(),
            Arc::clone(clock),
            Arc::clone(&panels),
            people.clone(),
            default_country,
        );
        let background = BackgroundTasks { updater, panel_notifier, registry: Arc::clone(&registry) };
        Ok((Self { rooms, registry, panels, people }, background))
    }

    /// Whether somebody has the panel open, at any process, and is not away.
    pub(crate) fn is_at_desk(&self, user: UserId) -> bool {
        self.panels.is_available(user)
    }
}

impl BackgroundTasks {
    /// Starts them; they end with `stop`.
    pub(crate) fn start(self, tasks: &mut Tasks, stop: &CancellationToken) {
        let Self { updater, panel_notifier, registry } = self;
        let registry_stop = stop.clone();
        tasks.spawn("updating open chats", updater.run(stop.clone()));
        tasks.spawn("updating panels", panel_notifier.run(stop.clone()));
        tasks.spawn("keeping connections", async move { registry.run_keepalive(registry_stop).await });
    }
}
