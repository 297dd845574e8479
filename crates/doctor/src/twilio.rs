//! Checks the Twilio account, its numbers, their webhooks, and their carrier registration.

mod connect;
mod credentials;
mod inventory;
mod registration;
mod webhooks;

use std::time::Duration;

use deskbell_runtime::settings::Reachability;
use deskbell_runtime::settings::sms_provider::TwilioAccount;
use deskbell_twilio::{Auth, BuildError, Client, ClientSettings, Credentials, http_client};
use futures_util::future::join_all;
use serde::{Deserialize, Serialize};
use url::Url;

pub use self::connect::{ConnectError, NumberChoice, Takeover, TwilioConnector};
pub(crate) use self::credentials::{account_refused, check_credentials};
use self::inventory::Inventory;
pub use self::registration::{awaits_registration, is_us_local};
use self::webhooks::Target;
pub(crate) use self::webhooks::{RUN_FIX, RUN_FIX_IN_NOTIFIER};
use crate::{Check, Status, Subject};

/// For all requests about numbers and services together.
const INVENTORY_TIMEOUT: Duration = Duration::from_secs(15);

/// What Twilio last said about the account and its numbers.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(crate) struct TwilioReport {
    pub checks: Vec<Check>,
    pub is_refused: bool,
    /// Whether the main number or the Messaging Service can send texts, if that's known.
    pub sender: Option<Check>,
    /// Set if a Messaging Service discards incoming texts.
    pub lost_texts: Option<Check>,
    /// The numbers whose calls reach Deskbell.
    pub calls_here: Vec<String>,
    /// The numbers whose calls go to another system.
    pub calls_elsewhere: Vec<String>,
}

impl TwilioReport {
    /// Whether Twilio left some of the questions about the numbers unanswered.
    pub fn is_incomplete(&self) -> bool {
        self.checks
            .iter()
            .any(|check| matches!(check.subject, Subject::TwilioAccount | Subject::TwilioWebhooks))
    }

    /// Replaces this report. No answer from Twilio doesn't mean that a problem is fixed, so those are kept.
    pub fn update(&mut self, mut latest: Self) {
        if latest.is_incomplete() {
            let broken_sender = self.sender.take().filter(|check| check.status == Status::Failed);
            latest.sender = latest.sender.or(broken_sender);
            latest.lost_texts = latest.lost_texts.or(self.lost_texts.take());
        }
        *self = latest;
    }

    /// Adapts the remedies for a service that can't change the webhooks itself.
    pub fn with_fixes_in_notifier(mut self) -> Self {
        for check in self.checks.iter_mut().chain(&mut self.lost_texts) {
            if check.remedy.as_deref() == Some(RUN_FIX) {
                *check = check.clone().with_server_remedy(RUN_FIX_IN_NOTIFIER);
            }
        }
        self
    }

    pub fn has_failure(&self) -> bool {
        self.is_refused || self.checks.iter().chain(&self.sender).any(|check| check.status == Status::Failed)
    }

    /// Whether incoming texts reach Deskbell, even if they're late.
    pub fn do_texts_arrive(&self) -> bool {
        let was_checked = self.checks.iter().any(|check| check.subject == Subject::IncomingTexts);
        was_checked && !self.is_incomplete() && self.lost_texts.is_none()
    }

    /// Whether the sender exists and is registered. `None` if Twilio didn't say.
    pub fn is_sender_usable(&self) -> Option<bool> {
        let registration = self.checks.iter().find(|check| check.subject == Subject::Registration);
        if self.sender.as_ref()?.status == Status::Failed || registration.is_some_and(awaits_registration) {
            return Some(false);
        }
        registration.is_none_or(|check| check.status == Status::Ok).then_some(true)
    }
}

/// Uses the API key, if there is one.
pub(crate) fn client(account: &TwilioAccount) -> Result<Client, BuildError> {
    let auth = account.api_key.as_ref().map_or_else(
        || Auth::AuthToken(account.auth_token.clone()),
        |key| Auth::ApiKey { sid: key.sid.clone(), secret: key.secret.clone() },
    );
    client_with(account, auth)
}

fn client_with(account: &TwilioAccount, auth: Auth) -> Result<Client, BuildError> {
    let credentials = Credentials { account_sid: account.account_sid.clone(), auth };
    let settings = ClientSettings { base_url: account.api_base_url.clone(), credentials };
    Ok(Client::new(http_client(account.request_timeout)?, settings))
}

/// Checks the settings that Twilio doesn't store.
pub(crate) fn settings_checks(account: &TwilioAccount, notifier_url: Option<&Url>) -> Vec<Check> {
    [check_callbacks(notifier_url)].into_iter().chain(check_simulator(&account.api_base_url)).collect()
}

