//! The customer-facing API: accepts messages from websites and stores each one with the event it raises.
//!
//! Endpoints never publish events directly or see recipients' numbers: events go through the outbox, and the
//! notifier decides who to notify. A message is committed before it's acknowledged.

// Unit tests leave out the entry points, which would make rustc generate code for the whole service again.
#![cfg_attr(test, allow(dead_code, unused_imports, reason = "only the entry points use some items"))]

#[cfg(not(test))]
mod application;
mod background;
mod business_hours;
mod customer_texts;
mod endpoints;
mod field_errors;
mod first_message;
mod landing_page;
mod live;
mod openapi;
mod outbox_events;
mod problems;
mod rate_limits;
mod readiness;
mod routes;
mod serve_file;
mod settings_watch;
#[cfg(not(test))]
mod standalone;
mod standalone_chat_page;
mod state;
mod static_files;
mod store_message;
mod typical_reply_time;
mod urgent_chat_limits;
mod verified_customer;
mod visitor_auth;
mod wait_reminders;
mod widget_installations;
mod widget_loader;

#[cfg(not(test))]
pub use application::Application;
pub use openapi::document as openapi_document;
pub use outbox_events::wait_event;
#[cfg(not(test))]
pub use standalone::run;
