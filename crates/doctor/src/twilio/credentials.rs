//! Checks the credentials and the account's status.

use deskbell_runtime::settings::sms_provider::TwilioAccount;
use deskbell_twilio::{Account, Auth, CHECK_BALANCE, ListFilter, ReadError};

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
    let is_restricted =
        |error: &ReadError| account.api_key.is_some() && error.is_forbidden() && details.is_ok();
    match listed {
        Err(error @ ReadError::Api { status: 401 | 403 | 404, .. }) if !is_restricted(&error) => {
            account_refused(Subject::TwilioAccount, account.connection.is_some())
        }
        listed => evaluate(listed.err(), &details),
    }
}

/// Twilio gives the same errors for an empty balance as for a wrong token.
pub(crate) fn account_refused(subject: Subject, is_saved_in_panel: bool) -> Check {
    let update = if is_saved_in_panel {
        "enter your current auth token in Settings > Twilio and email"
    } else {
        "check TWILIO_ACCOUNT_SID and TWILIO_AUTH_TOKEN (or the API key and its permissions), and restart Deskbell"
    };
    Check::failed(
        subject,
        "your Twilio balance ran out or Twilio rejected your credentials, so no texts are being sent",
    )
    .with_remedy(format!("{CHECK_BALANCE} If the account is active, {update}."))
}

fn evaluate(list_error: Option<ReadError>, details: &Result<Account, ReadError>) -> Check {
    let found = details.as_ref().ok();
    if let Some(status) = found.and_then(|found| found.status.as_deref())
        && status != "active"
    {
        return Check::failed(Subject::TwilioAccount, format!("the account is {status}"))
            .with_remedy(CHECK_BALANCE);
    }

    match (list_error, details) {
        (Some(error), _) if error.is_forbidden() => {
            Check::warning(Subject::TwilioAccount, "the credentials can't read messages, so missed texts can't be recovered")
                .with_remedy("Use a Standard API key, or allow your Restricted key to read messages.")
        }
        (Some(error), _) => Check::failed(Subject::TwilioAccount, error.to_string())
            .with_remedy("Check Twilio's status page, TWILIO_API_BASE_URL, and the server's network connection."),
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
            (Some(refused(401, 70_051)), account("suspended", "Full"), Status::Failed, "suspended"),
        ] {
            let check = evaluate(list_error, &details);
            assert!(check.status == status && check.title.contains(title), "{check:?}");
        }
    }
}
