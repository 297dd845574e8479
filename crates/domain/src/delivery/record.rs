//! A delivery and its attempts, as they are planned and stored.

use std::time::Duration;

use super::{Channel, DeliveryReason, DeliveryState, Progress, Resend, Transition};
use crate::delivery::{BATCH_DELAY, SEND_DEADLINE};
use crate::ids::{AttemptId, ConversationId, DeliveryId, EventId, RecipientId};
use crate::notice_facts::excerpt::QuoteExtent;
use crate::notice_facts::{Content, NoticeFacts};
use crate::notice_kinds::NoticeKind;
use crate::priority::Priority;
use crate::team::recipient::{Recipient, RecipientRole};
use crate::time::{Clock, Timestamp};

/// Priorities below this are urgent.
const URGENT_PRIORITY_LIMIT: i32 = 2;
/// Texts to customers are sent last.
const CUSTOMER_PRIORITY: i32 = 4;

/// Every value of [`Delivery::priority`], or only the urgent ones.
pub fn priorities(urgent_only: bool) -> Vec<i32> {
    let all = -URGENT_PRIORITY_LIMIT..=CUSTOMER_PRIORITY;
    all.filter(|priority| !urgent_only || *priority < URGENT_PRIORITY_LIMIT).collect()
}

/// The delivery of one notice to one recipient or customer. Field order must match the store's column order.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "diesel", derive(diesel::Queryable))]
pub struct Delivery {
    pub id: DeliveryId,
    pub event_id: EventId,
    /// `None` for a test notification.
    pub conversation_id: Option<ConversationId>,
    /// `None` if there was no recipient.
    pub recipient_id: Option<RecipientId>,
    /// Captured at planning time.
    pub recipient_name: String,
    /// Captured at planning time; empty if there was no recipient.
    pub recipient_role: String,
    /// The E.164 number or email address; empty if there was no recipient.
    pub phone: String,
    /// Determines the [`Channel`].
    pub provider: String,
    pub kind: NoticeKind,
    pub facts: NoticeFacts,
    pub state: DeliveryState,
    /// The reason for `state`; `None` in the normal case.
    pub reason: Option<DeliveryReason>,
    /// The provider's error code, if any.
    pub code: Option<i32>,
    pub resend: Option<Resend>,
    pub attempts: i32,
    pub due_at: Timestamp,
    /// When a worker next processes the delivery.
    pub next_at: Option<Timestamp>,
    pub created_at: Timestamp,
    pub updated_at: Timestamp,
    /// The delivery whose bundle included this notice.
    pub bundled_with: Option<DeliveryId>,
    /// When someone followed up on a delivery that may not have arrived.
    pub acknowledged_at: Option<Timestamp>,
    /// The delay after the push notification, included in `due_at`. Reset to 0 if the push fails.
    pub text_after_s: i32,
    /// When a device displayed the push notification.
    pub shown_at: Option<Timestamp>,
    /// When the recipient viewed the chat after the push, or `taken_by` claimed it.
    pub seen_at: Option<Timestamp>,
    /// The name of the teammate who claimed or replied to the chat after the push.
    pub taken_by: Option<String>,
}

impl Delivery {
    pub fn planned(planned: NewDelivery, now: Timestamp) -> Self {
        let (recipient_id, recipient_name, recipient_role, phone) = match planned.recipient {
            Some(DeliveryRecipient { id, name, role, phone }) => (Some(id), name, role.as_str(), phone),
            None => Default::default(),
        };

        let state =
            if planned.suppressed.is_some() { DeliveryState::Suppressed } else { DeliveryState::Ready };

        Self {
            id: planned.id,
            event_id: planned.event_id,
            conversation_id: planned.conversation_id,
            recipient_id,
            recipient_name,
            recipient_role: recipient_role.to_owned(),
            phone,
            provider: planned.provider.to_owned(),
            kind: planned.kind,
            facts: planned.facts,
            state,
            reason: planned.suppressed,
            code: None,
            resend: None,
            attempts: 0,
            due_at: planned.due_at,
            next_at: planned.suppressed.is_none().then_some(planned.due_at),
            created_at: now,
            updated_at: now,
            bundled_with: None,
            acknowledged_at: None,
            text_after_s: planned.text_after_s,
            shown_at: None,
            seen_at: None,
            taken_by: None,
        }
    }

    /// A new delivery with the same content. It's due in a moment, so it gets rechecked and can be bundled.
    #[must_use]
    pub fn replanned(self, clock: &dyn Clock) -> Self {
        let now = clock.now();
        let waiting_s = self.facts.waiting_s.saturating_add(now.since(self.created_at).as_secs() / 60 * 60);
        let new = NewDelivery {
            conversation_id: self.conversation_id,
            due_at: now.plus(BATCH_DELAY),
            ..NewDelivery::new("", self.kind, NoticeFacts { waiting_s, ..self.facts }, clock)
        };
        let Self { recipient_id, recipient_name, recipient_role, phone, provider, .. } = self;
        Self { recipient_id, recipient_name, recipient_role, phone, provider, ..Self::planned(new, now) }
    }

    /// In memory only; save with `write_deliveries`. Replaces the previous reason and code.
    pub fn apply(&mut self, transition: &Transition, now: Timestamp) {
        self.attempts += i32::from(transition.state == DeliveryState::Sending);
        self.state = transition.state;
        self.reason = transition.reason;
        self.resend = transition.resend.or(self.resend);
        self.code = transition.code.and_then(|code| i32::try_from(code).ok());

        // Once it's sent, there's nothing more to do unless the provider can be asked whether it arrived.
        let needs_worker = transition.state.is_unsettled() || self.channel().has_status_lookup();
        self.next_at = if needs_worker { transition.next_at } else { None };
        if self.is_to_customer() && transition.state == DeliveryState::Ready {
            // Cap the backoff so the delivery fails in time for someone to call the customer.
            self.next_at = self.next_at.min(Some(self.created_at.plus(SEND_DEADLINE)));
        }
        self.due_at = transition.due_at.unwrap_or(self.due_at);
        self.updated_at = now;
    }

