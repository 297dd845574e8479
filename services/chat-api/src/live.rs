//! WebSocket connections from open widgets.

mod frame_encoder;
pub(crate) mod frames;
mod handshake;
mod presence;
mod session;

use std::sync::Arc;

use deskbell_bus::Bus;
use deskbell_files::Files;
use deskbell_live::{ConnectionLimits, ConnectionRegistry, RoomUpdater, Rooms, RoomsOptions};
use deskbell_runtime::settings::ChatApiSettings;
use deskbell_store::{Store, StoreResult};

use crate::background::business_hours::BusinessHours;

pub(crate) use presence::{VisitorPresence, Visits};
pub(crate) use session::{SessionContext, serve_connection};

pub(crate) struct Live {
    pub(crate) rooms: Arc<Rooms>,
    pub(crate) registry: Arc<ConnectionRegistry>,
    pub(crate) visits: Arc<Visits>,
}

impl Live {
    pub(crate) async fn open(
        settings: &ChatApiSettings,
        store: &Store,
        bus: &Bus,
        hours: BusinessHours,
        files: &Files,
    ) -> StoreResult<(Self, RoomUpdater)> {
        let registry = ConnectionRegistry::new(ConnectionLimits {
            connections: settings.live_connections,
            per_network: settings.live_connections_per_ip,
        });
        let options = RoomsOptions { refresh_interval: settings.live_refresh_interval() };
        let encoder = frame_encoder::visitor_encoder(hours, files.addresses.clone());
        let (rooms, updater) =
            Rooms::open(store.clone(), bus, Arc::clone(&registry), encoder, options).await?;
        Ok((Self { rooms, registry, visits: Arc::default() }, updater))
    }
}
