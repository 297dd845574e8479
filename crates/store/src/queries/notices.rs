//! Deliveries: planning, claiming and settling them, and the texts that recipients send back.

use super::*;

pub(crate) mod budgets;
pub(crate) mod calls;
pub(crate) mod chat_numbers;
pub(crate) mod claim;
mod claim_by_phone;
pub(crate) mod deliveries;
pub(crate) mod dispatch_context;
pub(crate) mod email_deliveries;
pub(crate) mod enqueue;
mod forward_reply;
pub(crate) mod inbound_recovery;
pub(crate) mod inbound_sms;
pub(crate) mod last_restore;
pub(crate) mod lock_due;
mod missed_notices;
pub(crate) mod notified_chats;
mod recipient_activity;
mod reply_targets;
pub(crate) mod reply_topics;
pub(crate) mod reschedule;
pub(crate) mod sms_replies;
pub(crate) mod sms_threads;
pub(crate) mod staff_reachability;
mod stale_replies;
pub(crate) mod status_lookups;
pub(crate) mod transitions;
