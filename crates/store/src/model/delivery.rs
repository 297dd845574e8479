//! Deliveries and attempts.

use deskbell_domain::delivery::{AttemptOutcome, DeliveryReason, DeliveryState, Progress, Resend};
use deskbell_domain::notice::{NoticeFacts, NoticeKind};
use deskbell_domain::recipient::{Recipient, RecipientRole};
use deskbell_domain::{AttemptId, ConversationId, DeliveryId, EventId, RecipientId, Timestamp};
use diesel::prelude::*;

use crate::schema::{attempts, deliveries};
use crate::types::{MaybeSqlEnum, MaybeSqlTimestamp, MaybeSqlUuid, SqlEnum, SqlJson, SqlTimestamp, SqlUuid};

/// Priorities below this are urgent.
pub(crate) const URGENT_BELOW: i32 = 2;
/// Texts to customers go after all others.
const CUSTOMER_PRIORITY: i32 = 4;
/// The role of whoever gets such a text.
pub(crate) const CUSTOMER_ROLE: &str = "customer";

/// A delivery as it stands in the log.
#[derive(Clone, Debug, PartialEq, Eq, Queryable, Selectable)]
#[diesel(table_name = deliveries)]
pub struct Delivery {
    /// Its id.
    #[diesel(deserialize_as = SqlUuid)]
    pub id: DeliveryId,
    /// The event it tells of.
    #[diesel(deserialize_as = SqlUuid)]
    pub event_id: EventId,
    /// The conversation it is about; none for a test.
    #[diesel(deserialize_as = MaybeSqlUuid)]
    pub conversation_id: Option<ConversationId>,
    /// Who is told; none when there was nobody.
    #[diesel(deserialize_as = MaybeSqlUuid)]
    pub recipient_id: Option<RecipientId>,
    /// The recipient's name at that time.
    pub recipient_name: String,
    /// Their role at that time; empty when there was nobody.
    pub recipient_role: String,
    /// The number (E.164) or mail address; empty when there was nobody.
    pub phone: String,
    /// The provider: `twilio`, `dry_run` or `mail`.
    pub provider: String,
    /// What it is about.
    #[diesel(deserialize_as = SqlEnum)]
    pub kind: NoticeKind,
    /// What the text is made from.
    #[diesel(deserialize_as = SqlJson)]
    pub facts: DeliveryFacts,
    /// Where it stands.
    #[diesel(deserialize_as = SqlEnum)]
    pub state: DeliveryState,
    /// Why it stands there, unless all is well.
    #[diesel(deserialize_as = MaybeSqlEnum)]
    pub reason: Option<DeliveryReason>,
    /// The provider's error code, where there is one for the reason.
    pub code: Option<i32>,
    /// Why it was sent once more.
    #[diesel(deserialize_as = MaybeSqlEnum)]
    pub resend: Option<Resend>,
    /// Attempts so far.
    pub attempts: i32,
    /// When it became due.
    #[diesel(deserialize_as = SqlTimestamp)]
    pub due_at: Timestamp,
    /// When it is next looked at.
    #[diesel(deserialize_as = MaybeSqlTimestamp)]
    pub next_at: Option<Timestamp>,
    /// When it was planned.
    #[diesel(deserialize_as = SqlTimestamp)]
    pub created_at: Timestamp,
    /// When it last changed.
    #[diesel(deserialize_as = SqlTimestamp)]
    pub updated_at: Timestamp,
    /// The delivery whose text told of it, too.
    #[diesel(deserialize_as = MaybeSqlUuid)]
    pub told_with: Option<DeliveryId>,
    /// When somebody has seen to it, since nobody knew whether it arrived.
    #[diesel(deserialize_as = MaybeSqlTimestamp)]
    pub acknowledged_at: Option<Timestamp>,
}

