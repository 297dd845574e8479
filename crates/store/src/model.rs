//! The types that the store accepts and returns.

pub mod account;
pub mod admin;
pub(crate) mod bulk_rows;
pub mod claim;
pub mod conversation;
pub mod credential;
pub mod delivery;
pub mod event;
pub mod export;
pub mod file;
pub mod inbound_sms;
pub mod integration;
pub mod invitation;
pub mod link;
pub mod live;
pub mod note;
pub mod offline_reply;
pub mod push;
pub mod recipient;
pub mod report;
pub(crate) mod settings_json;
pub mod sms_reply;
pub mod user;
pub mod widget_settings;
