//! Recipients.

use std::time::Duration;

use deskbell_domain::recipient::{DisabledReason, Recipient};
use deskbell_domain::{RecipientId, Timestamp, UserId};
use diesel::QueryResult;
use diesel::prelude::*;
use diesel_async::RunQueryDsl;

use super::events::insert_deliveries;
use super::{Conn, Link, admin};
use crate::model::delivery::Delivery;
use crate::model::recipient::RecipientRow;
use crate::notices::PlanUnreachable;
use crate::schema::recipients::dsl;
use crate::types::{SqlJson, SqlTimestamp, SqlUuid};

pub(crate) async fn list(conn: &mut impl Link) -> QueryResult<Vec<Recipient>> {
    let rows: Vec<RecipientRow> = dsl::recipients
        .order((dsl::role.desc(), dsl::position, dsl::id))
        .select(RecipientRow::as_select())
        .load(conn)
        .await?;
    rows.into_iter().map(read).collect()
}

fn read(row: RecipientRow) -> QueryResult<Recipient> {
    row.try_into().map_err(|error: deskbell_domain::phone::PhoneError| {
        diesel::result::Error::DeserializationError(error.into())
    })
}

/// A recipient, whose row is held until the transaction ends.
pub(crate) async fn lock(conn: &mut Conn, id: RecipientId) -> QueryResult<Option<Recipient>> {
    let row: Option<RecipientRow> = diesel::update(dsl::recipients.filter(dsl::id.eq(SqlUuid::from(id))))
        .set(dsl::position.eq(dsl::position))
        .returning(RecipientRow::as_returning())
        .get_result(conn)
        .await
        .optional()?;
    row.map(read).transpose()
}

/// Whose number it is, if they have shown that it is theirs.
pub(crate) async fn texted_at(conn: &mut Conn, phone: &str) -> QueryResult<Option<RecipientId>> {
    let found: Option<SqlUuid> = dsl::recipients
        .filter(dsl::phone.eq(phone))
        .filter(dsl::verified_at.is_not_null())
        .select(dsl::id)
        .first(conn)
        .await
        .optional()?;
    Ok(found.map(RecipientId::from))
}

/// The recipient who is a user of the panel.
pub(crate) async fn of_user(conn: &mut Conn, user: UserId) -> QueryResult<Option<RecipientId>> {
    let found: Option<SqlUuid> = dsl::recipients
        .filter(dsl::user_id.eq(SqlUuid::from(user)))
        .select(dsl::id)
        .first(conn)
        .await
        .optional()?;
    Ok(found.map(RecipientId::from))
}

/// A user is one recipient: whoever it was before is nobody in the panel any more.
async fn leave_user_to(conn: &mut Conn, recipient: &Recipient) -> QueryResult<()> {
    let Some(user) = recipient.user_id else { return Ok(()) };
    let others = dsl::recipients
        .filter(dsl::user_id.eq(SqlUuid::from(user)))
        .filter(dsl::id.ne(SqlUuid::from(recipient.id)));
    diesel::update(others).set(dsl::user_id.eq(None::<SqlUuid>)).execute(conn).await.map(drop)
}

/// Adds a recipient; false when somebody has the number already.
pub(crate) async fn insert(conn: &mut Conn, recipient: &Recipient) -> QueryResult<bool> {
    leave_user_to(conn, recipient).await?;
    let added = diesel::insert_into(dsl::recipients)
        .values((
            dsl::id.eq(SqlUuid::from(recipient.id)),
            dsl::name.eq(&recipient.name),
            dsl::user_id.eq(recipient.user_id.map(SqlUuid::from)),
            dsl::phone.eq(recipient.phone.as_e164()),
            dsl::email.eq(&recipient.email),
            dsl::email_when.eq(recipient.email_when.as_str()),
            dsl::role.eq(recipient.role.as_str()),
            dsl::types.eq(document(&recipient.types)),
            dsl::quiet_hours.eq(document(&recipient.quiet_hours)),
            dsl::position.eq(recipient.position),
            dsl::verified_at.eq(recipient.verified_at.map(SqlTimestamp)),
            dsl::disabled_reason.eq(recipient.disabled_reason.map(DisabledReason::as_str)),
            dsl::texts_fail.eq(recipient.texts_fail),
            dsl::created_at.eq(SqlTimestamp(recipient.created_at)),
        ))
        .on_conflict(dsl::phone)
        .do_nothing()
        .execute(conn)
        .await?;
    Ok(added > 0)
}

