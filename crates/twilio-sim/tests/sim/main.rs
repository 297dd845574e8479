//! The stand-in from outside, mostly through Deskbell's own client.

#![expect(clippy::unwrap_used, reason = "a test that cannot be set up has failed")]

mod api;
mod calls;
mod control;
mod faults;
mod page;
mod setup;
mod webhooks;
