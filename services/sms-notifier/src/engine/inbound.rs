//! Inbound SMS. Each is processed once, with the time it was received.

use deskbell_domain::EventId;
use deskbell_domain::conversations::Author;
use deskbell_domain::conversations::files::MmsPart;
use deskbell_domain::phone::{Country, PhoneNumber};
use deskbell_live::hint::{NoticeHint, Work};
use deskbell_store::model::inbound_sms::InboundSmsOutcome;
use deskbell_store::model::staff_text::InboundSms;

use super::{Engine, StepError};
use crate::mms::MmsContents;
use crate::providers::ReceivedSms;

/// Normalizes to the current E.164 form, as stored for recipients; carriers still send older forms. Short codes
/// are unchanged.
pub(super) fn normalize_number(from: &str) -> String {
    PhoneNumber::parse(from, Country::US)
        .map_or_else(|_| from.to_owned(), |number| number.as_e164().to_owned())
}

/// An SMS whose attachments have been looked up.
pub(super) struct InspectedSms {
    pub(super) sms: ReceivedSms,
    parts: Vec<MmsPart>,
}

impl Engine {
    /// Processes an inbound SMS. Idempotent.
    pub async fn process_inbound(&self, sms: &ReceivedSms) -> Result<InboundSmsOutcome, StepError> {
        let is_known_mms = !sms.media.is_empty()
            && !self.store.recorded_inbound_ids(vec![sms.sid.clone()]).await?.is_empty();
        if is_known_mms {
            return Ok(InboundSmsOutcome::Ignored);
        }

        self.record_outage_texts_first().await?;
        let inspected = self.inspect(sms.clone()).await?;
        let inbound = self.to_inbound(&inspected);
        let outcome = match sms.keyword {
            Some(keyword) => {
                let outcome = self.store.apply_sms_keyword(&inbound, keyword).await?;
                self.refresh_chats(inbound.from).await;
                outcome
            }
            None if self.store.store_inbound_sms(&inbound).await? => InboundSmsOutcome::Stored,
            None => InboundSmsOutcome::Ignored,
        };

        match outcome {
            InboundSmsOutcome::Stored => self.announce(Work::IncomingText),
            // START queues the notifications that the teammate missed.
            InboundSmsOutcome::KeywordApplied => self.announce(Work::Delivery),
            InboundSmsOutcome::Ignored => {}
        }
        Ok(outcome)
    }

    /// STOP and START add no message, so nothing else would update an open chat.
    async fn refresh_chats(&self, phone: &str) {
        let chats = match self.store.chats_texting(phone).await {
            Ok(chats) => chats,
            Err(error) => return tracing::warn!(%error, "failed to refresh a number's open chats"),
        };
        let event_id = EventId::mint(self.clock());
        self.send_hints(chats.into_iter().map(|id| NoticeHint { conversation_id: Some(id), event_id }));
    }

    pub(super) async fn inspect(&self, mut sms: ReceivedSms) -> Result<InspectedSms, StepError> {
        sms.from = normalize_number(&sms.from);
        let is_staff_mms = !sms.media.is_empty()
            && self.store.recipients().await?.iter().any(|person| person.phone.as_e164() == sms.from);
        let author = if is_staff_mms { Author::Agent } else { Author::Visitor };

        let contents = MmsContents::inspect(self.sms.media().as_deref(), &sms, author).await;
        sms.body = contents.append_cards(sms.body.replace('\0', ""));
        Ok(InspectedSms { sms, parts: contents.into_parts(self.options.stores_files, author) })
    }

    pub(super) fn to_inbound<'a>(&self, InspectedSms { sms, parts }: &'a InspectedSms) -> InboundSms<'a> {
        InboundSms {
            sid: &sms.sid,
            from: &sms.from,
            to: Some(&*sms.to).filter(|to| *to != self.sender()),
            body: &sms.body,
            media: parts,
            received_at: sms.received_at,
            processed_at: self.clock().now(),
        }
    }
}
