//! Background tasks. Each is safe to run in multiple processes concurrently.

pub(crate) mod auto_answers;
pub(crate) mod duty;
pub(crate) mod files;
pub(crate) mod follow_ups;
pub(crate) mod outgoing;
pub(crate) mod reaching;
pub(crate) mod retention;
pub(crate) mod sharing;
pub(crate) mod sms_answers;
pub(crate) mod staff_reach;
