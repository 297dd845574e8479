//! The delivery queue: adding, rechecking, and settling deliveries, and their budgets.

use super::*;

pub(crate) mod budgets;
pub(crate) mod calls;
pub(crate) mod chat_numbers;
pub(crate) mod deliveries;
pub(crate) mod direct_texts;
pub(crate) mod dispatch_context;
pub(crate) mod email_deliveries;
pub(crate) mod enqueue;
pub(crate) mod filtered_texts;
pub(crate) mod last_restore;
pub(crate) mod linked_chats;
pub(crate) mod lock_due;
pub(crate) mod outage_backlog;
pub(crate) mod recipient_activity;
pub(crate) mod reply_topics;
pub(crate) mod reschedule;
mod sent_texts;
pub(crate) mod staff_reachability;
pub(crate) mod status_lookups;
pub(crate) mod transitions;
