//! Places calls through Twilio. The TwiML is sent inline, so Twilio doesn't need to reach this server.

use std::time::Duration;

use async_trait::async_trait;
use deskbell_domain::delivery::{
    CALL, Delivery, DeliveryReason, Lookup, ProviderStatus, Rejection, SendOutcome, StatusReport,
};
use deskbell_domain::notices::call_limits::CallCapability;
use deskbell_domain::notices::templates::CallScript;
use deskbell_twilio::twiml::{Speech, announce};
use deskbell_twilio::{Call, CallStatus, Client, NewCall, SendError};
use url::Url;

use super::{LookupQuery, LookupResult, Provider, SendRequest, SendResult};

/// Calls have no searchable body, so they're matched by time. Must be less than the gap between two calls to
/// a phone.
const CLOCK_SKEW: Duration = Duration::from_secs(60);

#[derive(Debug, Default)]
pub struct CallProvider {
    /// The Twilio client and caller number. If `None`, every call fails with `NoCaller`.
    pub(super) caller: Option<(Client, String)>,
    pub(super) callback_base: Option<Url>,
}

#[async_trait]
impl Provider for CallProvider {
    fn name(&self) -> &'static str {
        CALL
    }

    fn call_capability(&self) -> Option<CallCapability> {
        self.caller.as_ref().map(|_| {
            if self.callback_base.is_some() {
                CallCapability::WithKeypad
            } else {
                CallCapability::WithoutKeypad
            }
        })
    }

    async fn send(&self, call: &SendRequest<'_>) -> SendResult {
        let rejected = |code, reason| SendOutcome::Rejected { code, rejection: Rejection::Call(reason) };
        let Some((client, from)) = &self.caller else {
            return SendResult {
                outcome: rejected(None, DeliveryReason::NoCaller),
                status: None,
                code: None,
            };
        };

        let callback_url = |suffix| {
            self.callback_base.as_ref()?.join(&format!("twilio/call/{}{suffix}", call.attempt_id)).ok()
        };
        let twiml = call_twiml(call.delivery, call.body, callback_url("").as_ref());
        let request = NewCall {
            to: call.to.to_owned(),
            from: from.clone(),
            twiml,
            status_callback: callback_url("/status"),
        };

        let error = match client.create_call(&request).await {
            Ok(Call { sid, status, .. }) => {
                let outcome = SendOutcome::Accepted { sid, report: call_status_report(&status) };
                return SendResult { outcome, status: Some(status.as_str().to_owned()), code: None };
            }
            Err(error) => error,
        };

        let code = error.code();
        tracing::warn!(error = %error, code, "call not accepted by provider");
        let outcome = match error {
            SendError::NotSent { .. } => SendOutcome::NotSent,
            SendError::Ambiguous { .. } => SendOutcome::Ambiguous,
            SendError::RateLimited { retry_after, .. } => SendOutcome::RateLimited { retry_after },
            SendError::Rejected { .. } => rejected(code, DeliveryReason::CallRefused),
        };
        SendResult { outcome, status: None, code }
    }

    async fn fetch_status(&self, sid: &str) -> Option<LookupResult> {
        self.caller.as_ref()?.0.fetch_call(sid).await.ok().as_ref().map(to_lookup_result)
    }

    async fn look_up(&self, to: &str, attempts: &[LookupQuery<'_>]) -> Vec<LookupResult> {
        let calls = match &self.caller {
            Some((client, from)) => client.list_calls(from, to).await,
            None => Ok(Vec::new()),
        };
        let find_call = |query: &LookupQuery<'_>| {
            let Ok(calls) = &calls else { return LookupResult::empty(Lookup::Failed) };
            let window =
                query.started_at.minus(CLOCK_SKEW).as_micros()..query.started_at.plus(CLOCK_SKEW).as_micros();
            let matching = calls
                .iter()
                .find(|call| call.date_created.is_some_and(|at| window.contains(&at.as_microsecond())));
            matching.map_or_else(|| LookupResult::empty(Lookup::Missing), to_lookup_result)
        };
        attempts.iter().map(find_call).collect()
    }
}

/// Builds TwiML that reads `body` aloud. Twilio posts keypresses to `action`.
pub(crate) fn call_twiml(call: &Delivery, body: &str, action: Option<&Url>) -> String {
    let CallScript { opening, message, closing } = CallScript::parse(body);
    let customer_locale = call.facts.chat().and_then(|chat| chat.emergency.locale.as_deref());
    let parts = [(&opening, None), (&message, customer_locale), (&closing, None)];
    announce(&parts.map(|(message, locale)| Speech { text: message, locale }), action)
}

/// Voicemail also picks up, so only a keypress counts as delivered.
pub(crate) fn call_status_report(status: &CallStatus) -> StatusReport {
    let reason = match status {
        CallStatus::Queued | CallStatus::Ringing | CallStatus::Other(_) => {
            return ProviderStatus::Accepted.into();
        }
        CallStatus::InProgress => return ProviderStatus::Sent.into(),
        CallStatus::Completed => DeliveryReason::NoKey,
        CallStatus::Busy | CallStatus::NoAnswer | CallStatus::Failed | CallStatus::Canceled => {
            DeliveryReason::NotPickedUp
        }
    };
    StatusReport { rejection: Some(Rejection::Call(reason)), ..ProviderStatus::Undelivered.into() }
}

fn to_lookup_result(call: &Call) -> LookupResult {
    LookupResult {
        lookup: Lookup::Found(call_status_report(&call.status)),
        sid: Some(call.sid.clone()),
        status: Some(call.status.as_str().to_owned()),
        code: None,
    }
}
