//! Notification rules: recipients, timing, channels, and message templates.

pub mod assignment;
pub mod budget;
pub mod bundling;
pub mod calls;
mod channels;
pub mod dispatch;
pub mod facts;
pub mod first_message;
pub mod kind;
pub mod network;
pub mod planner;
pub(crate) mod quiet_hours;
pub mod recipients;
pub mod reminders;
pub mod staff_reachability;
pub mod templates;
