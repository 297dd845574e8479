//! Expo tickets whose receipts haven't been checked yet. Each device has at most one.

use deskbell_domain::{DeviceId, Timestamp};
use diesel::QueryResult;
use diesel::prelude::*;

use super::Conn;
use crate::run_query::RunQueryDsl;
use crate::schema::push_devices as devices;

const BATCH_MAX: i64 = 100;

pub(crate) async fn save_push_ticket(
    conn: &mut Conn,
    device: DeviceId,
    ticket: &str,
    now: Timestamp,
) -> QueryResult<()> {
    let device = devices::table.find(device).filter(devices::ticket.is_null());
    let saved = (devices::ticket.eq(ticket), devices::ticket_at.eq(now));
    diesel::update(device).set(saved).execute(conn).await.map(drop)
}

pub(crate) async fn push_tickets(conn: &mut Conn, before: Timestamp) -> QueryResult<Vec<(DeviceId, String)>> {
    let due = devices::table.filter(devices::ticket.is_not_null()).filter(devices::ticket_at.lt(before));
    let oldest = due.order(devices::ticket_at).limit(BATCH_MAX);
    oldest.select((devices::id, devices::ticket.assume_not_null())).load(conn).await
}

pub(crate) async fn clear_push_ticket(conn: &mut Conn, device: DeviceId, ticket: &str) -> QueryResult<()> {
    let device = devices::table.find(device).filter(devices::ticket.eq(ticket));
    diesel::update(device).set(devices::ticket.eq(None::<&str>)).execute(conn).await.map(drop)
}