impl Delivery {
    /// A delivery that is not written yet.
    pub(crate) fn planned(planned: NewDelivery, now: Timestamp) -> Self {
        let (recipient_id, recipient_name, recipient_role, phone) = match planned.recipient {
            Some(DeliveryRecipient { id, name, role, phone }) => (Some(id), name, role.as_str(), phone),
            None => Default::default(),
        };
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
            facts: DeliveryFacts(planned.facts),
            state: if planned.suppressed.is_some() {
                DeliveryState::Suppressed
            } else {
                DeliveryState::Ready
            },
            reason: planned.suppressed,
            code: None,
            resend: None,
            attempts: 0,
            due_at: planned.due_at,
            next_at: planned.suppressed.is_none().then_some(planned.due_at),
            created_at: now,
            updated_at: now,
            told_with: None,
            acknowledged_at: None,
        }
    }

    /// Urgent before all else, then the owner before managers.
    pub(crate) fn priority(&self) -> i32 {
        if self.is_to_customer() {
            return CUSTOMER_PRIORITY;
        }
        let urgent = if self.kind.is_urgent() { 0 } else { URGENT_BELOW };
        urgent + i32::from(self.recipient_role != RecipientRole::Owner.as_str())
    }

    /// Whether it goes to a customer, and not to somebody of the company.
    pub fn is_to_customer(&self) -> bool {
        NoticeKind::TO_CUSTOMERS.contains(&self.kind)
    }

    /// Whether it is certain that nobody has got it, or will.
    pub fn has_reached_nobody(&self) -> bool {
        match self.state {
            DeliveryState::Suppressed => self.attempts == 0,
            DeliveryState::Failed | DeliveryState::Undelivered => {
                self.resend != Some(Resend::PossibleDuplicate)
            }
            _ => false,
        }
    }

    /// Mails and texts are counted and compared apart.
    pub fn is_mail(&self) -> bool {
        self.provider == MAIL
    }

    /// The number of the last answer that it brings to a customer, or of which it tells; 0 for other kinds.
    pub(crate) fn answer_seq(&self) -> i64 {
        self.facts.0.answer.as_ref().map_or(0, |answer| answer.seq)
    }

    /// What decides about its next move.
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

/// [`NoticeFacts`], as they stand in a row.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DeliveryFacts(pub NoticeFacts);

impl TryFrom<SqlJson> for DeliveryFacts {
    type Error = serde_json::Error;

    fn try_from(doc: SqlJson) -> Result<Self, Self::Error> {
        serde_json::from_value(doc.0).map(Self)
    }
}

/// A delivery to be written.
#[derive(Clone, Debug)]
pub struct NewDelivery {
    /// Its id.
    pub id: DeliveryId,
    /// The event it tells of.
    pub event_id: EventId,
    /// The conversation it is about.
    pub conversation_id: Option<ConversationId>,
    /// Who is told.
    pub recipient: Option<DeliveryRecipient>,
    /// The provider: `twilio`, `dry_run` or `mail`.
    pub provider: &'static str,
    /// What it is about.
    pub kind: NoticeKind,
    /// What the text is made from.
    pub facts: NoticeFacts,
    /// Ready, or suppressed for a reason.
    pub suppressed: Option<DeliveryReason>,
    /// When it becomes due.
    pub due_at: Timestamp,
}

impl NewDelivery {
    /// Makes of a text to somebody the mail that they want beside it, if they do.
    pub fn into_mail(self, person: &Recipient) -> Option<Self> {
        let delay =
            person.mail_delay(self.kind, self.provider != DRY_RUN).filter(|_| self.suppressed.is_none())?;
        let recipient = DeliveryRecipient { phone: person.mailed_at()?.to_owned(), ..person.into() };
        Some(Self { provider: MAIL, recipient: Some(recipient), due_at: self.due_at.plus(delay), ..self })
    }
}

/// The recipient of a delivery, as known when it was planned.
#[derive(Clone, Debug)]
pub struct DeliveryRecipient {
    /// Their id.
    pub id: RecipientId,
    /// Their name.
    pub name: String,
    /// Their role.
    pub role: RecipientRole,
    /// Their number, E.164.
    pub phone: String,
}

impl From<&Recipient> for DeliveryRecipient {
    fn from(Recipient { id, name, role, phone, .. }: &Recipient) -> Self {
        Self { id: *id, name: name.clone(), role: *role, phone: phone.as_e164().to_owned() }
    }
}

