//! sms-notifier: consumes chat events, notifies recipients, and tracks each notice to its final status.
//!
//! - `consumer` records events, deliveries, budget use, and first attempts in one transaction, then
//!   acknowledges the events. It wakes the dispatcher if more notices are due.
//! - `dispatcher` leases due notices, sends them through a provider, and settles the outcomes.
//! - `background` expires leases and reconciles ambiguous attempts.
//! - `routes` handles Twilio's signed status callbacks and inbound texts.
//! - `inbound_sms` recovers inbound texts whose webhooks were missed.
//!
//! Each step is a plain [`engine`] function over the store, clock, and provider, so a simulation can run them
//! one at a time.

// Unit tests leave out the entry points, which would make rustc generate code for the whole service again.
#![cfg_attr(test, allow(dead_code, unused_imports, reason = "only the entry points use some items"))]

#[cfg(not(test))]
mod application;
mod background;
mod concurrency_slots;
pub mod consumer;
mod dispatcher;
pub mod engine;
pub mod fault_injection;
mod inbound_sms;
mod incoming_calls;
mod mms;
pub mod providers;
mod routes;
#[cfg(not(test))]
mod standalone;

#[cfg(not(test))]
pub use application::Application;
#[cfg(not(test))]
pub use standalone::run;
