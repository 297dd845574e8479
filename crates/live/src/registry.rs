//! Tracks all connections: limits, keepalive and graceful shutdown. One task serves them all, so that none needs
//! its own timer.

use std::collections::hash_map::Entry;
use std::collections::{HashMap, VecDeque};
use std::sync::atomic::{AtomicU32, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, Weak};
use std::time::Duration;

use deskbell_http::{NetworkKey, connections_max};
use deskbell_runtime::CancellationToken;
use slab::Slab;
use tokio::sync::Notify;
use tokio::time::MissedTickBehavior;

use crate::frame::CloseCode;
use crate::mailbox::Mailbox;

const HEARTBEAT_INTERVAL: Duration = Duration::from_secs(1);
const PING_EVERY_S: usize = 25;
/// How often each connection is checked for silence; must divide `PING_EVERY_S`.
const CHECK_EVERY_S: usize = 5;
/// Pongs count as activity.
const SILENCE_MAX_S: u32 = 60;
const GREETING_MAX_S: u32 = 10;

/// How long clients may take to disconnect at shutdown.
const DRAIN_TIMEOUT: Duration = Duration::from_secs(8);

/// 0 means no limit.
#[derive(Clone, Copy, Debug)]
pub struct ConnectionLimits {
    /// Per process.
    pub connections: usize,
    /// Per address; wider networks get the multiples in [`NetworkKey::prefixes`].
    pub per_network: usize,
}

#[derive(Debug)]
pub struct ConnectionRegistry {
    limits: ConnectionLimits,
    inner: Mutex<Inner>,
    /// Seconds since the start, counted by the heartbeat.
    second: AtomicU32,
    emptied: Notify,
}

#[derive(Debug, Default)]
struct Inner {
    connections: Slab<Arc<Mailbox>>,
    /// Keyed by prefix length and network.
    by_network: HashMap<(u32, NetworkKey), usize>,
    /// Connections that haven't sent a greeting yet, with their deadline in seconds.
    awaiting_greeting: VecDeque<(u32, Weak<Mailbox>)>,
    is_closing: bool,
}

/// Removes the connection from the registry on drop.
#[derive(Debug)]
pub struct ConnectionGuard {
    registry: Arc<ConnectionRegistry>,
    mailbox: Arc<Mailbox>,
    key: usize,
    network: NetworkKey,
}

impl ConnectionRegistry {
    /// Caps the limit so that some of the process's connections remain for HTTP requests.
    pub fn new(limits: ConnectionLimits) -> Arc<Self> {
        let cap = connections_max() / 4 * 3;
        let connections = if limits.connections == 0 { cap } else { limits.connections.min(cap) };
        let limits = ConnectionLimits { connections, ..limits };
        Arc::new(Self { limits, inner: Mutex::default(), second: AtomicU32::new(0), emptied: Notify::new() })
    }

    /// Fails with the close code to send if a limit is reached or the process is stopping.
    pub fn register(self: &Arc<Self>, network: NetworkKey) -> Result<ConnectionGuard, CloseCode> {
        let mut inner = self.lock();
        if inner.is_closing {
            return Err(CloseCode::RESTART);
        }
        if is_reached(self.limits.connections, inner.connections.len())
            || inner.has_too_many(network, self.limits)
        {
            metrics::counter!("live_connections_refused_total").increment(1);
            return Err(CloseCode::TOO_MANY);
        }

        for (bits, _) in network.prefixes() {
            *inner.by_network.entry((*bits, network.supernet(*bits))).or_default() += 1;
        }

        let second = self.second();
        let mailbox = Arc::new(Mailbox::default());
        mailbox.record_activity(second);
        inner.awaiting_greeting.push_back((second + GREETING_MAX_S + 1, Arc::downgrade(&mailbox)));
        let key = inner.connections.insert(Arc::clone(&mailbox));
        drop(inner);

        metrics::gauge!("live_connections").increment(1);
        Ok(ConnectionGuard { registry: Arc::clone(self), mailbox, key, network })
    }

    pub async fn run_keepalive(&self, stop: CancellationToken) {
        let mut heartbeat = tokio::time::interval(HEARTBEAT_INTERVAL);
        heartbeat.set_missed_tick_behavior(MissedTickBehavior::Delay);
        while stop.run_until_cancelled(heartbeat.tick()).await.is_some() {
            self.heartbeat();
        }
    }

