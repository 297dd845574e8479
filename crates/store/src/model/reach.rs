//! How answers follow customers, and how customers come back.

use deskbell_domain::conversation::{TextPrivacy, Via};
use deskbell_domain::delivery::{DeliveryReason, DeliveryState};
use deskbell_domain::phone::Country;
use deskbell_domain::reaching::{MailAudience, SenderKind, Texting};
use deskbell_domain::recipient::Recipient;
use deskbell_domain::settings::NotificationSettings;
use deskbell_domain::token::TokenHash;
use deskbell_domain::{ClientMessageId, ConversationId, DeliveryId, Timestamp};
use diesel::prelude::*;

use super::conversation::Conversation;
use super::delivery::{DRY_RUN, TWILIO};
use crate::schema::{customer_reach, customer_texts};
use crate::types::{MaybeSqlEnum, MaybeSqlTimestamp, MaybeSqlUuid, SqlTimestamp, SqlUuid};

/// The columns are explained in their migration.
#[derive(Clone, Debug, Queryable, Selectable)]
#[diesel(table_name = customer_reach)]
pub(crate) struct ReachRow {
    #[diesel(deserialize_as = SqlUuid)]
    pub(crate) conversation_id: ConversationId,
    pub(crate) told_seq: i64,
    #[diesel(deserialize_as = MaybeSqlTimestamp)]
    pub(crate) look_at: Option<Timestamp>,
    #[diesel(deserialize_as = MaybeSqlUuid)]
    pub(crate) delivery_id: Option<DeliveryId>,
    #[diesel(deserialize_as = MaybeSqlEnum)]
    pub(crate) unreached_reason: Option<DeliveryReason>,

    pub(crate) is_untold: bool,
    pub(crate) has_new_text: bool,
    pub(crate) phone: Option<String>,
    pub(crate) email: Option<String>,
    #[diesel(deserialize_as = MaybeSqlTimestamp)]
    pub(crate) texted_at: Option<Timestamp>,
    pub(crate) corrections: i32,
}

/// What a [`Texting`] borrows, as it stands in one transaction.
pub(crate) struct TextingSetup {
    pub(crate) settings: NotificationSettings,
    pub(crate) default_country: Country,
    pub(crate) sender: Option<SenderKind>,
    pub(crate) mail: Option<MailAudience>,
    pub(crate) recipients: Vec<Recipient>,
}

impl TextingSetup {
    pub(crate) fn rules(&self) -> Texting<'_> {
        let Self { settings, default_country, sender, mail, recipients } = self;
        Texting { settings, default_country: *default_country, sender: *sender, mail: *mail, recipients }
    }

    pub(crate) const fn provider(&self) -> &'static str {
        match self.sender {
            Some(SenderKind::OneWay | SenderKind::TwoWay) => TWILIO,
            Some(SenderKind::Simulated) | None => DRY_RUN,
        }
    }
}

/// Whether and how far answers follow a customer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Reach {
    /// How an unseen answer would be sent, or why it would not.
    pub way: Result<Via, DeliveryReason>,
    /// None if there is no answer that the customer has not seen.
    pub progress: Option<ReachProgress>,
}

/// How far unseen answers have come.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReachProgress {
    /// They are looked at again then.
    Waiting(Timestamp),
    /// Where their text or mail stands, and since when.
    Sent(Via, DeliveryState, Timestamp),
    /// Somebody has to reach the customer in another way.
    Unreached(DeliveryReason),
}

/// Why a number gets no texts, or an address no mails.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Silence {
    /// Its owner wants none.
    Stopped,
    /// Somebody else has typed it.
    NotTheirs,
}

deskbell_domain::stable_names!(Silence { Stopped = "stopped", NotTheirs = "not_theirs" });

/// A customer's details from now on. `None` leaves one as it is, `Some(None)` removes it.
#[derive(Clone, Debug, Default)]
pub struct ContactChange {
    /// What they are called.
    pub name: Option<Option<String>>,
    /// Their number, as it was typed.
    pub phone: Option<Option<String>>,
    /// Their mail address, as it was typed.
    pub email: Option<Option<String>>,
    /// Where numbers without a country are.
    pub country: Country,
}

/// A visitor who changes their own details.
#[derive(Clone, Copy, Debug)]
pub struct ContactAuthor {
    /// The token that they have shown; it stays good.
    pub token: TokenHash,
    /// The name of the sentence about texts that stood under the number, if one did.
    pub consent: Option<&'static str>,
    /// The time of that consent.
    pub now: Timestamp,
}

/// What became of such a change.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ContactChanged {
    /// The conversation as it is now.
    Done(Box<Conversation>),
    /// The visitor has corrected as much as they may, or would replace a number that has texted.
    TooOften,
    /// There is no such conversation.
    NotFound,
}

/// An SMS of somebody who is not on the list of recipients.
#[derive(Clone, Debug, PartialEq, Eq, Queryable, Selectable)]
#[diesel(table_name = customer_texts)]
pub struct InboundText {
    /// Makes it one message, however often it is brought into its chat.
    #[diesel(deserialize_as = SqlUuid)]
    pub id: ClientMessageId,
    /// E.164.
    pub phone: String,
    /// Fit to be a message.
    pub body: String,
    /// When the provider received it.
    #[diesel(deserialize_as = SqlTimestamp)]
    pub received_at: Timestamp,
}

/// The chat to which a number's texts belong.
#[derive(Clone, Copy, Debug)]
pub struct TextedChat {
    /// The conversation.
    pub id: ConversationId,
    /// What the writer of messages asks for.
    pub token_hash: TokenHash,
    /// Whether its window may show them.
    pub privacy: TextPrivacy,
    /// When the number was last texted about it, or began it.
    pub texted_at: Timestamp,
}
