//! The inbox.

mod change;

pub(crate) mod add_note;
pub(crate) mod assign;
pub(crate) mod block;
pub(crate) mod claim;
pub(crate) mod close;
pub(crate) mod count;
pub(crate) mod delete;
pub(crate) mod edit_contact;
pub(crate) mod end_wait;
pub(crate) mod list;
pub(crate) mod list_messages;
pub(crate) mod list_notes;
pub(crate) mod list_same_customer;
pub(crate) mod reopen;
pub(crate) mod reply;
pub(crate) mod revoke_links;
pub(crate) mod send_now;
pub(crate) mod show;
pub(crate) mod show_timeline;
