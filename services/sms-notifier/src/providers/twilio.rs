mod inbound;
mod missed_calls;

use std::sync::Arc;
use std::time::Duration;

use anyhow::Context as _;
use async_trait::async_trait;
use deskbell_domain::delivery::{Lookup, ProviderStatus, Rejection, SendOutcome, StatusReport, TWILIO};
use deskbell_domain::offline_replies::SenderKind;
use deskbell_domain::{AttemptId, Clock, Timestamp};
use deskbell_runtime::settings::sms_provider::{SmsSender, TwilioAccount};
use deskbell_twilio::{
    Auth, Client, ClientSettings, Credentials, ErrorClass, ListFilter, Message, MessageStatus,
    NUMBER_STILL_REGISTERING, NewMessage, SendError, Sender, explain, http_client, lookup_code, resend_delay,
};
use url::Url;

use super::{
    CallProvider, ListError, LookupQuery, LookupResult, MmsMedia, Provider, ReceivedCall, ReceivedSms,
    SendRequest, SendResult, SentSms, SmsProvider,
};

pub(crate) use inbound::sms_from_webhook;

/// Twilio's own 24-hour allowance is used up.
const DAILY_LIMIT: u32 = 63_038;
/// The brand's daily allowance, set by US carriers, is used up.
const BRAND_LIMIT: u32 = 30_023;
/// Twilio rejected the status callback URL; the message can be sent without it.
const BAD_CALLBACK: u32 = 21_609;
/// A lookup searches 4 pages of 50 messages to the number.
const PAGES_MAX: usize = 4;
/// Tolerated difference between our clock and Twilio's, which has one-second resolution.
const CLOCK_SKEW: Duration = Duration::from_secs(120);

#[derive(Debug)]
pub struct Twilio {
    client: Client,
    /// Uses the auth token. Set if `client` uses an API key.
    account_client: Option<Client>,
    sender: Sender,
    sender_name: String,
    chat_numbers: Vec<String>,
    call_number: Option<String>,
    callback_base: Option<Url>,
    /// Earlier numbers, which only receive, each with the time from which its texts are ours. Their missed calls
    /// aren't recovered. Pictures sent to one in another Twilio account can't be downloaded.
    former: Vec<(Self, Option<Timestamp>)>,
    clock: Arc<dyn Clock>,
}

impl Twilio {
    /// Without `public_url`, Twilio cannot call back and has to be polled.
    pub fn new(
        account: &TwilioAccount,
        public_url: Option<&Url>,
        clock: Arc<dyn Clock>,
    ) -> anyhow::Result<Self> {
        let http = http_client(account.request_timeout)?;
        let client_with = |auth| {
            let credentials = Credentials { account_sid: account.account_sid.clone(), auth };
            Client::new(http.clone(), ClientSettings { base_url: account.api_base_url.clone(), credentials })
        };
        let with_token = || client_with(Auth::AuthToken(account.auth_token.clone()));
        let client = account.api_key.as_ref().map_or_else(with_token, |key| {
            client_with(Auth::ApiKey { sid: key.sid.clone(), secret: key.secret.clone() })
        });
        let (sender, sender_name) = match &account.sender {
            SmsSender::PhoneNumber(from) | SmsSender::SenderId(from) => {
                (Sender::From(from.clone()), from.clone())
            }
            SmsSender::MessagingService(sid) => (Sender::MessagingService(sid.clone()), sid.clone()),
        };
        let with_slash = |url: &Url| Url::parse(&format!("{}/", url.as_str().trim_end_matches('/')));
        let callback_base = public_url.map(with_slash).transpose().context("PUBLIC_NOTIFIER_URL")?;

        let mut former = Vec::new();
        for account in &account.former {
            let connected_at = account.connection.as_ref().and_then(|connection| connection.connected_at);
            former.push((Self::new(account, public_url, Arc::clone(&clock))?, connected_at));
        }

        Ok(Self {
            client,
            account_client: account.api_key.is_some().then(with_token),
            sender,
            sender_name,
            chat_numbers: account.chat_numbers.clone(),
            call_number: account.call_number.clone(),
            callback_base,
            former,
            clock,
        })
    }

    /// Twilio's list can be filtered by one number, not by several.
    fn sole_number(&self) -> Option<String> {
        match &self.sender {
            Sender::From(number) if self.chat_numbers.is_empty() => Some(number.clone()),
            _ => None,
        }
    }

