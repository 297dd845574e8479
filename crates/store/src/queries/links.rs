use deskbell_domain::team::bearer_token::TokenHash;
use deskbell_domain::{ConversationId, RecipientId, Timestamp};
use diesel::QueryResult;
use diesel::dsl::case_when;
use diesel::prelude::*;

use super::notices::chat_numbers;
use super::team::recipients;
use super::{Conn, audit};
use crate::model::link::{DescribeLinkOpened, Link, OpenLinkOutcome, OpenedChat};
use crate::model::settings_and_audit::AuditEntry;
use crate::run_query::RunQueryDsl;
use crate::schema::{link_chats, links, opened_chats};

pub(crate) async fn peek_link(conn: &mut Conn, token: TokenHash) -> QueryResult<Option<Link>> {
    links::table
        .filter(links::token_hash.eq(token.as_bytes().as_slice()))
        .select(Link::as_select())
        .first(conn)
        .await
        .optional()
}

/// The other chats that a bundle's link opens.
pub(crate) async fn other_linked_chats(
    conn: &mut Conn,
    token: TokenHash,
) -> QueryResult<Vec<ConversationId>> {
    link_chats::table
        .filter(link_chats::token_hash.eq(token.as_bytes().as_slice()))
        .order(link_chats::conversation_id)
        .select(link_chats::conversation_id)
        .load(conn)
        .await
}

/// Marks the link as used. Only one concurrent caller succeeds.
pub(crate) async fn redeem(
    conn: &mut Conn,
    token: TokenHash,
    now: Timestamp,
) -> QueryResult<OpenLinkOutcome> {
    let valid = links::table
        .filter(links::token_hash.eq(token.as_bytes().as_slice()))
        .filter(links::spent_at.is_null())
        .filter(links::revoked_at.is_null())
        .filter(links::expires_at.gt(now));
    let spent: Option<Link> = diesel::update(valid)
        .set(links::spent_at.eq(Some(now)))
        .returning(Link::as_returning())
        .get_result(conn)
        .await
        .optional()?;
    if let Some(link) = spent {
        return Ok(OpenLinkOutcome::Spent(link));
    }

    Ok(match peek_link(conn, token).await? {
        None => OpenLinkOutcome::Unknown,
        Some(link) if link.revoked_at.is_some() => OpenLinkOutcome::Revoked,
        Some(link) if link.spent_at.is_some() => OpenLinkOutcome::AlreadySpent,
        Some(_) => OpenLinkOutcome::Expired,
    })
}

const OPENED_MAX: i64 = 100;

/// Opens the link's chat for a browser. Never shortens an existing expiry.
pub(crate) async fn grant_access(conn: &mut Conn, browser: TokenHash, link: &Link) -> QueryResult<usize> {
    let until = link.expires_at;
    let recipient = link.recipient_id;
    diesel::insert_into(opened_chats::table)
        .values((
            opened_chats::browser_hash.eq(browser.as_bytes().as_slice()),
            opened_chats::conversation_id.eq(link.conversation_id),
            opened_chats::recipient_id.eq(recipient),
            opened_chats::expires_at.eq(until),
        ))
        .on_conflict((opened_chats::browser_hash, opened_chats::conversation_id))
        .do_update()
        .set((
            opened_chats::recipient_id.eq(recipient),
            opened_chats::expires_at.eq(case_when(
                opened_chats::expires_at.gt(until),
                opened_chats::expires_at,
            )
            .otherwise(until)),
        ))
        .execute(conn)
        .await
}

pub(crate) async fn opened_chat(
    conn: &mut Conn,
    browser: TokenHash,
    id: ConversationId,
    now: Timestamp,
) -> QueryResult<Option<OpenedChat>> {
    opened_chats::table
        .find((browser.as_bytes().as_slice(), id))
        .filter(opened_chats::expires_at.gt(now))
        .select(OpenedChat::as_select())
        .first(conn)
        .await
        .optional()
}

/// How many of these chats a browser has open through this recipient's links.
pub(crate) async fn count_opened_chats(
    conn: &mut Conn,
    browser: TokenHash,
    recipient: RecipientId,
    chats: &[ConversationId],
    now: Timestamp,
) -> QueryResult<usize> {
    opened_chats::table
        .filter(opened_chats::browser_hash.eq(browser.as_bytes().as_slice()))
        .filter(opened_chats::recipient_id.eq(recipient))
        .filter(opened_chats::conversation_id.eq_any(chats.iter().copied()))
        .filter(opened_chats::expires_at.gt(now))
        .count()
        .get_result(conn)
        .await
        .map(|count: i64| usize::try_from(count).unwrap_or(0))
}

