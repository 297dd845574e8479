//! What recipients answer by SMS: kept when it comes in, settled by the rules of `deskbell_domain::sms_answer`.

use deskbell_domain::phone::Country;
use deskbell_domain::{Clock, Timestamp};

use crate::backend::{Store, change, read};
use crate::error::StoreResult;
use crate::model::admin::AuditEntry;
use crate::model::event::OutboxEvent;
use crate::model::sms_answer::SmsAnswer;

/// Makes the event that tells the sender what became of their SMS, and the line of the audit log, where there is one.
pub type DescribeAnswer<'a> =
    dyn Fn(&SmsAnswer) -> (Option<OutboxEvent>, Option<AuditEntry>) + Send + Sync + 'a;

/// How to settle an SMS.
pub struct SettleAnswer<'a> {
    /// The clock.
    pub clock: &'a dyn Clock,
    /// For a company that has not said where it is.
    pub default_country: Country,
    /// Until when the event is leased to whoever settles it.
    pub lease_until: Timestamp,
    /// What follows.
    pub describe: &'a DescribeAnswer<'a>,
}

impl Store {
    /// Chats' own numbers from which a text failed that the main number then got through, with the provider's codes; latest first.
    pub async fn chat_number_failures(&self, since: Timestamp) -> StoreResult<Vec<(String, i32)>> {
        read!(self, |conn, queries| queries::chat_numbers::failures(conn, since))
    }

    /// The ids of the first SMS that nobody has looked at yet.
    pub async fn new_sms_answers(&self, limit: i64) -> StoreResult<Vec<String>> {
        read!(self, |conn, queries| queries::sms_answers::new(conn, limit))
    }

    /// Does what an SMS asks for, in one transaction with what follows; `None` when somebody has done so already.
    pub async fn settle_sms_answer(
        &self,
        sid: &str,
        how: &SettleAnswer<'_>,
    ) -> StoreResult<Option<(SmsAnswer, Option<OutboxEvent>)>> {
        change!(self, |conn, queries| queries::sms_answers::settle(conn, sid, how))
    }

    /// Forgets what came in before: its sender has not said for whom it was, or it cannot come again.
    pub async fn forget_sms_answers(&self, before: Timestamp) -> StoreResult<usize> {
        change!(self, |conn, queries| queries::sms_answers::forget(conn, before))
    }
}
