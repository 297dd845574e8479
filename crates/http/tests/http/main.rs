//! Tests against a real server on a free port, with a real client.

#![expect(clippy::unwrap_used, reason = "tests panic on setup failure")]

mod bodies;
mod client_ip;
mod disconnects;
mod listener;
mod log;
mod origins;
mod probes;
mod problems;
mod rate_limits;
mod slow_clients;
mod test_server;
