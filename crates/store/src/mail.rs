//! Whether mails can be sent, and whether they get out.

use deskbell_domain::Timestamp;
use deskbell_domain::reaching::MailAudience;

use crate::backend::{Store, change, read};
use crate::error::StoreResult;

impl Store {
    /// Says whom the notifier can mail. What has failed under its earlier settings is tried again now; without a mail server,
    /// what waits is given up.
    pub async fn announce_mail(&self, audience: Option<MailAudience>, now: Timestamp) -> StoreResult<()> {
        change!(self, |conn, queries| queries::mail::announce(conn, audience, now))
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
