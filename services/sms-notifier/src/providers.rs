//! Who carries texts and mails. For another SMS provider, add a file here and a match arm in [`open`].

mod dry_run;
mod mail;
mod twilio;

use std::fmt::Debug;
use std::sync::Arc;
use std::time::Duration;

use async_trait::async_trait;
use deskbell_domain::delivery::{Lookup, SendOutcome};
use deskbell_domain::reaching::SenderKind;
use deskbell_domain::{AttemptId, Clock, Timestamp};
use deskbell_runtime::Settings;
use deskbell_runtime::settings::{DryRunReason, SmsProviderSettings};
use deskbell_store::model::delivery::{Delivery, TWILIO};
use deskbell_store::model::inbound_sms::SmsWish;
use secrecy::SecretString;

pub use dry_run::DryRun;
pub use mail::Smtp;
pub use twilio::Twilio;
pub(crate) use twilio::{received_by_webhook, report_of};

/// A text on its way out.
#[derive(Clone, Copy, Debug)]
pub struct Outgoing<'a> {
    /// The attempt; its id goes into the callback URL.
    pub attempt_id: AttemptId,
    /// What it serves.
    pub delivery: &'a Delivery,
    /// The number (E.164) or mail address.
    pub to: &'a str,
    /// The number that it comes from, unless that is the main one.
    pub chat_number: Option<&'a str>,
    /// The text.
    pub body: &'a str,
    /// For how long it is of use; none: for as long as the provider keeps it.
    pub validity: Option<Duration>,
}

/// How a request ended.
#[derive(Clone, Debug)]
pub struct Sent {
    /// What decides about the delivery's next move.
    pub outcome: SendOutcome,
    /// The provider's status, as it said it.
    pub status: Option<String>,
    /// The provider's error code.
    pub code: Option<u32>,
}

/// Identifies an attempt of unknown outcome.
#[derive(Clone, Copy, Debug)]
pub struct LookupQuery<'a> {
    /// What tells its text from all others: [`LinkToken::reference`](deskbell_domain::token::LinkToken::reference).
    pub reference: &'a str,
    /// When its request was about to start.
    pub started_at: Timestamp,
}

/// What a search came to.
#[derive(Clone, Debug)]
pub struct LookupResult {
    /// What decides about the delivery's next move.
    pub lookup: Lookup,
    /// The provider's id.
    pub sid: Option<String>,
    /// The provider's status, as it said it.
    pub status: Option<String>,
    /// The provider's error code.
    pub code: Option<u32>,
}

impl LookupResult {
    /// The provider did not answer, or does not have it.
    pub const fn nothing(lookup: Lookup) -> Self {
        Self { lookup, sid: None, status: None, code: None }
    }
}

/// An SMS that somebody sent to us.
#[derive(Clone, Debug)]
pub struct ReceivedSms {
    /// The provider's id.
    pub sid: String,
    /// Who sent it, E.164.
    pub from: String,
    /// Which of our numbers got it.
    pub to: String,
    /// The text; may be empty.
    pub body: String,
    /// Whether it has attachments.
    pub has_picture: bool,
    /// When the provider received it.
    pub received_at: Timestamp,
    /// What it asks for, if it is one of the words for that.
    pub wish: Option<SmsWish>,
}

/// Somebody who carries a text to a phone, or a mail to a mailbox.
#[async_trait]
pub trait Provider: Debug + Send + Sync {
    /// The stable name, as stored and shown.
    fn name(&self) -> &'static str;

    /// The sender; all texts of one sender share its rate limit.
    fn sender(&self) -> &str;

    /// Further numbers, each for one chat on a phone. They share the sender's limits.
    fn chat_numbers(&self) -> &[String] {
        &[]
    }

    /// What it can do for customers.
    fn kind(&self) -> SenderKind;

    /// Makes the request, once.
    async fn send(&self, text: &Outgoing<'_>) -> Sent;

    /// Whose notices it sends, by the names of the providers for which they were planned.
    fn providers(&self) -> &'static [&'static str];

    /// The provider for whose notifiers it plans notices, if there are any, since it cannot send.
    fn leaves_to(&self) -> Option<&'static str> {
        None
    }

    /// Asks how a message stands that was taken; none when there is no answer.
    async fn ask(&self, _sid: &str) -> Option<LookupResult> {
        None
    }

    /// Looks for attempts to text a number in the provider's own records; tells of each in their order.
    async fn look_up(&self, _to: &str, attempts: &[LookupQuery<'_>]) -> Vec<LookupResult> {
        vec![LookupResult::nothing(Lookup::Missing); attempts.len()]
    }

    /// What was sent to us since then, oldest first; none when there is no answer.
    async fn received_since(&self, _since: Timestamp) -> Option<Vec<ReceivedSms>> {
        Some(Vec::new())
    }
}

/// The provider that the settings ask for, and what its callbacks are signed with.
///
/// # Errors
/// When the settings contradict themselves.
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
            tracing::warn!(reason = %reason, "no SMS will be sent: each is shown here and in the delivery log instead");
            // On a broker there may be notifiers beside this one that have what it lacks.
            let leaves_to = reason == DryRunReason::NoAccount && !settings.bus.is_memory();
            Ok((Arc::new(DryRun { leaves_to: leaves_to.then_some(TWILIO) }), None))
        }
    }
}
