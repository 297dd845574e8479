//! Changes made by people. Each is committed in one transaction with its audit entry.

use deskbell_domain::people::recipient::Recipient;
use deskbell_domain::people::token::TokenHash;
use deskbell_domain::phone::Country;
use deskbell_domain::settings::NotificationSettings;
use deskbell_domain::{Clock, ConversationId, DeadLetterId, DeliveryId, RecipientId, Timestamp};

use crate::backend::{Store, change};
use crate::error::StoreResult;
use crate::model::admin::AuditEntry;
use crate::model::conversation::{Changed, Conversation, ConversationChange, HandOver};
use crate::model::event::{DeadLetter, OutboxEvent};
use crate::model::link::{Link, LinkUse};
use crate::model::user::User;

/// Edits a recipient under its row lock and returns the audit entry.
pub type EditRecipient<'a> = dyn Fn(&mut Recipient) -> AuditEntry + Send + Sync + 'a;

pub type DescribeLinkOpened<'a> = dyn Fn(&Link, &Recipient) -> AuditEntry + Send + Sync + 'a;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RecipientEditOutcome {
    Done(Box<Recipient>),
    NumberTaken,
    NotFound,
}

#[derive(Clone, Copy, Debug)]
pub struct SettingsChange<'a> {
    pub settings: &'a NotificationSettings,
    /// The version being replaced.
    pub version: i64,
    pub entry: &'a AuditEntry,
    /// Notifies the services that cache the settings.
    pub event: &'a OutboxEvent,
    pub now: Timestamp,
    /// End of the lease on the event's first publication.
    pub lease_until: Timestamp,
}

/// Erasing can deadlock with sms-notifier, which may lock the same rows in another order.
const ERASE_TRIES: usize = 3;

impl Store {
    pub async fn change_settings(&self, change: &SettingsChange<'_>) -> StoreResult<Option<i64>> {
        change!(self, |conn, queries| queries::company::settings::change_settings(conn, change))
    }

    pub async fn seed(
        &self,
        settings: &NotificationSettings,
        recipients: &[Recipient],
        now: Timestamp,
    ) -> StoreResult<bool> {
        change!(self, |conn, queries| queries::company::settings::seed(conn, settings, recipients, now))
    }

    /// Returns false if the number is taken.
    pub async fn add_recipient(&self, recipient: &Recipient, entry: &AuditEntry) -> StoreResult<bool> {
        change!(self, |conn, queries| queries::people::recipients::add_recipient(conn, recipient, entry))
    }

    /// Changing the number revokes the links sent to the old one.
    pub async fn edit_recipient(
        &self,
        id: RecipientId,
        edit: &EditRecipient<'_>,
        now: Timestamp,
    ) -> StoreResult<RecipientEditOutcome> {
        change!(self, |conn, queries| queries::people::recipients::edit_recipient(conn, id, edit, now))
    }

    /// `None` unless `ids` are exactly the existing recipients.
    pub async fn order_recipients(
        &self,
        ids: &[RecipientId],
        entry: &AuditEntry,
    ) -> StoreResult<Option<Vec<Recipient>>> {
        change!(self, |conn, queries| queries::people::recipients::order_recipients(conn, ids, entry))
    }

    /// Also revokes their links. Returns false if there is no such recipient.
    pub async fn remove_recipient(&self, id: RecipientId, entry: &AuditEntry) -> StoreResult<bool> {
        change!(self, |conn, queries| queries::people::recipients::remove_recipient(conn, id, entry))
    }

    /// Returns false unless the delivery exists and ended as unknown.
    pub async fn acknowledge_delivery(
        &self,
        id: DeliveryId,
        now: Timestamp,
        entry: &AuditEntry,
    ) -> StoreResult<bool> {
        change!(self, |conn, queries| queries::notices::deliveries::acknowledge_delivery(
            conn, id, now, entry
        ))
    }

    pub async fn add_user(&self, user: &User, entry: &AuditEntry) -> StoreResult<bool> {
        change!(self, |conn, queries| queries::people::users::add_user(conn, user, entry))
    }

    pub async fn change_password(&self, user: &User, hash: &str, entry: &AuditEntry) -> StoreResult<()> {
        change!(self, |conn, queries| queries::people::users::change_password(conn, user, hash, entry))
    }

    pub async fn change_conversation(
        &self,
        id: ConversationId,
        change: ConversationChange,
        entry: &AuditEntry,
    ) -> StoreResult<Changed> {
        change!(self, |conn, queries| queries::conversations::change::change_conversation(
            conn, id, change, entry
        ))
    }

    /// Also plans the colleague's notice, unless they already have the conversation. `None` if not found.
    pub async fn hand_over(
        &self,
        id: ConversationId,
        given: HandOver<'_>,
        entry: &AuditEntry,
        clock: &dyn Clock,
        default_country: Country,
    ) -> StoreResult<Option<Conversation>> {
        change!(self, |conn, queries| {
            queries::conversations::hand_over::hand_over(conn, id, given, entry, clock, default_country)
        })
    }

    /// Deletes conversations and every trace of their customers: messages, notes, texts, links, pending events
    /// and dead letters. Returns the number of conversations deleted.
    pub async fn erase_conversations(
        &self,
        ids: &[ConversationId],
        now: Timestamp,
        entry: &AuditEntry,
    ) -> StoreResult<usize> {
        for _ in 1..ERASE_TRIES {
            match change!(self, |conn, queries| queries::conversations::erase::erase(conn, ids, now, entry)) {
                Err(error) if error.is_transient() => {}
                done => return done,
            }
        }
        change!(self, |conn, queries| queries::conversations::erase::erase(conn, ids, now, entry))
    }

    pub async fn open_link(
        &self,
        token: TokenHash,
        browser: TokenHash,
        now: Timestamp,
        entry: &DescribeLinkOpened<'_>,
    ) -> StoreResult<LinkUse> {
        change!(self, |conn, queries| queries::links::open_link(conn, token, browser, now, entry))
    }

    /// Also closes the chats opened with them. Returns how many links were still valid.
    pub async fn revoke_links(&self, id: ConversationId, entry: &AuditEntry) -> StoreResult<usize> {
        change!(self, |conn, queries| queries::links::revoke_links(conn, id, entry))
    }

    /// Returns false if the dead letter was already replayed.
    pub async fn replay(
        &self,
        message: &DeadLetter,
        event: &OutboxEvent,
        entry: &AuditEntry,
    ) -> StoreResult<bool> {
        change!(self, |conn, queries| queries::events::replay(conn, message, event, entry))
    }

    /// Deletes a dead letter. Returns false if it is gone or was replayed.
    pub async fn dismiss(&self, id: DeadLetterId, entry: &AuditEntry) -> StoreResult<bool> {
        change!(self, |conn, queries| queries::events::dismiss(conn, id, entry))
    }

    /// Returns false if the event already exists.
    pub async fn write_event_once(
        &self,
        event: &OutboxEvent,
        entry: &AuditEntry,
        lease_until: Timestamp,
    ) -> StoreResult<bool> {
        change!(self, |conn, queries| queries::events::write_event_once(conn, event, entry, lease_until))
    }

    pub async fn write_event(
        &self,
        event: &OutboxEvent,
        entry: &AuditEntry,
        lease_until: Timestamp,
    ) -> StoreResult<()> {
        change!(self, |conn, queries| queries::events::write_event(conn, event, entry, lease_until))
    }
}
