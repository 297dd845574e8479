//! Reconciling: attempts whose process died become ambiguous, ambiguous attempts are looked up at the provider,
//! and messages without a final status are polled.

use std::collections::BTreeMap;
use std::time::Duration;

use deskbell_domain::delivery::{
    AttemptOutcome, Lookup, after_crash, after_lookup, after_status, ask_again_at,
};
use deskbell_store::model::delivery::Attempt;
use deskbell_store::{AttemptEnd, DeliveryChange};
use futures_util::future::join_all;

use super::hints::of_applied;
use super::{Engine, StepError};
use crate::providers::LookupQuery;

const STEP_MAX: i64 = 50;
/// How long a lookup may take before another process may retry it.
const LOOKUP_LEASE: Duration = Duration::from_secs(60);

impl Engine {
    /// Marks in-flight attempts with expired leases as ambiguous; returns how many.
    pub async fn expire(&self) -> Result<usize, StepError> {
        let now = self.clock().now();
        let lost = self.store.lost_attempts(now, STEP_MAX).await?;
        let changes: Vec<DeliveryChange> = lost
            .iter()
            .map(|attempt_id| DeliveryChange {
                attempt_id: *attempt_id,
                end: AttemptEnd { outcome: Some(AttemptOutcome::Interrupted), ..AttemptEnd::default() },
                decide: Box::new(move |progress, current| after_crash(progress, now).filter(|_| current)),
                now,
            })
            .collect();
        let applied = self.store.apply(self.provider.sender(), &changes).await?;
        self.send_hints(of_applied(&applied));
        if !lost.is_empty() {
            tracing::warn!(
                attempts = lost.len(),
                "requests were interrupted and are looked up at the provider"
            );
        }
        Ok(lost.len())
    }

    /// Looks up due ambiguous attempts; returns how many. Makes one query per number: after an outage there are many
    /// attempts for few phones, and a query for each would overload the provider.
    pub async fn reconcile(&self) -> Result<usize, StepError> {
        let now = self.clock().now();
        let lease_until = now.plus(LOOKUP_LEASE);
        let due = self.store.take_ambiguous(self.provider.providers(), now, lease_until, STEP_MAX).await?;
        let mut by_phone: BTreeMap<&str, Vec<&Attempt>> = BTreeMap::new();
        for (delivery, attempt) in &due {
            by_phone.entry(&delivery.phone).or_default().push(attempt);
        }
        let looked_up = by_phone.iter().map(|(phone, attempts)| self.look_up(phone, attempts));
        let changes: Vec<DeliveryChange> = join_all(looked_up).await.into_iter().flatten().collect();
        let applied = self.store.apply(self.provider.sender(), &changes).await?;
        self.send_hints(of_applied(&applied));
        Ok(due.len())
    }

    /// Polls the provider for accepted messages without a final status; returns how many.
    pub async fn ask(&self) -> Result<usize, StepError> {
        let (now, policy) = (self.clock().now(), *self.policy());
        let again_at = move |started_at| ask_again_at(started_at, &policy, now);
        let due = self.store.take_unconfirmed(self.provider.providers(), now, &again_at, STEP_MAX).await?;
        let answers = join_all(due.iter().map(|attempt| self.ask_about(attempt))).await;
        let changes: Vec<DeliveryChange> = answers.into_iter().flatten().collect();
        let applied = self.store.apply(self.provider.sender(), &changes).await?;
        self.send_hints(of_applied(&applied));
        Ok(due.len())
    }

    async fn ask_about(&self, attempt: &Attempt) -> Option<DeliveryChange> {
        let found = self.provider.ask(attempt.sid.as_deref()?).await?;
        let Lookup::Found(report) = found.lookup else { return None };
        let (now, policy) = (self.clock().now(), *self.policy());
        Some(DeliveryChange {
            attempt_id: attempt.id,
            end: AttemptEnd { outcome: None, sid: found.sid, status: found.status, code: found.code },
            decide: Box::new(move |progress, current| after_status(progress, current, &report, &policy, now)),
            now,
        })
    }

    async fn look_up(&self, phone: &str, attempts: &[&Attempt]) -> Vec<DeliveryChange> {
        let queries: Vec<LookupQuery<'_>> = attempts
            .iter()
            .map(|attempt| LookupQuery { reference: &attempt.reference, started_at: attempt.started_at })
            .collect();
        let found = self.provider.look_up(phone, &queries).await;
        let (now, policy) = (self.clock().now(), *self.policy());
        let changes = attempts.iter().zip(found).map(|(attempt, found)| {
            let (started_at, lookup) = (attempt.started_at, found.lookup);
            DeliveryChange {
                attempt_id: attempt.id,
                end: AttemptEnd { outcome: None, sid: found.sid, status: found.status, code: found.code },
                decide: Box::new(move |progress, current| {
                    after_lookup(progress, lookup, started_at, &policy, now).filter(|_| current)
                }),
                now,
            }
        });
        changes.collect()
    }
}
