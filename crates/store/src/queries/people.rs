//! User edits, sessions and first-run setup.

use std::collections::HashMap;

use deskbell_domain::people::token::TokenHash;
use deskbell_domain::{Timestamp, UserId};
use diesel::QueryResult;
use diesel::dsl::max;
use diesel::prelude::*;
use diesel::result::Error;
use diesel_async::RunQueryDsl;

use super::{Conn, admin, audited, changes, events, invitations, recipients, users};
use crate::audited::EditRecipient;
use crate::model::admin::AuditEntry;
use crate::model::conversation::Assignee;
use crate::model::person::{
    EditUser, OpenSession, Setup, SetupOutcome, SignInStatus, SignInStatuses, UserEditOutcome,
};
use crate::model::user::{Session, User};
use crate::schema::{passkeys, sessions, setup_codes, totp, users as table};
use crate::types::{SqlTimestamp, SqlUuid};
use deskbell_domain::people::user::UserRole;

/// Locks all admins, so that concurrent edits cannot remove the last one. A former admin's unused invitations
/// are deleted. A disabled user is logged out and their conversations are released.
pub(crate) async fn edit(
    conn: &mut Conn,
    id: UserId,
    edit: &EditUser<'_>,
    edit_recipient: Option<&EditRecipient<'_>>,
) -> QueryResult<UserEditOutcome> {
    in_transaction!(conn, async |conn| {
        let admins = lock_admins(conn).await?;
        let Some(mut user) = lock_user(conn, id).await? else { return Ok(UserEditOutcome::NotFound) };
        let entry = edit(&mut user);
        let stays = user.role == UserRole::Admin && user.disabled_at.is_none();
        if !stays && admins == [SqlUuid::from(id)] {
            return Ok(UserEditOutcome::LastAdmin);
        }
        diesel::update(table::table.filter(table::id.eq(SqlUuid::from(id))))
            .set((
                table::name.eq(&user.name),
                table::role.eq(user.role.as_str()),
                table::disabled_at.eq(user.disabled_at.map(SqlTimestamp)),
            ))
            .execute(conn)
            .await?;
        if !stays {
            invitations::forget_made_by(conn, id).await?;
        }
        if user.disabled_at.is_some() {
            end_sessions(conn, id).await?;
            invitations::forget_resets(conn, id).await?;
            changes::release_all(conn, Assignee::User(id), entry.at).await?;
        }
        if let (Some(edit), Some(recipient)) = (edit_recipient, recipients::of_user(conn, id).await?) {
            audited::edit_locked_recipient(conn, recipient, edit, entry.at).await?;
        }
        admin::write_audit(conn, &entry).await?;
        Ok(UserEditOutcome::Done(Box::new(user)))
    })
    .await
}

/// Locks the active admins with a no-op update.
async fn lock_admins(conn: &mut Conn) -> QueryResult<Vec<SqlUuid>> {
    diesel::update(table::table)
        .filter(table::role.eq(UserRole::Admin.as_str()))
        .filter(table::disabled_at.is_null())
        .set(table::role.eq(table::role))
        .returning(table::id)
        .get_results(conn)
        .await
}

pub(crate) async fn lock_user(conn: &mut Conn, id: UserId) -> QueryResult<Option<User>> {
    diesel::update(table::table.filter(table::id.eq(SqlUuid::from(id))))
        .set(table::role.eq(table::role))
        .returning(User::as_returning())
        .get_result(conn)
        .await
        .optional()
}

pub(crate) async fn end_sessions(conn: &mut Conn, id: UserId) -> QueryResult<usize> {
    diesel::delete(sessions::table.filter(sessions::user_id.eq(SqlUuid::from(id)))).execute(conn).await
}

pub(crate) async fn end_sessions_audited(
    conn: &mut Conn,
    id: UserId,
    entry: &AuditEntry,
) -> QueryResult<usize> {
    in_transaction!(conn, async |conn| {
        let ended = end_sessions(conn, id).await?;
        invitations::forget_resets(conn, id).await?;
        admin::write_audit(conn, entry).await?;
        Ok(ended)
    })
    .await
}

pub(crate) async fn begin_session(
    conn: &mut Conn,
    token: TokenHash,
    session: &Session,
    entry: &AuditEntry,
) -> QueryResult<()> {
    in_transaction!(conn, async |conn| {
        users::insert_session(conn, token, session).await?;
        admin::write_audit(conn, entry).await
    })
    .await
}

pub(crate) async fn end_session_of(
    conn: &mut Conn,
    id: UserId,
    token: TokenHash,
    entry: &AuditEntry,
) -> QueryResult<bool> {
    in_transaction!(conn, async |conn| {
        let session = sessions::table
            .filter(sessions::token_hash.eq(token.as_bytes().as_slice()))
            .filter(sessions::user_id.eq(SqlUuid::from(id)));
        let ended = diesel::delete(session).execute(conn).await? > 0;
        if ended {
            admin::write_audit(conn, entry).await?;
        }
        Ok(ended)
    })
    .await
}

