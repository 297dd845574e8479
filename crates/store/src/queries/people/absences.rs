use deskbell_domain::{AbsenceId, Clock, RecipientId, Timestamp, UserId};
use diesel::QueryResult;
use diesel::prelude::*;
use diesel_async::RunQueryDsl;

use super::company::settings;
use super::{Conn, recipients};
use crate::schema::{absences, users};

pub(crate) async fn set_away(
    conn: &mut Conn,
    user: UserId,
    until: Option<Timestamp>,
    clock: &dyn Clock,
) -> QueryResult<()> {
    in_transaction!(conn, async |conn| {
        diesel::update(users::table.find(user)).set(users::away_until.eq(until)).execute(conn).await?;
        let Some(recipient) = recipients::of_user(conn, user).await? else { return Ok(()) };
        let now = clock.now();
        end(conn, recipient).await?;
        if let Some(until) = until {
            let absence = (
                absences::id.eq(AbsenceId::mint(clock)),
                absences::recipient_id.eq(recipient),
                absences::from_at.eq(now),
                absences::until_at.eq(until),
                absences::created_by.eq(user),
                absences::created_at.eq(now),
            );
            diesel::insert_into(absences::table).values(absence).execute(conn).await?;
        }
        // What rests is decided anew: they may be back, or may have been the last one there.
        settings::note_change(conn, now).await.map(drop)
    })
    .await
}

pub(crate) async fn end(conn: &mut Conn, recipient: RecipientId) -> QueryResult<()> {
    diesel::delete(absences::table.filter(absences::recipient_id.eq(recipient))).execute(conn).await.map(drop)
}
