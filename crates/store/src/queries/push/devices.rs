use deskbell_domain::conversations::ConversationStatus;
use deskbell_domain::team::push_device::{DEVICES_PER_USER_MAX, Device, DevicePushResult};
use deskbell_domain::{ConversationId, DeviceId, RecipientId, Timestamp, UserId};
use diesel::QueryResult;
use diesel::prelude::*;

use super::team::recipients;
use super::{Conn, audit};
use crate::model::push::PushTarget;
use crate::model::settings_and_audit::AuditEntry;
use crate::run_query::RunQueryDsl;
use crate::schema::{self, conversations, push_devices as devices, push_keys, sessions, users};

const BADGE_MAX: i64 = 99;
const FAILING_DEVICES_MAX: i64 = 100;

#[diesel::dsl::auto_type(no_type_alias)]
fn columns() -> _ {
    (
        devices::id,
        devices::session,
        devices::endpoint,
        devices::p256dh,
        devices::auth,
        devices::name,
        devices::created_at,
        devices::shown_at,
        devices::failing_since,
        devices::platform,
        devices::shows_previews,
    )
}

pub(crate) async fn init_push_key(
    conn: &mut Conn,
    private: &[u8],
    public: &[u8],
    now: Timestamp,
) -> QueryResult<()> {
    let key = (
        push_keys::id.eq(1),
        push_keys::private_key.eq(private),
        push_keys::public_key.eq(public),
        push_keys::created_at.eq(now),
    );
    diesel::insert_into(push_keys::table).values(key).on_conflict_do_nothing().execute(conn).await.map(drop)
}

pub(crate) async fn public_push_key(conn: &mut Conn) -> QueryResult<Option<Vec<u8>>> {
    push_keys::table.select(push_keys::public_key).first(conn).await.optional()
}

pub(crate) async fn user_devices(conn: &mut Conn, user: UserId) -> QueryResult<Vec<Device>> {
    devices::table.filter(devices::user_id.eq(user)).order(devices::id).select(columns()).load(conn).await
}

pub(crate) async fn save_device(
    conn: &mut Conn,
    user: UserId,
    device: &Device,
    entry: &AuditEntry,
) -> QueryResult<Option<Device>> {
    in_transaction!(conn, async |conn| {
        // A no-op update takes the row lock, in case two tabs register the same device.
        diesel::update(users::table.find(user)).set(users::name.eq(users::name)).execute(conn).await?;

        let registered = user_devices(conn, user).await?;
        let (replaced, others): (Vec<_>, Vec<_>) = registered
            .into_iter()
            .partition(|existing| existing.session == device.session || existing.endpoint == device.endpoint);

        let subscription = |of: &Device| {
            let keys = (of.p256dh.clone(), of.auth.clone());
            (of.session.clone(), of.endpoint.clone(), keys, of.platform, of.shows_previews)
        };
        if let Some(same) =
            replaced.into_iter().find(|existing| subscription(existing) == subscription(device))
        {
            return Ok(Some(same));
        }
        if others.len() >= DEVICES_PER_USER_MAX {
            return Ok(None);
        }

        let is_replaced = devices::session.eq(&device.session).or(devices::endpoint.eq(&device.endpoint));
        diesel::delete(devices::table.filter(is_replaced)).execute(conn).await?;

        let row = (
            devices::id.eq(device.id),
            devices::user_id.eq(user),
            devices::session.eq(&device.session),
            devices::endpoint.eq(&device.endpoint),
            devices::p256dh.eq(&device.p256dh),
            devices::auth.eq(&device.auth),
            devices::name.eq(&device.name),
            devices::created_at.eq(device.created_at),
            devices::platform.eq(device.platform),
            devices::shows_previews.eq(device.shows_previews),
        );
        diesel::insert_into(devices::table).values(row).execute(conn).await?;
        audit::write_audit(conn, entry).await?;
        Ok(Some(device.clone()))
    })
    .await
}

pub(crate) async fn remove_device(conn: &mut Conn, id: DeviceId, entry: &AuditEntry) -> QueryResult<()> {
    in_transaction!(conn, async |conn| {
        diesel::delete(devices::table.find(id)).execute(conn).await?;
        audit::write_audit(conn, entry).await
    })
    .await
}

pub(crate) async fn record_device_outcome(
    conn: &mut Conn,
    id: DeviceId,
    outcome: DevicePushResult,
    now: Timestamp,
) -> QueryResult<()> {
    let device = devices::table.find(id);
    if outcome == DevicePushResult::Gone {
        return diesel::delete(device).execute(conn).await.map(drop);
    }
    let since = (outcome == DevicePushResult::Rejected).then_some(now);
    let changed = device.filter(devices::failing_since.is_null().eq(since.is_some()));
    let state = (devices::failing_since.eq(since), devices::ticket.eq(None::<&str>));
    diesel::update(changed).set(state).execute(conn).await.map(drop)
}

pub(crate) async fn failing_devices(conn: &mut Conn) -> QueryResult<Vec<(Device, RecipientId, String)>> {
    let owner = schema::recipients::table.on(schema::recipients::user_id.eq(devices::user_id.nullable()));
    let failing = devices::table.inner_join(owner).filter(devices::failing_since.is_not_null());
    let listed = failing.order(devices::id).limit(FAILING_DEVICES_MAX);
    listed.select((columns(), schema::recipients::id, schema::recipients::name)).load(conn).await
}

pub(crate) async fn purge_failing_devices(conn: &mut Conn, before: Timestamp) -> QueryResult<usize> {
    diesel::delete(devices::table.filter(devices::failing_since.lt(before))).execute(conn).await
}

pub(crate) async fn push_target(
    conn: &mut Conn,
    id: RecipientId,
    now: Timestamp,
) -> QueryResult<Option<PushTarget>> {
    let recipient = recipients::recipients(conn).await?.into_iter().find(|person| person.id == id);
    let Some(recipient) = recipient else { return Ok(None) };
    let Some(user) = recipient.user_id else { return Ok(None) };
    let Some(key) = push_keys::table.select(push_keys::private_key).first(conn).await.optional()? else {
        return Ok(None);
    };

    let is_undelivered = conversations::undelivered_seq.gt(conversations::seen_by_visitor);
    let waiting: Vec<ConversationId> = conversations::table
        .filter(conversations::status.eq_any(ConversationStatus::NOT_CLOSED))
        .filter(conversations::waiting_since.is_not_null().or(is_undelivered))
        .limit(BADGE_MAX)
        .select(conversations::id)
        .load(conn)
        .await?;

    let unexpired = sessions::table.filter(sessions::expires_at.gt(now)).select(sessions::token_hash);
    let logged_in = devices::table.filter(devices::user_id.eq(user).and(devices::session.eq_any(unexpired)));
    let devices = logged_in.order(devices::id).select(columns()).load(conn).await?;
    Ok(Some(PushTarget { recipient, devices, key, waiting: waiting.len() }))
}
