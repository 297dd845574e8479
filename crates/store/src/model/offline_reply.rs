//! Offline replies: sending unseen replies to customers by text or email, and receiving their texts.

use deskbell_domain::conversations::channel::MessageChannel;
use deskbell_domain::conversations::files::Attachments;
use deskbell_domain::conversations::{TextPrivacy, Via};
use deskbell_domain::delivery::{DRY_RUN, DeliveryReason, DeliveryState, TWILIO};
use deskbell_domain::incoming_calls::CallState;
use deskbell_domain::notices::planner::Planner;
use deskbell_domain::offline_replies::consent_rules::ConsentRecord;
use deskbell_domain::offline_replies::{EmailAudience, OfflineReplyPolicy, SenderKind, TextConsent};
use deskbell_domain::phone::Country;
use deskbell_domain::settings::NotificationSettings;
use deskbell_domain::team::bearer_token::TokenHash;
use deskbell_domain::team::recipient::Recipient;
use deskbell_domain::urgency::detect::EmergencyKey;
use deskbell_domain::{ClientMessageId, Clock, ConversationId, DeliveryId, RecipientId, Timestamp};
use diesel::prelude::*;

use super::conversation::Conversation;
use crate::schema::{customer_contacts, customer_texts};

/// The columns are explained in `schema/offline_replies.rs`.
#[derive(Clone, Debug, Queryable, Selectable)]
#[diesel(table_name = customer_contacts)]
pub(crate) struct OfflineReplyRow {
    pub(crate) conversation_id: ConversationId,
    pub(crate) planned_seq: i64,
    pub(crate) urgent_offered_at: Option<Timestamp>,
    pub(crate) check_at: Option<Timestamp>,
    pub(crate) delivery_id: Option<DeliveryId>,
    undelivered_reason: Option<DeliveryReason>,
    pub(crate) needs_staff_notice: bool,
    pub(crate) has_new_text: bool,
    pub(crate) phone: Option<String>,
    pub(crate) email: Option<String>,
    pub(crate) texted_at: Option<Timestamp>,
    pub(crate) corrections: i32,
    pub(crate) confirmed_at: Option<Timestamp>,
    pub(crate) phone_since_seq: i64,
    consent_sentence: Option<String>,
    consent_phone: Option<String>,
    landline_phone: Option<String>,
    unasked_phone: Option<String>,
}

impl OfflineReplyRow {
    /// `None` if there's no record, or it's of wording that is no longer shown.
    pub(crate) fn consent(&self) -> Option<TextConsent> {
        TextConsent::from_stored(self.consent_sentence.as_ref()?)
    }

    /// Whether staff recorded consent for this E.164 number.
    pub(crate) fn has_staff_consent(&self, phone: &str) -> bool {
        self.consent_record().is_by_staff(phone)
    }

    pub(crate) fn consent_record(&self) -> ConsentRecord<'_> {
        ConsentRecord {
            choice: self.consent(),
            phone: self.consent_phone.as_deref(),
            is_confirmed: self.confirmed_at.is_some(),
            unasked_phone: self.unasked_phone.as_deref(),
        }
    }

    /// Why a reply wasn't delivered. Turning on customer texts wouldn't reach someone who declined them.
    pub(crate) fn undelivered_reason(&self) -> Option<DeliveryReason> {
        let is_declined = self.consent_record().is_declined();
        if is_declined && self.undelivered_reason == Some(DeliveryReason::CustomerTextsOff) {
            return Some(DeliveryReason::NoConsent);
        }
        self.undelivered_reason
    }

    pub(crate) fn has_reply_without_consent(&self) -> bool {
        self.undelivered_reason().is_some_and(DeliveryReason::is_lack_of_consent)
    }

    /// Whether a reply failed because the number, which has never texted, can't receive texts.
    pub(crate) fn is_landline(&self) -> bool {
        self.phone.is_some()
            && self.confirmed_at.is_none()
            && (self.landline_phone == self.phone
                || self.undelivered_reason == Some(DeliveryReason::BadNumber))
    }
}

/// The inputs of [`Planner`] and [`OfflineReplyPolicy`], read in one transaction.
pub(crate) struct PlanningContext {
    pub(crate) settings: NotificationSettings,
    pub(crate) default_country: Country,
    pub(crate) sender: Option<SenderKind>,
    pub(crate) email: Option<EmailAudience>,
    pub(crate) recipients: Vec<Recipient>,
}

