//! Keeps one network from taking all the room for uploads by sending slowly.

use std::sync::{Mutex, MutexGuard, PoisonError};

use deskbell_http::NetworkKey;

/// A window sends one file at a time.
const AT_ONCE_MAX: usize = 12;

/// Has an entry for each upload that is running.
#[derive(Default)]
pub(crate) struct Uploads(Mutex<Vec<NetworkKey>>);

pub(crate) struct Running<'a>(&'a Uploads, NetworkKey);

impl Uploads {
    pub(crate) fn admit(&self, network: NetworkKey) -> Option<Running<'_>> {
        let (network, mut running) = (network.widest(), self.lock());
        (running.iter().filter(|other| **other == network).count() < AT_ONCE_MAX).then(|| {
            running.push(network);
            Running(self, network)
        })
    }

    fn lock(&self) -> MutexGuard<'_, Vec<NetworkKey>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Drop for Running<'_> {
    fn drop(&mut self) {
        let mut running = self.0.lock();
        if let Some(place) = running.iter().position(|network| *network == self.1) {
            running.swap_remove(place);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn neighbours_share_their_uploads_and_leave_the_rest_to_others() {
        let (uploads, of) = (Uploads::default(), |third, last| NetworkKey::V4([192, 0, third, last].into()));
        let mut running: Vec<_> = (0..20).filter_map(|last| uploads.admit(of(2, last))).collect();
        assert_eq!(running.len(), AT_ONCE_MAX);
        assert!(uploads.admit(of(3, 1)).is_some());
        running.pop();
        assert!(uploads.admit(of(2, 1)).is_some());
    }
}
