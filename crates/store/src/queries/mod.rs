//! The ordinary queries, written once and compiled for each database.

use diesel_async::AsyncConnectionCore;

pub(crate) use super::mark_published;
use super::{Conn, Db};

/// A connection that may have several queries in flight; see `run_all!`.
pub(crate) trait PipelinedConn: AsyncConnectionCore<Backend = Db> + Send {}

impl<C: AsyncConnectionCore<Backend = Db> + Send> PipelinedConn for C {}

/// Deletes up to [`FORGET_MAX`](crate::retention::FORGET_MAX) matching rows by key. A long statement would block
/// others and lose all its work on a timeout.
macro_rules! forget_some {
    ($conn:expr, $table:ident :: $key:ident as $type:ty, $is_old:expr) => {{
        let is_old = $is_old;
        let old = $table::table.filter(is_old.clone()).select($table::$key);
        let some: Vec<$type> = old.limit($crate::retention::FORGET_MAX).load($conn).await?;
        // Check the condition again: the row may have changed since.
        diesel::delete($table::table).filter($table::$key.eq_any(some)).filter(is_old).execute($conn).await
    }};
}

pub(crate) mod admin;
pub(crate) mod audited;
pub(crate) mod blocking;
pub(crate) mod budgets;
pub(crate) mod changes;
pub(crate) mod chat_numbers;
pub(crate) mod chats;
pub(crate) mod circumstances;
pub(crate) mod claim;
mod company;
pub(crate) mod contacts;
pub(crate) mod credentials;
mod customer_claim;
mod customer_receipts;
pub(crate) mod customer_texts;
pub(crate) mod customers;
pub(crate) mod deliveries;
pub(crate) mod due;
pub(crate) mod erase;
pub(crate) mod events;
pub(crate) mod hand_over;
pub(crate) mod heartbeats;
pub(crate) mod inbound_sms;
pub(crate) mod inbox;
pub(crate) mod ingest;
pub(crate) mod invitations;
mod known_chats;
pub(crate) mod links;
pub(crate) mod live;
pub(crate) mod look_again;
pub(crate) mod mail;
pub(crate) mod networks;
pub(crate) mod notes;
pub(crate) mod people;
pub(crate) mod presence;
pub(crate) mod quick_replies;
pub(crate) mod reach;
mod recent_texts;
pub(crate) mod recipients;
pub(crate) mod retention;
pub(crate) mod search;
mod silenced;
pub(crate) mod site;
pub(crate) mod sms_answers;
mod texts;
pub(crate) mod transitions;
pub(crate) mod unreached;
pub(crate) mod unseen_answers;
pub(crate) mod unsure;
pub(crate) mod users;
pub(crate) mod visitor_keys;
pub(crate) mod waits;