    /// Advances the registry by one second.
    pub(crate) fn heartbeat(&self) {
        let second = self.second.fetch_add(1, Ordering::Relaxed) + 1;
        let mut inner = self.lock();

        while let Some((due, _)) = inner.awaiting_greeting.front()
            && *due <= second
        {
            let due_mailbox = inner.awaiting_greeting.pop_front().and_then(|(_, mailbox)| mailbox.upgrade());
            if let Some(mailbox) = due_mailbox
                && !mailbox.is_greeted()
            {
                mailbox.close(CloseCode::POLICY);
            }
        }

        // Spread the work: each tick handles a share of the slots.
        let tick = second as usize;
        let slots = inner.connections.capacity();
        for slot in (tick % CHECK_EVERY_S..slots).step_by(CHECK_EVERY_S) {
            let Some(mailbox) = inner.connections.get(slot) else { continue };
            if mailbox.silent_for(second) > SILENCE_MAX_S {
                mailbox.close(CloseCode::SILENT);
            } else if slot % PING_EVERY_S == tick % PING_EVERY_S {
                mailbox.ping();
            }
        }
    }

    /// Closes all connections, refuses new ones, and waits up to `limit` for them to end.
    pub async fn drain(&self, code: CloseCode, limit: Duration) {
        self.lock().is_closing = true;
        self.close_all(code);
        let emptied = async {
            loop {
                let notified = self.emptied.notified();
                if self.lock().connections.is_empty() {
                    return;
                }
                notified.await;
            }
        };
        if tokio::time::timeout(limit, emptied).await.is_err() {
            let remaining = self.len();
            tracing::warn!(live.connections = remaining, "some connections did not close in time");
        }
    }

    /// Drains once `stop` is canceled, so that clients reconnect to another process; then cancels `drained`.
    pub async fn drain_after(self: Arc<Self>, stop: CancellationToken, drained: CancellationToken) {
        stop.cancelled().await;
        self.drain(CloseCode::RESTART, DRAIN_TIMEOUT).await;
        drained.cancel();
    }

    /// Clients may reconnect afterwards.
    pub fn close_all(&self, code: CloseCode) {
        for (_, mailbox) in &self.lock().connections {
            mailbox.close(code);
        }
    }

    pub fn len(&self) -> usize {
        self.lock().connections.len()
    }

    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    fn second(&self) -> u32 {
        self.second.load(Ordering::Relaxed)
    }

    fn lock(&self) -> MutexGuard<'_, Inner> {
        self.inner.lock().expect("registry lock is not poisoned")
    }
}

impl Inner {
    /// A wider prefix gets at most a quarter of all connections, or one address's limit if that is more.
    fn has_too_many(&self, network: NetworkKey, limits: ConnectionLimits) -> bool {
        let ConnectionLimits { connections, per_network } = limits;
        let widest = per_network.max(connections / 4);
        network.prefixes().iter().any(|(bits, multiplier)| {
            let count = self.by_network.get(&(*bits, network.supernet(*bits))).copied().unwrap_or(0);
            is_reached(per_network.saturating_mul(*multiplier as usize).min(widest), count)
        })
    }
}

impl ConnectionGuard {
    pub fn mailbox(&self) -> &Arc<Mailbox> {
        &self.mailbox
    }

    pub fn network(&self) -> NetworkKey {
        self.network
    }

    pub fn mark_greeted(&self) {
        self.mailbox.mark_greeted();
    }

    pub(crate) fn record_activity(&self) {
        self.mailbox.record_activity(self.registry.second());
    }
}

impl Drop for ConnectionGuard {
    fn drop(&mut self) {
        let mut inner = self.registry.lock();
        inner.connections.remove(self.key);
        for (bits, _) in self.network.prefixes() {
            let Entry::Occupied(mut count) = inner.by_network.entry((*bits, self.network.supernet(*bits)))
            else {
                continue;
            };
            *count.get_mut() -= 1;
            if *count.get() == 0 {
                count.remove();
            }
        }

        let is_empty = inner.connections.is_empty();
        drop(inner);
        metrics::gauge!("live_connections").decrement(1);
        if is_empty {
            self.registry.emptied.notify_waiters();
        }
    }
}

fn is_reached(limit: usize, count: usize) -> bool {
    limit > 0 && count >= limit
}
