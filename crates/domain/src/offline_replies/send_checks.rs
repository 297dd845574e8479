//! Final checks on a text or email to a customer, run in the transaction that leases it.

use std::collections::{HashMap, HashSet};
use std::time::Duration;

use super::limits::{check_email_limits, check_limits, check_receipt_limit};
use super::{OfflineReplyPolicy, SentText, Suppressions};
use crate::delivery::{Delivery, DeliveryReason, SEND_DEADLINE};
use crate::ids::ConversationId;
use crate::notice_facts::{Content, TextPurpose};
use crate::time::Timestamp;

/// US rules presume that a confirmation is welcome for this long after an opt-out (47 CFR 64.1200).
const CONFIRMATION_DEADLINE: Duration = Duration::from_mins(5);

#[derive(Debug)]
pub struct CustomerChecks<'a> {
    pub texting: OfflineReplyPolicy<'a>,
    /// The last message that each customer has seen.
    pub seen: HashMap<ConversationId, i64>,
    /// Conversations where the customer is no longer waiting.
    pub settled: HashSet<ConversationId>,
    /// Each customer's current number, or email address when leasing emails.
    pub addresses: HashMap<ConversationId, Option<String>>,
    pub suppressed: Suppressions,
    /// The chats whose consent record forbids texts, and why.
    pub consent_refusals: HashMap<ConversationId, DeliveryReason>,
    /// Whether a restore may have lost opt-outs that have yet to be replayed.
    pub awaits_opt_outs: bool,
    pub sent: Vec<SentText>,
    pub now: Timestamp,
}

impl CustomerChecks<'_> {
    /// The error says why the text must no longer be sent.
    pub(crate) fn check(&self, text: &Delivery, segments: u32) -> Result<(), DeliveryReason> {
        let chat = text.conversation_id.ok_or(DeliveryReason::WrongNumber)?;
        if text.has_only_removed_replies() {
            return Err(DeliveryReason::MessageRemoved);
        }
        if self.was_seen_in_widget(text, chat) {
            return Err(DeliveryReason::Seen);
        }

        let current_address = self.addresses.get(&chat).and_then(Option::as_ref);
        if current_address != Some(&text.phone) {
            return Err(if text.is_email() {
                DeliveryReason::WrongAddress
            } else {
                DeliveryReason::WrongNumber
            });
        }

        self.check_suppressions(text)?;
        if self.now.since(text.created_at) >= SEND_DEADLINE {
            return Err(DeliveryReason::TooOld);
        }

        let candidate = SentText::from_delivery(text, segments, self.now);
        if text.is_email() {
            self.texting.email_address(Some(&text.phone))?;
            return check_email_limits(&candidate, &self.sent, self.texting.settings);
        }

        if let Some(reason) = self.consent_refusals.get(&chat) {
            return Err(*reason);
        }

        if let Some(purpose) = text.facts.purpose() {
            self.check_automatic_text(purpose, chat, &candidate)?;
        } else if text.facts.reply().is_some_and(|reply| reply.is_unprompted) {
            let gets_emergency_share = false;
            check_receipt_limit(&candidate, gets_emergency_share, &self.sent, self.texting.settings)?;
        }

        self.texting.textable_number(Some(&text.phone))?;
        check_limits(&candidate, &self.sent, self.texting.settings)
    }

    /// A reply to a text never counts as seen there, because the person using the widget may be someone else.
    fn was_seen_in_widget(&self, text: &Delivery, chat: ConversationId) -> bool {
        let Some(reply) = text.facts.reply() else { return false };
        !reply.is_reply_to_text && self.seen.get(&chat).is_some_and(|seen| *seen >= reply.seq)
    }

    /// Automatic texts give way to replies, both in a chat and under the daily limit. Safety advice doesn't.
    fn check_automatic_text(
        &self,
        purpose: TextPurpose,
        chat: ConversationId,
        candidate: &SentText,
    ) -> Result<(), DeliveryReason> {
        if purpose.is_safety_advice() {
            return Ok(());
        }

        let is_needed_after_reply =
            matches!(purpose, TextPurpose::FileRefusal | TextPurpose::OptOutConfirmation { .. });
        if self.settled.contains(&chat) && !is_needed_after_reply {
            return Err(DeliveryReason::Answered);
        }

        let gets_emergency_share = !matches!(purpose, TextPurpose::Receipt | TextPurpose::FileRefusal);
        check_receipt_limit(candidate, gets_emergency_share, &self.sent, self.texting.settings)
    }

    /// Someone who opted out gets only the confirmation: once, in time, and unless they've opted in again. A
    /// blocked number gets only safety advice.
    fn check_suppressions(&self, text: &Delivery) -> Result<(), DeliveryReason> {
        let reasons = self
            .suppressed
            .in_chat(text.conversation_id)
            .into_iter()
            .filter(|(address, _)| *address == text.phone);
        let mut reasons: Vec<_> = reasons.map(|(_, reason)| reason).collect();
        if text.facts.purpose().is_some_and(TextPurpose::is_safety_advice) {
            reasons.retain(|reason| *reason != DeliveryReason::Blocked);
        }
        let opted_out_at = text.facts.purpose().and_then(TextPurpose::opted_out_at);

        match (&reasons[..], opted_out_at) {
            ([DeliveryReason::Silenced], Some(at))
                if self.now.since(at) < CONFIRMATION_DEADLINE && text.resend.is_none() =>
            {
                Ok(())
            }
            ([reason, ..], _) => Err(*reason),
            ([], Some(_)) => Err(DeliveryReason::TooOld),
            ([], None) => Ok(()),
        }
    }

    /// Whether today's texts have used 80% of the daily cap.
    pub(crate) fn is_near_cap(&self) -> bool {
        let settings = self.texting.settings;
        let today = self.sent.iter().filter(|sent| settings.day_at(sent.at) == settings.day_at(self.now));
        today.map(|sent| sent.segments).sum::<u32>() * 5 >= settings.customer_texts.daily_cap_segments * 4
    }

    /// Counts the text toward the limits of later checks.
    pub(crate) fn record_sent(&mut self, text: &Delivery, segments: u32) {
        self.sent.push(SentText::from_delivery(text, segments, self.now));
    }
}

impl SentText {
    pub fn from_delivery(text: &Delivery, segments: u32, at: Timestamp) -> Self {
        let is_confirmed = match &text.facts.content {
            Content::OfflineReply(reply) => reply.is_confirmed || reply.has_staff_consent,
            Content::AutomaticText { is_confirmed, .. } => *is_confirmed,
            _ => false,
        };
        Self { phone: text.phone.clone(), is_confirmed, segments, at }
    }
}
