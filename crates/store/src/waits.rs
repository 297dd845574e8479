use deskbell_domain::Timestamp;
use deskbell_domain::notices::reminders::added::AddedLook;

use crate::backend::{Store, change};
use crate::error::StoreResult;
use crate::model::conversation::{AddedMessages, WaitingCustomer};
use crate::model::event::OutboxEvent;

/// Returns the event for a waiting customer (`None` if nobody is to be notified) and the time of the next check.
pub type WaitPlan<'a> =
    dyn Fn(&WaitingCustomer) -> (Option<OutboxEvent>, Option<Timestamp>) + Send + Sync + 'a;
/// Like [`WaitPlan`], for added messages that no notice has covered.
pub type AddedPlan<'a> = dyn Fn(&AddedMessages) -> (Option<OutboxEvent>, AddedLook) + Send + Sync + 'a;

impl Store {
    /// Checks the waits that are due. Returns the events written, leased until `lease_until`.
    pub async fn look_at_waits(
        &self,
        now: Timestamp,
        lease_until: Timestamp,
        limit: i64,
        plan: &WaitPlan<'_>,
    ) -> StoreResult<Vec<OutboxEvent>> {
        change!(self, |conn, queries| queries::conversations::waits::look(
            conn,
            now,
            lease_until,
            limit,
            plan
        ))
    }

    /// Like [`Self::look_at_waits`], for messages added during a wait.
    pub async fn look_at_added(
        &self,
        now: Timestamp,
        lease_until: Timestamp,
        limit: i64,
        plan: &AddedPlan<'_>,
    ) -> StoreResult<Vec<OutboxEvent>> {
        change!(self, |conn, queries| queries::conversations::waits::look_at_added(
            conn,
            now,
            lease_until,
            limit,
            plan
        ))
    }
}
