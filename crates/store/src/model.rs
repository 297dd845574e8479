//! The types that the store accepts and returns.

pub mod admin;
pub mod alert;
pub mod claim;
pub mod connection;
pub mod conversation;
pub mod credential;
pub mod delivery;
pub(crate) mod document;
pub mod event;
pub mod export;
pub mod file;
pub mod inbound_sms;
pub mod invitation;
pub mod link;
pub mod live;
pub mod note;
pub mod numbers;
pub mod person;
pub mod reach;
pub mod recipient;
pub(crate) mod rows;
pub mod site;
pub mod sms_answer;
pub mod user;
