//! Detects whether the database accepts writes. Only a write shows that: with a full disk, or as a replica after
//! a failover, it still serves reads.

use std::sync::PoisonError;
use std::sync::atomic::Ordering;
use std::time::Duration;

use deskbell_domain::Timestamp;
use deskbell_domain::incoming_calls::CallLimit;
use serde_json::Value;
use tokio::time::Instant;

use crate::backend::{Backend, Store, methods};
use crate::error::{StoreError, StoreResult};
use crate::model::marker::Marker;

/// Matches the timeout for customers' requests.
const HEARTBEAT_TIMEOUT: Duration = Duration::from_secs(5);
const DISK_PROBE_INTERVAL: Duration = Duration::from_mins(1);

methods! {
    in health:

    pub read ping() -> ();
    /// The time on the database's machine.
    pub read time() -> Timestamp;
    /// When each service was last able to write.
    pub read heartbeats() -> Vec<(String, Timestamp)>;
    pub read marker(marker: Marker) -> Option<Timestamp>;
    pub heartbeat set_marker(marker: Marker, at: Option<Timestamp>) -> ();
    /// `None` if no notifier has saved one, or texting has been turned off.
    pub read twilio_report() -> Option<Value>;
    pub heartbeat save_twilio_report(report: Value) -> ();
    pub change record_call_limit(limit: CallLimit, now: Timestamp) -> ();
    /// The limits that affected a call in the last 24 hours.
    pub read reached_call_limits(now: Timestamp) -> Vec<CallLimit>;
    pub(crate) change applied_migrations() -> Vec<String>;
    heartbeat probe_disk() -> ();
    heartbeat write_heartbeat(service: &str, now: Timestamp) -> ();
}

impl Store {
    /// Writes a service's heartbeat and remembers the result for [`Self::check_writes`].
    pub async fn heartbeat(&self, service: &str, now: Timestamp) -> StoreResult<()> {
        let beat = async {
            self.probe_disk_if_due().await?;
            self.write_heartbeat(service, now).await
        };
        let beat = tokio::time::timeout(HEARTBEAT_TIMEOUT, beat).await.unwrap_or_else(|_| {
            Err(StoreError::Unavailable(format!("write timed out after {} s", HEARTBEAT_TIMEOUT.as_secs())))
        });

        if let (Backend::Pg(pool), Err(error)) = (&self.backend, &beat)
            && error.is_read_only()
        {
            // The pooled connections point to a former primary. New ones will find the writable server.
            pool.retain(|_, _| false);
        }

        let write_error = beat.as_ref().err().map(|error| match error {
            StoreError::Unavailable(message) => message.clone(),
            other => other.to_string(),
        });
        *self.write_error.lock().unwrap_or_else(PoisonError::into_inner) = write_error;
        beat
    }

    /// A failed probe is repeated with every heartbeat, so that the error lasts until there's space again.
    async fn probe_disk_if_due(&self) -> StoreResult<()> {
        let probed_at = || self.probed_at.lock().unwrap_or_else(PoisonError::into_inner);
        let is_due = probed_at().is_none_or(|at| at.elapsed() >= DISK_PROBE_INTERVAL);
        if is_due {
            self.probe_disk().await?;
            *probed_at() = Some(Instant::now());
        }
        Ok(())
    }

    /// Whether this process has found the SQLite file corrupt. That lasts, because a restore needs a restart.
    pub fn is_damaged(&self) -> bool {
        self.is_damaged.load(Ordering::Relaxed)
    }

    pub fn mark_damaged(&self) {
        self.is_damaged.store(true, Ordering::Relaxed);
    }

    /// Returns the error of this process's latest heartbeat, if it failed.
    pub fn check_writes(&self) -> StoreResult<()> {
        match &*self.write_error.lock().unwrap_or_else(PoisonError::into_inner) {
            Some(write_error) => Err(StoreError::WritesRejected(write_error.clone())),
            None => Ok(()),
        }
    }
}
