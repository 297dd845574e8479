//! A lane's concurrency limits: leased notices and requests in flight.

use std::sync::Arc;

use tokio::sync::{OwnedSemaphorePermit, Semaphore};

/// Notices leased per request slot, so queued ones go out without waiting for a commit. Kept small, because a
/// crash makes every leased notice ambiguous.
const LEASED_PER_REQUEST: usize = 8;
const NEVER_CLOSED: &str = "the semaphore is never closed";

pub(crate) struct Slots {
    leases: Arc<Semaphore>,
    requests: Arc<Semaphore>,
    /// With this many leases free, a request could start immediately.
    min_free_leases: u32,
}

impl Slots {
    pub(crate) fn new(in_flight: usize) -> Self {
        let leases = in_flight * LEASED_PER_REQUEST;
        Self {
            leases: Arc::new(Semaphore::new(leases)),
            requests: Arc::new(Semaphore::new(in_flight)),
            min_free_leases: u32::try_from(leases - in_flight + 1).unwrap_or(u32::MAX),
        }
    }

    /// Waits until a request could start immediately, then takes all free leases. Leasing sooner would queue urgent
    /// notices behind others, and a transaction costs about the same for one notice as for many.
    pub(crate) async fn lease(&self) -> OwnedSemaphorePermit {
        let mut leases =
            Arc::clone(&self.leases).acquire_many_owned(self.min_free_leases).await.expect(NEVER_CLOSED);
        let others = u32::try_from(self.leases.available_permits()).unwrap_or(0);
        if let Ok(others) = Arc::clone(&self.leases).try_acquire_many_owned(others) {
            leases.merge(others);
        }
        leases
    }

    /// An empty permit.
    pub(crate) fn none(&self) -> OwnedSemaphorePermit {
        Arc::clone(&self.leases).try_acquire_many_owned(0).expect("zero permits are always available")
    }

    pub(crate) async fn request(&self) -> OwnedSemaphorePermit {
        Arc::clone(&self.requests).acquire_owned().await.expect(NEVER_CLOSED)
    }
}

#[cfg(test)]
mod tests {
    use futures_util::FutureExt as _;

    use super::*;

    #[tokio::test]
    async fn lease_waits_for_free_request_slot() {
        let slots = Slots::new(2);
        let mut leased = slots.lease().await;
        assert_eq!(leased.num_permits(), 16);
        let first = leased.split(1);
        let second = leased.split(1);
        drop(leased);
        assert!(slots.lease().now_or_never().is_none(), "both requests are in flight");
        drop(first);
        assert_eq!(slots.lease().await.num_permits(), 15);
        drop(second);
        assert_eq!(slots.lease().await.num_permits(), 16);
    }
}