/// Checks ownership, webhooks, and registration.
pub(crate) async fn read_report(account: &TwilioAccount, notifier_url: Option<&Url>) -> TwilioReport {
    let read = async {
        let client = client(account).ok()?;
        let inventory = Inventory::read(&client, account).await;
        if inventory.is_denied() {
            let credentials = check_credentials(account).await;
            if credentials.status == Status::Failed {
                return Some(TwilioReport {
                    checks: vec![credentials],
                    is_refused: true,
                    ..TwilioReport::default()
                });
            }
        }

        let registration = registration::check(&client, &inventory).await;
        let findings = webhooks::review(&inventory, notifier_url);
        let numbers_where = |matches| webhooks::numbers_by_call_target(&inventory, notifier_url, matches);
        let former =
            join_all(account.former.iter().map(|former| check_former_number(former, notifier_url))).await;

        let lost_texts =
            findings.iter().find(|finding| finding.loses_texts).map(|finding| finding.check.clone());
        let checks = findings.into_iter().map(|finding| finding.check).chain(registration);
        Some(TwilioReport {
            checks: checks.chain(former.into_iter().flatten()).collect(),
            is_refused: false,
            lost_texts,
            sender: webhooks::check_main_sender(&inventory, &account.sender),
            calls_here: numbers_where(|target| target == Target::Deskbell),
            calls_elsewhere: numbers_where(|target| matches!(target, Target::Other(_))),
        })
    };

    let report = tokio::time::timeout(INVENTORY_TIMEOUT, read).await.ok().flatten();
    report.unwrap_or_else(|| TwilioReport {
        checks: vec![webhooks::unknown("your numbers", "Twilio didn't respond in time")],
        ..TwilioReport::default()
    })
}

/// Reports only the texts and calls that don't arrive. They're warnings, because the number in use still works.
async fn check_former_number(account: &TwilioAccount, notifier_url: Option<&Url>) -> Vec<Check> {
    let Ok(client) = client(account) else { return Vec::new() };
    let inventory = Inventory::read(&client, account).await;

    let is_inbound_problem = |check: &Check| {
        matches!(check.subject, Subject::IncomingTexts | Subject::IncomingCalls) && check.status != Status::Ok
    };
    let checks = webhooks::review(&inventory, notifier_url).into_iter().map(|finding| finding.check);
    checks.filter(is_inbound_problem).map(|check| Check { status: Status::Warning, ..check }).collect()
}

/// Points empty and demo webhooks to Deskbell. Returns one result for each attempted change.
pub(crate) async fn fix_webhooks(
    account: &TwilioAccount,
    notifier_url: Option<&Url>,
) -> Result<Vec<Check>, String> {
    let is_simulator = Reachability::from_url(&account.api_base_url) != Reachability::Public;
    let is_public =
        |url: &Url| url.scheme() == "https" && Reachability::from_url(url) == Reachability::Public;
    if !notifier_url.is_some_and(|url| is_simulator || is_public(url)) {
        return Err(
            "set PUBLIC_NOTIFIER_URL to a public HTTPS URL first, so that Twilio can reach it".to_owned()
        );
    }

    let client = client(account).map_err(|error| error.to_string())?;
    let inventory = Inventory::read(&client, account).await;
    let mut results = Vec::new();
    for number in &inventory.numbers {
        if let Err(error) = &number.config {
            results.push(Check { status: Status::Failed, ..webhooks::unknown(&number.e164, error) });
        }
    }

    for fix in webhooks::review(&inventory, notifier_url).into_iter().flat_map(|finding| finding.fixes) {
        results.push(match fix.apply(&client).await {
            Ok(()) => Check::ok(Subject::TwilioWebhooks, format!("set {fix}")),
            Err(error) => Check::failed(Subject::TwilioWebhooks, format!("couldn't set {fix}: {error}"))
                .with_remedy("Try again, or make this change in the Twilio Console."),
        });
    }
    Ok(results)
}

/// A simulator passes every other check, so warn about it here.
pub(crate) fn check_simulator(api: &Url) -> Option<Check> {
    let is_twilio = api.host_str().is_some_and(|host| host.ends_with(".twilio.com"));
    let check = Check::warning(
        Subject::Sms,
        format!("texts are going to {api} instead of Twilio; a simulator doesn't text real phones"),
    );
    (!is_twilio).then(|| {
        check.with_remedy("To send real texts, rerun `deskbell setup` without --simulator (or remove TWILIO_API_BASE_URL), then connect your account.")
    })
}

fn check_callbacks(notifier_url: Option<&Url>) -> Check {
    match notifier_url {
        None => Check::warning(
            Subject::TwilioCallbacks,
            "callbacks aren't set up, so delivery updates and text replies take a few minutes to arrive, and \
             Deskbell can't answer calls",
        )
        .with_remedy("Set PUBLIC_NOTIFIER_URL to the public URL of sms-notifier."),
        Some(url) if url.scheme() != "https" => Check::warning(
            Subject::TwilioCallbacks,
            format!("Twilio sends callbacks to {url}, which isn't encrypted"),
        )
        .with_remedy("Set PUBLIC_NOTIFIER_URL to an HTTPS URL."),
        Some(url) => Check::ok(Subject::TwilioCallbacks, format!("Twilio sends callbacks to {url}")),
    }
}
