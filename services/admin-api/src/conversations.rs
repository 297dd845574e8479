//! Conversation actions shared by the admin panel, link pages, and SMS replies.

pub(crate) mod cancel_texts;
pub(crate) mod change;
pub(crate) mod customer_matching;
mod follow_up;
pub(crate) mod notify_teammates;
pub(crate) mod reply;
