//! Queries for the panel: settings, recipients, users, sessions, links, logs.

use deskbell_domain::people::recipient::Recipient;
use deskbell_domain::people::token::TokenHash;
use deskbell_domain::{AuditId, ConversationId, DeliveryId, EventId, RecipientId, Timestamp, UserId};

use crate::backend::{Store, change, read};
use crate::error::StoreResult;
use crate::model::admin::{AuditEntry, VersionedSettings};
use crate::model::delivery::{Attempt, Delivery, DeliveryFilter};
use crate::model::link::{Link, OpenedChat};
use crate::model::user::{Session, User};

impl Store {
    pub async fn settings(&self) -> StoreResult<VersionedSettings> {
        read!(self, |conn, queries| queries::company::settings::settings(conn))
    }

    /// The owner comes first.
    pub async fn recipients(&self) -> StoreResult<Vec<Recipient>> {
        read!(self, |conn, queries| queries::people::recipients::list(conn))
    }

    pub async fn count_users(&self) -> StoreResult<i64> {
        read!(self, |conn, queries| queries::people::users::count(conn))
    }

    /// Oldest first.
    pub async fn users(&self, limit: i64) -> StoreResult<Vec<User>> {
        read!(self, |conn, queries| queries::people::users::list(conn, limit))
    }

    /// `email` must be lower case.
    pub async fn user_by_email(&self, email: &str) -> StoreResult<Option<User>> {
        read!(self, |conn, queries| queries::people::users::by_email(conn, email))
    }

    pub async fn user(&self, id: UserId) -> StoreResult<Option<User>> {
        read!(self, |conn, queries| queries::people::users::by_id(conn, id))
    }

    pub async fn add_session(
        &self,
        token: TokenHash,
        session: &Session,
        entry: &AuditEntry,
    ) -> StoreResult<()> {
        change!(self, |conn, queries| queries::people::sessions::begin_session(conn, token, session, entry))
    }

    /// For actions that change nothing else.
    pub async fn write_audit(&self, entry: &AuditEntry) -> StoreResult<()> {
        change!(self, |conn, queries| queries::audit::write_audit(conn, entry))
    }

    pub async fn session(&self, token: TokenHash, now: Timestamp) -> StoreResult<Option<(Session, User)>> {
        read!(self, |conn, queries| queries::people::sessions::session(conn, token, now))
    }

    pub async fn end_session(&self, token: TokenHash) -> StoreResult<()> {
        change!(self, |conn, queries| queries::people::sessions::delete_session(conn, token)).map(|_| ())
    }

    pub async fn forget_sessions(&self, before: Timestamp) -> StoreResult<usize> {
        change!(self, |conn, queries| queries::people::sessions::forget_sessions(conn, before))
    }

    pub async fn peek_link(&self, token: TokenHash) -> StoreResult<Option<Link>> {
        read!(self, |conn, queries| queries::links::peek(conn, token))
    }

    pub async fn other_chats_of_link(&self, token: TokenHash) -> StoreResult<Vec<ConversationId>> {
        read!(self, |conn, queries| queries::links::other_chats(conn, token))
    }

    pub async fn count_opened_chats(
        &self,
        browser: TokenHash,
        recipient: RecipientId,
        chats: &[ConversationId],
        now: Timestamp,
    ) -> StoreResult<usize> {
        let count: i64 =
            read!(self, |conn, queries| queries::links::count_opened(conn, browser, recipient, chats, now))?;
        Ok(usize::try_from(count).unwrap_or(0))
    }

    pub async fn opened_chat(
        &self,
        browser: TokenHash,
        id: ConversationId,
        now: Timestamp,
    ) -> StoreResult<Option<OpenedChat>> {
        read!(self, |conn, queries| queries::links::opened_one(conn, browser, id, now))
    }

    pub async fn opened_chats(&self, browser: TokenHash, now: Timestamp) -> StoreResult<Vec<OpenedChat>> {
        read!(self, |conn, queries| queries::links::opened(conn, browser, now))
    }

    pub async fn deliveries(&self, filter: &DeliveryFilter, limit: i64) -> StoreResult<Vec<Delivery>> {
        read!(self, |conn, queries| queries::notices::deliveries::list(conn, filter, limit))
    }

    pub async fn deliveries_of_conversation(
        &self,
        id: ConversationId,
        limit: i64,
    ) -> StoreResult<Vec<Delivery>> {
        read!(self, |conn, queries| queries::notices::deliveries::of_conversation(conn, id, limit))
    }

    pub async fn attempts_of(&self, deliveries: &[Delivery]) -> StoreResult<Vec<Attempt>> {
        let ids: Vec<DeliveryId> = deliveries.iter().map(|delivery| delivery.id).collect();
        read!(self, |conn, queries| queries::notices::deliveries::attempts_of(conn, &ids))
    }

    /// Newest first.
    pub async fn audit_log(&self, before: Option<AuditId>, limit: i64) -> StoreResult<Vec<AuditEntry>> {
        read!(self, |conn, queries| queries::audit::audit_log(conn, before, limit))
    }

    pub async fn audit_of(&self, target: &str, limit: i64) -> StoreResult<Vec<AuditEntry>> {
        read!(self, |conn, queries| queries::audit::audit_of(conn, target, limit))
    }

    pub async fn browser_key(&self, id: UserId) -> StoreResult<Option<String>> {
        read!(self, |conn, queries| queries::people::users::browser_key(conn, id))
    }

    pub async fn confirm_session(&self, token: TokenHash, now: Timestamp) -> StoreResult<()> {
        change!(self, |conn, queries| queries::people::sessions::confirm_session(conn, token, now)).map(drop)
    }

    pub async fn extend_session(&self, token: TokenHash, until: Timestamp) -> StoreResult<()> {
        change!(self, |conn, queries| queries::people::sessions::extend_session(conn, token, until))
            .map(|_| ())
    }

    pub async fn deliveries_of_event(&self, event: EventId, limit: i64) -> StoreResult<Vec<Delivery>> {
        read!(self, |conn, queries| queries::notices::deliveries::of_event(conn, event, limit))
    }
}
