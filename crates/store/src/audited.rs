//! Changes by people. Each stands in one transaction with its line of the audit log: neither is there without the other.

use deskbell_domain::phone::Country;
use deskbell_domain::recipient::Recipient;
use deskbell_domain::settings::NotificationSettings;
use deskbell_domain::token::TokenHash;
use deskbell_domain::{Clock, ConversationId, DeadLetterId, DeliveryId, RecipientId, Timestamp};

use crate::backend::{Store, change};
use crate::error::StoreResult;
use crate::model::admin::AuditEntry;
use crate::model::conversation::{Changed, Conversation, ConversationChange, HandOver};
use crate::model::event::{DeadLetter, OutboxEvent};
use crate::model::link::{Link, LinkUse};
use crate::model::user::User;

/// Changes a recipient under its lock, and says what was done.
pub type EditRecipient<'a> = dyn Fn(&mut Recipient) -> AuditEntry + Send + Sync + 'a;

/// Says that a link was opened, and by whom.
pub type DescribeLinkOpened<'a> = dyn Fn(&Link, &Recipient) -> AuditEntry + Send + Sync + 'a;

/// What became of an edit.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RecipientEditOutcome {
    /// It is so now.
    Done(Box<Recipient>),
    /// Another recipient has the number.
    NumberTaken,
    /// There is no such recipient.
    NotFound,
}

/// New settings, with everybody who has to hear of them.
#[derive(Clone, Copy, Debug)]
pub struct SettingsChange<'a> {
    /// The settings.
    pub settings: &'a NotificationSettings,
    /// The version that they replace.
    pub version: i64,
    /// The line of the audit log.
    pub entry: &'a AuditEntry,
    /// Tells those who keep a copy.
    pub event: &'a OutboxEvent,
    /// Now.
    pub now: Timestamp,
    /// How long the event's first publication is leased.
    pub lease_until: Timestamp,
}

/// How often it is tried to erase conversations: it needs rows that sms-notifier may hold in another order, and then one of the
/// two has to begin anew.
const ERASE_TRIES: usize = 3;

impl Store {
    /// Stores settings, if they are still at the given version; tells the new version.
    pub async fn change_settings(&self, change: &SettingsChange<'_>) -> StoreResult<Option<i64>> {
        change!(self, |conn, queries| queries::audited::change_settings(conn, change))
    }

    /// Writes the first settings and recipients; false when there are settings already. Of several processes that try,
    /// one does.
    pub async fn seed(
        &self,
        settings: &NotificationSettings,
        recipients: &[Recipient],
        now: Timestamp,
    ) -> StoreResult<bool> {
        change!(self, |conn, queries| queries::audited::seed(conn, settings, recipients, now))
    }

    /// Adds a recipient; false when somebody has the number already.
    pub async fn add_recipient(&self, recipient: &Recipient, entry: &AuditEntry) -> StoreResult<bool> {
        change!(self, |conn, queries| queries::audited::add_recipient(conn, recipient, entry))
    }

    /// Changes a recipient. A new number withdraws the links that were sent to the old one.
    pub async fn edit_recipient(
        &self,
        id: RecipientId,
        edit: &EditRecipient<'_>,
        now: Timestamp,
    ) -> StoreResult<RecipientEditOutcome> {
        change!(self, |conn, queries| queries::audited::edit_recipient(conn, id, edit, now))
    }

    /// Puts the recipients into an order; none when the ids are not exactly theirs.
    pub async fn order_recipients(
        &self,
        ids: &[RecipientId],
        entry: &AuditEntry,
    ) -> StoreResult<Option<Vec<Recipient>>> {
        change!(self, |conn, queries| queries::audited::order_recipients(conn, ids, entry))
    }

    /// Removes a recipient and withdraws their links; false when there is none with this id.
    pub async fn remove_recipient(&self, id: RecipientId, entry: &AuditEntry) -> StoreResult<bool> {
        change!(self, |conn, queries| queries::audited::remove_recipient(conn, id, entry))
    }

    /// Notes that somebody has seen to a delivery that ended unknown; false when there is none.
    pub async fn acknowledge_delivery(
        &self,
        id: DeliveryId,
        now: Timestamp,
        entry: &AuditEntry,
    ) -> StoreResult<bool> {
        change!(self, |conn, queries| queries::audited::acknowledge_delivery(conn, id, now, entry))
    }