    fn callback_url(&self, attempt_id: AttemptId) -> Option<Url> {
        self.callback_base.as_ref()?.join(&format!("twilio/status/{attempt_id}")).ok()
    }
}

#[async_trait]
impl Provider for Twilio {
    fn name(&self) -> &'static str {
        TWILIO
    }

    async fn send(&self, text: &SendRequest<'_>) -> SendResult {
        let mut message = NewMessage {
            to: text.to.to_owned(),
            sender: text
                .chat_number
                .map_or_else(|| self.sender.clone(), |number| Sender::From(number.to_owned())),
            body: text.body.to_owned(),
            status_callback: self.callback_url(text.attempt_id),
            validity_period_s: text.validity.and_then(|validity| validity.as_secs().try_into().ok()),
        };

        let mut result = self.client.create_message(&message).await;
        if matches!(&result, Err(error) if error.code() == Some(BAD_CALLBACK)) {
            tracing::error!(
                "Twilio rejected the callback URL; sending texts without delivery receipts until \
                 PUBLIC_NOTIFIER_URL is fixed"
            );
            message.status_callback = None;
            result = self.client.create_message(&message).await;
        }

        to_send_result(result, self.clock.now())
    }

    async fn fetch_status(&self, sid: &str) -> Option<LookupResult> {
        match self.client.fetch_message(sid).await {
            Ok(message) => Some(to_lookup_result(&message, self.clock.now())),
            Err(error) => {
                tracing::warn!(
                    error = %error,
                    "failed to fetch message status from Twilio; will check again later"
                );
                None
            }
        }
    }

    async fn look_up(&self, to: &str, attempts: &[LookupQuery<'_>]) -> Vec<LookupResult> {
        let from = self.sole_number();
        let filter = ListFilter { to: Some(to.to_owned()), from, ..ListFilter::default() };
        match self.client.list_messages(&filter, PAGES_MAX).await {
            Ok(messages) => {
                attempts.iter().map(|query| find_message(&messages, query, self.clock.now())).collect()
            }
            Err(error) => {
                tracing::warn!(error = %error, "failed to list messages from Twilio; will check again later");
                vec![LookupResult::empty(Lookup::Failed); attempts.len()]
            }
        }
    }
}

#[async_trait]
impl SmsProvider for Twilio {
    fn sender(&self) -> &str {
        &self.sender_name
    }

    fn chat_numbers(&self) -> &[String] {
        &self.chat_numbers
    }

    fn kind(&self) -> SenderKind {
        match &self.sender {
            Sender::From(name) if name.contains(|c: char| c.is_ascii_alphabetic()) => SenderKind::OneWay,
            _ => SenderKind::TwoWay,
        }
    }

    async fn received_since(&self, since: Timestamp) -> Result<Vec<ReceivedSms>, ListError> {
        self.list_received_on_all_numbers(since).await
    }

    async fn sent_to(&self, to: &str) -> Option<Vec<SentSms>> {
        let filter =
            ListFilter { to: Some(to.to_owned()), from: self.sole_number(), ..ListFilter::default() };
        let messages = self.client.list_messages(&filter, 1).await.ok()?;

        let sent = messages.into_iter().filter_map(|message| {
            let sent_at = Timestamp::from_micros(message.date_created?.as_microsecond());
            Some(SentSms { sid: message.sid, body: message.body?, sent_at })
        });
        Some(sent.collect())
    }

    async fn ended_calls_since(&self, since: Timestamp) -> Option<Vec<ReceivedCall>> {
        self.list_ended_calls(since).await
    }

    async fn routes_calls_here(&self) -> Option<bool> {
        self.has_our_voice_webhook().await
    }

    fn call_provider(&self) -> Arc<dyn Provider> {
        let caller = self.call_number.clone().map(|number| (self.client.clone(), number));
        Arc::new(CallProvider { caller, callback_base: self.callback_base.clone() })
    }

    fn media(&self) -> Option<Arc<dyn MmsMedia>> {
        Some(Arc::new(self.client.clone()))
    }
}

