//! Notification rules: recipients, timing, channels, and message templates.

pub mod budget;
pub mod bundling;
pub mod calls;
pub mod dispatch;
pub mod facts;
pub mod first_message;
pub mod hand_over;
pub mod kind;
pub mod network;
pub(crate) mod quiet_hours;
pub mod recipients;
pub mod reminders;
pub mod staff_reach;
pub mod ways;
pub mod wording;
