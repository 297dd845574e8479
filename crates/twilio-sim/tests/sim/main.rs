//! Black-box tests of the simulator, mostly through Deskbell's Twilio client.

#![expect(clippy::unwrap_used, reason = "tests panic on setup failure")]

mod api;
mod calls;
mod control_api;
mod faults;
mod phones_page;
mod setup;
mod webhooks;
