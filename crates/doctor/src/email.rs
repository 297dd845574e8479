use std::time::Duration;

use deskbell_domain::Timestamp;
use deskbell_mail::{Account, Failure, Mailer, SendError, Server};
use deskbell_store::model::delivery::NoticeHealth;
use deskbell_store::{Store, StoreResult};

use crate::{Check, Subject};

const TIMEOUT: Duration = Duration::from_secs(10);
const OVERDUE_AFTER: Duration = Duration::from_secs(60);

const MICROSOFT_HOSTS: [&str; 3] =
    ["smtp.office365.com", "smtp-legacy.office365.com", "outlook.office365.com"];
const MICROSOFT_REMEDY: &str = "Microsoft 365 turns off password login for SMTP by default from the end of 2026. \
    Your Microsoft 365 administrator can turn it back on for now, but plan to switch to another email \
    service. See docs/twilio-and-email.md.";

fn uses_microsoft_password(server: &Server) -> bool {
    server
        .login_host()
        .is_some_and(|host| MICROSOFT_HOSTS.iter().any(|known| known.eq_ignore_ascii_case(host)))
}

pub(crate) async fn check_server(account: &Account) -> Check {
    let Account { server, from, .. } = account;
    let mailer = match Mailer::new(account.clone(), TIMEOUT) {
        Ok(mailer) => mailer,
        Err(error) => {
            return Check::failed(Subject::EmailServer, format!("{server}: {error}"))
                .with_remedy("Set ?ca= in MAIL_URL to a PEM file that contains your CA certificate.");
        }
    };

    let Err(error) = mailer.check().await else {
        if uses_microsoft_password(server) {
            let title =
                format!("{server} accepts your password, but Microsoft 365 is turning off password login");
            return Check::warning(Subject::EmailServer, title).with_remedy(MICROSOFT_REMEDY);
        }
        return Check::ok(
            Subject::EmailServer,
            format!(
                "{server} accepts email from {}; send a test notification to confirm delivery",
                from.email
            ),
        );
    };

    let title = format!("{server}: {}", error.detail.trim_end_matches('.'));
    let remedy = match error.failure {
        Failure::Deferred => {
            return Check::warning(Subject::EmailServer, title).with_remedy("Try again in a few minutes.");
        }
        Failure::Address => {
            return Check::warning(Subject::EmailServer, title).with_remedy(
                "Email replies won't reach you until you set MAIL_REPLY_TO to a working address.",
            );
        }
        _ if server.is_restricted() => email_form_remedy(server, &error),
        Failure::Account if uses_microsoft_password(server) => MICROSOFT_REMEDY,
        _ if error.detail.contains("CaUsedAsEndEntity") => {
            "The email server is using a CA certificate as its server certificate. Issue one for its \
             hostname with CA:FALSE."
        }
        _ if error.detail.contains("STARTTLS") && error.detail.contains("530") => {
            "Add ?tls=required to MAIL_URL. The email server requires encryption."
        }
        _ if error.detail.contains("authentication mechanism") => {
            "The email server doesn't support password login on this connection. Try ?tls=required or \
             port 587 in MAIL_URL."
        }
        _ if error.detail.contains("certificate") => {
            "Use the hostname on the email server's certificate. For a private CA, add ?ca=FILE to MAIL_URL."
        }
        _ if error.detail.contains("STARTTLS") => {
            "Use port 465 or 587. For a relay without TLS, add ?tls=none to MAIL_URL."
        }
        Failure::Account => {
            "Check the username and password in MAIL_URL (many providers require an app password), and \
             make sure this user can send as MAIL_FROM."
        }
        _ => {
            "Check the host and port in MAIL_URL. Use smtps:// for TLS or smtp:// for STARTTLS. Some \
             hosting providers block ports 25 and 465."
        }
    };

    Check::failed(Subject::EmailServer, title).with_remedy(remedy)
}

/// What to change in the admin panel's email form.
pub fn email_form_remedy(server: &Server, error: &SendError) -> &'static str {
    match error.failure {
        _ if error.detail == SendError::UNKNOWN_HOST => "Check the server name for typos.",
        _ if error.detail == SendError::PRIVATE_HOST => {
            "Use your email provider's server, or allow this one in DESKBELL__OUTGOING__PRIVATE_HOSTS."
        }
        _ if error.detail.contains("certificate") => {
            "The server's certificate isn't valid for this name. Use the server name that your provider lists."
        }
        _ if error.detail.contains("STARTTLS") => "This port doesn't offer encryption. Use port 587 or 465.",
        Failure::Unreachable => {
            "Check the port. Your hosting provider may block it, so try 587, 465, or 2525 (2587 for Amazon SES), or ask them to unblock it."
        }
        Failure::Deferred | Failure::Unconfirmed => "Try again in a few minutes.",
        Failure::Address => "Check that the address you log in with can receive email.",
        Failure::Account if uses_microsoft_password(server) => MICROSOFT_REMEDY,
        Failure::Account | Failure::Content => {
            "Check the username and password (many providers require an app password), and make sure this user \
             can send from the sender address."
        }
    }
}

/// Checks for failed or overdue emails; `None` if there is no email server.
pub(crate) async fn check_email_queue(
    store: &Store,
    health: &NoticeHealth,
    now: Timestamp,
) -> StoreResult<Option<Check>> {
    if store.email_audience().await?.is_none() {
        return Ok(None);
    }

    let missing = store.recipients_with_failing_email().await?;
    let (title, remedy, is_staff_notice) = if !missing.is_empty() {
        let title = format!("couldn't send the latest email to {}", missing.join(", "));
        (
            title,
            "Check Mobile Notifications > Log for the error. Fix the address or the email settings, then \
             send a test.",
            true,
        )
    } else if let Some((email, rejection)) = store.oldest_overdue_email(now.minus(OVERDUE_AFTER)).await? {
        let detail = rejection.map_or_default(|message| format!(": {}", message.trim_end_matches('.')));
        let title =
            format!("an email has been queued for {} min{detail}", now.since(email.due_at).as_secs() / 60);
        (
            title,
            "Deskbell will retry automatically. If this continues, check Settings > Twilio and email.",
            !email.is_to_customer(),
        )
    } else {
        return Ok(Some(Check::ok(Subject::Email, "no emails are delayed")));
    };

    // Without texts, email is the only way to notify anyone.
    let check = if is_staff_notice && health.is_dry_run {
        Check::failed(Subject::Email, title)
    } else {
        Check::warning(Subject::Email, title)
    };
    Ok(Some(check.with_remedy(remedy)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_password_login_to_microsoft_365_is_flagged() {
        for (url, expected) in [
            ("smtp://ada:secret@SMTP.Office365.com:587", true),
            ("smtp://miller-example.mail.protection.outlook.com:25", false),
            ("smtps://ada:secret@smtp.example.com", false),
        ] {
            assert_eq!(uses_microsoft_password(&url.parse().unwrap()), expected, "{url}");
        }
    }
}
