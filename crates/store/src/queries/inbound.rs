//! Queues the texts and calls that Twilio reports.

use super::*;

pub(crate) mod inbound_recovery;
pub(crate) mod inbound_sms;
pub(crate) mod incoming_calls;
mod missed_notices;
