//! Who is told what, when, and in which words.

pub mod budget;
pub mod bundling;
pub mod dispatch;
pub mod first_message;
pub mod hand_over;
pub mod kind;
pub mod network;
pub mod recipients;
pub mod reminders;
pub mod wording;