fn to_send_result(result: Result<Message, SendError>, now: Timestamp) -> SendResult {
    const MESSAGE_CHARS_MAX: usize = 300;

    let error = match result {
        Ok(message) => {
            let status = Some(message.status.as_str().to_owned());
            let report = message_status_report(&message.status, message.error_code, now);
            let outcome = SendOutcome::Accepted { sid: message.sid, report };
            return SendResult { outcome, status, code: message.error_code };
        }
        Err(error) => error,
    };

    let code = error.code();
    tracing::warn!(error = %error, code, "SMS not accepted by provider");

    let status = match &error {
        SendError::Ambiguous { status: None, .. } => Some("no response".to_owned()),
        SendError::Ambiguous { status: Some(status), .. } => Some(format!("HTTP {status}")),
        SendError::RateLimited { class: ErrorClass::Backoff, .. } => Some("HTTP 429".to_owned()),
        // Deskbell has no explanation of its own for an unknown code.
        SendError::Rejected { message, .. }
            if code.and_then(lookup_code).is_none() && !message.is_empty() =>
        {
            Some(message.chars().take(MESSAGE_CHARS_MAX).collect())
        }
        _ => None,
    };

    let outcome = match error {
        SendError::NotSent { .. } => SendOutcome::NotSent,
        SendError::Ambiguous { .. } => SendOutcome::Ambiguous,
        _ if matches!(code, Some(DAILY_LIMIT | BRAND_LIMIT)) => {
            SendOutcome::Rejected { code, rejection: Rejection::DailyLimit }
        }
        _ if code == Some(NUMBER_STILL_REGISTERING) => {
            SendOutcome::Rejected { code, rejection: Rejection::Sender }
        }
        SendError::RateLimited { retry_after, .. } => SendOutcome::RateLimited { retry_after },
        SendError::Rejected { class: ErrorClass::Ambiguous, .. } => SendOutcome::Ambiguous,
        SendError::Rejected { class: ErrorClass::Backoff | ErrorClass::Later, .. } => {
            SendOutcome::RateLimited { retry_after: None }
        }
        SendError::Rejected { class, .. } => SendOutcome::Rejected { code, rejection: rejection(class) },
    };
    SendResult { outcome, status, code }
}

pub(crate) fn message_status_report(
    status: &MessageStatus,
    code: Option<u32>,
    now: Timestamp,
) -> StatusReport {
    let report = provider_status(status).into();
    let now = jiff::Timestamp::from_microsecond(now.as_micros()).unwrap_or_default();
    let Some(class) = code.map(|code| explain(code).class) else { return report };
    StatusReport {
        code,
        rejection: Some(rejection(class)),
        retry_after: code.and_then(|code| resend_delay(code, now)),
        ..report
    }
}

const fn rejection(class: ErrorClass) -> Rejection {
    match class {
        ErrorClass::OptedOut => Rejection::OptedOut,
        ErrorClass::PermanentRecipient => Rejection::Recipient,
        ErrorClass::NotAllowed => Rejection::NotAllowed,
        ErrorClass::Sender => Rejection::Sender,
        ErrorClass::Config => Rejection::Configuration,
        ErrorClass::Backoff | ErrorClass::Later | ErrorClass::Ambiguous | ErrorClass::PermanentRequest => {
            Rejection::Request
        }
    }
}

const fn provider_status(status: &MessageStatus) -> ProviderStatus {
    match status {
        MessageStatus::Sent => ProviderStatus::Sent,
        MessageStatus::Delivered | MessageStatus::Read | MessageStatus::PartiallyDelivered => {
            ProviderStatus::Delivered
        }
        MessageStatus::Undelivered => ProviderStatus::Undelivered,
        MessageStatus::Failed | MessageStatus::Canceled => ProviderStatus::Failed,
        MessageStatus::Accepted
        | MessageStatus::Scheduled
        | MessageStatus::Queued
        | MessageStatus::Sending
        | MessageStatus::Receiving
        | MessageStatus::Received
        | MessageStatus::Other(_) => ProviderStatus::Accepted,
    }
}

/// Finds the message that contains the attempt's reference and is not older than the attempt.
fn find_message(messages: &[Message], query: &LookupQuery<'_>, now: Timestamp) -> LookupResult {
    let since = query.started_at.minus(CLOCK_SKEW).as_micros();
    let is_match = |message: &&Message| {
        message.body.as_deref().is_some_and(|body| body.contains(query.reference))
            && message.date_created.is_none_or(|at| at.as_microsecond() >= since)
    };
    messages
        .iter()
        .find(is_match)
        .map_or_else(|| LookupResult::empty(Lookup::Missing), |message| to_lookup_result(message, now))
}

fn to_lookup_result(message: &Message, now: Timestamp) -> LookupResult {
    LookupResult {
        lookup: Lookup::Found(message_status_report(&message.status, message.error_code, now)),
        sid: Some(message.sid.clone()),
        status: Some(message.status.as_str().to_owned()),
        code: message.error_code,
    }
}

#[cfg(test)]
mod tests;
