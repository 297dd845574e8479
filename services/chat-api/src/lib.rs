//! The customer-facing API: accepts messages from websites and stores each one with the event it raises.
//!
//! Endpoints never publish events directly or see recipients' numbers: events go through the outbox, and the
//! notifier decides who to notify. A message is committed before it's acknowledged.

// Unit tests leave out the entry points, which would make rustc generate code for the whole service again.
#![cfg_attr(test, allow(dead_code, unused_imports, reason = "only the entry points use some items"))]

#[cfg(not(test))]
mod application;
mod background;
mod endpoints;
mod intake;
mod live;
mod openapi;
mod problems;
mod rate_limits;
mod readiness;
mod routes;
#[cfg(not(test))]
mod standalone;
mod state;
mod widget;

#[cfg(not(test))]
pub use application::Application;
pub use openapi::document as openapi_document;
#[cfg(not(test))]
pub use standalone::run;
