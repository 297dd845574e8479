//! TOTP, recovery codes and passkeys.

use deskbell_domain::team::bearer_token::TokenHash;
use deskbell_domain::{ChallengeId, PasskeyId, Timestamp, UserId};
use diesel::QueryResult;
use diesel::prelude::*;
use serde_json::Value;

use super::{Conn, audit};
use crate::model::credential::{
    AddPasskeyOutcome, CHALLENGES_MAX, NewChallenge, PASSKEYS_MAX, Passkey, Totp, TotpConfirmation,
};
use crate::model::settings_and_audit::AuditEntry;
use crate::run_query::RunQueryDsl;
use crate::schema::{passkey_challenges, passkeys, recovery_codes, totp};
use crate::sql::SqlJson;

pub(crate) async fn totp(conn: &mut Conn, user: UserId) -> QueryResult<Option<Totp>> {
    totp::table.filter(totp::user_id.eq(user)).select(Totp::as_select()).first(conn).await.optional()
}

/// Stores an unconfirmed secret. Returns false if the user already has a confirmed one.
pub(crate) async fn begin_totp(
    conn: &mut Conn,
    user: UserId,
    secret: &[u8],
    now: Timestamp,
) -> QueryResult<bool> {
    in_transaction!(conn, async |conn| {
        let unconfirmed = totp::table.filter(totp::user_id.eq(user)).filter(totp::confirmed_at.is_null());
        diesel::delete(unconfirmed).execute(conn).await?;

        let inserted = diesel::insert_into(totp::table)
            .values((
                totp::user_id.eq(user),
                totp::secret.eq(secret),
                totp::created_at.eq(now),
                totp::last_step.eq(0_i64),
            ))
            .on_conflict(totp::user_id)
            .do_nothing()
            .execute(conn)
            .await?;
        Ok(inserted > 0)
    })
    .await
}

/// Turns TOTP on. Returns false if the secret was replaced in the meantime.
pub(crate) async fn confirm_totp(
    conn: &mut Conn,
    confirmation: &TotpConfirmation<'_>,
    entry: &AuditEntry,
) -> QueryResult<bool> {
    let user = confirmation.user;
    in_transaction!(conn, async |conn| {
        let pending = totp::table
            .filter(totp::user_id.eq(user))
            .filter(totp::secret.eq(confirmation.secret))
            .filter(totp::confirmed_at.is_null());
        let confirmed = diesel::update(pending)
            .set((totp::confirmed_at.eq(Some(entry.at)), totp::last_step.eq(confirmation.step)))
            .execute(conn)
            .await?;
        if confirmed == 0 {
            return Ok(false);
        }

        diesel::delete(recovery_codes::table.filter(recovery_codes::user_id.eq(user))).execute(conn).await?;
        for code in confirmation.recovery_codes {
            diesel::insert_into(recovery_codes::table)
                .values((
                    recovery_codes::user_id.eq(user),
                    recovery_codes::code_hash.eq(code.as_bytes().as_slice()),
                ))
                .execute(conn)
                .await?;
        }

        audit::write_audit(conn, entry).await?;
        Ok(true)
    })
    .await
}

/// Returns false if this time step or a later one was already used.
pub(crate) async fn use_totp_step(conn: &mut Conn, user: UserId, step: i64) -> QueryResult<bool> {
    let unused = totp::table
        .filter(totp::user_id.eq(user))
        .filter(totp::confirmed_at.is_not_null())
        .filter(totp::last_step.lt(step));
    Ok(diesel::update(unused).set(totp::last_step.eq(step)).execute(conn).await? > 0)
}

/// Returns false if the user has no such code.
pub(crate) async fn use_recovery_code(
    conn: &mut Conn,
    user: UserId,
    code: TokenHash,
    entry: &AuditEntry,
) -> QueryResult<bool> {
    in_transaction!(conn, async |conn| {
        let unused = recovery_codes::table
            .filter(recovery_codes::user_id.eq(user))
            .filter(recovery_codes::code_hash.eq(code.as_bytes().as_slice()));
        let used = diesel::delete(unused).execute(conn).await? > 0;
        if used {
            audit::write_audit(conn, entry).await?;
        }
        Ok(used)
    })
    .await
}

/// Turns TOTP off. Returns false if it was not on.
pub(crate) async fn disable_totp(conn: &mut Conn, user: UserId, entry: &AuditEntry) -> QueryResult<bool> {
    in_transaction!(conn, async |conn| {
        let ended = delete_totp(conn, user).await? > 0;
        if ended {
            audit::write_audit(conn, entry).await?;
        }
        Ok(ended)
    })
    .await
}

pub(crate) async fn delete_totp(conn: &mut Conn, user: UserId) -> QueryResult<usize> {
    diesel::delete(recovery_codes::table.filter(recovery_codes::user_id.eq(user))).execute(conn).await?;
    diesel::delete(totp::table.filter(totp::user_id.eq(user))).execute(conn).await
}

