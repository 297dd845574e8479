//! Serves the widget and its pages, and identifies the customers who use it.

pub(crate) mod installations;
pub(crate) mod landing_page;
pub(crate) mod loader;
pub(crate) mod standalone_chat_page;
pub(crate) mod static_files;
pub(crate) mod typical_reply_time;
pub(crate) mod verified_customer;
pub(crate) mod visitor_auth;
