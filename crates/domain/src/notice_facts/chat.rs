//! The facts of a notice that quotes a customer: a new chat, a later message, or a reminder.

use serde::{Deserialize, Serialize};

use super::Customer;
use super::excerpt::Quote;
use crate::conversations::wait_check::Occasion;
use crate::integrations::webhooks::WebhookEvent;
use crate::network_hash::{NetworkHash, UrgentQuotaUsage};
use crate::phone::{Country, PhoneNumber};

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ChatFacts {
    pub customer: Customer,
    /// Oldest first. Empty if the event had only a preview.
    pub quotes: Vec<Quote>,
    /// Comes before the quotes, such as "(Blocked chat) ".
    pub warning: String,
    /// `None` for the message that began the chat or its emergency.
    pub occasion: Option<Occasion>,
    /// Whether the recipient just replied to this customer, and so expects to hear back.
    pub is_talking_to_customer: bool,
    /// Set for a missed call, and for a customer who can't be texted.
    pub callback: Option<Callback>,
    /// The customer's network, if known.
    pub network: Option<NetworkHash>,
    /// Whether staff blocked an earlier chat from that network.
    pub is_from_blocked_network: bool,
    /// Whether it's a blocked chat's one alert of the day about a safety hazard.
    pub is_blocked: bool,
    /// An ordinary chat has the defaults.
    pub emergency: EmergencyFacts,
    /// The webhook event to emit when the notice is planned. Not stored.
    pub webhook_event: Option<WebhookEvent>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct EmergencyFacts {
    /// Whether it reports gas, carbon monoxide, or fire.
    pub is_hazard: bool,
    /// The message that made the chat urgent, if the quotes lack it and the recipient may not know.
    pub cause: Option<Quote>,
    pub claim: ClaimStatus,
    /// Whether the recipient has teammates to pass it to.
    pub can_pass: bool,
    /// How much of its urgent quota the customer's network had used.
    pub quota_usage: UrgentQuotaUsage,
    /// The customer's language, used to read their message aloud in a call.
    pub locale: Option<String>,
}

/// Who has an emergency, from the recipient's point of view.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum ClaimStatus {
    #[default]
    Unclaimed,
    Theirs,
    /// It's theirs, but it escalates unless they respond.
    NeedsConfirmation,
    /// The teammate with this name has it.
    Teammate(String),
    /// It's unclaimed, because the teammate with this name can't take it.
    Passed(String),
}

/// How to reach a customer by phone.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Callback {
    pub phone: String,
    pub can_text: bool,
}

impl Callback {
    pub(crate) fn number(&self, country: Country) -> Option<String> {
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
