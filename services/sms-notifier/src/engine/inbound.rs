//! Inbound SMS. Each is processed once, with the time it was received.

use std::time::Duration;

use deskbell_domain::phone::{Country, PhoneNumber};
use deskbell_store::model::inbound_sms::InboundSmsOutcome;
use deskbell_store::model::sms_reply::InboundSms;

use super::{Engine, StepError};
use crate::mms::MmsContents;
use crate::providers::ReceivedSms;

/// Older texts are too stale to help a customer.
const MISSED_MAX_AGE: Duration = Duration::from_secs(24 * 3_600);

/// Normalizes to the current E.164 form, as stored for recipients; carriers still send older forms. Short codes
/// are unchanged.
fn normalize_number(from: &str) -> String {
    PhoneNumber::parse(from, Country::US)
        .map_or_else(|_| from.to_owned(), |number| number.as_e164().to_owned())
}

impl Engine {
    /// Processes an inbound SMS. Idempotent.
    pub async fn process_inbound(&self, sms: &ReceivedSms) -> Result<InboundSmsOutcome, StepError> {
        let provider = self.sms.media();
        // Polling lists the same messages again and again.
        if !sms.media.is_empty() && self.store.is_inbound_sms_recorded(&sms.sid).await? {
            return Ok(InboundSmsOutcome::Ignored);
        }
        let contents = MmsContents::inspect(provider.as_deref(), sms).await;
        let body = sms.body.replace('\0', "");
        let inbound = InboundSms {
            sid: &sms.sid,
            from: &normalize_number(&sms.from),
            to: Some(&*sms.to).filter(|to| *to != self.sender()),
            body: &contents.append_cards(body),
            media: &contents.into_parts(self.options.stores_files),
            received_at: sms.received_at,
        };
        Ok(match sms.keyword {
            Some(keyword) => self.store.apply_sms_keyword(&inbound, keyword).await?,
            None if self.store.store_inbound_sms(&inbound).await? => InboundSmsOutcome::Stored,
            None => InboundSmsOutcome::Ignored,
        })
    }

    /// Fetches inbound SMS whose webhooks were missed. Returns `false` if the provider didn't respond.
    pub async fn recover_missed_inbound(&self) -> Result<bool, StepError> {
        let oldest = self.clock().now().minus(MISSED_MAX_AGE);
        let since =
            self.store.inbound_sms_recorded_since().await?.map_or(oldest, |recorded| recorded.max(oldest));
        let Some(received) = self.sms.received_since(since).await else { return Ok(false) };
        let mut found = 0;
        for sms in &received {
            match self.process_inbound(sms).await {
                Ok(InboundSmsOutcome::Ignored) => {}
                Ok(InboundSmsOutcome::KeywordApplied | InboundSmsOutcome::Stored) => found += 1,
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
