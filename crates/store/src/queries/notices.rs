//! Deliveries: planning, claiming and settling them, and the texts that recipients send back.

use super::*;

mod activity;
pub(crate) mod budgets;
pub(crate) mod calls;
pub(crate) mod chat_numbers;
pub(crate) mod claim;
pub(crate) mod deliveries;
pub(crate) mod dispatch_rows;
pub(crate) mod due;
mod forwarding;
pub(crate) mod inbound_sms;
pub(crate) mod known_chats;
pub(crate) mod mail;
mod missed;
pub(crate) mod reschedule;
pub(crate) mod sms_answers;
pub(crate) mod staff_reach;
mod taking;
pub(crate) mod transitions;
pub(crate) mod unconfirmed;
