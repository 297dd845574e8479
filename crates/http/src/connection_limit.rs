//! Limits open connections across all listeners. Each costs a file descriptor, and running out of those also cuts
//! off the database and the broker, so some are reserved and no network gets more than a share of the rest.

use std::collections::HashMap;
use std::net::IpAddr;
use std::sync::{Arc, LazyLock, Mutex, MutexGuard, PoisonError};

use rustix::process::{Resource, getrlimit};

use crate::{ClientIp, NetworkKey};

/// For the database, the broker, Twilio, the log and the async runtime.
const RESERVED_FILES: usize = 128;
/// One network may hold 1/N of all connections, which is more than any company's staff needs.
const NETWORK_SHARE: usize = 4;

/// Global, because the file limit is per process.
static GLOBAL: LazyLock<Arc<OpenConnections>> = LazyLock::new(|| {
    let files = getrlimit(Resource::Nofile).current.and_then(|files| usize::try_from(files).ok());
    OpenConnections::with_file_limit(files.unwrap_or(usize::MAX))
});

/// The process's connection limit, derived from its file limit.
pub fn connections_max() -> usize {
    GLOBAL.limit
}

#[derive(Debug)]
pub(crate) struct OpenConnections {
    limit: usize,
    open: Mutex<Counts>,
}

#[derive(Debug, Default)]
struct Counts {
    total: usize,
    by_network: HashMap<NetworkKey, usize>,
}

/// One connection's slot, released on drop.
#[derive(Debug)]
pub(crate) struct ConnectionPermit {
    connections: Arc<OpenConnections>,
    network: Option<NetworkKey>,
}

impl OpenConnections {
    pub(crate) fn global() -> Arc<Self> {
        Arc::clone(&GLOBAL)
    }

    fn with_file_limit(files: usize) -> Arc<Self> {
        let limit = files - RESERVED_FILES.min(files / 2);
        Arc::new(Self { limit, open: Mutex::default() })
    }

    /// `None` if the total or the network's limit is reached. Pass `public_ip: None` for a proxy.
    pub(crate) fn admit(self: &Arc<Self>, public_ip: Option<IpAddr>) -> Option<ConnectionPermit> {
        let network = public_ip.map(|address| ClientIp(address).network().widest());
        let mut open = self.lock();
        if open.total >= self.limit {
            return None;
        }
        if let Some(network) = network {
            let count = open.by_network.entry(network).or_default();
            if *count >= self.limit / NETWORK_SHARE {
                return None;
            }
            *count += 1;
        }
        open.total += 1;
        Some(ConnectionPermit { connections: Arc::clone(self), network })
    }

    fn lock(&self) -> MutexGuard<'_, Counts> {
        self.open.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Drop for ConnectionPermit {
    fn drop(&mut self) {
        let mut open = self.connections.lock();
        open.total -= 1;
        let Some(network) = self.network else { return };
        if let Some(count) = open.by_network.get_mut(&network) {
            *count -= 1;
            if *count == 0 {
                open.by_network.remove(&network);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn public_ips(format: impl Fn(usize) -> String) -> impl Iterator<Item = Option<IpAddr>> {
        (0..1_000).map(move |number| Some(format(number).parse().unwrap()))
    }

    #[test]
    fn reserves_file_descriptors_for_process() {
        for (files, limit) in [(300, 172), (1_024, 896), (100, 50)] {
            let connections = OpenConnections::with_file_limit(files);
            let permits: Vec<ConnectionPermit> = (0..2_000).map_while(|_| connections.admit(None)).collect();
            assert_eq!(permits.len(), limit, "{files}");
            drop(permits);
            assert!(connections.admit(None).is_some());
        }
    }

    #[test]
    fn caps_connections_per_network() {
        let connections = OpenConnections::with_file_limit(528);
        let v6 = public_ips(|number| format!("2001:db8:1:{number:x}::1"));
        let v6_permits: Vec<ConnectionPermit> =
            v6.filter_map(|public_ip| connections.admit(public_ip)).collect();
        assert_eq!(v6_permits.len(), 100, "a /48");
        let v4 = public_ips(|number| format!("192.0.2.{}", number % 256));
        let v4_permits: Vec<ConnectionPermit> =
            v4.filter_map(|public_ip| connections.admit(public_ip)).collect();
        assert_eq!(v4_permits.len(), 100, "a /24");
        assert!(
            connections.admit(Some("198.51.100.1".parse().unwrap())).is_some(),
            "other networks are still admitted"
        );
        drop((v6_permits, v4_permits));
        assert!(connections.lock().by_network.is_empty());
    }
}
