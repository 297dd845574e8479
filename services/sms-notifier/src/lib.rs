//! sms-notifier: consumes chat events, notifies recipients by SMS, and tracks each SMS to its final status.
//!
//! ```text
//! broker ─► consumer ─► engine.take_up: inbox + deliveries + budget + attempts, one transaction ─► provider.send, ack
//!                          │ wakes, if more is due                                                       │
//!            dispatcher ─► engine.claim: budget + attempts, one transaction ─► provider.send ─► engine.settle
//!            maintenance─► engine.expire (leases), engine.reconcile (ambiguous attempts)
//!            /twilio/*  ─► engine.report (signed callbacks), engine.take_in (what people answer)
//!            reception  ─► engine.take_in_missed (what they answered and no callback brought)
//! ```
//!
//! The engine's steps are plain functions on store, clock and provider, so that a simulation can drive them one by one.

mod application;
pub mod consumer;
mod dispatcher;
pub mod engine;
pub mod events;
pub mod faults;
mod maintenance;
mod mms;
mod process;
pub mod providers;
mod reception;
mod routes;
mod slots;

pub use application::Application;
pub use process::run;
