//! A lane's concurrency limits: claimed notices and requests in flight.

use std::sync::Arc;

use tokio::sync::{OwnedSemaphorePermit, Semaphore};

/// Notices claimed per request slot, so queued ones go out without waiting for a commit. Kept small, because a
/// crash makes every claimed notice ambiguous.
const CLAIMED_PER_REQUEST: usize = 8;
const NEVER_CLOSED: &str = "the semaphore is never closed";

pub(crate) struct Slots {
    claims: Arc<Semaphore>,
    requests: Arc<Semaphore>,
    /// With this many claims free, a request could start immediately.
    min_free_claims: u32,
}

impl Slots {
    pub(crate) fn new(in_flight: usize) -> Self {
        let claims = in_flight * CLAIMED_PER_REQUEST;
        Self {
            claims: Arc::new(Semaphore::new(claims)),
            requests: Arc::new(Semaphore::new(in_flight)),
            min_free_claims: u32::try_from(claims - in_flight + 1).unwrap_or(u32::MAX),
        }
    }

    /// Waits until a request could start immediately, then takes all free claims. Claiming sooner would queue urgent
    /// notices behind others, and a transaction costs about the same for one notice as for many.
    pub(crate) async fn claim(&self) -> OwnedSemaphorePermit {
        let mut claims =
            Arc::clone(&self.claims).acquire_many_owned(self.min_free_claims).await.expect(NEVER_CLOSED);
        let others = u32::try_from(self.claims.available_permits()).unwrap_or(0);
        if let Ok(others) = Arc::clone(&self.claims).try_acquire_many_owned(others) {
            claims.merge(others);
        }
        claims
    }

    /// An empty permit.
    pub(crate) fn none(&self) -> OwnedSemaphorePermit {
        Arc::clone(&self.claims).try_acquire_many_owned(0).expect("zero permits are always available")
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
    async fn claim_waits_for_free_request_slot() {
        let slots = Slots::new(2);
        let mut claimed = slots.claim().await;
        assert_eq!(claimed.num_permits(), 16);
        let first = claimed.split(1);
        let second = claimed.split(1);
        drop(claimed);
        assert!(slots.claim().now_or_never().is_none(), "both requests are in flight");
        drop(first);
        assert_eq!(slots.claim().await.num_permits(), 15);
        drop(second);
        assert_eq!(slots.claim().await.num_permits(), 16);
    }
}
