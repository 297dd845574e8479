//! Leasing: each due notice within budget gets an attempt, committed before its request starts.

use deskbell_domain::delivery::Channel;
use deskbell_domain::dispatch::LeaseRequest;
use deskbell_domain::dispatch::composer::Composer;
use deskbell_store::LeasedBatch;

use super::hints::hint_for_leased;
use super::{Engine, StepError};

impl Engine {
    /// Commits attempts for at most `limit` due notices, in order of priority. After an error, either
    /// nothing was leased or the leases will expire.
    pub async fn lease(&self, limit: usize, urgent_only: bool) -> Result<LeasedBatch, StepError> {
        let lease = self.store.lease(&self.lease_request(limit, urgent_only)).await?;
        self.send_hints(lease.attempts.iter().map(hint_for_leased));
        if self.channel() != Channel::Push {
            log_unsent(&lease);
        }
        Ok(lease)
    }

    /// Requeues notices that were postponed or skipped for a reason that no longer applies. Returns the
    /// count.
    pub async fn reschedule(&self) -> Result<usize, StepError> {
        let now = self.clock().now();
        let postponed = self.store.reschedule(now).await?;

        // Looking first spares an idle poll its write transaction.
        let next = self.store.failover_texts(now).await?;
        let failovers = if next.is_empty() { 0 } else { self.store.schedule_failover(&next, now).await? };
        Ok(postponed + failovers)
    }

    pub(super) fn lease_request(&self, limit: usize, urgent_only: bool) -> LeaseRequest<'_> {
        LeaseRequest {
            sender: self.sender(),
            chat_numbers: self.chat_numbers(),
            providers: self.served_providers(),
            limit,
            urgent_only,
            segment_time: self.options.segment_time,
            flood: self.options.flood,
            policy: self.policy(),
            now: self.clock().now(),
            default_country: self.options.default_country,
            composer: self.composer(),
            planner: self.planner_options(self.provider.name()),
        }
    }

    pub(super) fn composer(&self) -> Composer<'_> {
        Composer {
            channel: self.channel(),
            sender_kind: self.sms.kind(),
            call_capability: self.provider.call_capability(),
            admin_url: &self.options.admin_url,
            link_ttl: self.options.link_ttl,
            chat_url: &self.options.chat_url,
            customer_link_ttl: self.options.customer_link_ttl,
            default_country: self.options.default_country,
            rng: &self.rng,
            clock: self.clock(),
        }
    }
}

pub(super) fn log_unsent(lease: &LeasedBatch) {
    if lease.abandoned > 0 {
        tracing::error!(
            notices = lease.abandoned,
            "notifications not sent: expired or too long for the daily limit; see the delivery log"
        );
    }
    if lease.deferred > 0 {
        tracing::info!(
            notices = lease.deferred,
            "notifications delayed by other texts to the same phone, quiet hours, or the daily limit; see \
             the delivery log"
        );
    }
}
