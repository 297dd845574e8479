//! The data that notification templates are filled from.

use std::time::Duration;

use serde::{Deserialize, Serialize};

use super::network_hash::{NetworkHash, UrgentQuotaUsage};
use super::policy::Occasion;
use crate::conversations::opening::{OPENING_CHARS, nameless_label};
use crate::integrations::webhooks::WebhookEvent;
use crate::phone::{Country, PhoneNumber};
use crate::time::Timestamp;

/// Stored with the delivery, so that composing the text does not read the conversation again.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct NoticeFacts {
    pub business_name: String,
    /// The customer's name, if given; for `RecipientUnreachable`, that recipient's name.
    pub customer_name: Option<String>,
    /// The beginning of the message.
    pub preview: String,
    /// The words that a nameless customer is known by, unless `preview` starts with them.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub opening: Option<String>,
    /// The messages behind `preview`, oldest first, if some were announced before.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub recap: Vec<QuotedMessage>,
    /// How long the customer had waited when this was planned; 0 for an immediate notice.
    pub waiting_s: u64,
    /// `None` for the message that began the chat or its emergency.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub occasion: Option<Occasion>,
    /// Whether the recipient has claimed this emergency.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_claimant: bool,
    /// Whether it escalates unless they respond.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub asks_to_confirm: bool,
    /// For an urgent chat: whether it reports gas, carbon monoxide, or fire.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_hazard: bool,
    /// For a test push notification: whether it sounds like an urgent chat.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_urgent_test: bool,
    /// Whether the recipient is actively chatting with the customer.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_in_conversation: bool,
    /// Whether the notice responds to a text sent to a per-chat number.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_in_thread: bool,
    /// Whether the notice was postponed until the recipient's time off ends.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub waits_for_return: bool,
    /// The customer's network, if known.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub network: Option<NetworkHash>,
    /// For an urgent chat: how much of its urgent quota the network had used.
    #[serde(default, skip_serializing_if = "UrgentQuotaUsage::is_untouched")]
    pub emergency_share: UrgentQuotaUsage,
    /// Who was on call, if that's why the notice was suppressed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub on_duty: Option<String>,
    /// For an urgent chat: the customer's language, used to read their message aloud in a call.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub locale: Option<String>,
    /// What made the chat urgent, if the preview lacks it and the recipient may not know.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub urgent_preview: Option<String>,
    /// The teammate who has the urgent chat, unless that's the recipient.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub claimed_by: Option<String>,
    /// Set for a missed call, and for a customer who can't be texted.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub callback: Option<Callback>,
    /// Whether the recipient is on call or the handler. `None` if no one is, so the owner is texted first.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub goes_first: Option<bool>,
    /// Whether the recipient has no access to the chat, so the notice mustn't link to it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub withholds_link: bool,
    /// Decided when the text is sent. Not stored.
    #[serde(skip)]
    pub length: TextLength,
    /// The webhook event to emit when the notice is planned. Not stored.
    #[serde(skip)]
    pub hook_event: Option<WebhookEvent>,
    /// Set for replies that are texted to a customer or weren't delivered.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub answer: Option<ReplyFacts>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReplyFacts {
    /// The sequence number of the last reply in the conversation.
    pub seq: i64,
    pub locale: Option<String>,
    /// Whether someone has texted from the customer's number or opened a link sent to it.
    pub is_confirmed: bool,
    /// Whether it is the chat's first text to that number.
    pub is_first: bool,
    /// Whether the replies respond to a text. If so, appearing in a widget, which may be someone else's,
    /// doesn't count as seen.
    pub answers_a_text: bool,
    /// Whether no email may replace the text, because the address may be someone else's.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_text_only: bool,
    /// Whether the text holds only an API token's automatic replies.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_automated: bool,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_safety_advice: bool,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_file_refusal: bool,
    /// Whether the text says what to do in an emergency.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_urgent_offer: bool,
    /// Whether that offer follows "not urgent", so that a mere yes doesn't accept it.
    #[serde(skip)]
    pub is_undo_offer: bool,
    /// Whether the text acknowledges an emergency.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_urgent_receipt: bool,
    /// Whether staff recorded consent for this number, which gives it a confirmed number's limits.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub has_staff_consent: bool,
    /// Whether staff are texting first, so the text can't use the part of the daily limit that's kept for replies.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_unprompted: bool,
    /// Set if the text confirms the opt-out that was made at this time.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub opted_out_at: Option<Timestamp>,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum TextLength {
    #[default]
    Full,
    /// Half of the daily limit is spent.
    Rationed,
    /// The phone has already shown these words.
    Repeat,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct QuotedMessage {
    pub excerpt: String,
    pub written_at: Timestamp,
}

