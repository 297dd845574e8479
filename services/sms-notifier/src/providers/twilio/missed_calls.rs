//! Finds missed calls in Twilio's call list. It doesn't say whether a call's webhook failed, or whether a person or
//! their voicemail picked up, so every call that Deskbell didn't see counts.

use deskbell_domain::Timestamp;
use deskbell_domain::incoming_calls::caller_number;
use deskbell_twilio::{Call, ReadError};

use super::Twilio;
use super::inbound::{PAGES_MAX, TRUNCATION_OFFSET};
use crate::providers::ReceivedCall;

impl Twilio {
    pub(super) async fn list_ended_calls(&self, since: Timestamp) -> Option<Vec<ReceivedCall>> {
        let Some(number) = self.call_number.as_ref().filter(|_| self.callback_base.is_some()) else {
            return Some(Vec::new());
        };
        let day = jiff::Timestamp::from_microsecond(since.as_micros()).ok()?;
        let calls = empty_if_forbidden(self.client.list_calls_since(day, PAGES_MAX).await)?;
        Some(ended(&calls, number).filter(|call| call.received_at >= since).collect())
    }

    pub(super) async fn has_our_voice_webhook(&self) -> Option<bool> {
        let number = empty_if_forbidden(self.client.find_number(self.call_number.as_ref()?).await)?;
        let ours = self.callback_base.as_ref()?.join("twilio/voice").ok()?;
        Some(number.is_some_and(|number| {
            let is_overridden = number.voice_application_sid.is_some() || number.trunk_sid.is_some();
            !is_overridden && number.voice_url.is_some_and(|url| url.starts_with(ours.as_str()))
        }))
    }
}

/// An API key may be restricted to texts.
fn empty_if_forbidden<T: Default>(response: Result<T, ReadError>) -> Option<T> {
    match response {
        Ok(found) => Some(found),
        Err(ReadError::Api { status: 401 | 403, .. }) => Some(T::default()),
        Err(error) => {
            tracing::warn!(%error, "failed to look for missed calls at Twilio; will check again later");
            None
        }
    }
}

fn ended(calls: &[Call], number: &str) -> impl Iterator<Item = ReceivedCall> {
    calls
        .iter()
        .filter(move |call| {
            call.direction.as_deref() == Some("inbound") && call.to.as_deref() == Some(number)
        })
        .filter(move |call| call.from != call.to && call.status.has_ended())
        .filter_map(|call| {
            let caller = call.from.as_deref().and_then(caller_number);
            Some(ReceivedCall {
                sid: call.sid.clone(),
                from: caller.map_or_default(|number| number.as_e164().to_owned()),
                received_at: Timestamp::from_micros(call.date_created?.as_microsecond())
                    .plus(TRUNCATION_OFFSET),
            })
        })
}

#[cfg(test)]
mod tests {
    use deskbell_twilio::CallStatus;

    use super::*;

    #[test]
    fn ended_calls_count_even_if_the_fallback_connected_them() {
        const NUMBER: &str = "+15005550006";
        let inbound = |sid: &str| Call {
            sid: sid.to_owned(),
            status: CallStatus::Completed,
            date_created: Some(jiff::Timestamp::UNIX_EPOCH),
            direction: Some("inbound".to_owned()),
            from: Some("+14155550101".to_owned()),
            to: Some(NUMBER.to_owned()),
            parent_call_sid: None,
        };
        let dialed = |parent: &str, status| Call {
            status,
            direction: Some("outbound-dial".to_owned()),
            parent_call_sid: Some(parent.to_owned()),
            ..inbound("dialed")
        };
        let calls = [
            inbound("error message"),
            inbound("voicemail"),
            dialed("voicemail", CallStatus::Completed),
            inbound("rang out"),
            dialed("rang out", CallStatus::NoAnswer),
            Call { status: CallStatus::Ringing, ..inbound("ringing") },
            Call { to: Some("+15005550007".to_owned()), ..inbound("other number") },
        ];
        let missed: Vec<_> = ended(&calls, NUMBER).map(|call| call.sid).collect();
        assert_eq!(missed, ["error message", "voicemail", "rang out"]);
    }
}
