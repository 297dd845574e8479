use std::time::Duration;

use deskbell_domain::team::recipient::{DisabledReason, Recipient};
use deskbell_domain::{RecipientId, Timestamp, UserId};
use diesel::QueryResult;
use diesel::prelude::*;

use super::{Conn, PipelinedConn, time_off};
use crate::model::recipient::RecipientRow;
use crate::model::settings_and_audit::AuditEntry;
use crate::run_query::RunQueryDsl;
use crate::schema::recipients::dsl;
use crate::sql::SqlJson;
use crate::statement_cache::Prepared;

pub(crate) async fn recipients(conn: &mut impl PipelinedConn) -> QueryResult<Vec<Recipient>> {
    let rows: Vec<RecipientRow> = dsl::recipients
        .order((dsl::role.desc(), dsl::position, dsl::id))
        .select(RecipientRow::as_select())
        .load(conn)
        .await?;
    let has_time_off = rows.iter().any(|row| row.has_absences);
    let mut recipients = rows.into_iter().map(from_row).collect::<QueryResult<Vec<_>>>()?;
    if has_time_off {
        time_off::load_into(conn, &mut recipients).await?;
    }
    Ok(recipients)
}

fn from_row(row: RecipientRow) -> QueryResult<Recipient> {
    row.try_into().map_err(|error: deskbell_domain::phone::PhoneError| {
        diesel::result::Error::DeserializationError(error.into())
    })
}

pub(crate) async fn lock(conn: &mut Conn, id: RecipientId) -> QueryResult<Option<Recipient>> {
    // A no-op update takes the lock on both databases.
    let update = diesel::update(dsl::recipients.filter(dsl::id.eq(id)))
        .set(dsl::position.eq(dsl::position))
        .returning(RecipientRow::as_returning());
    let row: Option<RecipientRow> = Prepared(update).get_result(conn).await.optional()?;
    row.map(from_row).transpose()
}

/// The verified recipient with this number.
pub(crate) async fn id_by_phone(conn: &mut Conn, phone: &str) -> QueryResult<Option<RecipientId>> {
    dsl::recipients
        .filter(dsl::phone.eq(phone))
        .filter(dsl::verified_at.is_not_null())
        .select(dsl::id)
        .first(conn)
        .await
        .optional()
}

pub(crate) async fn linked_user(conn: &mut Conn, id: RecipientId) -> QueryResult<Option<UserId>> {
    dsl::recipients.find(id).select(dsl::user_id).first(conn).await.optional().map(Option::flatten)
}

/// The recipient linked to this user.
pub(crate) async fn id_by_user(conn: &mut Conn, user: UserId) -> QueryResult<Option<RecipientId>> {
    dsl::recipients.filter(dsl::user_id.eq(user)).select(dsl::id).first(conn).await.optional()
}

/// A user has at most one recipient, so any other is unlinked.
async fn unlink_others(conn: &mut Conn, recipient: &Recipient) -> QueryResult<()> {
    let Some(user) = recipient.user_id else { return Ok(()) };
    let others = dsl::recipients.filter(dsl::user_id.eq(user)).filter(dsl::id.ne(recipient.id));
    let unlinked = (dsl::user_id.eq(None::<UserId>), dsl::text_after_s.eq(0));
    diesel::update(others).set(unlinked).execute(conn).await.map(drop)
}

/// Builds the audit entry for the other recipient that `cause` would unlink from this user, if any.
pub(crate) async fn unlink_entry(
    conn: &mut Conn,
    recipient: &Recipient,
    cause: &AuditEntry,
) -> QueryResult<Option<AuditEntry>> {
    let Some(user) = recipient.user_id else { return Ok(None) };
    Ok(id_by_user(conn, user).await?.filter(|other| *other != recipient.id).map(|other| AuditEntry {
        actor_id: cause.actor_id,
        target: format!("recipient:{other}"),
        detail: serde_json::json!({ "user_id": { "from": user, "to": null } }),
        ..AuditEntry::new(&deskbell_domain::ManualClock::new(cause.at), &cause.actor, "recipient.update")
    }))
}

/// Returns false if the number is taken.
pub(crate) async fn insert(conn: &mut Conn, recipient: &Recipient) -> QueryResult<bool> {
    unlink_others(conn, recipient).await?;
    let added = diesel::insert_into(dsl::recipients)
        .values((
            dsl::id.eq(recipient.id),
            dsl::name.eq(&recipient.name),
            dsl::user_id.eq(recipient.user_id),
            dsl::phone.eq(recipient.phone.as_e164()),
            dsl::email.eq(&recipient.email),
            dsl::email_when.eq(recipient.email_when),
            dsl::role.eq(recipient.role),
            dsl::types.eq(to_json(&recipient.types)),
            dsl::quiet_hours.eq(to_json(&recipient.quiet_hours)),
            dsl::position.eq(recipient.position),
            dsl::verified_at.eq(recipient.verified_at),
            dsl::disabled_reason.eq(recipient.disabled_reason),
            dsl::texts_fail.eq(recipient.texts_fail),
            dsl::text_after_s.eq(recipient.text_after_s),
            // Don't notify anyone about a number that was already unreachable when imported.
            dsl::is_unreachable_reported.eq(recipient.is_sms_unreachable()),
            dsl::created_at.eq(recipient.created_at),
        ))
        .on_conflict(dsl::phone)
        .do_nothing()
        .execute(conn)
        .await?;
    Ok(added > 0)
}

