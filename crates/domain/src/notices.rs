//! Notification rules: recipients, timing, channels, and message templates.

pub mod assignment;
pub mod budget;
pub mod bundling;
pub mod call_limits;
pub(crate) mod channel_plan;
mod escalation;
pub mod first_message;
pub(crate) mod notice;
pub mod office_cover;
pub mod planner;
pub mod policy;
pub mod recipient_removal;
pub mod recipients;
pub mod routing_preview;
pub mod staff_reachability;
pub mod templates;
