//! Conversations and their messages.

use super::*;

pub(crate) mod assignment;
pub(crate) mod auto_replies;
pub(crate) mod blocking;
pub(crate) mod chat_calls;
pub(crate) mod contacts;
pub(crate) mod conversation;
pub(crate) mod customer_matching;
pub(crate) mod erase;
mod erase_receipts;
pub(crate) mod follow_ups;
pub(crate) mod handling;
pub(crate) mod ingest;
pub(crate) mod lifecycle;
pub(crate) mod list;
pub(crate) mod network_quotas;
pub(crate) mod notes;
pub(crate) mod presence;
pub(crate) mod replies;
pub(crate) mod search;
pub(crate) mod search_index;
pub(crate) mod staff_changes;
pub(crate) mod unanswered;
pub(crate) mod urgent_offer;
pub(crate) mod wait_reminders;
pub(crate) mod wait_timers;
pub(crate) mod widget_state;
