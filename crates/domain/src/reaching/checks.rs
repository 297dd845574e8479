//! Final checks on a text or email to a customer, run in the transaction that claims it.

use std::collections::{HashMap, HashSet};

use super::limits::{check_limits, check_mail_limits, check_receipt_limit};
use super::{SentText, TRIED_FOR, Texting};
use crate::delivery::{Delivery, DeliveryReason};
use crate::ids::ConversationId;
use crate::notices::kind::NoticeKind;
use crate::time::Timestamp;

#[derive(Debug)]
pub struct CustomerChecks<'a> {
    pub texting: Texting<'a>,
    /// The last message that each customer has seen.
    pub seen: HashMap<ConversationId, i64>,
    /// Conversations where the customer is no longer waiting.
    pub settled: HashSet<ConversationId>,
    /// Each customer's current number, or email address when claiming emails.
    pub addresses: HashMap<ConversationId, Option<String>>,
    pub silenced: Vec<(String, DeliveryReason)>,
    pub sent: Vec<SentText>,
    pub now: Timestamp,
}

impl CustomerChecks<'_> {
    /// The error says why the text must no longer be sent.
    pub(crate) fn check(&self, text: &Delivery, segments: u32) -> Result<(), DeliveryReason> {
        let chat = text.conversation_id.ok_or(DeliveryReason::WrongNumber)?;
        let answers_a_text = text.facts.answer.as_ref().is_some_and(|answer| answer.answers_a_text);
        if !answers_a_text && self.seen.get(&chat).is_some_and(|seen| *seen >= text.answer_seq()) {
            return Err(DeliveryReason::Seen);
        }
        if self.addresses.get(&chat).and_then(Option::as_ref) != Some(&text.phone) {
            return Err(if text.is_mail() {
                DeliveryReason::WrongAddress
            } else {
                DeliveryReason::WrongNumber
            });
        }
        if let Some((_, reason)) = self.silenced.iter().find(|(address, _)| *address == text.phone) {
            return Err(*reason);
        }
        if self.now.since(text.created_at) >= TRIED_FOR {
            return Err(DeliveryReason::TooOld);
        }
        let this = SentText::of(text, segments, self.now);
        if text.is_mail() {
            self.texting.mailbox(Some(&text.phone))?;
            return check_mail_limits(&this, &self.sent, self.texting.settings);
        }
        let is_advice = text.facts.answer.as_ref().is_some_and(|answer| answer.is_safety_advice);
        if text.kind == NoticeKind::CustomerReceipt && !is_advice {
            if self.settled.contains(&chat) {
                return Err(DeliveryReason::Answered);
            }
            check_receipt_limit(&this, &self.sent, self.texting.settings)?;
        }
        self.texting.number(Some(&text.phone))?;
        check_limits(&this, &self.sent, self.texting.settings)
    }

    /// Whether today's texts have used 80% of the daily cap.
    pub(crate) fn is_near_cap(&self) -> bool {
        let settings = self.texting.settings;
        let today = self.sent.iter().filter(|sent| settings.day_at(sent.at) == settings.day_at(self.now));
        today.map(|sent| sent.segments).sum::<u32>() * 5 >= settings.customer_texts.daily_cap_segments * 4
    }

    /// Counts the text toward the limits of later checks.
    pub(crate) fn count(&mut self, text: &Delivery, segments: u32) {
        self.sent.push(SentText::of(text, segments, self.now));
    }
}

impl SentText {
    pub fn of(text: &Delivery, segments: u32, at: Timestamp) -> Self {
        let is_confirmed = text.facts.answer.as_ref().is_some_and(|answer| answer.is_confirmed);
        Self { phone: text.phone.clone(), is_confirmed, segments, at }
    }
}
