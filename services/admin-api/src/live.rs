//! WebSocket connections of open panels.
//!
//! Followed conversations arrive through the rooms of `deskbell_live`, in order and without gaps. All other
//! frames (changed conversations, delivery updates, presence) are best effort: they may be lost, so panels also
//! reload their lists periodically.

mod broadcaster;
pub(crate) mod connected_panels;
pub(crate) mod frame_encoder;
pub(crate) mod frames;
mod name_cache;
mod presence;

use std::sync::Arc;
use std::time::Duration;

use deskbell_bus::Bus;
use deskbell_domain::UserId;
use deskbell_domain::conversations::files::FileUrlSigner;
use deskbell_domain::phone::Country;
use deskbell_live::{ConnectionLimits, ConnectionRegistry, RoomUpdater, Rooms, RoomsOptions};
use deskbell_runtime::{CancellationToken, Tasks};
use deskbell_store::{Store, StoreResult};

use broadcaster::Broadcaster;
use connected_panels::Panels;
use name_cache::NameCache;

/// Per process.
const PANELS_MAX: usize = 2_000;
/// Allows for a whole office behind one IP address.
const PANELS_PER_NETWORK_MAX: usize = 200;
/// Average interval for polling followed conversations, in case hints were lost.
const POLL_INTERVAL: Duration = Duration::from_secs(10);

/// All open panels of this process.
pub(crate) struct Live {
    pub(crate) rooms: Arc<Rooms>,
    pub(crate) registry: Arc<ConnectionRegistry>,
    pub(crate) panels: Arc<Panels>,
    pub(crate) name_cache: NameCache,
}

pub(crate) struct BackgroundTasks {
    updater: RoomUpdater,
    panel_notifier: Broadcaster,
    registry: Arc<ConnectionRegistry>,
}

impl Live {
    pub(crate) async fn open(
        store: &Store,
        bus: &Bus,
        addresses: &FileUrlSigner,
        default_country: Country,
    ) -> StoreResult<(Self, BackgroundTasks)> {
        let clock = &addresses.clock;
        let registry = ConnectionRegistry::new(ConnectionLimits {
            connections: PANELS_MAX,
            per_network: PANELS_PER_NETWORK_MAX,
        });
        let name_cache = NameCache::load(store.clone()).await?;
        let panels = Arc::new(Panels::default());

        let options = RoomsOptions { refresh_interval: POLL_INTERVAL };
        let encoder = frame_encoder::agent_encoder(name_cache.clone(), addresses.clone());
        let (rooms, updater) =
            Rooms::open(store.clone(), bus, Arc::clone(&registry), encoder, options).await?;

        let panel_notifier = Broadcaster::new(
            store.clone(),
            bus.clone(),
            Arc::clone(clock),
            Arc::clone(&panels),
            name_cache.clone(),
            default_country,
        );

        let background = BackgroundTasks { updater, panel_notifier, registry: Arc::clone(&registry) };
        Ok((Self { rooms, registry, panels, name_cache }, background))
    }

    /// Whether the user has the panel open on any process and is not away.
    pub(crate) fn is_available(&self, user: UserId) -> bool {
        self.available_users().contains(&user)
    }

    pub(crate) fn available_users(&self) -> Vec<UserId> {
        self.panels.available()
    }
}

impl BackgroundTasks {
    pub(crate) fn start(self, tasks: &mut Tasks, stop: &CancellationToken) {
        let Self { updater, panel_notifier, registry } = self;
        let registry_stop = stop.clone();
        tasks.spawn("updating open chats", updater.run(stop.clone()));
        tasks.spawn("updating panels", panel_notifier.run(stop.clone()));
        tasks.spawn("maintaining connections", async move { registry.run_keepalive(registry_stop).await });
    }
}
