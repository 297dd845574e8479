//! Places calls through Twilio. The TwiML is sent inline, so Twilio doesn't need to reach this server.

use std::time::Duration;

use async_trait::async_trait;
use deskbell_domain::delivery::{
    CALL, Delivery, DeliveryReason, Lookup, ProviderStatus, Rejection, SendOutcome, StatusReport,
};
use deskbell_domain::notices::calls::Calling;
use deskbell_domain::notices::wording::CallText;
use deskbell_domain::reaching::SenderKind;
use deskbell_twilio::twiml::{Speech, announce};
use deskbell_twilio::{Call, CallStatus, Client, NewCall, SendError};
use url::Url;

use super::{LookupQuery, LookupResult, Outgoing, Provider, Sent};

/// Calls have no searchable body, so they're matched by time. Must be less than the gap between two calls to
/// a phone.
const CLOCK_SKEW: Duration = Duration::from_secs(60);

#[derive(Debug, Default)]
pub struct Calls {
    /// The Twilio client and caller number. If `None`, every call fails with `NoCaller`.
    pub(super) line: Option<(Client, String)>,
    pub(super) callback_base: Option<Url>,
}

#[async_trait]
impl Provider for Calls {
    fn name(&self) -> &'static str {
        CALL
    }

    fn sender(&self) -> &'static str {
        CALL
    }

    fn kind(&self) -> SenderKind {
        SenderKind::OneWay
    }

    fn claims_for(&self) -> &'static [&'static str] {
        &[CALL]
    }

    fn calling(&self) -> Option<Calling> {
        self.line
            .as_ref()
            .map(|_| if self.callback_base.is_some() { Calling::WithKeys } else { Calling::WithoutKeys })
    }

    async fn send(&self, call: &Outgoing<'_>) -> Sent {
        let refused = |code, reason| SendOutcome::Rejected { code, rejection: Rejection::Call(reason) };
        let Some((client, from)) = &self.line else {
            return Sent { outcome: refused(None, DeliveryReason::NoCaller), status: None, code: None };
        };
        let address =
            |rest| self.callback_base.as_ref()?.join(&format!("twilio/call/{}{rest}", call.attempt_id)).ok();
        let twiml = script(call.delivery, call.body, address("").as_ref());
        let request = NewCall {
            to: call.to.to_owned(),
            from: from.clone(),
            twiml,
            status_callback: address("/status"),
        };
        let error = match client.create_call(&request).await {
            Ok(Call { sid, status, .. }) => {
                let outcome = SendOutcome::Accepted { sid, report: report_of_call(&status) };
                return Sent { outcome, status: Some(status.as_str().to_owned()), code: None };
            }
            Err(error) => error,
        };
        let code = error.code();
        tracing::warn!(error = %error, code, "call not accepted by provider");
        let outcome = match error {
            SendError::NotSent { .. } => SendOutcome::NotSent,
            SendError::Ambiguous { .. } => SendOutcome::Ambiguous,
            SendError::RateLimited { retry_after, .. } => SendOutcome::RateLimited { retry_after },
            SendError::Rejected { .. } => refused(code, DeliveryReason::CallRefused),
        };
        Sent { outcome, status: None, code }
    }

    async fn ask(&self, sid: &str) -> Option<LookupResult> {
        self.line.as_ref()?.0.fetch_call(sid).await.ok().as_ref().map(found)
    }

    async fn look_up(&self, to: &str, attempts: &[LookupQuery<'_>]) -> Vec<LookupResult> {
        let calls = match &self.line {
            Some((client, from)) => client.list_calls(from, to).await,
            None => Ok(Vec::new()),
        };
        let pick = |query: &LookupQuery<'_>| {
            let Ok(calls) = &calls else { return LookupResult::nothing(Lookup::NoAnswer) };
            let then =
                query.started_at.minus(CLOCK_SKEW).as_micros()..query.started_at.plus(CLOCK_SKEW).as_micros();
            let own = calls
                .iter()
                .find(|call| call.date_created.is_some_and(|at| then.contains(&at.as_microsecond())));
            own.map_or_else(|| LookupResult::nothing(Lookup::Missing), found)
        };
        attempts.iter().map(pick).collect()
    }
}

/// Builds TwiML that reads `body` aloud. Twilio posts keypresses to `action`.
pub(crate) fn script(call: &Delivery, body: &str, action: Option<&Url>) -> String {
    let CallText { opening, words, ending } = CallText::parse(body);
    let parts = [(&opening, None), (&words, call.facts.locale.as_deref()), (&ending, None)];
    announce(&parts.map(|(words, locale)| Speech { words, locale }), action)
}

/// Voicemail also picks up, so only a keypress counts as delivered.
pub(crate) fn report_of_call(status: &CallStatus) -> StatusReport {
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

fn found(call: &Call) -> LookupResult {
    LookupResult {
        lookup: Lookup::Found(report_of_call(&call.status)),
        sid: Some(call.sid.clone()),
        status: Some(call.status.as_str().to_owned()),
        code: None,
    }
}
