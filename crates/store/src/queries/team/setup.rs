//! First-user setup and its one-time codes.

use std::time::Duration;

use deskbell_domain::Timestamp;
use deskbell_domain::team::bearer_token::TokenHash;
use diesel::QueryResult;
use diesel::prelude::*;
use diesel::result::Error;

use super::business::settings;
use super::{Conn, audit, events, users};
use crate::model::account::{Setup, SetupOutcome};
use crate::run_query::RunQueryDsl;
use crate::schema::setup_codes;

/// Maximum valid setup codes, enough for all processes that may start together.
const SETUP_CODES_KEPT: i64 = 16;
const SETUP_CODE_TTL: Duration = Duration::from_hours(7 * 24);

pub(crate) async fn is_valid_setup_code(
    conn: &mut Conn,
    code: TokenHash,
    now: Timestamp,
) -> QueryResult<bool> {
    let known = setup_codes::table
        .find(code.as_bytes().as_slice())
        .filter(setup_codes::created_at.gt(now.minus(SETUP_CODE_TTL)));
    diesel::select(diesel::dsl::exists(known)).get_result(conn).await
}

/// Keeps only the newest `SETUP_CODES_KEPT` codes.
pub(crate) async fn add_setup_code(conn: &mut Conn, code: TokenHash, now: Timestamp) -> QueryResult<()> {
    in_transaction!(conn, async |conn| {
        diesel::insert_into(setup_codes::table)
            .values((setup_codes::code_hash.eq(code.as_bytes().as_slice()), setup_codes::created_at.eq(now)))
            .execute(conn)
            .await?;

        let old: Vec<Vec<u8>> = setup_codes::table
            .order((setup_codes::created_at.desc(), setup_codes::code_hash))
            .offset(SETUP_CODES_KEPT)
            .limit(SETUP_CODES_KEPT)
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
        if settings::save_settings(conn, change.settings, change.version, change.now).await?.is_none() {
            return Ok(SetupOutcome::SettingsChanged);
        }

        let code = setup_codes::table.filter(setup_codes::code_hash.eq(setup.code.as_bytes().as_slice()));
        let known = diesel::delete(code).execute(conn).await?;
        if known == 0 || users::count_users(conn).await? > 0 || !users::insert(conn, setup.user).await? {
            return Err(Error::RollbackTransaction);
        }

        diesel::delete(setup_codes::table).execute(conn).await?;
        audit::write_audit(conn, setup.entry).await?;
        audit::write_audit(conn, change.entry).await?;
        events::insert_outbox(conn, change.event, change.now, change.lease_until).await?;
        Ok(SetupOutcome::Done)
    })
    .await;

    match done {
        Err(Error::RollbackTransaction) => Ok(SetupOutcome::Rejected),
        other => other,
    }
}
