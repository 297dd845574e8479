//! The customer-facing API: accepts messages from websites and stores each one with the event it raises.
//!
//! Endpoints never publish events directly or see recipients' numbers: events go through the outbox, and the
//! notifier decides who to notify. A message is committed before it's acknowledged.

mod answer_time;
mod application;
mod background;
mod business_hours;
mod chat_events;
mod chat_page;
mod customer_texts;
mod endpoints;
mod fields;
mod front_page;
mod installations;
mod known_customer;
mod limits;
mod live;
mod loader;
mod networks;
mod openapi;
mod problems;
mod process;
mod readiness;
mod routes;
mod serve_file;
mod settings_watch;
mod starting;
mod state;
mod store_message;
mod visitor_auth;
pub mod wait_watch;
mod web_files;

pub use application::Application;
pub use openapi::document as openapi_document;
pub use process::run;
