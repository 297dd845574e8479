//! The panel's API: settings, recipients, chats and logs for the people of the company, and the link in an SMS that opens
//! one chat.
//!
//! Every route stands in one table with who may call it (`routes.rs`), and is refused to everybody else before its
//! handler runs. What people change is written together with its line of the audit log. Nothing is sent from here:
//! a test notification is an event like any other.

mod access;
mod application;
mod audit;
mod bootstrap;
mod cookies;
mod credentials;
mod customer;
mod endpoints;
mod events;
mod identity;
mod known_browser;
mod live;
mod openapi;
mod pages;
mod paging;
mod panel;
mod passkeys;
mod passwords;
mod problems;
mod process;
mod reaching;
mod readiness;
mod retention;
mod routes;
mod second_factor;
mod sessions;
mod sms_answers;
mod state;
mod taken;
mod view;

pub use access::Access;
pub use application::Application;
pub use bootstrap::{create_admin, generated_password};
pub use openapi::document as openapi_document;
pub use process::run;
pub use routes::{Endpoint, endpoints};
