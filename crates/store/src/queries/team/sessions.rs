use deskbell_domain::team::bearer_token::TokenHash;
use deskbell_domain::{Timestamp, UserId};
use diesel::QueryResult;
use diesel::prelude::*;
use diesel::result::Error;

use super::users::end_sessions;
use super::{Conn, audit, invitations};
use crate::model::account::OpenSession;
use crate::model::settings_and_audit::AuditEntry;
use crate::model::user::{Session, User};
use crate::run_query::RunQueryDsl;
use crate::schema::{sessions, users};

pub(crate) async fn revoke_all_sessions(
    conn: &mut Conn,
    id: UserId,
    entry: &AuditEntry,
) -> QueryResult<usize> {
    in_transaction!(conn, async |conn| {
        let ended = end_sessions(conn, id).await?;
        invitations::delete_resets(conn, id).await?;
        audit::write_audit(conn, entry).await?;
        Ok(ended)
    })
    .await
}

pub(crate) async fn add_session(
    conn: &mut Conn,
    token: TokenHash,
    session: &Session,
    entry: &AuditEntry,
) -> QueryResult<()> {
    in_transaction!(conn, async |conn| {
        insert_session(conn, token, session).await?;
        audit::write_audit(conn, entry).await
    })
    .await
}

pub(crate) async fn revoke_session(
    conn: &mut Conn,
    id: UserId,
    token: TokenHash,
    entry: &AuditEntry,
) -> QueryResult<bool> {
    in_transaction!(conn, async |conn| {
        let session = sessions::table
            .filter(sessions::token_hash.eq(token.as_bytes().as_slice()))
            .filter(sessions::user_id.eq(id));
        let ended = diesel::delete(session).execute(conn).await? > 0;
        if ended {
            audit::write_audit(conn, entry).await?;
        }
        Ok(ended)
    })
    .await
}

/// Newest first.
pub(crate) async fn user_sessions(
    conn: &mut Conn,
    id: UserId,
    now: Timestamp,
    limit: i64,
) -> QueryResult<Vec<OpenSession>> {
    let rows: Vec<(Vec<u8>, Timestamp, Timestamp)> = sessions::table
        .filter(sessions::user_id.eq(id))
        .filter(sessions::expires_at.gt(now))
        .order(sessions::created_at.desc())
        .limit(limit)
        .select((sessions::token_hash, sessions::created_at, sessions::expires_at))
        .load(conn)
        .await?;

    let from_row = |(token, created_at, expires_at): (Vec<u8>, Timestamp, Timestamp)| {
        let bytes = <[u8; 32]>::try_from(token.as_slice());
        let token = bytes.map_err(|error| Error::DeserializationError(error.into()))?;
        let token = TokenHash::from_bytes(token);
        Ok(OpenSession { token, created_at, expires_at })
    };
    rows.into_iter().map(from_row).collect()
}

pub(crate) async fn insert_session(conn: &mut Conn, token: TokenHash, session: &Session) -> QueryResult<()> {
    diesel::insert_into(sessions::table)
        .values((
            sessions::token_hash.eq(token.as_bytes().as_slice()),
            sessions::user_id.eq(Some(session.user_id)),
            sessions::created_at.eq(session.created_at),
            sessions::expires_at.eq(session.expires_at),
        ))
        .execute(conn)
        .await?;
    Ok(())
}

/// `None` if the session has expired or its user is disabled.
pub(crate) async fn session(
    conn: &mut Conn,
    token: TokenHash,
    now: Timestamp,
) -> QueryResult<Option<(Session, User)>> {
    type Times = (Timestamp, Timestamp, Option<Timestamp>);
    let times = (sessions::created_at, sessions::expires_at, sessions::confirmed_at);
    let found: Option<(User, Times)> = sessions::table
        .inner_join(users::table)
        .filter(sessions::token_hash.eq(token.as_bytes().as_slice()))
        .filter(sessions::expires_at.gt(now))
        .filter(users::disabled_at.is_null())
        .select((User::as_select(), times))
        .first(conn)
        .await
        .optional()?;

    Ok(found.map(|(user, (created_at, expires_at, confirmed_at))| {
        let session = Session { user_id: user.id, created_at, expires_at, confirmed_at };
        (session, user)
    }))
}

pub(crate) async fn end_session(conn: &mut Conn, token: TokenHash) -> QueryResult<()> {
    diesel::delete(sessions::table.filter(sessions::token_hash.eq(token.as_bytes().as_slice())))
        .execute(conn)
        .await
        .map(drop)
}

pub(crate) async fn purge_sessions(conn: &mut Conn, before: Timestamp) -> QueryResult<usize> {
    diesel::delete(sessions::table.filter(sessions::expires_at.lt(before))).execute(conn).await
}

/// Records that the session's user has re-authenticated.
pub(crate) async fn confirm_session(conn: &mut Conn, token: TokenHash, now: Timestamp) -> QueryResult<()> {
    diesel::update(sessions::table.filter(sessions::token_hash.eq(token.as_bytes().as_slice())))
        .set(sessions::confirmed_at.eq(Some(now)))
        .execute(conn)
        .await
        .map(drop)
}

pub(crate) async fn extend_session(conn: &mut Conn, token: TokenHash, until: Timestamp) -> QueryResult<()> {
    diesel::update(sessions::table.filter(sessions::token_hash.eq(token.as_bytes().as_slice())))
        .set(sessions::expires_at.eq(until))
        .execute(conn)
        .await
        .map(drop)
}
