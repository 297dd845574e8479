//! Notification rules: recipients, timing, channels, and message templates.

pub mod assignment;
pub mod budget;
pub mod bundling;
pub mod call_limits;
mod channel_plan;
pub mod composer;
pub mod dispatch;
pub mod excerpt;
pub mod first_message;
pub mod kind;
pub mod network_hash;
pub(crate) mod notice;
pub mod planner;
pub mod policy;
pub mod priority;
pub mod quiet_hours;
pub mod recipients;
pub mod staff_reachability;
pub mod template_facts;
pub mod templates;
