use deskbell_domain::people::token::TokenHash;
use deskbell_domain::{Timestamp, UserId};
use diesel::QueryResult;
use diesel::prelude::*;
use diesel_async::RunQueryDsl;

use super::Conn;
use crate::model::user::{Colleague, Session, User};
use crate::schema::{sessions, users};
use crate::types::sql::coalesce;
use crate::types::{SqlTimestamp, SqlUuid};

pub(crate) async fn count(conn: &mut Conn) -> QueryResult<i64> {
    users::table.count().get_result(conn).await
}

/// Returns false if the mail address is taken.
pub(crate) async fn insert(conn: &mut Conn, user: &User) -> QueryResult<bool> {
    let added = diesel::insert_into(users::table)
        .values((
            users::id.eq(SqlUuid::from(user.id)),
            users::email.eq(&user.email),
            users::name.eq(&user.name),
            users::role.eq(user.role.as_str()),
            users::password_hash.eq(&user.password_hash),
            users::created_at.eq(SqlTimestamp(user.created_at)),
        ))
        .on_conflict(users::email)
        .do_nothing()
        .execute(conn)
        .await?;
    Ok(added > 0)
}

pub(crate) async fn list(conn: &mut Conn, limit: i64) -> QueryResult<Vec<User>> {
    users::table.order(users::id).limit(limit).select(User::as_select()).load(conn).await
}

pub(crate) async fn colleagues(conn: &mut Conn, limit: i64) -> QueryResult<Vec<Colleague>> {
    users::table.order(users::id).limit(limit).select(Colleague::as_select()).load(conn).await
}

pub(crate) async fn set_away(conn: &mut Conn, id: UserId, until: Option<Timestamp>) -> QueryResult<usize> {
    diesel::update(users::table.filter(users::id.eq(SqlUuid::from(id))))
        .set(users::away_until.eq(until.map(SqlTimestamp)))
        .execute(conn)
        .await
}

pub(crate) async fn by_email(conn: &mut Conn, email: &str) -> QueryResult<Option<User>> {
    users::table.filter(users::email.eq(email)).select(User::as_select()).first(conn).await.optional()
}

pub(crate) async fn by_id(conn: &mut Conn, id: UserId) -> QueryResult<Option<User>> {
    users::table
        .filter(users::id.eq(SqlUuid::from(id)))
        .select(User::as_select())
        .first(conn)
        .await
        .optional()
}

pub(crate) async fn is_disabled(conn: &mut Conn, id: UserId) -> QueryResult<bool> {
    let disabled =
        users::table.filter(users::id.eq(SqlUuid::from(id))).filter(users::disabled_at.is_not_null());
    Ok(disabled.count().get_result::<i64>(conn).await? > 0)
}

/// The key that proves a browser is known to a user. It survives password changes.
pub(crate) async fn browser_key(conn: &mut Conn, id: UserId) -> QueryResult<Option<String>> {
    let key = coalesce(users::browser_key, users::password_hash);
    users::table.filter(users::id.eq(SqlUuid::from(id))).select(key).first(conn).await.optional()
}

/// Also ends all of the user's sessions.
pub(crate) async fn set_password(conn: &mut Conn, id: UserId, hash: &str) -> QueryResult<()> {
    let browser_key = coalesce(users::browser_key, users::password_hash).nullable();
    diesel::update(users::table.filter(users::id.eq(SqlUuid::from(id))))
        .set((users::browser_key.eq(browser_key), users::password_hash.eq(hash)))
        .execute(conn)
        .await?;
    diesel::delete(sessions::table.filter(sessions::user_id.eq(SqlUuid::from(id)))).execute(conn).await?;
    Ok(())
}

pub(crate) async fn insert_session(conn: &mut Conn, token: TokenHash, session: &Session) -> QueryResult<()> {
    diesel::insert_into(sessions::table)
        .values((
            sessions::token_hash.eq(token.as_bytes().as_slice()),
            sessions::user_id.eq(Some(SqlUuid::from(session.user_id))),
            sessions::created_at.eq(SqlTimestamp(session.created_at)),
            sessions::expires_at.eq(SqlTimestamp(session.expires_at)),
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
    type Times = (SqlTimestamp, SqlTimestamp, Option<SqlTimestamp>);
    let times = (sessions::created_at, sessions::expires_at, sessions::confirmed_at);
    let found: Option<(User, Times)> = sessions::table
        .inner_join(users::table)
        .filter(sessions::token_hash.eq(token.as_bytes().as_slice()))
        .filter(sessions::expires_at.gt(SqlTimestamp(now)))
        .filter(users::disabled_at.is_null())
        .select((User::as_select(), times))
        .first(conn)
        .await
        .optional()?;
    Ok(found.map(|(user, (created_at, expires_at, confirmed_at))| {
        let session = Session {
            user_id: user.id,
            created_at: created_at.0,
            expires_at: expires_at.0,
            confirmed_at: confirmed_at.map(Into::into),
        };
        (session, user)
    }))
}

pub(crate) async fn delete_session(conn: &mut Conn, token: TokenHash) -> QueryResult<usize> {
    diesel::delete(sessions::table.filter(sessions::token_hash.eq(token.as_bytes().as_slice())))
        .execute(conn)
        .await
}

pub(crate) async fn forget_sessions(conn: &mut Conn, before: Timestamp) -> QueryResult<usize> {
    diesel::delete(sessions::table.filter(sessions::expires_at.lt(SqlTimestamp(before)))).execute(conn).await
}

/// Records that the session's user has re-authenticated.
pub(crate) async fn confirm_session(conn: &mut Conn, token: TokenHash, now: Timestamp) -> QueryResult<usize> {
    diesel::update(sessions::table.filter(sessions::token_hash.eq(token.as_bytes().as_slice())))
        .set(sessions::confirmed_at.eq(Some(SqlTimestamp(now))))
        .execute(conn)
        .await
}

pub(crate) async fn extend_session(
    conn: &mut Conn,
    token: TokenHash,
    until: Timestamp,
) -> QueryResult<usize> {
    diesel::update(sessions::table.filter(sessions::token_hash.eq(token.as_bytes().as_slice())))
        .set(sessions::expires_at.eq(SqlTimestamp(until)))
        .execute(conn)
        .await
}
