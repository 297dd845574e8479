//! Resolves ambiguous attempts by searching the provider's message list.

use std::collections::BTreeMap;
use std::time::Duration;

use deskbell_domain::delivery::AttemptEvent;
use deskbell_store::model::delivery::Attempt;
use deskbell_store::{AttemptEnd, DeliveryChange};
use futures_util::future::join_all;

use super::{Engine, StepError};
use crate::providers::LookupQuery;

/// Maximum attempts processed per step.
pub(super) const BATCH_MAX: i64 = 50;
/// How long a lookup may take before another process may retry it.
const LOOKUP_LEASE: Duration = Duration::from_secs(60);

impl Engine {
    /// Looks up due ambiguous attempts; returns how many. Makes one query per number: after an outage there are many
    /// attempts for few phones, and a query for each would overload the provider.
    pub async fn reconcile(&self) -> Result<usize, StepError> {
        let now = self.clock().now();
        let lease_until = now.plus(LOOKUP_LEASE);
        let due = self.store.lease_ambiguous(&self.served_providers(), now, lease_until, BATCH_MAX).await?;

        let mut by_phone: BTreeMap<&str, Vec<&Attempt>> = BTreeMap::new();
        for (delivery, attempt) in &due {
            by_phone.entry(&delivery.phone).or_default().push(attempt);
        }
        let looked_up = by_phone.iter().map(|(phone, attempts)| self.look_up(phone, attempts));
        let changes: Vec<DeliveryChange> = join_all(looked_up).await.into_iter().flatten().collect();

        self.apply(&changes).await?;
        Ok(due.len())
    }

    async fn look_up(&self, phone: &str, attempts: &[&Attempt]) -> Vec<DeliveryChange> {
        let queries: Vec<LookupQuery<'_>> = attempts
            .iter()
            .map(|attempt| LookupQuery { reference: &attempt.reference, started_at: attempt.started_at })
            .collect();
        let found = self.provider.look_up(phone, &queries).await;

        let changes = attempts.iter().zip(found).map(|(attempt, found)| {
            let end = AttemptEnd { outcome: None, sid: found.sid, status: found.status, code: found.code };
            self.delivery_change(
                attempt.id,
                end,
                AttemptEvent::LookedUp { lookup: found.lookup, started_at: attempt.started_at },
            )
        });
        changes.collect()
    }
}
