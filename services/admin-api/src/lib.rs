//! The admin API (settings, recipients, chats, and logs) and the pages opened by texted links.
//!
//! All routes are in one table with their access level, which is enforced before the handler runs. Changes
//! are committed together with their audit entry. This service sends no texts: even a test is published as an
//! event.

mod access;
mod admin_panel;
mod application;
mod audit;
mod background;
mod bootstrap;
mod conversations;
mod credentials;
mod endpoints;
mod export;
mod integration_jobs;
mod link_pages;
mod live;
mod login;
mod openapi;
mod outbound_clients;
mod outbox_events;
mod pagination;
mod principal;
mod problems;
mod rate_limits;
mod readiness;
mod routes;
mod site_config;
mod standalone;
mod state;
mod view;

pub use access::Access;
pub use application::Application;
pub use background::sms_replies::settle_sms_reply;
pub use bootstrap::{create_admin, generate_password};
pub use export::excluded_data::EXCLUDED;
pub use export::import::{ImportOptions, ImportSummary, import};
pub use login::password_reset::reset_link;
pub use openapi::document as openapi_document;
pub use routes::{Endpoint, endpoints};
pub use standalone::run;
