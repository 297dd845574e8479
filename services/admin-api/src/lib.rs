//! The admin API (settings, recipients, chats, and logs) and the pages opened by texted links.
//!
//! All routes are in one table with their access level, which is enforced before the handler runs. Changes
//! are committed together with their audit entry. This service sends no texts: even a test is published as an
//! event.

// Unit tests leave out the entry points, which would make rustc generate code for the whole service again.
#![cfg_attr(test, allow(dead_code, unused_imports, reason = "only the entry points use some items"))]

mod access;
mod admin_panel;
pub mod api_tokens;
#[cfg(not(test))]
mod application;
mod audit;
mod background;
mod bootstrap;
mod connections;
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
mod pagination;
mod principal;
mod problems;
mod rate_limits;
mod readiness;
mod routes;
mod site_config;
#[cfg(not(test))]
mod standalone;
mod state;
mod view;

pub use access::Access;
#[cfg(not(test))]
pub use application::Application;
pub use audit::Actor;
pub use bootstrap::{check_first_start, create_admin, generate_password, setup_link};
pub use export::excluded_data::EXCLUDED;
pub use export::import::{ImportOptions, ImportSummary, import};
pub use login::password_reset::{PasswordReset, reset_link};
#[cfg(not(test))]
pub use openapi::document as openapi_document;
#[cfg(not(test))]
pub use routes::{Endpoint, endpoints};
#[cfg(not(test))]
pub use standalone::run;
