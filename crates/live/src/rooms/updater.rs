//! Keeps rooms in sync with the database: reads what hints announce, and refreshes all rooms periodically in case
//! hints were lost.

use std::collections::HashSet;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use deskbell_bus::{Bus, Hint};
use deskbell_domain::ConversationId;
use deskbell_runtime::CancellationToken;
use deskbell_store::{Store, StoreResult};
use futures_util::{StreamExt as _, stream};
use rand::RngExt as _;
use tokio::sync::broadcast::error::RecvError;
use tokio::sync::{broadcast, mpsc};

use super::{FrameEncoder, READ_QUEUE_MAX, Rooms};
use crate::frame::CloseCode;
use crate::hint;
use crate::registry::ConnectionRegistry;

const BATCH_MAX: usize = 256;
const CONCURRENT_READS: usize = 8;
const PAGE_SIZE: u16 = 100;
/// Conversations per query, which bounds memory when thousands are followed.
const VIEWS_MAX: usize = 500;

#[derive(Clone, Copy, Debug)]
pub struct RoomsOptions {
    /// The average time between refreshes of all rooms, with ±50% jitter.
    pub refresh_interval: Duration,
}

pub struct RoomUpdater {
    rooms: Arc<Rooms>,
    store: Store,
    registry: Arc<ConnectionRegistry>,
    hints: broadcast::Receiver<Hint>,
    read_queue: mpsc::Receiver<ConversationId>,
    options: RoomsOptions,
}

impl Rooms {
    /// Fails if the database's epoch cannot be read. The caller must run the returned updater.
    pub async fn open(
        store: Store,
        bus: &Bus,
        registry: Arc<ConnectionRegistry>,
        encoder: Box<FrameEncoder>,
        options: RoomsOptions,
    ) -> StoreResult<(Arc<Self>, RoomUpdater)> {
        let hints = bus.hints();
        let epoch = store.epoch().await?;
        let (sender, read_queue) = mpsc::channel(READ_QUEUE_MAX);
        let rooms = Arc::new(Self::new(encoder, sender, &epoch));
        let updater = RoomUpdater { rooms: Arc::clone(&rooms), store, registry, hints, read_queue, options };
        Ok((rooms, updater))
    }
}

impl RoomUpdater {
    pub async fn run(self, stop: CancellationToken) {
        let Self { rooms, store, registry, hints, read_queue, options } = self;
        let reader = Reader { rooms: &rooms, store: &store, is_failing: AtomicBool::new(false) };
        let work = async {
            tokio::join!(
                follow_hints(&rooms, hints),
                reader.read_queued(read_queue),
                reader.refresh_idle_rooms(&registry, options.refresh_interval),
            )
        };
        let _stopped = stop.run_until_cancelled(work).await;
    }
}

async fn follow_hints(rooms: &Rooms, mut hints: broadcast::Receiver<Hint>) {
    loop {
        match hints.recv().await {
            Ok(hint) if hint.is_resync() => rooms.refresh_all(),
            Ok(hint) => {
                if let Some(hint) = hint::parse_conversation(&hint) {
                    rooms.apply_hint(hint);
                }
            }
            Err(RecvError::Lagged(_)) => rooms.refresh_all(),
            Err(RecvError::Closed) => return,
        }
    }
}

struct Reader<'a> {
    rooms: &'a Rooms,
    store: &'a Store,
    is_failing: AtomicBool,
}

impl Reader<'_> {
    async fn read_queued(&self, mut read_queue: mpsc::Receiver<ConversationId>) {
        let mut batch = Vec::new();
        while read_queue.recv_many(&mut batch, BATCH_MAX).await > 0 {
            let mut changed = Vec::new();
            let mut behind = Vec::new();
            for id in batch.drain(..) {
                let Some(plan) = self.rooms.begin_reading(id) else { continue };
                if plan.view {
                    changed.push(id);
                }
                if let Some(after) = plan.messages_after {
                    behind.push((id, after));
                }
            }

            self.log_failure(self.read_views(&changed).await);

            let reads = behind.into_iter().map(|(id, after)| self.read_messages(id, after));
            let reads = stream::iter(reads).buffer_unordered(CONCURRENT_READS);
            reads.for_each(async |read| self.log_failure(read)).await;
        }
    }

    async fn refresh_idle_rooms(&self, registry: &ConnectionRegistry, interval: Duration) {
        loop {
            let delay = interval.mul_f64(rand::rng().random_range(0.5..1.5));
            // Refresh on timeout and on request alike.
            let _woken = tokio::time::timeout(delay, self.rooms.refresh_all.notified()).await;
            self.log_failure(self.refresh(registry).await);
        }
    }

    async fn refresh(&self, registry: &ConnectionRegistry) -> StoreResult<()> {
        let epoch = self.store.epoch().await?;
        if *epoch != *self.rooms.epoch() {
            tracing::warn!("database epoch changed; all chat widgets will reload their chats");
            self.rooms.set_epoch(&epoch);
            registry.close_all(CloseCode::RESTART);
        }
        self.read_views(&self.rooms.subscribed_ids()).await
    }

    async fn read_views(&self, ids: &[ConversationId]) -> StoreResult<()> {
        for chunk in ids.chunks(VIEWS_MAX) {
            let views = self.store.live_views(chunk).await?;
            let found: HashSet<ConversationId> = views.iter().map(|view| view.id).collect();
            for id in chunk.iter().filter(|id| !found.contains(id)) {
                self.rooms.remove(*id);
            }
            for view in &views {
                self.rooms.apply_view(view);
            }
        }
        Ok(())
    }

    async fn read_messages(&self, id: ConversationId, after: i64) -> StoreResult<()> {
        let page = self.store.messages(id, after, PAGE_SIZE).await?;
        if page.messages.is_empty() {
            self.rooms.mark_complete(id);
        } else {
            self.rooms.append(id, &page.messages);
        }
        Ok(())
    }

    /// Logs only the first of consecutive failures. The next refresh retries the read.
    fn log_failure(&self, read: StoreResult<()>) {
        let was_failing = self.is_failing.swap(read.is_err(), Ordering::Relaxed);
        if let Err(error) = read
            && !was_failing
        {
            tracing::warn!(name: "retry", error = %error, "failed to load subscribed chats; retrying");
        }
    }
}