    /// Lower goes first: by [`Priority`], then the owner before managers.
    pub fn priority(&self) -> i32 {
        if self.is_to_customer() {
            return CUSTOMER_PRIORITY;
        }
        let urgent = match self.kind.priority(&self.facts) {
            Priority::Hazard => -URGENT_PRIORITY_LIMIT,
            Priority::Emergency => 0,
            Priority::Normal => URGENT_PRIORITY_LIMIT,
        };
        // Carriers pace segments, so the order of recipients is worth seconds.
        let goes_first =
            self.facts.routing.goes_first.unwrap_or(self.recipient_role == RecipientRole::Owner.as_str());
        urgent + i32::from(!goes_first)
    }

    /// Whether it was to carry replies to the customer, and all of them have been removed since.
    pub fn has_only_removed_replies(&self) -> bool {
        self.facts.reply().is_some() && self.facts.preview.is_empty()
    }

    pub fn is_to_customer(&self) -> bool {
        NoticeKind::TO_CUSTOMERS.contains(&self.kind)
    }

    /// Whether the message is known not to have arrived and never will.
    pub fn is_definitely_undelivered(&self) -> bool {
        match self.state {
            DeliveryState::Suppressed => self.attempts == 0,
            DeliveryState::Failed | DeliveryState::Undelivered => {
                self.resend != Some(Resend::PossibleDuplicate)
            }
            _ => false,
        }
    }

    pub fn channel(&self) -> Channel {
        Channel::of(&self.provider)
    }

    pub fn is_text(&self) -> bool {
        self.channel() == Channel::Sms
    }

    pub fn is_email(&self) -> bool {
        self.channel() == Channel::Email
    }

    pub fn is_push(&self) -> bool {
        self.channel() == Channel::Push
    }

    pub fn is_call(&self) -> bool {
        self.channel() == Channel::Voice
    }

    pub fn text_after(&self) -> Duration {
        Duration::from_secs(self.text_after_s.unsigned_abs().into())
    }

    /// The due time without the push notification's head start.
    pub fn due_without_push(&self) -> Timestamp {
        self.due_at.minus(self.text_after())
    }

    /// Removes the delay after the push notification has failed.
    pub fn stop_waiting_for_push(&mut self, now: Timestamp) {
        if self.reason.is_none() {
            self.due_at = self.due_without_push();
            self.next_at = Some(self.due_at);
            self.text_after_s = 0;
            self.updated_at = now;
        }
    }

    /// Sequence number of the last reply included or referenced; 0 for other notice kinds.
    pub fn reply_seq(&self) -> i64 {
        match &self.facts.content {
            Content::OfflineReply(reply) => reply.seq,
            Content::UndeliveredReply(reply) => reply.seq,
            _ => 0,
        }
    }

    pub fn progress(&self) -> Progress {
        Progress {
            state: self.state,
            attempts: u32::try_from(self.attempts).unwrap_or(0),
            resend: self.resend,
            due_at: self.due_at,
            is_urgent: self.kind.is_urgent(),
        }
    }
}

#[derive(Clone, Debug)]
pub struct NewDelivery {
    pub id: DeliveryId,
    pub event_id: EventId,
    pub conversation_id: Option<ConversationId>,
    pub recipient: Option<DeliveryRecipient>,
    /// Determines the [`Channel`].
    pub provider: &'static str,
    pub kind: NoticeKind,
    pub facts: NoticeFacts,
    /// `None` if the delivery is ready to send.
    pub suppressed: Option<DeliveryReason>,
    pub due_at: Timestamp,
    /// See [`Delivery::text_after_s`].
    pub text_after_s: i32,
}

impl NewDelivery {
    /// A delivery that's due now, with its own event ID and no chat or recipient.
    pub fn new(provider: &'static str, kind: NoticeKind, facts: NoticeFacts, clock: &dyn Clock) -> Self {
        Self {
            id: DeliveryId::mint(clock),
            event_id: EventId::mint(clock),
            conversation_id: None,
            recipient: None,
            provider,
            kind,
            facts,
            suppressed: None,
            due_at: clock.now(),
            text_after_s: 0,
        }
    }
}

/// A snapshot of the recipient at planning time.
#[derive(Clone, Debug)]
pub struct DeliveryRecipient {
    pub id: RecipientId,
    pub name: String,
    pub role: RecipientRole,
    /// E.164.
    pub phone: String,
}

impl From<&Recipient> for DeliveryRecipient {
    fn from(Recipient { id, name, role, phone, .. }: &Recipient) -> Self {
        Self { id: *id, name: name.clone(), role: *role, phone: phone.as_e164().to_owned() }
    }
}

#[derive(Clone, Debug)]
pub struct NewAttempt {
    pub id: AttemptId,
    /// The full text. Never stored, because its link opens the chat.
    pub body: String,
    /// The text without the link's token.
    pub stored_body: String,
    /// Distinguishes this attempt's text from all others; see
    /// [`LinkToken::reference`](crate::team::bearer_token::LinkToken::reference).
    pub reference: String,
    pub segments: u32,
    /// SHA-256 of the link's token, when the text has a link.
    pub link_hash: Option<[u8; 32]>,
    pub link_expires_at: Timestamp,
    /// The sending number; `None` for the main one.
    pub chat_number: Option<String>,
    /// What a text shows of the customer's messages, which later texts to that phone leave out.
    pub shown_quotes: Vec<QuoteExtent>,
}