impl PlanningContext {
    pub(crate) fn rules(&self) -> OfflineReplyPolicy<'_> {
        let Self { settings, default_country, sender, email, recipients } = self;
        OfflineReplyPolicy {
            settings,
            default_country: *default_country,
            sender: *sender,
            email: *email,
            recipients,
        }
    }

    pub(crate) fn planner<'a>(&'a self, clock: &'a dyn Clock) -> Planner<'a> {
        let sms_provider = match self.sender {
            Some(SenderKind::OneWay | SenderKind::TwoWay) => TWILIO,
            Some(SenderKind::Simulated) | None => DRY_RUN,
        };
        let Self { settings, recipients, email, .. } = self;
        let has_email = email.is_some();
        let now = clock.now();
        Planner { settings, recipients, sms_provider, has_email, bundles_backlog: false, clock, now }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct OfflineReplyStatus {
    /// The channel that the customer's details and opt-outs allow.
    pub channel: Result<Via, DeliveryReason>,
    /// The channel for the next unseen reply, or the reason it wouldn't be sent.
    pub next: Result<Via, DeliveryReason>,
    /// Whether the next reply is hidden from the widget.
    pub is_text_only: bool,
    /// Whether the last text held only the start of its reply.
    pub was_shortened: bool,
    /// `None` if the customer has seen every reply.
    pub progress: Option<OfflineReplyProgress>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OfflineReplyProgress {
    /// Holds the time of the next check.
    Waiting(Timestamp),
    /// The state of the text or email, and when it last changed.
    Sent(Via, DeliveryState, Timestamp),
    /// Someone has to contact the customer through another channel.
    Undelivered(DeliveryReason),
}

/// Why a phone number or email address must not be contacted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OptOutReason {
    /// Its owner opted out.
    Stopped,
    /// Its owner says that someone else entered it. They haven't opted out, so an emergency of their own lifts this.
    WrongNumber,
    /// The same report, as stored up to 1.4. It may have replaced an opt-out, so only START lifts it.
    WrongNumberOrStopped,
}

deskbell_domain::stable_names!(OptOutReason {
    Stopped = "stopped",
    WrongNumber = "wrong_number",
    WrongNumberOrStopped = "not_theirs",
});

/// `None` leaves a field unchanged, `Some(None)` clears it.
#[derive(Clone, Debug, Default)]
pub struct ContactChange {
    pub name: Option<Option<String>>,
    /// As typed.
    pub phone: Option<Option<String>>,
    /// As typed.
    pub email: Option<Option<String>>,
    /// For numbers without a country code.
    pub country: Country,
    /// Whether a new number can't be texted until its consent is recorded.
    pub needs_consent: bool,
}

/// What a customer told staff about texts to the number that's being saved.
#[derive(Clone, Debug)]
pub enum ConsentAnswer {
    /// The entry says who recorded it.
    Agreed(super::settings_and_audit::AuditEntry),
    Declined,
}

/// A customer changing their own details.
#[derive(Clone, Copy, Debug)]
pub struct ContactAuthor {
    /// The token they presented; it stays valid.
    pub token: TokenHash,
    /// Applies to the phone number in this change, if there is one.
    pub consent: Option<TextConsent>,
    /// Recorded as the time of consent.
    pub now: Timestamp,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ContactChangeOutcome {
    Done(Box<Conversation>),
    /// The customer has used up their corrections, or would replace a number that has texted.
    LimitReached,
    NotFound,
}

/// An SMS or call from a number that is not a recipient's.
#[derive(Clone, Debug, PartialEq, Eq, Queryable, Selectable)]
#[diesel(table_name = customer_texts)]
pub struct InboundText {
    /// Idempotency key for adding it to its chat.
    pub id: ClientMessageId,
    /// E.164, or empty for a call from a hidden number.
    pub phone: String,
    /// Already valid as a message body.
    pub body: String,
    #[diesel(deserialize_as = Option<String>)]
    pub files: Attachments,
    /// When the provider received it.
    pub received_at: Timestamp,
    /// `None` for a text.
    pub call_state: Option<CallState>,
    /// When the caller agreed to texts.
    pub consent_at: Option<Timestamp>,
    pub emergency_key: Option<EmergencyKey>,
    /// Whose phone the call rang.
    pub teammate_id: Option<RecipientId>,
    pub teammate_name: Option<String>,
}

impl InboundText {
    /// `None` if it's hidden.
    pub fn number(&self) -> Option<&str> {
        Some(&*self.phone).filter(|phone| !phone.is_empty())
    }

    pub fn is_answered_call(&self) -> bool {
        self.call_state == Some(CallState::Answered)
    }

    pub const fn is_call(&self) -> bool {
        self.call_state.is_some()
    }

    pub const fn channel(&self) -> MessageChannel {
        if self.is_call() { MessageChannel::Call } else { MessageChannel::Sms }
    }
}

/// The chat to which a number's texts belong.
#[derive(Clone, Copy, Debug)]
pub struct TextedChat {
    /// Whether our latest text to the customer is a recent emergency offer.
    pub has_urgent_offer: bool,
    /// Whether the chat was recently marked not urgent.
    pub was_lowered: bool,
    /// When a teammate last replied.
    pub replied_at: Option<Timestamp>,
    pub id: ConversationId,
    /// The conversation's token hash, which the ingest writer requires.
    pub token_hash: TokenHash,
    /// Whether the widget may show the texts.
    pub privacy: TextPrivacy,
    /// When the number was last texted about the chat, or started it.
    pub texted_at: Option<Timestamp>,
}

/// The offline reply details that a visitor may see.
#[derive(Debug, Default)]
pub struct VisitorChannels {
    pub ruled_out: Vec<Via>,
    /// Whether agreeing to texts would make them possible.
    pub lacks_consent: bool,
    /// The number has texted, so details that staff saved may be about someone else.
    pub is_text_only: bool,
}

impl VisitorChannels {
    pub fn can_text(&self) -> bool {
        !self.ruled_out.contains(&Via::Text)
    }
}
