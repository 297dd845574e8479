//! The data that notification templates are filled from. It's stored with each delivery, so that composing the text
//! doesn't read the chat again.

mod chat;
mod content;
mod cost;
pub mod excerpt;
mod quotes;
mod stored;

use std::time::Duration;

pub use chat::{Callback, ChatFacts, ClaimStatus, EmergencyFacts};
pub use content::{Content, Customer, ReplyFacts, TextPurpose, UndeliveredFacts};

use crate::conversations::opening::{OPENING_CHARS, nameless_label};
use crate::conversations::removal::Redactor;
use crate::conversations::wait_check::Occasion;
use crate::network_hash::{NetworkHash, UrgentQuotaUsage};
use crate::routing::SkipCause;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NoticeFacts {
    pub business_name: String,
    /// Staff replies, or a sentence of our own. A notice about a chat uses it only if it has no list of quotes.
    /// See [`Self::words`].
    pub preview: String,
    /// How long the customer had waited when this was planned; 0 for an immediate notice.
    pub waiting_s: u64,
    pub routing: RoutingFacts,
    /// Decided when the text is sent. Not stored.
    pub length: TextLength,
    /// Must suit the delivery's kind, which decides how it's read back from the database.
    pub content: Content,
}

/// What routing decided about this recipient.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RoutingFacts {
    /// Whether they're texted first: they're on call or in the office, or else the handler. With `None`, the owner is.
    pub goes_first: Option<bool>,
    /// Set if routing is why the notice was suppressed.
    pub skip_cause: Option<SkipCause>,
    /// Whether the notice was postponed until their time off ends.
    pub waits_for_return: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TextLength {
    Full,
    /// Half of the daily limit is spent.
    Rationed,
    /// The phone has already shown these words.
    Repeat,
    /// A new emergency that doesn't fit the daily limit gets exactly one segment.
    OverLimit,
}

/// An empty first message from a nameless customer.
impl Default for NoticeFacts {
    fn default() -> Self {
        Self::first_message(None, "")
    }
}

impl NoticeFacts {
    /// The planner fills in the business name and the routing.
    pub fn new(content: impl Into<Content>, preview: impl Into<String>) -> Self {
        Self {
            business_name: String::new(),
            preview: preview.into(),
            waiting_s: 0,
            routing: RoutingFacts::default(),
            length: TextLength::Full,
            content: content.into(),
        }
    }

    /// An ordinary chat's first message, for previews and samples.
    pub fn first_message(customer_name: Option<&str>, message: &str) -> Self {
        let customer = Customer::named(customer_name.map(str::to_owned));
        Self::new(ChatFacts { customer, ..ChatFacts::default() }, message)
    }

    /// Whether the customer was already waiting at planning time, as with a reminder or a late notice.
    pub const fn is_overdue(&self) -> bool {
        self.waiting_s > 0
    }

    /// The wait including the time the notice was held back; stays 0 for an immediate notice.
    pub fn waiting_s_after(&self, held_back: Duration) -> u64 {
        if self.is_overdue() { self.waiting_s.saturating_add(held_back.as_secs()) } else { 0 }
    }

    /// Whether this recipient gets the notice at night even if its kind isn't urgent.
    pub fn ignores_quiet_hours(&self) -> bool {
        match &self.content {
            Content::Chat(chat) => chat.is_talking_to_customer,
            Content::Assignment { is_urgent, .. } => *is_urgent,
            Content::UndeliveredReply(reply) => reply.ignores_quiet_hours,
            Content::UnreachableTeammate { is_own_opt_out, .. } => *is_own_opt_out,
            _ => false,
        }
    }

    /// Makes a notice about a chat an ordinary one, once the reason to wake its recipient has passed.
    pub fn respect_quiet_hours(&mut self) {
        match &mut self.content {
            Content::Chat(chat) => chat.is_talking_to_customer = false,
            Content::Assignment { is_urgent, .. } => *is_urgent = false,
            Content::UndeliveredReply(reply) => reply.ignores_quiet_hours = false,
            _ => {}
        }
    }
}

impl NoticeFacts {
    /// Replaces every quote of a removed message. Returns whether there was one.
    pub fn redact(&mut self, redactor: &Redactor) -> bool {
        let mut quotes = vec![&mut self.preview];
        match &mut self.content {
            Content::Chat(chat) => {
                quotes.extend(chat.customer.opening.as_mut());
                quotes.extend(
                    chat.emergency.cause.iter_mut().chain(&mut chat.quotes).map(|quote| &mut quote.words),
                );
            }
            Content::ChatUpdate(customer) => quotes.extend(customer.opening.as_mut()),
            Content::Assignment { topic, .. } => quotes.extend(topic.as_mut()),
            // This notice stores a nameless customer's label as their name.
            Content::UndeliveredReply(reply) => {
                quotes.extend(reply.customer.name.as_mut().filter(|name| name.contains('"')));
            }
            _ => {}
        }
        redactor.redact_all(quotes)
    }
}

/// Shortcuts into the content, for code that handles every kind of notice.
impl NoticeFacts {
    pub fn chat(&self) -> Option<&ChatFacts> {
        if let Content::Chat(chat) = &self.content { Some(chat) } else { None }
    }

