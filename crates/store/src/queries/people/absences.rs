use deskbell_domain::people::absence::{ABSENCES_MAX, Absence};
use deskbell_domain::people::recipient::Recipient;
use deskbell_domain::{AbsenceId, Clock, RecipientId, Timestamp, UserId};
use diesel::QueryResult;
use diesel::prelude::*;
use diesel_async::RunQueryDsl;

use super::company::settings;
use super::{Conn, PipelinedConn, audit, recipients};
use crate::model::admin::AuditEntry;
use crate::schema::{absences, users};

type Row = (RecipientId, AbsenceId, Option<RecipientId>, Timestamp, Timestamp, Option<UserId>);

pub(super) async fn fill(conn: &mut impl PipelinedConn, recipients: &mut [Recipient]) -> QueryResult<()> {
    use absences::{created_by, from_at, id, instead_id, recipient_id, until_at};
    let columns = (recipient_id, id, instead_id, from_at, until_at, created_by);
    let rows: Vec<Row> = absences::table.order((from_at, id)).select(columns).load(conn).await?;
    for (whose, key, instead, from, until, by) in rows {
        if let Some(recipient) = recipients.iter_mut().find(|recipient| recipient.id == whose) {
            recipient.absences.push(Absence { id: key, instead, from, until, created_by: by });
        }
    }
    Ok(())
}

pub(crate) async fn add(
    conn: &mut Conn,
    whose: RecipientId,
    absence: &Absence,
    entry: &AuditEntry,
) -> QueryResult<bool> {
    in_transaction!(conn, async |conn| {
        let (now, of) = (entry.at, |person| absences::table.filter(absences::recipient_id.eq(person)));
        let ahead: i64 = of(whose).filter(absences::until_at.gt(now)).count().get_result(conn).await?;
        if usize::try_from(ahead).is_ok_and(|ahead| ahead >= ABSENCES_MAX) {
            return Ok(false);
        }
        // Covering for someone now ends the author's own time off.
        if let Some(author) = absence.created_by.filter(|_| absence.from <= now)
            && let Some(own) =
                recipients::of_user(conn, author).await?.filter(|own| Some(*own) == absence.instead)
        {
            let begun: Vec<AbsenceId> =
                of(own).filter(absences::from_at.le(now)).select(absences::id).load(conn).await?;
            end(conn, &begun).await?;
        }
        insert(conn, whose, absence, now).await?;
        settings::note_change(conn, now).await?;
        audit::write_audit(conn, entry).await.map(|_| true)
    })
    .await
}

pub(crate) async fn remove(conn: &mut Conn, id: AbsenceId, entry: &AuditEntry) -> QueryResult<()> {
    in_transaction!(conn, async |conn| {
        end(conn, &[id]).await?;
        settings::note_change(conn, entry.at).await?;
        audit::write_audit(conn, entry).await.map(drop)
    })
    .await
}

/// Also clears the user's away status if the time off came from "Away for…".
async fn end(conn: &mut Conn, ids: &[AbsenceId]) -> QueryResult<()> {
    let ended = absences::table.filter(absences::id.eq_any(ids));
    let said: Vec<(Option<UserId>, Timestamp)> =
        ended.clone().select((absences::created_by, absences::until_at)).load(conn).await?;
    for (user, until) in said {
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
        let said_before = absences::created_by.eq(user).and(absences::until_at.nullable().eq(before));
        diesel::delete(absences::table.filter(said_before).filter(absences::instead_id.is_null()))
            .execute(conn)
            .await?;
        let now = clock.now();
        if let (Some(until), Some(recipient)) = (until, recipients::of_user(conn, user).await?) {
            let absence = Absence {
                id: AbsenceId::mint(clock),
                instead: None,
                from: now,
                until,
                created_by: Some(user),
            };
            insert(conn, recipient, &absence, now).await?;
        }
        // Replan deferred notices: the user may be back, or may have been the last one available.
        settings::note_change(conn, now).await.map(drop)
    })
    .await
}

pub(crate) async fn insert(
    conn: &mut Conn,
    whose: RecipientId,
    absence: &Absence,
    now: Timestamp,
) -> QueryResult<usize> {
    let row = (
        absences::id.eq(absence.id),
        absences::recipient_id.eq(whose),
        absences::instead_id.eq(absence.instead),
        absences::from_at.eq(absence.from),
        absences::until_at.eq(absence.until),
        absences::created_by.eq(absence.created_by),
        absences::created_at.eq(now),
    );
    diesel::insert_into(absences::table).values(row).execute(conn).await
}

pub(crate) async fn forget(conn: &mut Conn, before: Timestamp) -> QueryResult<usize> {
    diesel::delete(absences::table.filter(absences::until_at.lt(before))).execute(conn).await
}
