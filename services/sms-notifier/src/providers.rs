//! Providers for each channel. To add one, see CONTRIBUTING.md.

mod call;
mod dry_run;
mod email;
mod push;
mod twilio;

use std::fmt::Debug;
use std::sync::Arc;
use std::time::Duration;

use async_trait::async_trait;
use deskbell_domain::delivery::{DRY_RUN, Delivery, Lookup, SendOutcome, TWILIO};
use deskbell_domain::notices::call_limits::CallCapability;
use deskbell_domain::offline_replies::SenderKind;
use deskbell_domain::{AttemptId, Clock, Timestamp};
use deskbell_runtime::Settings;
use deskbell_runtime::settings::Reachability;
use deskbell_runtime::settings::sms_provider::{DryRunReason, SmsProviderSettings};
use deskbell_store::Store;
use deskbell_store::model::inbound_sms::SmsKeyword;
use deskbell_store::model::marker::Marker;
use secrecy::SecretString;

pub use call::CallProvider;
pub(crate) use call::{call_status_report, call_twiml};
pub use dry_run::DryRun;
pub use email::Smtp;
pub(crate) use push::PushProvider;
pub use push::{NativePush, PushService};
pub use twilio::Twilio;
pub(crate) use twilio::{message_status_report, sms_from_webhook};

#[derive(Clone, Copy, Debug)]
pub struct SendRequest<'a> {
    /// Goes into the callback URL.
    pub attempt_id: AttemptId,
    pub delivery: &'a Delivery,
    /// The phone number (E.164) or email address.
    pub to: &'a str,
    /// The sending number; `None` for the main one.
    pub chat_number: Option<&'a str>,
    pub body: &'a str,
    /// How long the provider should try to deliver it; `None` for the provider's default.
    pub validity: Option<Duration>,
}

#[derive(Clone, Debug)]
pub struct SendResult {
    pub outcome: SendOutcome,
    /// The provider's raw status.
    pub status: Option<String>,
    pub code: Option<u32>,
}

/// Identifies an attempt of unknown outcome.
#[derive(Clone, Copy, Debug)]
pub struct LookupQuery<'a> {
    /// Identifies the attempt's text; see `LinkToken::reference`.
    pub reference: &'a str,
    /// Recorded just before the request started.
    pub started_at: Timestamp,
}

#[derive(Clone, Debug)]
pub struct LookupResult {
    pub lookup: Lookup,
    pub sid: Option<String>,
    /// The provider's raw status.
    pub status: Option<String>,
    pub code: Option<u32>,
}

impl LookupResult {
    /// The provider didn't respond, or has no such message.
    pub const fn empty(lookup: Lookup) -> Self {
        Self { lookup, sid: None, status: None, code: None }
    }
}

#[derive(Clone, Debug)]
pub struct ReceivedSms {
    pub sid: String,
    /// E.164.
    pub from: String,
    pub to: String,
    /// May be empty.
    pub body: String,
    /// Each attachment's content type, or `None` if the provider didn't include it.
    pub media: Vec<Option<String>>,
    /// When the provider received it.
    pub received_at: Timestamp,
    /// Set if the text is a keyword such as STOP, START or HELP.
    pub keyword: Option<SmsKeyword>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ListError {
    /// The credentials are invalid or the account is suspended, so sending will fail too.
    Unauthorized,
    /// The credentials are valid, but may not read messages.
    Forbidden,
    Unavailable,
}

/// A text in the provider's record of what was sent.
#[derive(Clone, Debug)]
pub struct SentSms {
    pub sid: String,
    pub body: String,
    pub sent_at: Timestamp,
}

/// A call to the business that has ended.
#[derive(Clone, Debug)]
pub struct ReceivedCall {
    pub sid: String,
    /// E.164, or empty for a hidden number.
    pub from: String,
    pub received_at: Timestamp,
}

/// Sends on the channel that its name belongs to.
#[async_trait]
pub trait Provider: Debug + Send + Sync {
    /// The stable name, as stored and shown.
    fn name(&self) -> &'static str;