/// Returns false if there is no such recipient. Unchanged JSON columns are not rewritten: they may hold more
/// than this release can read.
pub(crate) async fn update(conn: &mut Conn, before: &Recipient, recipient: &Recipient) -> QueryResult<bool> {
    let types = (before.types != recipient.types).then(|| dsl::types.eq(to_json(&recipient.types)));
    let quiet_hours = (before.quiet_hours != recipient.quiet_hours)
        .then(|| dsl::quiet_hours.eq(to_json(&recipient.quiet_hours)));

    if before.user_id != recipient.user_id {
        unlink_others(conn, recipient).await?;
    }

    let changed = diesel::update(dsl::recipients.filter(dsl::id.eq(recipient.id)))
        .set((
            dsl::name.eq(&recipient.name),
            dsl::user_id.eq(recipient.user_id),
            dsl::phone.eq(recipient.phone.as_e164()),
            dsl::email.eq(&recipient.email),
            dsl::email_when.eq(recipient.email_when),
            dsl::role.eq(recipient.role),
            types,
            quiet_hours,
            dsl::position.eq(recipient.position),
            dsl::verified_at.eq(recipient.verified_at),
            dsl::disabled_reason.eq(recipient.disabled_reason),
            dsl::texts_fail.eq(recipient.texts_fail),
            dsl::text_after_s.eq(recipient.text_after_s),
        ))
        .execute(conn)
        .await?;
    Ok(changed > 0)
}

pub(crate) async fn delete(conn: &mut Conn, id: RecipientId) -> QueryResult<bool> {
    Ok(diesel::delete(dsl::recipients.filter(dsl::id.eq(id))).execute(conn).await? > 0)
}

pub(crate) async fn set_position(conn: &mut Conn, id: RecipientId, position: i32) -> QueryResult<usize> {
    diesel::update(dsl::recipients.filter(dsl::id.eq(id))).set(dsl::position.eq(position)).execute(conn).await
}

/// A stored STOP or START this far in the future came from a wrong clock.
pub(crate) const OPT_OUT_SKEW_MAX: Duration = Duration::from_secs(25 * 3_600);

/// Applies a STOP or START sent at `at`, unless a later one is known. Returns false if nothing changed. Opting in
/// clears `OptedOut` and `texts_fail`, but no other reason.
pub(crate) async fn set_opted_out(
    conn: &mut Conn,
    phone: &str,
    opted_out: bool,
    at: Timestamp,
    now: Timestamp,
) -> QueryResult<bool> {
    let row = dsl::recipients.filter(dsl::phone.eq(phone));
    let too_late = now.plus(OPT_OUT_SKEW_MAX);
    let is_latest = dsl::opted_at.is_null().or(dsl::opted_at.le(at)).or(dsl::opted_at.gt(too_late));
    let latest = diesel::update(row.filter(is_latest)).set(dsl::opted_at.eq(Some(at)));
    if latest.execute(conn).await? == 0 {
        return Ok(false);
    }

    let changed = if opted_out {
        diesel::update(row).set(dsl::disabled_reason.eq(Some(DisabledReason::OptedOut))).execute(conn).await?
    } else {
        let row = row.filter(dsl::disabled_reason.eq(DisabledReason::OptedOut));
        let reachable = (dsl::disabled_reason.eq(None::<&str>), dsl::texts_fail.eq(false));
        diesel::update(row).set(reachable).execute(conn).await?
    };
    Ok(changed > 0)
}

fn to_json(value: &impl serde::Serialize) -> SqlJson {
    SqlJson(serde_json::to_value(value).expect("recipient preferences serialize to JSON"))
}

/// The recipients who became reachable or unreachable since the last call.
pub(crate) async fn take_reachability_changes(conn: &mut Conn) -> QueryResult<Vec<Recipient>> {
    let is_unreachable = dsl::disabled_reason.is_not_null().or(dsl::texts_fail);
    let changed: Vec<RecipientRow> =
        diesel::update(dsl::recipients.filter(dsl::is_unreachable_reported.ne(is_unreachable)))
            .set(dsl::is_unreachable_reported.eq(is_unreachable))
            .returning(RecipientRow::as_returning())
            .get_results(conn)
            .await?;
    changed.into_iter().map(from_row).collect()
}
