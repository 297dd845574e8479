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
static OF_PROCESS: LazyLock<Arc<OpenConnections>> = LazyLock::new(|| {
    let files = getrlimit(Resource::Nofile).current.and_then(|files| usize::try_from(files).ok());
    OpenConnections::with_files(files.unwrap_or(usize::MAX))
});

/// The process's connection limit, derived from its file limit.
pub fn connections_max() -> usize {
    OF_PROCESS.most
}

#[derive(Debug)]
pub(crate) struct OpenConnections {
    most: usize,
    open: Mutex<Open>,
}

#[derive(Debug, Default)]
struct Open {
    all: usize,
    of_network: HashMap<NetworkKey, usize>,
}

/// One connection's slot, released on drop.
#[derive(Debug)]
pub(crate) struct Place {
    among: Arc<OpenConnections>,
    network: Option<NetworkKey>,
}

impl OpenConnections {
    pub(crate) fn of_process() -> Arc<Self> {
        Arc::clone(&OF_PROCESS)
    }

    fn with_files(files: usize) -> Arc<Self> {
        let most = files - RESERVED_FILES.min(files / 2);
        Arc::new(Self { most, open: Mutex::default() })
    }

    /// `None` if the total or the network's limit is reached. Pass `public_ip: None` for a proxy.
    pub(crate) fn admit(self: &Arc<Self>, stranger: Option<IpAddr>) -> Option<Place> {
        let network = stranger.map(|address| ClientIp(address).network().widest());
        let mut open = self.lock();
        if open.all >= self.most {
            return None;
        }
        if let Some(network) = network {
            let theirs = open.of_network.entry(network).or_default();
            if *theirs >= self.most / NETWORK_SHARE {
                return None;
            }
            *theirs += 1;
        }
        open.all += 1;
        Some(Place { among: Arc::clone(self), network })
    }

    fn lock(&self) -> MutexGuard<'_, Open> {
        self.open.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Drop for Place {
    fn drop(&mut self) {
        let mut open = self.among.lock();
        open.all -= 1;
        let Some(network) = self.network else { return };
        if let Some(theirs) = open.of_network.get_mut(&network) {
            *theirs -= 1;
            if *theirs == 0 {
                open.of_network.remove(&network);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn strangers(format: impl Fn(usize) -> String) -> impl Iterator<Item = Option<IpAddr>> {
        (0..1_000).map(move |number| Some(format(number).parse().unwrap()))
    }

    #[test]
    fn files_are_left_for_the_process_itself() {
        for (files, most) in [(300, 172), (1_024, 896), (100, 50)] {
            let connections = OpenConnections::with_files(files);
            let places: Vec<Place> = (0..2_000).map_while(|_| connections.admit(None)).collect();
            assert_eq!(places.len(), most, "{files}");
            drop(places);
            assert!(connections.admit(None).is_some());
        }
    }

    #[test]
    fn no_network_has_more_than_a_part_of_them() {
        let connections = OpenConnections::with_files(528);
        let v6 = strangers(|number| format!("2001:db8:1:{number:x}::1"));
        let taken: Vec<Place> = v6.filter_map(|stranger| connections.admit(stranger)).collect();
        assert_eq!(taken.len(), 100, "a /48");
        let v4 = strangers(|number| format!("192.0.2.{}", number % 256));
        let more: Vec<Place> = v4.filter_map(|stranger| connections.admit(stranger)).collect();
        assert_eq!(more.len(), 100, "a /24");
        assert!(
            connections.admit(Some("198.51.100.1".parse().unwrap())).is_some(),
            "other networks are still admitted"
        );
        drop((taken, more));
        assert!(connections.lock().of_network.is_empty());
    }
}
