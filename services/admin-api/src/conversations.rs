//! Conversation actions shared by the admin panel, link pages, and SMS replies.

pub(crate) mod answer;
pub(crate) mod change;
mod follow_up;
pub(crate) mod same_customer;
pub(crate) mod take_back_texts;
pub(crate) mod tell_others;
