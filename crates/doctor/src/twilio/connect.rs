//! Checks an account and number before an admin connects them, and releases the number afterward.

use std::time::Duration;

use deskbell_domain::Timestamp;
use deskbell_runtime::Settings;
use deskbell_runtime::connections::{
    Connections, ReplacedWebhook, ReplacedWebhooks, TwilioConnection, TwilioLogin,
};
use deskbell_runtime::settings::sms_provider::TwilioAccount;
use deskbell_twilio::{
    Auth, BuildError, Client, ClientSettings, Credentials, IncomingNumber, NumberWebhook, ReadError,
    http_client,
};
use url::Url;

use super::inventory::{Inventory, read_services};
use super::registration;
use super::webhooks::{Target, host, replaced_webhook, webhook_url};
use crate::Status;

/// Displays as the problem and its fix.
#[derive(Debug, thiserror::Error)]
pub enum ConnectError {
    #[error(
        "Twilio didn't accept this account SID and auth token. Copy the live credentials from the Twilio Console."
    )]
    Rejected,
    #[error(
        "This is a trial account, which can't send chat notifications. Upgrade it in the Twilio Console, then try again."
    )]
    Trial,
    #[error("This Twilio account is {0}. Check its status and balance in the Twilio Console.")]
    Inactive(String),
    #[error("This number isn't in your Twilio account. Choose another one.")]
    NotOwned,
    #[error("This number can't send texts. Choose another one.")]
    CannotText,
    #[error("Texts to this number go to {0}. Send them to Deskbell instead, or choose another number.")]
    InUse(String),
    #[error(
        "This number's texts are handled by {0}, which Deskbell won't change. Remove the number from it in the Twilio Console, or choose another number."
    )]
    Managed(String),
    #[error("Couldn't check your account ({0}). Try again.")]
    Unavailable(ReadError),
}

impl From<ReadError> for ConnectError {
    fn from(error: ReadError) -> Self {
        match error {
            ReadError::Api { status: 401 | 403 | 404, code: Some(_), .. } => Self::Rejected,
            other => Self::Unavailable(other),
        }
    }
}

#[derive(Debug)]
pub struct NumberChoice {
    pub phone_number: String,
    pub can_text: bool,
    pub can_call: bool,
    /// The host of another system's webhook.
    pub texts_go_to: Option<String>,
    pub calls_go_to: Option<String>,
}

/// What the admin agreed to take over from another system.
#[derive(Clone, Copy, Debug)]
pub struct Takeover {
    pub texts: bool,
    pub calls: bool,
}

#[derive(Debug)]
pub struct TwilioConnector {
    login: TwilioLogin,
    client: Client,
    notifier_url: Option<Url>,
    saved: Connections,
    request_timeout: Duration,
}

impl TwilioConnector {
    pub fn new(login: TwilioLogin, settings: &Settings) -> Result<Self, BuildError> {
        let credentials = Credentials {
            account_sid: login.account_sid.clone(),
            auth: Auth::AuthToken(login.auth_token.clone()),
        };
        let request_timeout = settings.sms.twilio.request_timeout();
        let http = http_client(request_timeout)?;
        let client = Client::new(http, ClientSettings { base_url: login.api_base_url.clone(), credentials });
        Ok(Self {
            login,
            client,
            notifier_url: settings.public.notifier_url.clone(),
            saved: settings.connections.saved.clone(),
            request_timeout,
        })
    }

    pub async fn list_numbers(&self) -> Result<Vec<NumberChoice>, ConnectError> {
        self.check_account().await?;
        let describe = |number: &IncomingNumber| NumberChoice {
            phone_number: number.phone_number.clone(),
            can_text: number.capabilities.sms,
            can_call: number.capabilities.voice,
            texts_go_to: self
                .foreign_webhook(number, NumberWebhook::IncomingText)
                .map(|other| host(&other.url)),
            calls_go_to: self
                .foreign_webhook(number, NumberWebhook::IncomingCall)
                .map(|other| host(&other.url)),
        };
        Ok(self.client.list_numbers().await?.iter().map(describe).collect())
    }

