use std::time::Duration;

use deskbell_domain::Timestamp;
use deskbell_mail::{Account, Failure, Mailer};
use deskbell_store::model::delivery::NoticeHealth;
use deskbell_store::{Store, StoreResult};

use crate::Check;

const SERVER: &str = "Mail server";
const MAILS: &str = "Mails";
const TIMEOUT: Duration = Duration::from_secs(10);
const LATE: Duration = Duration::from_secs(60);

pub(crate) async fn server(account: &Account) -> Check {
    let Account { server, from, .. } = account;
    let Err(error) = async { Mailer::new(account.clone(), TIMEOUT)?.check().await }.await else {
        return Check::ok(
            SERVER,
            format!(
                "{server} takes mails from {}; a test notification shows whether they arrive",
                from.email
            ),
        );
    };
    let title = format!("{server}: {}", error.detail.trim_end_matches('.'));
    let remedy = match error.failure {
        Failure::Deferred => return Check::warning(SERVER, title).with_remedy("Try again in a few minutes."),
        Failure::Address => {
            return Check::warning(SERVER, title)
                .with_remedy("Replies would be lost: set MAIL_REPLY_TO to a mailbox that somebody reads.");
        }
        _ if error.detail.contains("cannot be read") => {
            "Let ?ca= in MAIL_URL name a PEM file with your authority's certificate."
        }
        _ if error.detail.contains("CaUsedAsEndEntity") => {
            "The server shows an authority's certificate as its own. Give it one with CA:FALSE that names its host."
        }
        _ if error.detail.contains("STARTTLS") && error.detail.contains("530") => {
            "The server wants encryption: use ?tls=required in MAIL_URL."
        }
        _ if error.detail.contains("authentication mechanism") => {
            "The server offers no password login on this connection. Try ?tls=required in MAIL_URL, or its port 587."
        }
        _ if error.detail.contains("certificate") => {
            "Use the host that its certificate names. For an authority of your own, add ?ca=FILE to MAIL_URL."
        }
        _ if error.detail.contains("STARTTLS") => {
            "Use the server's port 465 or 587. For a relay without TLS, add ?tls=none to MAIL_URL."
        }
        Failure::Account => {
            "Mend user and password in MAIL_URL (many mailboxes want an app password), and see that this user may send as MAIL_FROM."
        }
        _ => {
            "Look at host and port in MAIL_URL: smtps:// is for TLS, smtp:// for STARTTLS. Some hosters block ports 25 and 465."
        }
    };
    Check::failed(SERVER, title).with_remedy(remedy)
}

/// Checks for failed or late mails; `None` if there is no mail server.
pub async fn mails(store: &Store, health: &NoticeHealth, now: Timestamp) -> StoreResult<Option<Check>> {
    if store.mail_audience().await?.is_none() {
        return Ok(None);
    }
    let missing = store.recipients_missing_mails().await?;
    let (title, remedy, is_alert) = if !missing.is_empty() {
        let title = format!("the latest mail to {} did not get out", missing.join(", "));
        (
            title,
            "The log of Mobile Notifications has the mail server's words. Mend the address or MAIL_URL, then send a test.",
            true,
        )
    } else if let Some((mail, refusal)) = store.late_mail(now.minus(LATE)).await? {
        let why = refusal.map(|words| format!(": {}", words.trim_end_matches('.'))).unwrap_or_default();
        let title = format!("a mail has waited for {} min{why}", now.since(mail.due_at).as_secs() / 60);
        (
            title,
            "It is tried again by itself. If this lasts, look at the mail server and at MAIL_URL.",
            !mail.is_to_customer(),
        )
    } else {
        return Ok(Some(Check::ok(MAILS, "no mail is overdue")));
    };
    // Without texts, mail is the only way to alert anyone.
    let check = if is_alert && health.is_dry_run {
        Check::failed(MAILS, title)
    } else {
        Check::warning(MAILS, title)
    };
    Ok(Some(check.with_remedy(remedy)))
}
