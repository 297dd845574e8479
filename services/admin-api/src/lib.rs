//! The panel's API (settings, recipients, chats and logs), and the pages that links in texts open.
//!
//! All routes are in one table with their access level, which is enforced before the handler runs. Changes are
//! committed together with their audit entry. This service sends no texts: even a test is published as an event.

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
