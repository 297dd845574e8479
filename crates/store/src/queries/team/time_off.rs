use deskbell_domain::team::recipient::Recipient;
use deskbell_domain::team::time_off::{TIME_OFF_MAX, TimeOff};
use deskbell_domain::{Clock, RecipientId, TimeOffId, Timestamp, UserId};
use diesel::QueryResult;
use diesel::prelude::*;

use super::business::settings;
use super::{Conn, PipelinedConn, audit, recipients};
use crate::model::settings_and_audit::AuditEntry;
use crate::run_query::RunQueryDsl;
use crate::schema::{time_off, users};

type Row = (RecipientId, TimeOffId, Option<RecipientId>, Timestamp, Timestamp, Option<UserId>);

pub(super) async fn load_into(
    conn: &mut impl PipelinedConn,
    recipients: &mut [Recipient],
) -> QueryResult<()> {
    use time_off::{created_by, from_at, id, instead_id, recipient_id, until_at};
    let columns = (recipient_id, id, instead_id, from_at, until_at, created_by);
    let rows: Vec<Row> = time_off::table.order((from_at, id)).select(columns).load(conn).await?;
    for (owner_id, key, substitute, from, until, by) in rows {
        if let Some(recipient) = recipients.iter_mut().find(|recipient| recipient.id == owner_id) {
            recipient.time_off.push(TimeOff { id: key, substitute, from, until, created_by: by });
        }
    }
    Ok(())
}

pub(crate) async fn add_time_off(
    conn: &mut Conn,
    owner_id: RecipientId,
    period: &TimeOff,
    entry: &AuditEntry,
) -> QueryResult<bool> {
    in_transaction!(conn, async |conn| {
        let now = entry.at;
        let for_recipient = |person| time_off::table.filter(time_off::recipient_id.eq(person));
        let upcoming: i64 =
            for_recipient(owner_id).filter(time_off::until_at.gt(now)).count().get_result(conn).await?;
        if usize::try_from(upcoming).is_ok_and(|upcoming| upcoming >= TIME_OFF_MAX) {
            return Ok(false);
        }

        // Covering for someone now ends the author's own time off.
        if period.from <= now
            && let Some(author) = period.created_by
            && let Some(own) = recipients::id_by_user(conn, author).await?
            && period.substitute == Some(own)
        {
            let active: Vec<TimeOffId> =
                for_recipient(own).filter(time_off::from_at.le(now)).select(time_off::id).load(conn).await?;
            end(conn, &active).await?;
        }

        insert(conn, owner_id, period, now).await?;
        settings::record_change(conn, now).await?;
        audit::write_audit(conn, entry).await.map(|_| true)
    })
    .await
}

pub(crate) async fn remove_time_off(conn: &mut Conn, id: TimeOffId, entry: &AuditEntry) -> QueryResult<()> {
    in_transaction!(conn, async |conn| {
        end(conn, &[id]).await?;
        settings::record_change(conn, entry.at).await?;
        audit::write_audit(conn, entry).await.map(drop)
    })
    .await
}

/// Also clears the user's away status if the time off came from "Away for…".
async fn end(conn: &mut Conn, ids: &[TimeOffId]) -> QueryResult<()> {
    let ended = time_off::table.filter(time_off::id.eq_any(ids));
    let rows: Vec<(Option<UserId>, Timestamp)> =
        ended.clone().select((time_off::created_by, time_off::until_at)).load(conn).await?;
    for (user, until) in rows {
        let still_away = users::table.filter(users::id.nullable().eq(user).and(users::away_until.eq(until)));
        diesel::update(still_away).set(users::away_until.eq(None::<Timestamp>)).execute(conn).await?;
    }
    diesel::delete(ended).execute(conn).await.map(drop)
}

pub(crate) async fn set_away(
    conn: &mut Conn,
    user: UserId,
    until: Option<Timestamp>,
    clock: &dyn Clock,
) -> QueryResult<()> {
    in_transaction!(conn, async |conn| {
        let before: Option<Timestamp> = users::table.find(user).select(users::away_until).first(conn).await?;
        diesel::update(users::table.find(user)).set(users::away_until.eq(until)).execute(conn).await?;

        // Keep vacations and shift covers.
        let is_previous_away = time_off::created_by.eq(user).and(time_off::until_at.nullable().eq(before));
        diesel::delete(time_off::table.filter(is_previous_away).filter(time_off::instead_id.is_null()))
            .execute(conn)
            .await?;

        let now = clock.now();
        if let (Some(until), Some(recipient)) = (until, recipients::id_by_user(conn, user).await?) {
            let period = TimeOff {
                id: TimeOffId::mint(clock),
                substitute: None,
                from: now,
                until,
                created_by: Some(user),
            };
            insert(conn, recipient, &period, now).await?;
        }

        // Replan deferred notices: the user may be back, or may have been the last one available.
        settings::record_change(conn, now).await.map(drop)
    })
    .await
}

pub(crate) async fn insert(
    conn: &mut Conn,
    owner_id: RecipientId,
    period: &TimeOff,
    now: Timestamp,
) -> QueryResult<usize> {
    let row = (
        time_off::id.eq(period.id),
        time_off::recipient_id.eq(owner_id),
        time_off::instead_id.eq(period.substitute),
        time_off::from_at.eq(period.from),
        time_off::until_at.eq(period.until),
        time_off::created_by.eq(period.created_by),
        time_off::created_at.eq(now),
    );
    diesel::insert_into(time_off::table).values(row).execute(conn).await
}

pub(crate) async fn purge_time_off(conn: &mut Conn, before: Timestamp) -> QueryResult<usize> {
    diesel::delete(time_off::table.filter(time_off::until_at.lt(before))).execute(conn).await
}
