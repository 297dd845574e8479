//! The admin API (settings, recipients, chats, and logs) and the pages opened by texted links.
//!
//! All routes are in one table with their access level, which is enforced before the handler runs. Changes
//! are committed together with their audit entry. This service sends no texts: even a test is published as an
//! event.

mod access;
mod application;
mod audit;
mod background;
mod bootstrap;
mod conversations;
mod endpoints;
mod events;
mod export;
mod link_pages;
mod live;
mod login;
mod openapi;
mod outgoing;
mod paging;
mod panel;
mod problems;
mod process;
mod readiness;
mod routes;
mod state;
mod view;

pub use access::Access;
pub use application::Application;
pub use background::sms_answers::settle_sms_reply;
pub use bootstrap::{create_admin, generated_password};
pub use export::coverage::LEFT_OUT;
pub use export::import::{ImportOptions, Imported, import};
pub use login::reset::reset_link;
pub use openapi::document as openapi_document;
pub use process::run;
pub use routes::{Endpoint, endpoints};
