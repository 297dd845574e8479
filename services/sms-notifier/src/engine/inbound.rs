//! Inbound SMS. Each is processed once, with the time it was received.

use std::time::Duration;

use deskbell_domain::phone::{Country, PhoneNumber};
use deskbell_store::model::inbound_sms::TakenIn;
use deskbell_store::model::sms_answer::InboundSms;

use super::{Engine, StepError};
use crate::providers::ReceivedSms;

/// Older texts are too stale to help a customer.
const MISSED_MAX_AGE: Duration = Duration::from_secs(24 * 3_600);

/// Normalizes to the current E.164 form, as stored for recipients; carriers still send older forms. Short codes
/// are unchanged.
fn todays_number(from: &str) -> String {
    PhoneNumber::parse(from, Country::US)
        .map_or_else(|_| from.to_owned(), |number| number.as_e164().to_owned())
}

impl Engine {
    /// Processes an inbound SMS. Idempotent.
    pub async fn take_in(&self, sms: &ReceivedSms) -> Result<TakenIn, StepError> {
        let inbound = InboundSms {
            sid: &sms.sid,
            from: &todays_number(&sms.from),
            to: Some(&*sms.to).filter(|to| *to != self.provider.sender()),
            body: &sms.body.replace('\0', ""),
            media: &sms
                .media
                .iter()
                .map(|kind| kind.filter(|_| self.options.keeps_files))
                .collect::<Vec<_>>(),
            received_at: sms.received_at,
        };
        Ok(match sms.wish {
            Some(wish) => self.store.heed_sms(&inbound, wish).await?,
            None if self.store.keep_sms_answer(&inbound).await? => TakenIn::Kept,
            None => TakenIn::Nothing,
        })
    }

    /// Fetches inbound SMS whose webhooks were missed. Returns `false` if the provider didn't respond.
    pub async fn take_in_missed(&self) -> Result<bool, StepError> {
        let oldest = self.clock().now().minus(MISSED_MAX_AGE);
        let since = self.store.inbound_sms_noted_since().await?.map_or(oldest, |noted| noted.max(oldest));
        let Some(received) = self.provider.received_since(since).await else { return Ok(false) };
        let mut found = 0;
        for sms in &received {
            match self.take_in(sms).await {
                Ok(TakenIn::Nothing) => {}
                Ok(TakenIn::Heeded | TakenIn::Kept) => found += 1,
                Err(error) if error.is_transient() => return Err(error),
                // One bad SMS must not block the others.
                Err(error) => {
                    tracing::error!(error = %error, sms.sid = sms.sid, "failed to process inbound SMS");
                }
            }
        }
        if found > 0 {
            tracing::warn!(found, "recovered missed inbound texts from the provider's message list");
        }
        Ok(true)
    }
}