/// Also cancels any that are being registered.
pub(crate) async fn delete_passkeys(conn: &mut Conn, user: UserId) -> QueryResult<()> {
    diesel::delete(passkeys::table.filter(passkeys::user_id.eq(user))).execute(conn).await?;
    diesel::delete(passkey_challenges::table.filter(passkey_challenges::user_id.eq(user)))
        .execute(conn)
        .await?;
    Ok(())
}

/// Returns false if too many challenges are pending. The limit does not apply to logged-in users.
pub(crate) async fn add_challenge(
    conn: &mut Conn,
    challenge: &NewChallenge<'_>,
    now: Timestamp,
) -> QueryResult<bool> {
    let waiting = passkey_challenges::table.filter(passkey_challenges::expires_at.gt(now));
    if challenge.user.is_none() && waiting.count().get_result::<i64>(conn).await? >= CHALLENGES_MAX {
        return Ok(false);
    }

    diesel::insert_into(passkey_challenges::table)
        .values((
            passkey_challenges::id.eq(challenge.id),
            passkey_challenges::user_id.eq(challenge.user),
            passkey_challenges::state.eq(SqlJson(challenge.state.clone())),
            passkey_challenges::expires_at.eq(challenge.expires_at),
        ))
        .execute(conn)
        .await?;
    Ok(true)
}

/// Always consumes the challenge, but returns it only if it belongs to `user` (`None` for a login).
pub(crate) async fn consume_challenge(
    conn: &mut Conn,
    id: ChallengeId,
    user: Option<UserId>,
    now: Timestamp,
) -> QueryResult<Option<Value>> {
    let valid = passkey_challenges::table
        .filter(passkey_challenges::id.eq(id))
        .filter(passkey_challenges::expires_at.gt(now));
    let consumed: Option<(Option<UserId>, SqlJson)> = diesel::delete(valid)
        .returning((passkey_challenges::user_id, passkey_challenges::state))
        .get_result(conn)
        .await
        .optional()?;
    Ok(consumed.filter(|(owner, _)| *owner == user).map(|(_, state)| state.0))
}

pub(crate) async fn purge_challenges(conn: &mut Conn, before: Timestamp) -> QueryResult<usize> {
    let old = passkey_challenges::table.filter(passkey_challenges::expires_at.lt(before));
    diesel::delete(old).execute(conn).await
}

pub(crate) async fn add_passkey(
    conn: &mut Conn,
    passkey: &Passkey,
    entry: &AuditEntry,
) -> QueryResult<AddPasskeyOutcome> {
    in_transaction!(conn, async |conn| {
        let owned = passkeys::table.filter(passkeys::user_id.eq(passkey.user_id));
        if owned.count().get_result::<i64>(conn).await? >= PASSKEYS_MAX {
            return Ok(AddPasskeyOutcome::TooMany);
        }

        let added = diesel::insert_into(passkeys::table)
            .values((
                passkeys::id.eq(passkey.id),
                passkeys::user_id.eq(passkey.user_id),
                passkeys::credential_id.eq(&passkey.credential_id),
                passkeys::credential.eq(SqlJson(passkey.credential.clone())),
                passkeys::name.eq(&passkey.name),
                passkeys::created_at.eq(passkey.created_at),
            ))
            .on_conflict(passkeys::credential_id)
            .do_nothing()
            .execute(conn)
            .await?;
        if added == 0 {
            return Ok(AddPasskeyOutcome::AlreadyRegistered);
        }

        audit::write_audit(conn, entry).await?;
        Ok(AddPasskeyOutcome::Done)
    })
    .await
}

/// Oldest first.
pub(crate) async fn user_passkeys(conn: &mut Conn, user: UserId) -> QueryResult<Vec<Passkey>> {
    passkeys::table
        .filter(passkeys::user_id.eq(user))
        .order(passkeys::id)
        .select(Passkey::as_select())
        .load(conn)
        .await
}

pub(crate) async fn passkey(conn: &mut Conn, credential_id: &[u8]) -> QueryResult<Option<Passkey>> {
    passkeys::table
        .filter(passkeys::credential_id.eq(credential_id))
        .select(Passkey::as_select())
        .first(conn)
        .await
        .optional()
}

/// Also stores the credential's updated counter.
pub(crate) async fn record_passkey_use(
    conn: &mut Conn,
    id: PasskeyId,
    credential: &Value,
    now: Timestamp,
) -> QueryResult<()> {
    diesel::update(passkeys::table.filter(passkeys::id.eq(id)))
        .set((passkeys::credential.eq(SqlJson(credential.clone())), passkeys::last_used_at.eq(Some(now))))
        .execute(conn)
        .await
        .map(drop)
}

pub(crate) async fn remove_passkey(
    conn: &mut Conn,
    user: UserId,
    id: PasskeyId,
    entry: &AuditEntry,
) -> QueryResult<bool> {
    in_transaction!(conn, async |conn| {
        let owned = passkeys::table.filter(passkeys::id.eq(id)).filter(passkeys::user_id.eq(user));
        let removed = diesel::delete(owned).execute(conn).await? > 0;
        if removed {
            audit::write_audit(conn, entry).await?;
        }
        Ok(removed)
    })
    .await
}
