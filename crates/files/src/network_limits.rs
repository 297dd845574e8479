//! Keeps one network from using up the upload slots, the decoder, or the file store.

use std::collections::HashMap;
use std::sync::{Arc, Mutex, PoisonError, Weak};

use deskbell_http::{NetworkKey, NetworkLimiter};
use tokio::sync::{Mutex as AsyncMutex, MutexGuard};
use tokio::time::timeout;

use crate::FileError;
use crate::sanitize::WAIT_MAX;

/// A widget sends one file at a time.
const CONCURRENT_MAX: usize = 12;
/// Chats without a reply get this fraction of the quota.
const UNANSWERED_DIVISOR: u32 = 4;

/// Counted per process. The quotas are in kilobytes.
pub struct NetworkLimits {
    /// Each running upload holds a reference to its network's queue for the decoder.
    queues: Mutex<HashMap<NetworkKey, Weak<AsyncMutex<()>>>>,
    all_chats: NetworkLimiter,
    unanswered_chats: NetworkLimiter,
}

/// A running upload from a customer.
pub struct NetworkUpload<'a> {
    limits: &'a NetworkLimits,
    network: NetworkKey,
    has_reply: bool,
    queue: Arc<AsyncMutex<()>>,
}

impl NetworkLimits {
    /// A quota of 0 is unlimited.
    pub fn new(mb_per_day: u32) -> Self {
        let kilobytes = mb_per_day.saturating_mul(1_000);
        Self {
            queues: Mutex::default(),
            all_chats: NetworkLimiter::per_day(kilobytes),
            unanswered_chats: NetworkLimiter::per_day(kilobytes / UNANSWERED_DIVISOR),
        }
    }

    pub fn admit(&self, network: NetworkKey, has_reply: bool) -> Result<NetworkUpload<'_>, FileError> {
        let mut queues = self.queues.lock().unwrap_or_else(PoisonError::into_inner);
        queues.retain(|_, queue| queue.strong_count() > 0);
        let shared = queues.entry(network.widest()).or_default();
        if shared.strong_count() >= CONCURRENT_MAX {
            return Err(FileError::Busy);
        }
        let queue = shared.upgrade().unwrap_or_default();
        *shared = Arc::downgrade(&queue);
        Ok(NetworkUpload { limits: self, network, has_reply, queue })
    }
}

impl NetworkUpload<'_> {
    /// A network has one file in line for the decoder, so other networks wait for that one at most.
    pub(crate) async fn wait_for_turn(&self) -> Result<MutexGuard<'_, ()>, FileError> {
        timeout(WAIT_MAX, self.queue.lock()).await.map_err(|_| FileError::Busy)
    }

    pub(crate) fn charge(&self, bytes: usize) -> Result<(), FileError> {
        let limits = self.limits;
        let amount = kilobytes(bytes);
        limits.all_chats.check_many(self.network, amount).map_err(|_| FileError::OverQuota)?;
        if !self.has_reply && limits.unanswered_chats.check_many(self.network, amount).is_err() {
            limits.all_chats.refund_many(self.network, amount);
            return Err(FileError::OverQuota);
        }
        Ok(())
    }

    pub(crate) fn refund(&self, bytes: usize) {
        self.limits.all_chats.refund_many(self.network, kilobytes(bytes));
        if !self.has_reply {
            self.limits.unanswered_chats.refund_many(self.network, kilobytes(bytes));
        }
    }
}

fn kilobytes(bytes: usize) -> u32 {
    u32::try_from(bytes.div_ceil(1_000)).unwrap_or(u32::MAX)
}

#[cfg(test)]
mod tests {
    use futures_util::FutureExt as _;

    use super::*;

    fn address(subnet: u8, host: u8) -> NetworkKey {
        NetworkKey::V4([192, 0, subnet, host].into())
    }

    #[tokio::test]
    async fn subnet_shares_upload_slots_and_decoder_queue() {
        let limits = NetworkLimits::new(0);
        let mut running: Vec<_> =
            (0..20).filter_map(|host| limits.admit(address(2, host), false).ok()).collect();
        assert_eq!(running.len(), CONCURRENT_MAX);
        running.pop();
        let _turn = running[0].wait_for_turn().await.unwrap();
        for (subnet, waits) in [(2, true), (3, false)] {
            let upload = limits.admit(address(subnet, 99), false).unwrap();
            assert_eq!(upload.wait_for_turn().now_or_never().is_none(), waits);
        }
    }

    #[test]
    fn subnet_gets_four_quotas_and_failed_uploads_are_refunded() {
        let limits = NetworkLimits::new(40);
        let upload = |subnet, host| limits.admit(address(subnet, host), false).unwrap();
        for _ in 0..20 {
            upload(2, 0).charge(9_000_000).unwrap();
            upload(2, 0).refund(9_000_000);
        }
        assert_eq!((0..200).filter(|host| upload(2, *host).charge(9_000_000).is_ok()).count(), 4);
        // By chance, one other subnet may share a rate limiter's cell with the first.
        assert!((3..6).any(|subnet| upload(subnet, 0).charge(9_000_000).is_ok()));
    }
}
