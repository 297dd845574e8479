//! One file for each endpoint, and what a message looks like.

pub(crate) mod change_contact;
pub(crate) mod decline_link;
pub(crate) mod follow_conversation;
pub(crate) mod list_messages;
pub(crate) mod message;
pub(crate) mod open_link;
pub(crate) mod send_message;
pub(crate) mod show_contact;
pub(crate) mod show_widget;
pub(crate) mod start_conversation;
