use deskbell_domain::Timestamp;
use deskbell_domain::reaching::MailAudience;

use crate::backend::{Store, change, read};
use crate::error::StoreResult;
use crate::model::delivery::Delivery;

impl Store {
    /// Each notifier calls this every few seconds with whom it can mail. Returns whether any notifier can; if
    /// none can, pending mails are given up.
    pub async fn announce_mail(&self, audience: Option<MailAudience>, now: Timestamp) -> StoreResult<bool> {
        change!(self, |conn, queries| queries::notices::mail::announce(conn, audience, now))
    }

    /// Reschedules mails that were refused under a notifier's earlier configuration.
    pub async fn retry_refused_mails(&self, now: Timestamp) -> StoreResult<()> {
        change!(self, |conn, queries| queries::notices::mail::retry_refused(conn, now))
    }

    /// The oldest pending mail, preferring those to recipients, with the server's last response.
    pub async fn late_mail(&self, due_before: Timestamp) -> StoreResult<Option<(Delivery, Option<String>)>> {
        read!(self, |conn, queries| queries::notices::mail::late(conn, due_before))
    }

    /// None if the notifier has no mail server.
    pub async fn mail_audience(&self) -> StoreResult<Option<MailAudience>> {
        read!(self, |conn, queries| queries::notices::budgets::announced(conn))
    }

    /// The names of the recipients whose latest mail has failed.
    pub async fn recipients_missing_mails(&self) -> StoreResult<Vec<String>> {
        read!(self, |conn, queries| queries::notices::mail::failing_recipients(conn))
    }
}
