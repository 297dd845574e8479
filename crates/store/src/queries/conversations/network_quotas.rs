//! Per-network limits on urgent chats, and the daily secret for hashing networks.

use deskbell_domain::network_hash::{DailySecret, NetworkHash, UrgentQuotaUsage};
use deskbell_domain::{MessageId, Timestamp};
use diesel::QueryResult;
use diesel::prelude::*;
use diesel::result::Error::DeserializationError;

use super::{Conn, PipelinedConn, commit_without_flush};
use crate::model::bulk_rows::UrgentMarkInsert;
use crate::model::conversation::NewUrgentMark;
use crate::run_query::RunQueryDsl;
use crate::schema::{daily_secrets, urgent_marks};

pub(crate) async fn daily_secret(
    conn: &mut Conn,
    ends_at: Timestamp,
    new: DailySecret,
) -> QueryResult<DailySecret> {
    diesel::insert_into(daily_secrets::table)
        .values((daily_secrets::ends_at.eq(ends_at), daily_secrets::secret.eq(new.as_bytes().as_slice())))
        .on_conflict(daily_secrets::ends_at)
        .do_nothing()
        .execute(conn)
        .await?;
    let secret =
        daily_secrets::table.filter(daily_secrets::ends_at.eq(ends_at)).select(daily_secrets::secret);
    let secret: Vec<u8> = secret.first(conn).await?;
    DailySecret::from_bytes(&secret).ok_or_else(|| DeserializationError("the secret must be 32 bytes".into()))
}

pub(crate) async fn purge_daily_secrets(conn: &mut Conn, now: Timestamp) -> QueryResult<usize> {
    let ended = daily_secrets::table.filter(daily_secrets::ends_at.le(now));
    diesel::delete(ended).execute(conn).await
}

pub(crate) async fn purge_urgent_marks(conn: &mut Conn, before: Timestamp) -> QueryResult<usize> {
    purge_batch!(conn, urgent_marks::message_id as MessageId, urgent_marks::raised_at.lt(before))
}

/// The message is committed next, which also flushes this transaction to disk.
pub(crate) async fn record_urgent_mark(
    conn: &mut Conn,
    NewUrgentMark { message_id, shares, per_hour, now }: &NewUrgentMark,
) -> QueryResult<UrgentQuotaUsage> {
    let networks: Vec<_> = shares.iter().map(|share| share.network).collect();
    let reserves: Vec<_> = shares.iter().map(|share| share.network.reserve_key()).collect();

    // This many recent rows are enough to tell whether any quota is exhausted.
    let limit = shares.iter().map(|share| share.multiplier.saturating_mul((*per_hour).max(1))).max();
    let limit = i64::from(limit.unwrap_or(0)).saturating_mul(i64::try_from(shares.len()).unwrap_or(i64::MAX));

    in_transaction!(conn, async |conn| {
        let ((), _lock, in_networks, in_reserves) = run_all!(
            conn,
            commit_without_flush(conn),
            // Serialize callers, or concurrent ones would all see the quota as unused.
            locked!(daily_secrets::table.select(daily_secrets::ends_at)).load::<Timestamp>(conn),
            latest(conn, &networks, limit),
            latest(conn, &reserves, limit),
        )?;

        let usage =
            UrgentQuotaUsage::from_history(&[in_networks, in_reserves].concat(), shares, *per_hour, *now);
        let counted = match usage {
            UrgentQuotaUsage::Available => [networks, reserves].concat(),
            UrgentQuotaUsage::ReserveSpent => networks,
            UrgentQuotaUsage::UsedUp => return Ok(usage),
        };

        let rows: Vec<_> = counted
            .into_iter()
            .map(|key| UrgentMarkInsert {
                message_id: *message_id,
                network: key.as_number(),
                raised_at: *now,
            })
            .collect();
        insert_rows!(conn, urgent_marks::table, rows, urgent_marks::message_id as MessageId)?;
        Ok(usage)
    })
    .await
}

async fn latest(
    conn: &mut impl PipelinedConn,
    keys: &[NetworkHash],
    limit: i64,
) -> QueryResult<Vec<(NetworkHash, Timestamp)>> {
    let keys: Vec<i64> = keys.iter().map(|key| key.as_number()).collect();
    let rows: Vec<(i64, Timestamp)> = urgent_marks::table
        .filter(urgent_marks::network.eq_any(keys))
        .order(urgent_marks::raised_at.desc())
        .limit(limit)
        .select((urgent_marks::network, urgent_marks::raised_at))
        .load(conn)
        .await?;
    Ok(rows.into_iter().map(|(key, at)| (NetworkHash::from_number(key), at)).collect())
}

pub(crate) async fn cancel_urgent_mark(conn: &mut Conn, message_id: MessageId) -> QueryResult<usize> {
    diesel::delete(urgent_marks::table.filter(urgent_marks::message_id.eq(message_id))).execute(conn).await
}