/// How to reach a customer by phone.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Callback {
    pub phone: String,
    pub can_text: bool,
}

impl Callback {
    pub(super) fn number(&self, country: Country) -> Option<String> {
        PhoneNumber::parse(&self.phone, country).ok().map(|number| number.format_for(country))
    }

    /// `None` if the number can't be dialed, but a reply may still arrive.
    pub fn instructions(&self, country: Country) -> Option<String> {
        let Some(number) = self.number(country) else {
            return (!self.can_text).then(|| "Can't text them: invalid number".to_owned());
        };
        Some(if self.can_text {
            format!("Reply, or call {number}")
        } else {
            format!("Can't text them. Call {number}")
        })
    }
}

impl NoticeFacts {
    /// The link, after anything that the recipient should do. `offers_commands` is for an urgent text that accepts replies.
    pub fn text_ending(&self, link: &str, offers_commands: bool, country: Country) -> String {
        let callback = self
            .callback
            .as_ref()
            .filter(|to| self.length != TextLength::Repeat || !to.can_text)
            .and_then(|to| to.instructions(country));
        let commands = if offers_commands { self.commands().map(str::to_owned) } else { None };

        let instructions: Vec<_> = commands.into_iter().chain(callback).collect();
        if instructions.is_empty() { link.to_owned() } else { format!("- {} {link}", instructions.join(" ")) }
    }

    fn commands(&self) -> Option<&'static str> {
        if self.asks_to_confirm {
            Some("Text 1 if you're on it, 0 if not urgent.")
        } else if self.length == TextLength::Repeat || self.is_in_conversation {
            None
        } else if self.is_claimant {
            Some("Text 0 if not urgent.")
        } else if self.claimed_by.is_some() {
            Some("Text 1 to take over, 0 if not urgent.")
        } else {
            Some("Text 1 to claim, 0 if not urgent.")
        }
    }

    /// What a notice calls a nameless customer if its own words don't identify them.
    pub fn label(&self) -> Option<String> {
        if !self.needs_label() {
            return None;
        }

        let opening = self.opening.as_deref()?;
        nameless_label(self.customer_name.as_deref(), opening, OPENING_CHARS)
    }

    /// A digest may quote only "That works". A notice with an opening but no occasion, such as "Sam claimed it",
    /// quotes nothing.
    pub(super) const fn needs_label(&self) -> bool {
        self.opening.is_some() && matches!(self.occasion, None | Some(Occasion::Digest))
    }

    pub fn is_text_only(&self) -> bool {
        self.answer.as_ref().is_some_and(|answer| answer.is_text_only)
    }

    /// Whether the customer was already waiting at planning time, as with a reminder or a late notice.
    pub const fn is_overdue(&self) -> bool {
        self.waiting_s > 0
    }

    /// The wait including the time the notice was held back; stays 0 for an immediate notice.
    pub fn waiting_s_after(&self, held_back: Duration) -> u64 {
        if self.is_overdue() { self.waiting_s.saturating_add(held_back.as_secs()) } else { 0 }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn held_back_reminder_reports_total_wait() {
        let after_an_hour = |waiting_s| {
            let facts = NoticeFacts { waiting_s, ..NoticeFacts::default() };
            facts.waiting_s_after(Duration::from_secs(3_600))
        };
        assert_eq!([0, 300, u64::MAX].map(after_an_hour), [0, 3_900, u64::MAX]);
    }
}
