//! Whether mails can be sent, and whether they get out.

use deskbell_domain::Timestamp;
use deskbell_domain::reaching::MailAudience;

use crate::backend::{Store, change, read};
use crate::error::StoreResult;
use crate::model::delivery::Delivery;

impl Store {
    /// Says whom a notifier can mail, which each does every few seconds. Tells whether any of them can; if not, the mails that
    /// wait are given up.
    pub async fn announce_mail(&self, audience: Option<MailAudience>, now: Timestamp) -> StoreResult<bool> {
        change!(self, |conn, queries| queries::mail::announce(conn, audience, now))
    }

    /// Makes due what was refused under a notifier's earlier settings.
    pub async fn retry_refused_mails(&self, now: Timestamp) -> StoreResult<()> {
        change!(self, |conn, queries| queries::mail::retry_refused(conn, now))
    }

    /// The oldest mail that still waits, to a recipient if there is one, with the server's last words about it.
    pub async fn late_mail(&self, due_before: Timestamp) -> StoreResult<Option<(Delivery, Option<String>)>> {
        read!(self, |conn, queries| queries::mail::late(conn, due_before))
    }

    /// None if the notifier has no mail server.
    pub async fn mail_audience(&self) -> StoreResult<Option<MailAudience>> {
        read!(self, |conn, queries| queries::budgets::announced(conn))
    }

    /// The names of the recipients whose latest mail has failed.
    pub async fn recipients_missing_mails(&self) -> StoreResult<Vec<String>> {
        read!(self, |conn, queries| queries::mail::failing_recipients(conn))
    }
}
