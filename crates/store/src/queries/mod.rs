//! Queries, written once and compiled for each database.
//!
//! `pg` and `sqlite` both include this folder, so its files can't use `crate::` paths to each other. Each
//! submodule glob-imports this one, so `super::Conn` and `super::team::users` work at any depth.
//!
//! Each file or folder here is a subject. Subjects never import each other in a cycle; see ARCHITECTURE.md for the order.

use diesel_async::AsyncConnectionCore;

use super::{
    ASCII_COLLATION_SQL, Conn, DISK_PROBE_SQL, Db, FIND_SQL, MATCHES_SQL, NOW_SQL, PAGE_SQL,
    PAYLOAD_CONTAINS_SQL, STARTS_ARE_ONE_STATEMENT, WORD_INDEX_SQL, WORDS_TYPE_SQL, append_optimistically,
    commit_without_flush, contains_pattern, insert_starts, instant_sql, lock_conversations, lock_name,
    run_slow, seconds_sql, uuid_sql, wait_sql, word_query, write_appends,
};

pub(crate) use super::mark_published;

/// A connection that may have several queries in flight; see `run_all!`.
pub(crate) trait PipelinedConn: AsyncConnectionCore<Backend = Db> + Send {}

impl<C: AsyncConnectionCore<Backend = Db> + Send> PipelinedConn for C {}

/// Deletes up to 1,000 matching rows by key. A long statement would block
/// others and lose all its work on a timeout.
macro_rules! purge_batch {
    ($conn:expr, $table:ident :: $key:ident as $type:ty, $is_old:expr) => {{
        let is_old = $is_old;
        let old = $table::table.filter(is_old.clone()).select($table::$key);
        let some: Vec<$type> = old.limit(1_000).load($conn).await?;
        // Check the condition again: the row may have changed since.
        diesel::delete($table::table).filter($table::$key.eq_any(some)).filter(is_old).execute($conn).await
    }};
}

pub(crate) mod admin_changes;
pub(crate) mod audit;
pub(crate) mod backups;
pub(crate) mod business;
pub(crate) mod chat_actions;
pub(crate) mod conversations;
pub(crate) mod dispatch;
pub(crate) mod events;
pub(crate) mod export;
pub(crate) mod files;
pub(crate) mod health;
pub(crate) mod inbound;
pub(crate) mod integrations;
pub(crate) mod links;
pub(crate) mod notices;
pub(crate) mod offline_replies;
pub(crate) mod push;
pub(crate) mod reports;
pub(crate) mod retention;
pub(crate) mod routing;
pub(crate) mod search;
pub(crate) mod search_index;
pub(crate) mod self_check;
pub(crate) mod staff_texts;
pub(crate) mod team;
pub(crate) mod wait_reminders;
pub(crate) mod widget_state;