/// Newest first.
pub(crate) async fn sessions_of(
    conn: &mut Conn,
    id: UserId,
    now: Timestamp,
    limit: i64,
) -> QueryResult<Vec<OpenSession>> {
    let rows: Vec<(Vec<u8>, SqlTimestamp, SqlTimestamp)> = sessions::table
        .filter(sessions::user_id.eq(SqlUuid::from(id)))
        .filter(sessions::expires_at.gt(SqlTimestamp(now)))
        .order(sessions::created_at.desc())
        .limit(limit)
        .select((sessions::token_hash, sessions::created_at, sessions::expires_at))
        .load(conn)
        .await?;
    let read = |(token, created_at, expires_at): (Vec<u8>, SqlTimestamp, SqlTimestamp)| {
        let bytes = <[u8; 32]>::try_from(token.as_slice());
        let token = bytes.map_err(|error| Error::DeserializationError(error.into()))?;
        let token = TokenHash::from_bytes(token);
        Ok(OpenSession { token, created_at: created_at.0, expires_at: expires_at.0 })
    };
    rows.into_iter().map(read).collect()
}

/// Users with no TOTP, passkey or session are omitted.
pub(crate) async fn statuses(conn: &mut Conn) -> QueryResult<SignInStatuses> {
    let mut statuses: HashMap<UserId, SignInStatus> = HashMap::new();
    let confirmed: Vec<SqlUuid> =
        totp::table.filter(totp::confirmed_at.is_not_null()).select(totp::user_id).load(conn).await?;
    for id in confirmed {
        statuses.entry(id.into()).or_default().totp = true;
    }
    let counted: Vec<(SqlUuid, i64)> = passkeys::table
        .group_by(passkeys::user_id)
        .select((passkeys::user_id, diesel::dsl::count_star()))
        .load(conn)
        .await?;
    for (id, count) in counted {
        statuses.entry(id.into()).or_default().passkeys = count;
    }
    let seen: Vec<(Option<SqlUuid>, Option<SqlTimestamp>)> = sessions::table
        .filter(sessions::user_id.is_not_null())
        .group_by(sessions::user_id)
        .select((sessions::user_id, max(sessions::expires_at)))
        .load(conn)
        .await?;
    for (id, until) in seen {
        let (Some(id), Some(until)) = (id, until) else { continue };
        statuses.entry(id.into()).or_default().session_until = Some(until.0);
    }
    Ok(statuses)
}

/// The user's status, without `session_until`, and until when they are away.
pub(crate) async fn sign_in_status(
    conn: &mut Conn,
    id: UserId,
) -> QueryResult<(SignInStatus, Option<Timestamp>)> {
    let id = SqlUuid::from(id);
    let confirmed = totp::table.filter(totp::user_id.eq(id)).filter(totp::confirmed_at.is_not_null());
    let totp: i64 = confirmed.count().get_result(conn).await?;
    let passkeys: i64 = passkeys::table.filter(passkeys::user_id.eq(id)).count().get_result(conn).await?;
    let away: Option<Option<SqlTimestamp>> =
        table::table.filter(table::id.eq(id)).select(table::away_until).first(conn).await.optional()?;
    let sign_in_status = SignInStatus { totp: totp > 0, passkeys, session_until: None };
    Ok((sign_in_status, away.flatten().map(|at| at.0)))
}

pub(crate) async fn knows_setup_code(conn: &mut Conn, code: TokenHash) -> QueryResult<bool> {
    let known = setup_codes::table.find(code.as_bytes().as_slice());
    diesel::select(diesel::dsl::exists(known)).get_result(conn).await
}

/// Keeps only the newest `kept` codes.
pub(crate) async fn add_setup_code(
    conn: &mut Conn,
    code: TokenHash,
    now: Timestamp,
    kept: i64,
) -> QueryResult<()> {
    in_transaction!(conn, async |conn| {
        diesel::insert_into(setup_codes::table)
            .values((
                setup_codes::code_hash.eq(code.as_bytes().as_slice()),
                setup_codes::created_at.eq(SqlTimestamp(now)),
            ))
            .execute(conn)
            .await?;
        let old: Vec<Vec<u8>> = setup_codes::table
            .order((setup_codes::created_at.desc(), setup_codes::code_hash))
            .offset(kept)
            .limit(kept)
            .select(setup_codes::code_hash)
            .load(conn)
            .await?;
        diesel::delete(setup_codes::table.filter(setup_codes::code_hash.eq_any(old))).execute(conn).await?;
        Ok(())
    })
    .await
}

/// Creates the first user. Writing the settings row first serializes concurrent callers.
pub(crate) async fn set_up(conn: &mut Conn, setup: &Setup<'_>) -> QueryResult<SetupOutcome> {
    let done = in_transaction!(conn, async |conn| {
        let change = &setup.settings;
        if admin::save_settings(conn, change.settings, change.version, change.now).await?.is_none() {
            return Ok(SetupOutcome::SettingsChanged);
        }
        let code = setup_codes::table.filter(setup_codes::code_hash.eq(setup.code.as_bytes().as_slice()));
        let known = diesel::delete(code).execute(conn).await?;
        if known == 0 || users::count(conn).await? > 0 || !users::insert(conn, setup.user).await? {
            return Err(Error::RollbackTransaction);
        }
        diesel::delete(setup_codes::table).execute(conn).await?;
        admin::write_audit(conn, setup.entry).await?;
        admin::write_audit(conn, change.entry).await?;
        events::insert_outbox(conn, change.event, change.now, change.lease_until).await?;
        Ok(SetupOutcome::Done)
    })
    .await;
    match done {
        Err(Error::RollbackTransaction) => Ok(SetupOutcome::Refused),
        other => other,
    }
}