    /// Adds a user; false when the mail address is taken.
    pub async fn add_user(&self, user: &User, entry: &AuditEntry) -> StoreResult<bool> {
        change!(self, |conn, queries| queries::audited::add_user(conn, user, entry))
    }

    /// Sets a password's hash and ends every session of the user.
    pub async fn change_password(&self, user: &User, hash: &str, entry: &AuditEntry) -> StoreResult<()> {
        change!(self, |conn, queries| queries::audited::change_password(conn, user, hash, entry))
    }

    /// Claims, assigns, closes or reopens a conversation.
    pub async fn change_conversation(
        &self,
        id: ConversationId,
        change: ConversationChange,
        entry: &AuditEntry,
    ) -> StoreResult<Changed> {
        change!(self, |conn, queries| queries::audited::change_conversation(conn, id, change, entry))
    }

    /// Gives a conversation to a colleague and plans their notice, unless they have it already. None if there is no such one.
    pub async fn hand_over(
        &self,
        id: ConversationId,
        given: HandOver<'_>,
        entry: &AuditEntry,
        clock: &dyn Clock,
        default_country: Country,
    ) -> StoreResult<Option<Conversation>> {
        change!(self, |conn, queries| {
            queries::hand_over::hand_over(conn, id, given, entry, clock, default_country)
        })
    }

    /// Deletes conversations with all that tells of their customers, wherever it stands: messages, notes, texts, links, events
    /// on their way and those that were put aside. Tells how many conversations there were.
    pub async fn erase_conversations(
        &self,
        ids: &[ConversationId],
        now: Timestamp,
        entry: &AuditEntry,
    ) -> StoreResult<usize> {
        for _ in 1..ERASE_TRIES {
            match change!(self, |conn, queries| queries::erase::erase(conn, ids, now, entry)) {
                Err(error) if error.is_transient() => {}
                done => return done,
            }
        }
        change!(self, |conn, queries| queries::erase::erase(conn, ids, now, entry))
    }

    /// Spends a link for a browser, which keeps the chat open for as long as the link would have lasted.
    pub async fn open_link(
        &self,
        token: TokenHash,
        browser: TokenHash,
        now: Timestamp,
        entry: &DescribeLinkOpened<'_>,
    ) -> StoreResult<LinkUse> {
        change!(self, |conn, queries| queries::audited::open_link(conn, token, browser, now, entry))
    }

    /// Withdraws all links to a conversation and ends what was opened with them; tells how many were still good.
    pub async fn revoke_links(&self, id: ConversationId, entry: &AuditEntry) -> StoreResult<usize> {
        change!(self, |conn, queries| queries::audited::revoke_links(conn, id, entry))
    }

    /// Sends a dead letter through once more; false when somebody has done so already.
    pub async fn replay(
        &self,
        message: &DeadLetter,
        event: &OutboxEvent,
        entry: &AuditEntry,
    ) -> StoreResult<bool> {
        change!(self, |conn, queries| queries::audited::replay(conn, message, event, entry))
    }

    /// Forgets a dead letter; false when it is gone or was replayed.
    pub async fn dismiss(&self, id: DeadLetterId, entry: &AuditEntry) -> StoreResult<bool> {
        change!(self, |conn, queries| queries::audited::dismiss(conn, id, entry))
    }

    /// Writes an event that somebody asked for, unless it is there already: whoever asks twice for the same is heard once.
    /// Tells whether it was written.
    pub async fn write_event_once(
        &self,
        event: &OutboxEvent,
        entry: &AuditEntry,
        lease_until: Timestamp,
    ) -> StoreResult<bool> {
        change!(self, |conn, queries| queries::audited::write_event_once(conn, event, entry, lease_until))
    }

    /// Writes an event that somebody asked for.
    pub async fn write_event(
        &self,
        event: &OutboxEvent,
        entry: &AuditEntry,
        lease_until: Timestamp,
    ) -> StoreResult<()> {
        change!(self, |conn, queries| queries::audited::write_event(conn, event, entry, lease_until))
    }
}
