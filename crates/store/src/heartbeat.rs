//! Detects whether the database accepts writes. Only a write shows that: with a full disk, or as a replica after
//! a failover, it still serves reads.

use std::sync::PoisonError;
use std::time::Duration;

use deskbell_domain::Timestamp;

use crate::backend::{Backend, Store, change, read};
use crate::error::{StoreError, StoreResult};

/// Customers' requests wait no longer than this either.
const BEAT_TIMEOUT: Duration = Duration::from_secs(5);

impl Store {
    /// Writes a service's heartbeat and remembers the result for [`Self::check_writes`].
    pub async fn beat(&self, service: &str, now: Timestamp) -> StoreResult<()> {
        let beat = async { change!(self, |conn, queries| queries::health::beat(conn, service, now)) };
        let beat = tokio::time::timeout(BEAT_TIMEOUT, beat).await.unwrap_or_else(|_| {
            Err(StoreError::Unavailable(format!("nothing was written within {} s", BEAT_TIMEOUT.as_secs())))
        });
        if let (Backend::Pg(pool), Err(error)) = (&self.backend, &beat)
            && error.is_read_only()
        {
            // The pooled connections point to a former primary. New ones will find the writable server.
            pool.retain(|_, _| false);
        }
        let refusal = beat.as_ref().err().map(|error| match error {
            StoreError::Unavailable(message) => message.clone(),
            other => other.to_string(),
        });
        *self.refusal.lock().unwrap_or_else(PoisonError::into_inner) = refusal;
        beat
    }

    /// The database server's clock.
    pub async fn time(&self) -> StoreResult<Timestamp> {
        read!(self, |conn, queries| queries::health::time(conn))
    }

    pub async fn heartbeats(&self) -> StoreResult<Vec<(String, Timestamp)>> {
        read!(self, |conn, queries| queries::health::list(conn))
    }

    /// Returns the error of this process's latest heartbeat, if it failed.
    pub fn check_writes(&self) -> StoreResult<()> {
        match &*self.refusal.lock().unwrap_or_else(PoisonError::into_inner) {
            Some(refusal) => Err(StoreError::Refuses(refusal.clone())),
            None => Ok(()),
        }
    }
}
