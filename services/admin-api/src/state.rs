use std::sync::Arc;
use std::sync::atomic::AtomicBool;
use std::time::Duration;

use deskbell_bus::Bus;
use deskbell_doctor::{Check, Condition, Snapshot};
use deskbell_domain::phone::Country;
use deskbell_domain::{Clock, Timestamp};
use deskbell_files::Files;
use deskbell_http::Problem;
use deskbell_store::model::event::OutboxEvent;
use deskbell_store::model::settings_and_audit::AuditEntry;
use deskbell_store::{Store, StoreError, StoreResult};
use serde_json::Value;
use tokio::sync::{mpsc, watch};

use crate::audit::{self, Actor};
use crate::connections::SavedConnections;
use crate::credentials::Credentials;
use crate::live::Live;
use crate::outbound_clients::OutboundClients;
use crate::rate_limits::Limits;
use crate::site_config::SiteConfig;

/// How long monitoring waits for a database that has stopped responding.
pub(crate) const DATABASE_TIMEOUT: Duration = Duration::from_secs(10);

pub(crate) struct AppState {
    pub(crate) store: Store,
    pub(crate) files: Files,
    /// The problem found by the last file store check, if any.
    pub(crate) file_store_error: watch::Sender<Option<Check>>,
    /// Makes the next self-check refresh its findings.
    pub(crate) is_recheck_requested: AtomicBool,
    pub(crate) bus: Bus,
    pub(crate) clock: Arc<dyn Clock>,
    pub(crate) outbox: mpsc::Sender<OutboxEvent>,
    pub(crate) credentials: Credentials,
    pub(crate) limits: Limits,
    pub(crate) site: SiteConfig,
    pub(crate) outbound: OutboundClients,
    pub(crate) connections: SavedConnections,
    pub(crate) live: Live,
}

impl AppState {
    pub(crate) fn now(&self) -> Timestamp {
        self.clock.now()
    }

    pub(crate) async fn snapshot(&self) -> StoreResult<Snapshot> {
        let read = Box::pin(self.site.doctor.snapshot(&self.store, self.bus.health(), self.now()));
        let result = tokio::time::timeout(DATABASE_TIMEOUT, read).await;
        result.map_err(|_| StoreError::Unavailable("it isn't responding".to_owned()))?
    }

    /// Returns only the root cause.
    pub(crate) async fn find_outage(&self) -> Option<Condition> {
        match self.snapshot().await {
            Ok(snapshot) => snapshot.conditions().into_iter().find(|condition| condition.outage.is_some()),
            Err(error) => Some(Condition::unreadable_database(&self.store, &error)),
        }
    }

    /// Write the entry in the same transaction as the change it records.
    pub(crate) fn audit_entry(
        &self,
        actor: &Actor,
        action: &'static str,
        target: impl Into<String>,
        detail: Value,
    ) -> AuditEntry {
        audit::entry(&*self.clock, actor, action, target, detail)
    }

    /// The country assumed for phone numbers without a country code.
    pub(crate) async fn country(&self) -> Result<Country, Problem> {
        let settings = self.store.settings().await?.settings;
        Ok(settings.country.unwrap_or(self.site.default_country))
    }

    /// End of this process's exclusive lease to publish an event committed now.
    pub(crate) fn lease_until(&self) -> Timestamp {
        self.now().plus(self.site.publish_lease)
    }

    /// Hands a committed event to the relay: see `Worker::drain` in `crates/relay/src/lib.rs`. If its queue is full, a
    /// sweeper publishes it.
    pub(crate) fn publish(&self, event: OutboxEvent) {
        let _left_to_the_sweeper = self.outbox.try_send(event);
    }
}
