//! Checks the Twilio account, its numbers and its callbacks.

use deskbell_runtime::settings::{SmsSender, TwilioAccount};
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
    let mut checks = vec![state(&client).await];
    if checks[0].status != Status::Failed
        && let SmsSender::PhoneNumber(main) = &account.sender
    {
        checks.extend(sender(&client, "TWILIO_PHONE_NUMBER", main, notifier_url).await);
        for number in &account.chat_numbers {
            checks.extend(sender(&client, "TWILIO_CHAT_NUMBERS", number, notifier_url).await);
        }
    }
    checks.push(callbacks(notifier_url));
    checks.extend(stand_in(&account.api_base_url));
    checks
}

/// A stand-in passes every other check.
fn stand_in(api: &Url) -> Option<Check> {
    let is_twilio = api.host_str().is_some_and(|host| host.ends_with(".twilio.com"));
    let check =
        Check::warning("SMS", format!("texts go to {api} and not to Twilio: a stand-in reaches no phone"));
    (!is_twilio).then(|| {
        check.with_remedy("For real texts, delete TWILIO_API_BASE_URL and enter your Twilio account.")
    })
}

async fn state(client: &Client) -> Check {
    match client.fetch_account().await {
        Ok(found) if found.status.as_deref().is_some_and(|status| status != "active") => {
            Check::failed(ACCOUNT, format!("it is {}", found.status.unwrap_or_default()))
                .with_remedy("Look at Twilio's console.")
        }
        Ok(found) if found.kind.as_deref() == Some("Trial") => Check::warning(
            ACCOUNT,
            "it is a trial account, from which Twilio only sends sample texts of its own: nobody is told of a chat",
        )
        .with_remedy(
            "Upgrade the account in Twilio's console, and get its compliance profile approved there, under Trust Hub.",
        ),
        Ok(_) => Check::ok(ACCOUNT, "active, and the credentials are right"),
        Err(ReadError::Api { status: 401 | 403, .. }) => {
            Check::failed(ACCOUNT, "the credentials are refused")
                .with_remedy("Mend TWILIO_ACCOUNT_SID and TWILIO_AUTH_TOKEN (or the API key).")
        }
        Err(error) => Check::failed(ACCOUNT, error.to_string())
            .with_remedy("Look at TWILIO_API_BASE_URL and at the network."),
    }
}

/// Checks that the account owns the number and that its inbound webhook points here. Messaging Services and short
/// codes are skipped: they have more than one setting.
async fn sender(client: &Client, setting: &str, number: &str, notifier_url: Option<&Url>) -> Option<Check> {
    if !number.starts_with('+') {
        return None;
    }
    // An API key may be allowed to send but not to list numbers.
    let found = client.find_number(number).await.ok()?;
    let inbound = notifier_url.map(|url| format!("{}/twilio/inbound", url.as_str().trim_end_matches('/')));
    Some(match (found, inbound) {
        (None, _) => Check::failed(SENDER, format!("{number} is not among the account's numbers"))
            .with_remedy(format!(
                "Correct {setting}: Twilio's console lists the account's under Phone Numbers."
            )),
        (Some(found), _) if !found.capabilities.sms => {
            Check::failed(SENDER, format!("{number} cannot send SMS"))
                .with_remedy("Take a number in Twilio's console that can.")
        }
        (Some(found), Some(inbound)) if found.sms_url.as_deref() != Some(&*inbound) => Check::warning(
            SENDER,
            format!("what people answer to {number} comes here minutes late"),
        )
        .with_remedy(format!(
            "In Twilio's console, under this number, let \"A message comes in\" call {inbound} by POST."
        )),
        (Some(_), _) => Check::ok(SENDER, format!("{number} belongs to the account")),
    })
}

fn callbacks(notifier_url: Option<&Url>) -> Check {
    match notifier_url {
        None => Check::warning(
            CALLBACKS,
            "Twilio cannot call back: it is asked whether SMS arrived, and answers to them come minutes late",
        )
        .with_remedy("Set PUBLIC_NOTIFIER_URL to where Twilio reaches sms-notifier."),
        Some(url) if url.scheme() != "https" => {
            Check::warning(CALLBACKS, format!("Twilio reports to {url}, which is not encrypted"))
                .with_remedy("Set PUBLIC_NOTIFIER_URL to an https address.")
        }
        Some(url) => Check::ok(CALLBACKS, format!("Twilio reports to {url}")),
    }
}