    /// Returns the connection to save, without changing anything at Twilio. `earlier` is the same number's saved
    /// connection, if it has one.
    pub async fn prepare(
        &self,
        phone_number: &str,
        takeover: Takeover,
        earlier: Option<&TwilioConnection>,
        now: Timestamp,
    ) -> Result<TwilioConnection, ConnectError> {
        self.check_account().await?;

        // Twilio's search also matches part of a number.
        let found = self.client.find_number(phone_number).await?;
        let number =
            found.filter(|found| found.phone_number == phone_number).ok_or(ConnectError::NotOwned)?;
        self.check_texts_can_arrive(&number).await?;

        // Sharing texts isn't an option: polling would import the other system's messages anyway.
        if let Some(other) = self.foreign_webhook(&number, NumberWebhook::IncomingText)
            && !takeover.texts
        {
            return Err(ConnectError::InUse(host(&other.url)));
        }

        let replace = |webhook, is_agreed: bool| match self.foreign_webhook(&number, webhook) {
            Some(other) => is_agreed.then_some(other),
            None => replaced_webhook(&earlier?.replaced, webhook).cloned(),
        };
        let points_here = self.target(&number, NumberWebhook::IncomingText) == Target::Deskbell;
        let connected_at = match earlier {
            Some(earlier) if !takeover.texts => earlier.connected_at,
            // Twilio rounds its times down to the second.
            _ => (!points_here).then(|| now.minus(Duration::from_secs(1))),
        };

        Ok(TwilioConnection {
            login: self.login.clone(),
            phone_number: phone_number.to_owned(),
            connected_at,
            notifier_url: earlier.map_or(&self.notifier_url, |earlier| &earlier.notifier_url).clone(),
            is_takeover_pending: takeover.texts || takeover.calls,
            replaced: ReplacedWebhooks {
                incoming_text: replace(NumberWebhook::IncomingText, takeover.texts),
                incoming_call: replace(NumberWebhook::IncomingCall, takeover.calls),
                call_status: replace(NumberWebhook::CallStatus, takeover.calls),
            },
        })
    }

    /// Returns why carriers would block the number's texts, or that Twilio didn't say. `None` if they wouldn't.
    pub async fn registration_problem(&self, phone_number: &str) -> Option<String> {
        let account = TwilioAccount::for_number(&self.login, phone_number, self.request_timeout);
        let inventory = Inventory::read(&self.client, &account).await;
        let check = registration::check(&self.client, &inventory).await?;
        (check.status != Status::Ok).then_some(check.title)
    }

    /// Restores or removes the webhooks that still point to Deskbell.
    pub async fn release(&self, connection: &TwilioConnection) -> Result<(), ReadError> {
        let Some(number) = self.client.find_number(&connection.phone_number).await? else { return Ok(()) };
        for webhook in NumberWebhook::ALL {
            if self.target(&number, webhook) != Target::Deskbell {
                continue;
            }
            match replaced_webhook(&connection.replaced, webhook) {
                Some(old) => self.client.set_webhook(&number.sid, webhook, &old.url, &old.method).await?,
                None => self.client.set_webhook(&number.sid, webhook, "", "POST").await?,
            }
        }
        Ok(())
    }

    async fn check_account(&self) -> Result<(), ConnectError> {
        let account = self.client.fetch_account().await?;
        if let Some(status) = account.status.filter(|status| status != "active") {
            return Err(ConnectError::Inactive(status));
        }
        if account.kind.as_deref() == Some("Trial") {
            return Err(ConnectError::Trial);
        }
        Ok(())
    }

    async fn check_texts_can_arrive(&self, number: &IncomingNumber) -> Result<(), ConnectError> {
        if !number.capabilities.sms {
            return Err(ConnectError::CannotText);
        }
        if let Some(app) = number.overridden_by(NumberWebhook::IncomingText) {
            return Err(ConnectError::Managed(format!("TwiML App {app}")));
        }

        let services = read_services(&self.client).await.map_err(ConnectError::Unavailable)?.items;
        let expected = webhook_url(self.notifier_url.as_ref(), NumberWebhook::IncomingText);
        for service in services.iter().filter(|service| service.numbers.items.contains(&number.phone_number))
        {
            let config = &service.config;
            let target = Target::of(config.inbound_request_url.as_deref(), expected.as_deref());
            let defers_to_number = config.use_inbound_webhook_on_number == Some(true);
            if !defers_to_number && matches!(target, Target::Other(_)) {
                return Err(ConnectError::Managed(format!("Messaging Service {}", config.sid)));
            }
        }
        Ok(())
    }

    /// Leaves out a webhook that an app or trunk overrides, because replacing it would have no effect.
    fn foreign_webhook(&self, number: &IncomingNumber, webhook: NumberWebhook) -> Option<ReplacedWebhook> {
        let Target::Other(url) = self.target(number, webhook) else { return None };
        let (_, method) = number.webhook(webhook);
        let is_in_use = number.overridden_by(webhook).is_none();
        is_in_use.then(|| ReplacedWebhook { url: url.to_owned(), method: method.to_owned() })
    }

    fn target<'a>(&self, number: &'a IncomingNumber, webhook: NumberWebhook) -> Target<'a> {
        let (url, _) = number.webhook(webhook);
        let saved = self.saved.numbers().find(|saved| saved.phone_number == number.phone_number);
        let former = saved.and_then(|saved| webhook_url(saved.notifier_url.as_ref(), webhook));
        match Target::of(url, former.as_deref()) {
            Target::Deskbell => Target::Deskbell,
            _ => Target::of(url, webhook_url(self.notifier_url.as_ref(), webhook).as_deref()),
        }
    }
}
