//! Background tasks. Each is safe to run in multiple processes concurrently.

pub(crate) mod auto_assignment;
pub(crate) mod auto_replies;
pub(crate) mod file_maintenance;
pub(crate) mod follow_ups;
pub(crate) mod offline_replies;
pub(crate) mod outbound_jobs;
pub(crate) mod retention;
pub(crate) mod shift_notifications;
pub(crate) mod sms_replies;
pub(crate) mod staff_reachability;
