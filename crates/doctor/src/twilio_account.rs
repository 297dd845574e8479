//! Checks the Twilio account, its numbers and its callbacks.

use deskbell_runtime::settings::sms_provider::{SmsSender, TwilioAccount};
use deskbell_twilio::{Auth, BuildError, Client, ClientSettings, Credentials, ReadError, http_client};
use url::Url;

use crate::{Check, Status};

const ACCOUNT: &str = "Twilio account";
const CALLBACKS: &str = "Twilio callbacks";
pub(crate) const SENDER: &str = "Twilio sender";

pub(crate) fn client(account: &TwilioAccount) -> Result<Client, BuildError> {
    let auth = account.api_key.as_ref().map_or_else(
        || Auth::AuthToken(account.auth_token.clone()),
        |key| Auth::ApiKey { sid: key.sid.clone(), secret: key.secret.clone() },
    );
    let credentials = Credentials { account_sid: account.account_sid.clone(), auth };
    let settings = ClientSettings { base_url: account.api_base_url.clone(), credentials };
    Ok(Client::new(http_client(account.request_timeout)?, settings))
}

pub(crate) async fn checks(account: &TwilioAccount, notifier_url: Option<&Url>) -> Vec<Check> {
    let client = match client(account) {
        Ok(client) => client,
        Err(error) => return vec![Check::failed(ACCOUNT, error.to_string())],
    };
    let mut checks = vec![check_account(&client).await];
    if checks[0].status != Status::Failed
        && let SmsSender::PhoneNumber(main) = &account.sender
    {
        checks.extend(check_sender(&client, "TWILIO_PHONE_NUMBER", main, notifier_url).await);
        for number in &account.chat_numbers {
            checks.extend(check_sender(&client, "TWILIO_CHAT_NUMBERS", number, notifier_url).await);
        }
    }
    checks.push(check_callbacks(notifier_url));
    checks.extend(check_simulator(&account.api_base_url));
    checks
}

/// A simulator passes every other check, so warn about it here.
fn check_simulator(api: &Url) -> Option<Check> {
    let is_twilio = api.host_str().is_some_and(|host| host.ends_with(".twilio.com"));
    let check = Check::warning(
        "SMS",
        format!("texts are going to {api} instead of Twilio; a simulator doesn't text real phones"),
    );
    (!is_twilio).then(|| {
        check.with_remedy("To send real texts, remove TWILIO_API_BASE_URL and set your Twilio credentials.")
    })
}

async fn check_account(client: &Client) -> Check {
    match client.fetch_account().await {
        Ok(found) if found.status.as_deref().is_some_and(|status| status != "active") => {
            Check::failed(ACCOUNT, format!("the account is {}", found.status.unwrap_or_default()))
                .with_remedy("Check your account status in the Twilio Console.")
        }
        Ok(found) if found.kind.as_deref() == Some("Trial") => Check::warning(
            ACCOUNT,
            "this is a trial account, so Twilio sends only its own sample texts and no chat notifications",
        )
        .with_remedy(
            "Upgrade your account in the Twilio Console, then get your compliance profile approved \
             in Trust Hub.",
        ),
        Ok(_) => Check::ok(ACCOUNT, "the account is active and the credentials are valid"),
        Err(ReadError::Api { status: 401 | 403, .. }) => {
            Check::failed(ACCOUNT, "Twilio rejected the credentials")
                .with_remedy("Check TWILIO_ACCOUNT_SID and TWILIO_AUTH_TOKEN (or the API key).")
        }
        Err(error) => Check::failed(ACCOUNT, error.to_string())
            .with_remedy("Check TWILIO_API_BASE_URL and the server's network connection."),
    }
}

/// Checks that the account owns the number and that its inbound webhook points here. Messaging Services and short
/// codes are skipped: they have more than one setting.
async fn check_sender(
    client: &Client,
    setting: &str,
    number: &str,
    notifier_url: Option<&Url>,
) -> Option<Check> {
    if !number.starts_with('+') {
        return None;
    }
    // An API key may be allowed to send but not to list numbers.
    let found = client.find_number(number).await.ok()?;
    let inbound = notifier_url.map(|url| format!("{}/twilio/inbound", url.as_str().trim_end_matches('/')));
    Some(match (found, inbound) {
        (None, _) => Check::failed(SENDER, format!("{number} isn't in your Twilio account")).with_remedy(
            format!("Check {setting} against the list under Phone Numbers in the Twilio Console."),
        ),
        (Some(found), _) if !found.capabilities.sms => {
            Check::failed(SENDER, format!("{number} can't send texts"))
                .with_remedy("Choose a number that supports SMS in the Twilio Console.")
        }
        (Some(found), Some(inbound)) if found.sms_url.as_deref() != Some(&*inbound) => {
            Check::warning(SENDER, format!("replies to {number} take a few minutes to arrive")).with_remedy(
                format!(
                    "In the Twilio Console, set this number's \"A message comes in\" webhook to {inbound} \
             (HTTP POST)."
                ),
            )
        }
        (Some(_), _) => Check::ok(SENDER, format!("{number} is in your Twilio account")),
    })
}

fn check_callbacks(notifier_url: Option<&Url>) -> Check {
    match notifier_url {
        None => Check::warning(
            CALLBACKS,
            "callbacks aren't set up, so delivery updates and text replies take a few minutes to arrive",
        )
        .with_remedy("Set PUBLIC_NOTIFIER_URL to the public URL of sms-notifier."),
        Some(url) if url.scheme() != "https" => {
            Check::warning(CALLBACKS, format!("Twilio sends callbacks to {url}, which isn't encrypted"))
                .with_remedy("Set PUBLIC_NOTIFIER_URL to an HTTPS URL.")
        }
        Some(url) => Check::ok(CALLBACKS, format!("Twilio sends callbacks to {url}")),
    }
}
