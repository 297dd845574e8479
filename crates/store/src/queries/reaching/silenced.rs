//! Customer phone numbers and email addresses that have opted out. Opt-outs outlive their chats.

use std::collections::BTreeSet;

use deskbell_domain::Timestamp;
use deskbell_domain::conversations::body::is_same_mailbox;
use deskbell_domain::delivery::DeliveryReason;
use diesel::QueryResult;
use diesel::prelude::*;
use diesel_async::RunQueryDsl;

use super::Conn;
use super::people::recipients::HEARD_OF_WITHIN;
use crate::model::reach::Silence;
use crate::schema::{blocked_numbers, silenced};

/// Applies a request made at `at`, unless a later one is known. `None` is START.
pub(crate) async fn set(
    conn: &mut Conn,
    phone: &str,
    silence: Option<Silence>,
    at: Timestamp,
) -> QueryResult<()> {
    let wish = (silenced::reason.eq(silence.map(Silence::as_str)), silenced::since.eq(at));
    let new = diesel::insert_into(silenced::table).values((silenced::address.eq(phone), wish));
    new.on_conflict_do_nothing().execute(conn).await?;
    let of_a_wrong_clock = silenced::since.gt(at.plus(HEARD_OF_WITHIN));
    let earlier = silenced::table.find(phone).filter(silenced::since.le(at).or(of_a_wrong_clock));
    diesel::update(earlier).set(wish).execute(conn).await.map(drop)
}

/// The addresses that are opted out or blocked, each with the reason.
pub(crate) async fn among(
    conn: &mut Conn,
    addresses: Vec<String>,
) -> QueryResult<Vec<(String, DeliveryReason)>> {
    let blocked = blocked_numbers::table.filter(blocked_numbers::phone.eq_any(addresses.clone()));
    let blocked: Vec<String> = blocked.select(blocked_numbers::phone).load(conn).await?;
    let mut wanted = silenced::table.filter(silenced::address.eq_any(addresses.clone())).into_boxed();
    // All aliases of a mailbox start with the same character.
    let emails = addresses.iter().filter(|address| address.contains('@'));
    for first in emails.filter_map(|address| address.chars().next()).collect::<BTreeSet<_>>() {
        wanted = wanted.or_filter(silenced::address.like(format!("{first}%@%")));
    }
    let found: Vec<String> =
        wanted.filter(silenced::reason.is_not_null()).select(silenced::address).load(conn).await?;
    let is_opted_out = |address: &String| found.iter().any(|other| is_same_mailbox(address, other));
    let with_reason = addresses.into_iter().filter(is_opted_out).map(|address| {
        let reason =
            if address.contains('@') { DeliveryReason::Unsubscribed } else { DeliveryReason::Silenced };
        (address, reason)
    });
    Ok(with_reason.chain(blocked.into_iter().map(|phone| (phone, DeliveryReason::Blocked))).collect())
}