/// Writes a recipient over; false when there is none with this id. What stands in documents stays as it is unless it has changed:
/// another release may have put more into them than this one can read.
pub(crate) async fn update(conn: &mut Conn, before: &Recipient, recipient: &Recipient) -> QueryResult<bool> {
    let types = (before.types != recipient.types).then(|| dsl::types.eq(document(&recipient.types)));
    let quiet_hours = (before.quiet_hours != recipient.quiet_hours)
        .then(|| dsl::quiet_hours.eq(document(&recipient.quiet_hours)));
    if before.user_id != recipient.user_id {
        leave_user_to(conn, recipient).await?;
    }
    let changed = diesel::update(dsl::recipients.filter(dsl::id.eq(SqlUuid::from(recipient.id))))
        .set((
            dsl::name.eq(&recipient.name),
            dsl::user_id.eq(recipient.user_id.map(SqlUuid::from)),
            dsl::phone.eq(recipient.phone.as_e164()),
            dsl::email.eq(&recipient.email),
            dsl::email_when.eq(recipient.email_when.as_str()),
            dsl::role.eq(recipient.role.as_str()),
            types,
            quiet_hours,
            dsl::position.eq(recipient.position),
            dsl::verified_at.eq(recipient.verified_at.map(SqlTimestamp)),
            dsl::disabled_reason.eq(recipient.disabled_reason.map(DisabledReason::as_str)),
            dsl::texts_fail.eq(recipient.texts_fail),
        ))
        .execute(conn)
        .await?;
    Ok(changed > 0)
}

pub(crate) async fn delete(conn: &mut Conn, id: RecipientId) -> QueryResult<bool> {
    Ok(diesel::delete(dsl::recipients.filter(dsl::id.eq(SqlUuid::from(id)))).execute(conn).await? > 0)
}

/// Gives a recipient a place among the others.
pub(crate) async fn place(conn: &mut Conn, id: RecipientId, position: i32) -> QueryResult<usize> {
    diesel::update(dsl::recipients.filter(dsl::id.eq(SqlUuid::from(id))))
        .set(dsl::position.eq(position))
        .execute(conn)
        .await
}

/// An SMS is heard of so soon. A STOP or START that was sent later than that after another was dated by a clock that was ahead.
pub(super) const HEARD_OF_WITHIN: Duration = Duration::from_secs(25 * 3_600);

/// Heeds a STOP or START that was sent then, unless a later one is known; false when it changes nothing. Opting in clears only
/// `OptedOut`, no other reason, and that texts failed until then.
pub(crate) async fn set_opted_out(
    conn: &mut Conn,
    phone: &str,
    opted_out: bool,
    at: Timestamp,
) -> QueryResult<bool> {
    const OPTED_OUT: &str = DisabledReason::OptedOut.as_str();
    let row = dsl::recipients.filter(dsl::phone.eq(phone));
    let too_late = SqlTimestamp(at.plus(HEARD_OF_WITHIN));
    let is_latest =
        dsl::opted_at.is_null().or(dsl::opted_at.le(SqlTimestamp(at))).or(dsl::opted_at.gt(too_late));
    let latest = diesel::update(row.filter(is_latest)).set(dsl::opted_at.eq(Some(SqlTimestamp(at))));
    if latest.execute(conn).await? == 0 {
        return Ok(false);
    }
    let changed = if opted_out {
        diesel::update(row).set(dsl::disabled_reason.eq(Some(OPTED_OUT))).execute(conn).await?
    } else {
        let row = row.filter(dsl::disabled_reason.eq(OPTED_OUT));
        let reachable = (dsl::disabled_reason.eq(None::<&str>), dsl::texts_fail.eq(false));
        diesel::update(row).set(reachable).execute(conn).await?
    };
    Ok(changed > 0)
}

/// Writes what is told of everybody who became unreachable; whoever is reachable again can be told of anew.
pub(crate) async fn tell_of_unreachable(
    conn: &mut Conn,
    now: Timestamp,
    plan: &PlanUnreachable<'_>,
) -> QueryResult<usize> {
    in_transaction!(conn, async |conn| {
        let is_lost = dsl::disabled_reason.is_not_null().or(dsl::texts_fail);
        let changed: Vec<RecipientRow> =
            diesel::update(dsl::recipients.filter(dsl::unreachable_told.ne(is_lost)))
                .set(dsl::unreachable_told.eq(is_lost))
                .returning(RecipientRow::as_returning())
                .get_results(conn)
                .await?;
        let changed: Vec<Recipient> = changed.into_iter().map(read).collect::<QueryResult<_>>()?;
        let lost: Vec<&Recipient> = changed
            .iter()
            .filter(|recipient| recipient.is_lost() && recipient.verified_at.is_some())
            .collect();
        if lost.is_empty() {
            return Ok(0);
        }
        let settings = admin::settings(conn).await?.settings;
        let people = list(conn).await?;
        let planned = lost.iter().flat_map(|lost| plan(lost, &settings, &people));
        let planned: Vec<_> = planned.map(|notice| Delivery::planned(notice, now)).collect();
        insert_deliveries(conn, &planned).await?;
        Ok(planned.len())
    })
    .await
}

fn document(value: &impl serde::Serialize) -> SqlJson {
    SqlJson(serde_json::to_value(value).expect("names and times of day are plain JSON"))
}