    /// Never repeats a request that may have been accepted. For texts, see [`Twilio`] in `providers/twilio.rs`.
    async fn send(&self, request: &SendRequest<'_>) -> SendResult;

    /// Fetches the status of an accepted message; `None` if the provider doesn't respond.
    async fn fetch_status(&self, _sid: &str) -> Option<LookupResult> {
        None
    }

    /// Searches the provider's records for attempts to one number; returns one result per query, in order.
    async fn look_up(&self, _to: &str, attempts: &[LookupQuery<'_>]) -> Vec<LookupResult> {
        vec![LookupResult::empty(Lookup::Missing); attempts.len()]
    }

    /// For call providers: which call features are available.
    fn call_capability(&self) -> Option<CallCapability> {
        None
    }
}

#[async_trait]
pub trait SmsProvider: Provider {
    /// All texts of one sender share its rate limit.
    fn sender(&self) -> &str;

    /// Extra numbers, each used for one conversation on a phone. They share the sender's limits.
    fn chat_numbers(&self) -> &[String] {
        &[]
    }

    /// `TwoWay` invites replies and STOP, so return it only if [`Self::received_since`] is implemented.
    fn kind(&self) -> SenderKind;

    /// If this provider can't send, the provider to plan notices for when another notifier has it configured.
    fn defers_to(&self) -> Option<&'static str> {
        None
    }

    /// Lists inbound SMS, oldest first.
    async fn received_since(&self, _since: Timestamp) -> Result<Vec<ReceivedSms>, ListError> {
        Ok(Vec::new())
    }

    /// Lists the latest texts to one number; `None` if the provider doesn't respond.
    async fn sent_to(&self, _to: &str) -> Option<Vec<SentSms>> {
        Some(Vec::new())
    }

    /// Lists the calls that weren't forwarded to anyone who picked up; `None` if the provider doesn't respond.
    async fn ended_calls_since(&self, _since: Timestamp) -> Option<Vec<ReceivedCall>> {
        Some(Vec::new())
    }

    /// Whether calls are meant to reach Deskbell; `None` if the provider doesn't respond.
    async fn routes_calls_here(&self) -> Option<bool> {
        Some(false)
    }

    /// Places calls with the same account. By default, every call fails with `NoCaller`.
    fn call_provider(&self) -> Arc<dyn Provider> {
        Arc::new(CallProvider::default())
    }

    /// `None` if the provider doesn't receive MMS.
    fn media(&self) -> Option<Arc<dyn MmsMedia>> {
        None
    }
}

/// The attachments of inbound messages, as stored by the provider.
#[async_trait]
pub trait MmsMedia: Send + Sync {
    /// Returns each attachment's ID and content type.
    async fn list(&self, sid: &str) -> anyhow::Result<Vec<(String, String)>>;
    async fn fetch(&self, sid: &str, media_id: &str) -> anyhow::Result<Vec<u8>>;
    async fn delete(&self, sid: &str, media_id: &str) -> anyhow::Result<()>;
}

/// Any real SMS provider sends texts stored under these names, so switching providers strands none.
pub(crate) const SMS_PROVIDER_NAMES: &[&str] = &[TWILIO, DRY_RUN];

/// Returns the configured provider and the secrets that sign its callbacks.
pub async fn open(
    settings: &Settings,
    store: &Store,
    clock: Arc<dyn Clock>,
) -> anyhow::Result<(Arc<dyn SmsProvider>, Vec<SecretString>)> {
    match settings.sms_provider()? {
        SmsProviderSettings::Twilio(account) => {
            let accounts = std::iter::once(&*account).chain(&account.former);
            let tokens = accounts.map(|account| account.auth_token.clone()).collect();
            let twilio = Twilio::new(&account, settings.public.notifier_url.as_ref(), clock)?;
            Ok((Arc::new(twilio), tokens))
        }
        SmsProviderSettings::DryRun { reason } => {
            let has_no_account = reason == DryRunReason::NoAccount;
            let is_account_lost = has_no_account && store.marker(Marker::TwilioInUse).await?.is_some();
            if is_account_lost {
                tracing::error!(
                    "the Twilio settings are missing; texts will wait for a notifier that has them"
                );
            } else {
                tracing::warn!(
                    reason = %reason,
                    "no SMS will be sent; texts only appear in the delivery log"
                );
            }

            // With a shared broker, another notifier may have the account that this one lacks.
            let defers_to = is_account_lost || (has_no_account && !settings.bus.is_memory());
            let logs_text = Reachability::from_url(&settings.public.admin_url) == Reachability::Loopback;
            Ok((Arc::new(DryRun { defers_to: defers_to.then_some(TWILIO), logs_text }), Vec::new()))
        }
    }
}
