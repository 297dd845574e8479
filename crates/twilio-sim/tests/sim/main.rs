//! The stand-in from outside, mostly through Deskbell's own client.

#![expect(clippy::unwrap_used, reason = "tests panic on setup failure")]

mod api;
mod calls;
mod control;
mod faults;
mod page;
mod setup;
mod webhooks;
