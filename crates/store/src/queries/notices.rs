//! Deliveries: planning, claiming and settling them, and the texts that recipients send back.

use super::*;

mod activity;
pub(crate) mod budgets;
pub(crate) mod calls;
pub(crate) mod chat_numbers;
pub(crate) mod claim;
pub(crate) mod deliveries;
pub(crate) mod dispatch_context;
pub(crate) mod due;
pub(crate) mod email;
pub(crate) mod enqueue;
mod forwarding;
pub(crate) mod inbound_sms;
pub(crate) mod known_chats;
mod missed_notices;
mod phone_claims;
pub(crate) mod reschedule;
pub(crate) mod sms_replies;
pub(crate) mod staff_reachability;
pub(crate) mod transitions;
pub(crate) mod unconfirmed;
