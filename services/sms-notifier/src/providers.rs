//! Providers of texts, mails and calls. CONTRIBUTING.md says how to add one.

mod call;
mod dry_run;
mod mail;
mod twilio;

use std::fmt::Debug;
use std::sync::Arc;
use std::time::Duration;

use async_trait::async_trait;
use deskbell_domain::conversations::files::FileKind;
use deskbell_domain::delivery::{Delivery, Lookup, SendOutcome, TWILIO};
use deskbell_domain::notices::calls::Calling;
use deskbell_domain::reaching::SenderKind;
use deskbell_domain::{AttemptId, Clock, Timestamp};
use deskbell_runtime::Settings;
use deskbell_runtime::settings::{DryRunReason, SmsProviderSettings};
use deskbell_store::model::inbound_sms::SmsWish;
use secrecy::SecretString;

pub use call::Calls;
pub(crate) use call::{report_of_call, script};
pub use dry_run::DryRun;
pub use mail::Smtp;
pub use twilio::Twilio;
pub(crate) use twilio::{received_by_webhook, report_of};

#[derive(Clone, Copy, Debug)]
pub struct Outgoing<'a> {
    /// Goes into the callback URL.
    pub attempt_id: AttemptId,
    pub delivery: &'a Delivery,
    /// The number (E.164) or mail address.
    pub to: &'a str,
    /// The sending number; `None` for the main one.
    pub chat_number: Option<&'a str>,
    pub body: &'a str,
    /// How long the provider should try to deliver it; `None` for the provider's default.
    pub validity: Option<Duration>,
}

#[derive(Clone, Debug)]
pub struct Sent {
    pub outcome: SendOutcome,
    /// The provider's raw status.
    pub status: Option<String>,
    pub code: Option<u32>,
}

/// Identifies an attempt of unknown outcome.
#[derive(Clone, Copy, Debug)]
pub struct LookupQuery<'a> {
    /// Identifies its text: [`LinkToken::reference`](deskbell_domain::people::token::LinkToken::reference).
    pub reference: &'a str,
    /// When its request was about to start.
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
    /// The provider did not answer, or has no such message.
    pub const fn nothing(lookup: Lookup) -> Self {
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
    /// Its attachments; `None` for one that a chat cannot show.
    pub media: Vec<Option<FileKind>>,
    /// When the provider received it.
    pub received_at: Timestamp,
    /// Set if the text is a keyword such as STOP, START or HELP.
    pub wish: Option<SmsWish>,
}

#[async_trait]
pub trait Provider: Debug + Send + Sync {
    /// The stable name, as stored and shown.
    fn name(&self) -> &'static str;

    /// All texts of one sender share its rate limit.
    fn sender(&self) -> &str;

    /// Extra numbers, each used for one conversation on a phone. They share the sender's limits.
    fn chat_numbers(&self) -> &[String] {
        &[]
    }

    fn kind(&self) -> SenderKind;

    /// Makes one request, without retries.
    async fn send(&self, text: &Outgoing<'_>) -> Sent;

    /// It sends notices that were planned for any of these provider names. admin-api plans texts for `twilio`
    /// whichever provider sends them, so every real SMS provider lists that too.
    fn claims_for(&self) -> &'static [&'static str];

    /// If this provider cannot send: the provider to plan notices for, when another notifier has it.
    fn leaves_to(&self) -> Option<&'static str> {
        None
    }

    /// Fetches the status of an accepted message; `None` if the provider does not answer.
    async fn ask(&self, _sid: &str) -> Option<LookupResult> {
        None
    }

    /// Searches the provider's records for attempts to one number; returns one result per query, in order.
    async fn look_up(&self, _to: &str, attempts: &[LookupQuery<'_>]) -> Vec<LookupResult> {
        vec![LookupResult::nothing(Lookup::Missing); attempts.len()]
    }

    /// Inbound SMS since then, oldest first; `None` if the provider does not answer.
    async fn received_since(&self, _since: Timestamp) -> Option<Vec<ReceivedSms>> {
        Some(Vec::new())
    }

    /// For a provider of texts: the provider of calls over the same account.
    fn calls(&self) -> Calls {
        Calls::default()
    }

    /// For a provider of calls: what they can do.
    fn calling(&self) -> Option<Calling> {
        None
    }

    /// From where the attachments of inbound messages are fetched.
    fn media_client(&self) -> Option<deskbell_twilio::Client> {
        None
    }
}

/// Returns the configured provider and the secret that signs its callbacks.
pub fn open(
    settings: &Settings,
    clock: Arc<dyn Clock>,
) -> anyhow::Result<(Arc<dyn Provider>, Option<SecretString>)> {
    match settings.sms_provider()? {
        SmsProviderSettings::Twilio(account) => {
            let token = account.auth_token.clone();
            let twilio = Twilio::new(&account, settings.public.notifier_url.as_ref(), clock)?;
            Ok((Arc::new(twilio), Some(token)))
        }
        SmsProviderSettings::DryRun { reason } => {
            tracing::warn!(
                reason = %reason,
                "no SMS will be sent; texts are only logged here and in the delivery log"
            );
            // With a shared broker, another notifier may have the account that this one lacks.
            let leaves_to = reason == DryRunReason::NoAccount && !settings.bus.is_memory();
            Ok((Arc::new(DryRun { leaves_to: leaves_to.then_some(TWILIO) }), None))
        }
    }
}
