//! Recipients' answers by SMS: stored on arrival, then settled by the domain's rules.

use deskbell_domain::phone::Country;
use deskbell_domain::{Clock, Timestamp};

use crate::backend::{Store, change, read};
use crate::error::StoreResult;
use crate::model::admin::AuditEntry;
use crate::model::event::OutboxEvent;
use crate::model::sms_answer::SmsAnswer;

/// Builds the event that tells the sender the outcome of their SMS, and the audit entry, if any.
pub type DescribeAnswer<'a> =
    dyn Fn(&SmsAnswer) -> (Option<OutboxEvent>, Option<AuditEntry>) + Send + Sync + 'a;

pub struct SettleAnswer<'a> {
    pub clock: &'a dyn Clock,
    /// Used if the company has not set a country.
    pub default_country: Country,
    /// End of the caller's lease on the event.
    pub lease_until: Timestamp,
    pub describe: &'a DescribeAnswer<'a>,
}

impl Store {
    /// Chat numbers whose text failed but then got through from the main number, with error codes; newest first.
    pub async fn chat_number_failures(&self, since: Timestamp) -> StoreResult<Vec<(String, i32)>> {
        read!(self, |conn, queries| queries::notices::chat_numbers::failures(conn, since))
    }

    /// Ids of the oldest unprocessed SMS.
    pub async fn new_sms_answers(&self, limit: i64) -> StoreResult<Vec<String>> {
        read!(self, |conn, queries| queries::notices::sms_answers::new(conn, limit))
    }

    /// Acts on an SMS in one transaction with its effects. `None` if it is already settled.
    pub async fn settle_sms_answer(
        &self,
        sid: &str,
        how: &SettleAnswer<'_>,
    ) -> StoreResult<Option<(SmsAnswer, Option<OutboxEvent>)>> {
        change!(self, |conn, queries| queries::notices::sms_answers::settle(conn, sid, how))
    }

    /// Deletes settled SMS and those still held for a choice; never unprocessed ones.
    pub async fn forget_sms_answers(&self, before: Timestamp) -> StoreResult<usize> {
        change!(self, |conn, queries| queries::notices::sms_answers::forget(conn, before))
    }
}
