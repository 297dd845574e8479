//! The self-check's stored state. Replicas can disagree about what's broken, so only the lease's holder sends alerts.

use std::time::Duration;

use deskbell_domain::EventId;
use deskbell_domain::self_check::{Lease, SelfCheckState};
use deskbell_store::StoreResult;

use crate::state::AppState;

pub(super) struct SharedState {
    pub(super) state: SelfCheckState,
    version: i64,
    process: EventId,
    lease_time: Duration,
}

impl SharedState {
    pub(super) fn new(app: &AppState, lease_time: Duration) -> Self {
        Self { state: SelfCheckState::default(), version: 0, process: EventId::mint(&*app.clock), lease_time }
    }

    /// Returns whether this process holds the lease.
    pub(super) async fn lease(&mut self, app: &AppState) -> StoreResult<bool> {
        let (stored, version) = app.store.self_check_state().await?;
        let lease = stored.lease;
        let is_ours = lease.is_some_and(|lease| lease.holder == self.process);

        // Otherwise, our copy is newer: it has the alerts that were sent while the database was down.
        if version != self.version && !is_ours {
            self.state = stored;
        }
        self.version = version;

        let now = app.now();
        let is_current = |lease: Lease| {
            !lease.renewed_at.is_ahead_of(now) && now.since(lease.renewed_at) < self.lease_time
        };
        let has_replicas = app.store.file().is_none();
        let is_held_by_replica = has_replicas && !is_ours && lease.is_some_and(is_current);
        if is_held_by_replica {
            return Ok(false);
        }

        self.save(app).await
    }

    /// Also renews the lease. Returns false if another process has taken it.
    pub(super) async fn save(&mut self, app: &AppState) -> StoreResult<bool> {
        self.state.lease = Some(Lease { holder: self.process, renewed_at: app.now() });
        let saved = app.store.save_self_check_state(&self.state, self.version, app.now()).await?;
        self.version = saved.unwrap_or(self.version);
        Ok(saved.is_some())
    }
}
