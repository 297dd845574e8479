use std::collections::HashMap;

use deskbell_domain::team::names::TeamNames;
use deskbell_domain::team::user::UserRole;
use deskbell_domain::{RecipientId, Timestamp, UserId};
use diesel::QueryResult;
use diesel::dsl::max;
use diesel::prelude::*;

use super::{Conn, audit, invitations};
use crate::model::account::{SignInStatus, SignInStatuses};
use crate::model::settings_and_audit::AuditEntry;
use crate::model::user::{Teammate, User};
use crate::run_query::RunQueryDsl;
use crate::schema::{passkeys, recipients, sessions, totp, users};
use crate::sql::coalesce;

pub(crate) async fn count_users(conn: &mut Conn) -> QueryResult<i64> {
    users::table.count().get_result(conn).await
}

/// Returns false if the email address is taken.
pub(crate) async fn insert(conn: &mut Conn, user: &User) -> QueryResult<bool> {
    let added = diesel::insert_into(users::table)
        .values((
            users::id.eq(user.id),
            users::email.eq(&user.email),
            users::name.eq(&user.name),
            users::role.eq(user.role),
            users::password_hash.eq(&user.password_hash),
            users::created_at.eq(user.created_at),
            users::disabled_at.eq(user.disabled_at),
        ))
        .on_conflict(users::email)
        .do_nothing()
        .execute(conn)
        .await?;
    Ok(added > 0)
}

pub(crate) async fn users(conn: &mut Conn, limit: i64) -> QueryResult<Vec<User>> {
    users::table.order(users::id).limit(limit).select(User::as_select()).load(conn).await
}

pub(crate) async fn teammates(conn: &mut Conn, limit: i64) -> QueryResult<Vec<Teammate>> {
    users::table.order(users::id).limit(limit).select(Teammate::as_select()).load(conn).await
}

pub(crate) async fn team_names(conn: &mut Conn) -> QueryResult<TeamNames> {
    let (users, recipients) = run_all!(
        conn,
        users::table.select((users::id, users::name)).load::<(UserId, String)>(conn),
        recipients::table.select((recipients::id, recipients::name)).load::<(RecipientId, String)>(conn),
    )?;
    Ok(TeamNames { users: users.into_iter().collect(), recipients: recipients.into_iter().collect() })
}

pub(crate) async fn user_by_email(conn: &mut Conn, email: &str) -> QueryResult<Option<User>> {
    users::table.filter(users::email.eq(email)).select(User::as_select()).first(conn).await.optional()
}

pub(crate) async fn user(conn: &mut Conn, id: UserId) -> QueryResult<Option<User>> {
    users::table.filter(users::id.eq(id)).select(User::as_select()).first(conn).await.optional()
}

pub(crate) async fn is_disabled(conn: &mut Conn, id: UserId) -> QueryResult<bool> {
    let disabled = users::table.filter(users::id.eq(id)).filter(users::disabled_at.is_not_null());
    Ok(disabled.count().get_result::<i64>(conn).await? > 0)
}

/// The key that proves a browser is known to a user. It survives password changes.
pub(crate) async fn browser_key(conn: &mut Conn, id: UserId) -> QueryResult<Option<String>> {
    let key = coalesce(users::browser_key, users::password_hash);
    users::table.filter(users::id.eq(id)).select(key).first(conn).await.optional()
}

/// Also ends all of the user's sessions.
pub(crate) async fn set_password(conn: &mut Conn, id: UserId, hash: &str) -> QueryResult<()> {
    let browser_key = coalesce(users::browser_key, users::password_hash).nullable();
    diesel::update(users::table.filter(users::id.eq(id)))
        .set((users::browser_key.eq(browser_key), users::password_hash.eq(hash)))
        .execute(conn)
        .await?;
    end_sessions(conn, id).await.map(drop)
}

pub(crate) async fn end_sessions(conn: &mut Conn, id: UserId) -> QueryResult<usize> {
    diesel::delete(sessions::table.filter(sessions::user_id.eq(id))).execute(conn).await
}

pub(crate) async fn add_user(conn: &mut Conn, user: &User, entry: &AuditEntry) -> QueryResult<bool> {
    in_transaction!(conn, async |conn| {
        let added = insert(conn, user).await?;
        if added {
            audit::write_audit(conn, entry).await?;
        }
        Ok(added)
    })
    .await
}

pub(crate) async fn change_password(
    conn: &mut Conn,
    user: &User,
    hash: &str,
    entry: &AuditEntry,
) -> QueryResult<()> {
    in_transaction!(conn, async |conn| {
        set_password(conn, user.id, hash).await?;
        invitations::delete_resets(conn, user.id).await?;
        audit::write_audit(conn, entry).await
    })
    .await
}

/// Locks the active admins with a no-op update.
pub(crate) async fn lock_admins(conn: &mut Conn) -> QueryResult<Vec<UserId>> {
    diesel::update(users::table)
        .filter(users::role.eq(UserRole::Admin))
        .filter(users::disabled_at.is_null())
        .set(users::role.eq(users::role))
        .returning(users::id)
        .get_results(conn)
        .await
}

pub(crate) async fn lock_user(conn: &mut Conn, id: UserId) -> QueryResult<Option<User>> {
    diesel::update(users::table.filter(users::id.eq(id)))
        .set(users::role.eq(users::role))
        .returning(User::as_returning())
        .get_result(conn)
        .await
        .optional()
}

/// Users with no TOTP, passkey or session are omitted.
pub(crate) async fn sign_in_statuses(conn: &mut Conn) -> QueryResult<SignInStatuses> {
    let mut statuses: HashMap<UserId, SignInStatus> = HashMap::new();

    let confirmed: Vec<UserId> =
        totp::table.filter(totp::confirmed_at.is_not_null()).select(totp::user_id).load(conn).await?;
    for id in confirmed {
        statuses.entry(id).or_default().totp = true;
    }

    let counted: Vec<(UserId, i64)> = passkeys::table
        .group_by(passkeys::user_id)
        .select((passkeys::user_id, diesel::dsl::count_star()))
        .load(conn)
        .await?;
    for (id, count) in counted {
        statuses.entry(id).or_default().passkeys = count;
    }

    let seen: Vec<(Option<UserId>, Option<Timestamp>)> = sessions::table
        .filter(sessions::user_id.is_not_null())
        .group_by(sessions::user_id)
        .select((sessions::user_id, max(sessions::expires_at)))
        .load(conn)
        .await?;
    for (id, until) in seen {
        let (Some(id), Some(until)) = (id, until) else { continue };
        statuses.entry(id).or_default().session_until = Some(until);
    }

    Ok(statuses)
}

/// Returns the user's sign-in status, without `session_until`, and when their away status ends.
pub(crate) async fn sign_in_status(
    conn: &mut Conn,
    id: UserId,
) -> QueryResult<(SignInStatus, Option<Timestamp>)> {
    let confirmed = totp::table.filter(totp::user_id.eq(id)).filter(totp::confirmed_at.is_not_null());
    let totp: i64 = confirmed.count().get_result(conn).await?;
    let passkeys: i64 = passkeys::table.filter(passkeys::user_id.eq(id)).count().get_result(conn).await?;
    let away: Option<Option<Timestamp>> =
        users::table.filter(users::id.eq(id)).select(users::away_until).first(conn).await.optional()?;
    let sign_in_status = SignInStatus { totp: totp > 0, passkeys, session_until: None };
    Ok((sign_in_status, away.flatten()))
}
