//! Checks the credentials and the account's status.

use deskbell_runtime::settings::sms_provider::TwilioAccount;
use deskbell_twilio::{Account, Auth, ListFilter, ReadError};

use super::{client, client_with};
use crate::{Check, Subject};

/// Most API keys can't read the Account resource, so the credentials that send texts are tested by listing one.
/// The account is read with the auth token, which also signs callbacks.
pub(crate) async fn check_credentials(account: &TwilioAccount) -> Check {
    let with_token = client_with(account, Auth::AuthToken(account.auth_token.clone()));
    let (sender, with_token) = match client(account).and_then(|sender| Ok((sender, with_token?))) {
        Ok(clients) => clients,
        Err(error) => return Check::failed(Subject::TwilioAccount, error.to_string()),
    };
    let one = ListFilter { page_size: Some(1), ..ListFilter::default() };
    let (listed, details) = tokio::join!(sender.list_messages(&one, 1), with_token.fetch_account());
    let is_rejected = matches!(listed, Err(ReadError::Api { status: 401 | 404, .. })) && details.is_err();
    let check = evaluate(listed.err(), &details);
    if is_rejected && account.connection.is_some() {
        return check.with_remedy("Enter your current auth token in Settings > Twilio and email.");
    }
    check
}

fn evaluate(list_error: Option<ReadError>, details: &Result<Account, ReadError>) -> Check {
    let found = details.as_ref().ok();
    if let Some(status) = found.and_then(|found| found.status.as_deref()).filter(|status| *status != "active")
    {
        return Check::failed(Subject::TwilioAccount, format!("the account is {status}"))
            .with_remedy("Check your account status in the Twilio Console.");
    }
    match (list_error, details) {
        (Some(error), _) if error.is_forbidden() => {
            Check::warning(Subject::TwilioAccount, "the credentials can't read messages, so missed texts can't be recovered")
                .with_remedy("Use a Standard API key, or allow your Restricted key to read messages.")
        }
        (Some(ReadError::Api { status: 401 | 404, .. }), _) => {
            Check::failed(Subject::TwilioAccount, "Twilio rejected the credentials")
                .with_remedy("Check TWILIO_ACCOUNT_SID and TWILIO_AUTH_TOKEN (or the API key).")
        }
        (Some(error), _) => Check::failed(Subject::TwilioAccount, error.to_string())
            .with_remedy("Check TWILIO_API_BASE_URL and the server's network connection."),
        (None, Err(ReadError::Api { status: 401, .. })) => Check::warning(
            Subject::TwilioAccount,
            "the API key works, but Twilio rejected the auth token, so callbacks and incoming calls will fail",
        )
        .with_remedy("Check TWILIO_AUTH_TOKEN."),
        (None, Err(_)) => Check::ok(Subject::TwilioAccount, "the credentials are valid; the account's status is unknown"),
        (None, Ok(found)) if found.kind.as_deref() == Some("Trial") => Check::warning(
            Subject::TwilioAccount,
            "this is a trial account, so Twilio sends only its own sample texts and no chat notifications",
        )
        .with_remedy(
            "Upgrade your account in the Twilio Console, then get your compliance profile approved \
             in Trust Hub.",
        ),
        (None, Ok(_)) => Check::ok(Subject::TwilioAccount, "the account is active and the credentials are valid"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Status;

    #[test]
    fn only_credentials_that_cannot_send_fail() {
        let refused = |status, code| ReadError::Api { status, code: Some(code), retry_after: None };
        let account = |status: &str, kind: &str| {
            let status = Some(status.to_owned());
            let kind = Some(kind.to_owned());
            Ok(Account { sid: String::new(), status, kind })
        };
        for (list_error, details, status, title) in [
            (None, account("active", "Full"), Status::Ok, "active"),
            (None, account("active", "Trial"), Status::Warning, "trial"),
            (None, Err(refused(403, 20_403)), Status::Ok, "unknown"),
            (None, Err(refused(401, 20_003)), Status::Warning, "auth token"),
            (Some(refused(401, 70_051)), account("active", "Full"), Status::Warning, "can't read"),
            (Some(refused(401, 20_003)), account("active", "Full"), Status::Failed, "rejected"),
            (Some(refused(401, 20_003)), account("suspended", "Full"), Status::Failed, "suspended"),
        ] {
            let check = evaluate(list_error, &details);
            assert!(check.status == status && check.title.contains(title), "{check:?}");
        }
    }
}