/// One request to the provider.
#[derive(Clone, Debug, PartialEq, Eq, Queryable, Selectable)]
#[diesel(table_name = attempts)]
pub struct Attempt {
    /// Its id; stands in its callback URL.
    #[diesel(deserialize_as = SqlUuid)]
    pub id: AttemptId,
    /// The delivery it serves.
    #[diesel(deserialize_as = SqlUuid)]
    pub delivery_id: DeliveryId,
    /// 1 for the first, and so on.
    pub number: i32,
    /// The text, without what opens the chat.
    pub body: String,
    /// What tells this attempt's text from all others.
    pub reference: String,
    /// How many segments the text takes.
    pub segments: i32,
    /// When its request was about to start.
    #[diesel(deserialize_as = SqlTimestamp)]
    pub started_at: Timestamp,
    /// When the request ended, as far as known.
    #[diesel(deserialize_as = MaybeSqlTimestamp)]
    pub ended_at: Option<Timestamp>,
    /// How it ended.
    #[diesel(deserialize_as = MaybeSqlEnum)]
    pub outcome: Option<AttemptOutcome>,
    /// The provider's id.
    pub sid: Option<String>,
    /// The provider's last word.
    pub status: Option<String>,
    /// The provider's error code.
    pub code: Option<i32>,
    /// The number that it comes from, unless that is the main one.
    pub chat_number: Option<String>,
}

/// An attempt to be written.
#[derive(Clone, Debug)]
pub struct NewAttempt {
    /// Its id.
    pub id: AttemptId,
    /// The text, which is not stored: its link opens the chat.
    pub body: String,
    /// The text without what opens the chat.
    pub stored_body: String,
    /// What tells this attempt's text from all others; see
    /// [`LinkToken::reference`](deskbell_domain::token::LinkToken::reference).
    pub reference: String,
    /// How many segments the text takes.
    pub segments: u32,
    /// SHA-256 of the link's token, when the text has a link.
    pub link_hash: Option<[u8; 32]>,
    /// Until when the link is good.
    pub link_expires_at: Timestamp,
    /// The number that it comes from, unless that is the main one.
    pub chat_number: Option<String>,
}

/// What to look for in the log of deliveries.
#[derive(Clone, Debug, Default)]
pub struct DeliveryFilter {
    /// Only those about this conversation.
    pub conversation_id: Option<ConversationId>,
    /// Only those to this recipient.
    pub recipient_id: Option<RecipientId>,
    /// Only those of this kind.
    pub kind: Option<NoticeKind>,
    /// Only those that stand at one of these; empty: wherever they stand.
    pub states: Vec<DeliveryState>,
    /// Only those planned before this one.
    pub before: Option<DeliveryId>,
}

/// The provider of notices that are shown instead of sent.
pub const DRY_RUN: &str = "dry_run";
/// The provider of texts that are sent.
pub const TWILIO: &str = "twilio";
/// The provider of mails, and their sender.
pub const MAIL: &str = "mail";

/// How the notices stand, at one glance.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct NoticeHealth {
    /// When the oldest mail became due that is not settled yet.
    pub oldest_mail_due_at: Option<Timestamp>,
    /// When the oldest text became due that is not settled yet.
    pub oldest_due_at: Option<Timestamp>,
    /// How many are due and not settled.
    pub unsettled: i64,
    /// How many wait for the next day, as the daily cap is reached.
    pub over_cap: i64,
    /// How many ended unknown, and nobody has seen to them.
    pub unknown: i64,
    /// Dead letters that were not replayed.
    pub dead_letters: i64,
    /// Events written and not confirmed by the broker yet.
    pub unpublished: i64,
    /// Until when nothing is sent because the configuration is not right.
    pub circuit_until: Option<Timestamp>,
    /// The provider's code for what is not right.
    pub circuit_code: Option<i32>,
    /// The provider's code for the latest text to a recipient, if that failed.
    pub failure_code: Option<i32>,
    /// How many recipients texts do not reach any more: they answered STOP, or nothing arrives.
    pub unreachable: i64,
    /// Whether texting is switched on and nobody can be texted.
    pub is_nobody_reachable: bool,
    /// Whether the latest notice was only shown, since there is no provider to send it with.
    pub is_dry_run: bool,
}
