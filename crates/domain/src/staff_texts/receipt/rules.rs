//! When a teammate's text gets a receipt, and what the receipt points out. A reply that simply reaches the expected
//! customer gets none.

use std::cmp::Ordering;
use std::time::Duration;

use crate::ids::{ConversationId, RecipientId};
use crate::notices::templates::fits_in_text;
use crate::offline_replies::ReplyForecast;
use crate::staff_texts::outcome::{EarlierReply, PassStatus, SmsQuestion, StaffTextOutcome, TextedCustomer};
use crate::staff_texts::{Doubt, Reason, SmsThread, may_address};
use crate::time::Timestamp;

/// Minimum time between receipts saying that attachments weren't delivered.
pub const ATTACHMENT_RECEIPT_COOLDOWN: Duration = Duration::from_mins(15);
/// Minimum time between receipts saying that a text is held until morning.
const HELD_RECEIPT_COOLDOWN: Duration = Duration::from_mins(10);
/// A teammate's reply is pointed out for this long, since both may be answering the same notification.
const OVERLAP: Duration = Duration::from_hours(2);

/// Texts beyond this many within [`RATE_WINDOW`] get no receipt, to prevent auto-responder loops.
const RECEIPTS_MAX: usize = 20;
pub const RATE_WINDOW: Duration = Duration::from_mins(10);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReceiptQuota {
    Available,
    /// This receipt warns that it's the last.
    Last,
    UsedUp,
}

impl ReceiptQuota {
    /// Takes a phone's texts, including this one, and its replies to customers, both within [`RATE_WINDOW`].
    pub fn of(texts: usize, replies: usize) -> Self {
        // Each reply earns two more texts, since choosing the customer takes another.
        let allowed = RECEIPTS_MAX + 2 * replies.min(RECEIPTS_MAX);
        match texts.cmp(&allowed) {
            Ordering::Less => Self::Available,
            Ordering::Equal => Self::Last,
            Ordering::Greater => Self::UsedUp,
        }
    }
}

/// Texts that were just added to a chat as replies.
#[derive(Debug)]
pub struct ForwardedTexts {
    pub sender: RecipientId,
    /// As they are with the replies added.
    pub customer: TextedCustomer,
    pub texts: Vec<String>,
    /// Whether the router wants the sender to see who got them.
    pub needs_receipt: bool,
    pub last_reply: Option<EarlierReply>,
    pub outlook: ReplyForecast,
    /// Whether the customer gets them by SMS.
    pub is_texted: bool,
    /// Whether the chat was an emergency that the sender hadn't claimed.
    pub needed_claim: bool,
    pub pass_status: PassStatus,
}

impl ForwardedTexts {
    pub fn outcome(self, now: Timestamp) -> StaffTextOutcome {
        let pass_status = self.pass_status_to_mention();
        let needs_receipt = self.needs_receipt || pass_status != PassStatus::Unavailable;
        let is_confirmed = match self.outlook {
            ReplyForecast::Sent => needs_receipt,
            ReplyForecast::Held(_) => needs_receipt || !self.continues_own_reply(now),
            // The failure gets a notification of its own.
            ReplyForecast::Undeliverable => false,
        };
        let is_shortened = self.is_texted && self.texts.iter().any(|text| !fits_in_text(text));

        let Self { sender, customer, texts, last_reply, outlook, .. } = self;
        let is_teammates_recent =
            |last: &EarlierReply| last.recipient_id != Some(sender) && now.since(last.at) < OVERLAP;
        let previous_reply = last_reply.filter(|last| customer.may_open && is_teammates_recent(last));

        StaffTextOutcome::Sent {
            customer,
            texts,
            is_confirmed,
            previous_reply,
            outlook,
            is_shortened,
            pass_status,
        }
    }

    /// The reply that takes an emergency may be a refusal, so its sender hears that the chat is now theirs.
    fn pass_status_to_mention(&self) -> PassStatus {
        let took_emergency = self.needed_claim && self.customer.chat.needs_reply_since().is_none();
        match self.pass_status {
            PassStatus::Available if !took_emergency => PassStatus::Unavailable,
            status => status,
        }
    }

    fn continues_own_reply(&self, now: Timestamp) -> bool {
        self.last_reply.as_ref().is_some_and(|last| {
            last.recipient_id == Some(self.sender) && now.since(last.at) < HELD_RECEIPT_COOLDOWN
        })
    }
}

impl Reason {
    /// Such a text wasn't meant for a customer, so the receipt doesn't list it as not sent.
    pub const fn is_addressed_to_deskbell(self) -> bool {
        matches!(self, Self::Discarded | Self::AskedForHelp | Self::NoEmergency)
    }
}

impl SmsQuestion {
    /// The tip says to start with the customer's name. A per-chat number needs none.
    pub fn would_tip_help(&self, thread: &SmsThread<'_>, text: &str) -> bool {
        let names_a_customer =
            thread.chats.iter().any(|chat| may_address(text, chat.name.as_deref(), chat.phone.as_deref()));
        let has_tried_a_name =
            names_a_customer || matches!(self.doubt, Doubt::NoMatch(_) | Doubt::GuessedName);
        let has_room =
            self.held.len() == 1 && !matches!(self.doubt, Doubt::DuringOurCall | Doubt::MayBeCommand(_));

        !has_tried_a_name && has_room && !thread.is_dedicated
    }

    /// The chat that the held text may be a refusal of: the likeliest one, if no one has taken it.
    pub fn chat_to_offer_pass_for(&self) -> Option<ConversationId> {
        // A question about a mistyped command already suggests one.
        let is_about_a_message = !matches!(self.doubt, Doubt::MayBeCommand(_));
        let likeliest = &self.options.first()?.customer;

        // `PASS` applies only to a chat that the sender was notified about.
        let is_passable = likeliest.may_open && likeliest.chat.assignee().is_none();
        (is_about_a_message && is_passable).then_some(likeliest.id)
    }
}
