//! Keeps listening sockets open while the services restart, so that new connections wait instead of being refused.
//!
//! A proxy can't be relied on for this: Debian's Caddy loses a request's body when it retries.

use std::collections::BTreeMap;
use std::io;
use std::net::{SocketAddr, TcpListener};
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

/// Everyone waits during a restart, including callers, so a slow upload must not prolong it.
const RESTART_GRACE: Duration = Duration::from_secs(3);

/// A socket is `None` until a server first binds its address.
type Sockets = BTreeMap<SocketAddr, Option<TcpListener>>;

static SOCKETS: Mutex<Sockets> = Mutex::new(BTreeMap::new());

/// Until this is dropped, a server that binds one of its addresses gets the previous server's socket.
#[derive(Debug)]
pub struct KeptSockets(Vec<SocketAddr>);

impl KeptSockets {
    /// An address that's listed twice isn't kept, so that the second server still fails to bind it.
    pub fn new(addresses: &[SocketAddr]) -> Self {
        let is_unique =
            |address: &SocketAddr| addresses.iter().filter(|other| *other == address).count() == 1;
        let kept: Vec<SocketAddr> =
            addresses.iter().copied().filter(|address| address.port() != 0 && is_unique(address)).collect();
        sockets().extend(kept.iter().map(|address| (*address, None)));
        Self(kept)
    }
}

impl Drop for KeptSockets {
    fn drop(&mut self) {
        sockets().retain(|address, _| !self.0.contains(address));
    }
}

pub(crate) fn reuse_or(
    address: SocketAddr,
    bind: impl FnOnce() -> io::Result<TcpListener>,
) -> io::Result<TcpListener> {
    match sockets().get_mut(&address) {
        None => bind(),
        Some(Some(socket)) => socket.try_clone(),
        Some(slot) => slot.insert(bind()?).try_clone(),
    }
}

/// Call this when a server starts to stop. If it's restarting, completes once open requests have had their time.
pub(crate) async fn restart_deadline(address: SocketAddr) {
    tokio::time::sleep(RESTART_GRACE).await;
    if !sockets().contains_key(&address) {
        std::future::pending::<()>().await;
    }
}

fn sockets() -> MutexGuard<'static, Sockets> {
    SOCKETS.lock().unwrap_or_else(PoisonError::into_inner)
}