/// The chats that a browser has open, latest expiry first.
pub(crate) async fn opened_chats(
    conn: &mut Conn,
    browser: TokenHash,
    now: Timestamp,
) -> QueryResult<Vec<OpenedChat>> {
    opened_chats::table
        .filter(opened_chats::browser_hash.eq(browser.as_bytes().as_slice()))
        .filter(opened_chats::expires_at.gt(now))
        .order(opened_chats::expires_at.desc())
        .limit(OPENED_MAX)
        .select(OpenedChat::as_select())
        .load(conn)
        .await
}

/// Revokes all links to a conversation. Other chats' bundle links stay valid but no longer open this one.
pub(crate) async fn revoke(conn: &mut Conn, id: ConversationId, now: Timestamp) -> QueryResult<usize> {
    chat_numbers::revoke(conn, id).await?;
    diesel::delete(link_chats::table.filter(link_chats::conversation_id.eq(id))).execute(conn).await?;
    diesel::update(links::table.filter(links::conversation_id.eq(id)))
        .filter(links::revoked_at.is_null())
        .set(links::revoked_at.eq(Some(now)))
        .execute(conn)
        .await
}

/// Also closes the chats opened with the links.
pub(crate) async fn revoke_for_recipient(
    conn: &mut Conn,
    id: RecipientId,
    now: Timestamp,
) -> QueryResult<usize> {
    chat_numbers::revoke_for_recipient(conn, id).await?;
    diesel::delete(opened_chats::table.filter(opened_chats::recipient_id.eq(id))).execute(conn).await?;
    diesel::update(links::table.filter(links::recipient_id.eq(id)))
        .filter(links::revoked_at.is_null())
        .set(links::revoked_at.eq(Some(now)))
        .execute(conn)
        .await
}

/// Revokes a conversation's links and closes the chats opened with them. Returns how many were still valid.
pub(crate) async fn revoke_and_close(
    conn: &mut Conn,
    id: ConversationId,
    now: Timestamp,
) -> QueryResult<usize> {
    let valid: i64 = links::table
        .filter(links::conversation_id.eq(id))
        .filter(links::revoked_at.is_null())
        .filter(links::expires_at.gt(now))
        .count()
        .get_result(conn)
        .await?;
    revoke(conn, id, now).await?;
    // After revoking: a concurrent open has either finished by now or finds its link revoked.
    diesel::delete(opened_chats::table.filter(opened_chats::conversation_id.eq(id))).execute(conn).await?;
    Ok(usize::try_from(valid).unwrap_or(0))
}

/// Redeems a link and gives the browser access to its chats until it expires. Fails if the recipient was
/// removed.
pub(crate) async fn open_link(
    conn: &mut Conn,
    token: TokenHash,
    browser: TokenHash,
    now: Timestamp,
    entry: &DescribeLinkOpened<'_>,
) -> QueryResult<OpenLinkOutcome> {
    in_transaction!(conn, async |conn| {
        // Lock order: recipient, then link, as when editing or removing a recipient.
        let Some(existing) = peek_link(conn, token).await? else { return Ok(OpenLinkOutcome::Unknown) };
        let recipient = recipients::lock(conn, existing.recipient_id).await?;

        let used = redeem(conn, token, now).await?;
        let OpenLinkOutcome::Spent(link) = used else { return Ok(used) };
        let Some(recipient) = recipient else { return Ok(OpenLinkOutcome::Revoked) };

        let others = other_linked_chats(conn, token).await?;
        for id in std::iter::once(link.conversation_id).chain(others) {
            let opened = Link { conversation_id: id, ..link.clone() };
            grant_access(conn, browser, &opened).await?;
            audit::write_audit(conn, &entry(&opened, &recipient)).await?;
        }
        Ok(OpenLinkOutcome::Spent(link))
    })
    .await
}

pub(crate) async fn revoke_links(
    conn: &mut Conn,
    id: ConversationId,
    entry: &AuditEntry,
) -> QueryResult<usize> {
    in_transaction!(conn, async |conn| {
        let revoked = revoke_and_close(conn, id, entry.at).await?;
        audit::write_audit(conn, entry).await?;
        Ok(revoked)
    })
    .await
}