    pub fn chat_mut(&mut self) -> Option<&mut ChatFacts> {
        if let Content::Chat(chat) = &mut self.content { Some(chat) } else { None }
    }

    pub const fn reply(&self) -> Option<&ReplyFacts> {
        if let Content::OfflineReply(reply) = &self.content { Some(reply) } else { None }
    }

    pub const fn purpose(&self) -> Option<TextPurpose> {
        if let Content::AutomaticText { purpose, .. } = self.content { Some(purpose) } else { None }
    }

    fn customer(&self) -> Option<&Customer> {
        match &self.content {
            Content::Chat(chat) => Some(&chat.customer),
            Content::ChatUpdate(customer) | Content::Assignment { customer, .. } => Some(customer),
            Content::UndeliveredReply(reply) => Some(&reply.customer),
            _ => None,
        }
    }

    pub(crate) fn customer_mut(&mut self) -> Option<&mut Customer> {
        match &mut self.content {
            Content::Chat(chat) => Some(&mut chat.customer),
            Content::ChatUpdate(customer) | Content::Assignment { customer, .. } => Some(customer),
            Content::UndeliveredReply(reply) => Some(&mut reply.customer),
            _ => None,
        }
    }

    pub fn customer_name(&self) -> Option<&str> {
        self.customer()?.name.as_deref()
    }

    pub fn opening(&self) -> Option<&str> {
        self.customer()?.opening.as_deref()
    }

    pub fn occasion(&self) -> Option<Occasion> {
        self.chat()?.occasion
    }

    pub fn callback(&self) -> Option<&Callback> {
        self.chat()?.callback.as_ref()
    }

    pub fn is_talking_to_customer(&self) -> bool {
        self.chat().is_some_and(|chat| chat.is_talking_to_customer)
    }

    pub fn is_hazard(&self) -> bool {
        self.chat().is_some_and(|chat| chat.emergency.is_hazard)
    }

    pub fn blocked_network(&self) -> Option<NetworkHash> {
        self.chat().filter(|chat| chat.is_from_blocked_network)?.network
    }

    pub fn is_about_blocked_chat(&self) -> bool {
        self.chat().is_some_and(|chat| chat.is_blocked)
    }

    pub fn quota_usage(&self) -> UrgentQuotaUsage {
        self.chat().map_or(UrgentQuotaUsage::Available, |chat| chat.emergency.quota_usage)
    }

    /// Whether anyone has claimed the emergency.
    pub fn is_claimed(&self) -> bool {
        self.chat().is_some_and(|chat| {
            !matches!(chat.emergency.claim, ClaimStatus::Unclaimed | ClaimStatus::Passed(_))
        })
    }

    pub fn asks_to_confirm(&self) -> bool {
        self.chat().is_some_and(|chat| chat.emergency.claim == ClaimStatus::NeedsConfirmation)
    }

    /// The teammate who has the emergency, unless that's the recipient.
    pub fn claimed_by(&self) -> Option<&str> {
        if let ClaimStatus::Teammate(name) = &self.chat()?.emergency.claim { Some(name) } else { None }
    }

    /// The teammate who can't take the emergency.
    pub fn passed_by(&self) -> Option<&str> {
        if let ClaimStatus::Passed(name) = &self.chat()?.emergency.claim { Some(name) } else { None }
    }

    pub const fn has_job_details(&self) -> bool {
        matches!(self.content, Content::Assignment { has_details: true, .. })
    }

    pub const fn withholds_link(&self) -> bool {
        matches!(self.content, Content::UndeliveredReply(UndeliveredFacts { withholds_link: true, .. }))
    }

    pub fn is_text_only(&self) -> bool {
        self.reply().is_some_and(|reply| reply.is_text_only)
    }
}

/// The parts of a text that depend on the content.
impl NoticeFacts {
    /// The name that follows the headline, as in "New chat from Ada" or "Can't text Leo".
    pub fn headline_name(&self) -> Option<&str> {
        match &self.content {
            Content::UnreachableTeammate { name, .. } => Some(name),
            _ => self.customer_name(),
        }
    }

    /// What a notice calls a nameless customer if its own words don't identify them.
    pub fn label(&self) -> Option<String> {
        if !self.needs_label() {
            return None;
        }

        nameless_label(self.customer_name(), self.opening()?, OPENING_CHARS)
    }

    /// Whether a repeat says more than who is waiting. In an unclaimed emergency, any reply ends the repeats, and the
    /// first alert gave the commands.
    pub(crate) fn repeats_instructions(&self) -> bool {
        self.is_claimed() || self.must_be_called()
    }

    pub(crate) fn must_be_called(&self) -> bool {
        self.callback().is_some_and(|callback| !callback.can_text)
    }

    /// A digest may quote only "That works". A notice with an opening but no occasion, such as "Sam claimed it",
    /// quotes nothing.
    pub(crate) fn needs_label(&self) -> bool {
        self.opening().is_some() && matches!(self.occasion(), None | Some(Occasion::Digest))
    }
}

#[cfg(test)]
mod tests;
