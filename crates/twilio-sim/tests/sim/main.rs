//! Black-box tests of the simulator, mostly through Deskbell's Twilio client.

#![expect(clippy::unwrap_used, reason = "tests panic on setup failure")]

mod api;
mod calls;
mod control;
mod faults;
mod page;
mod setup;
mod webhooks;
