#![expect(clippy::unwrap_used, reason = "clippy doesn't recognize the contract functions as tests")]

mod broker_failures;
mod contract;
mod harness;
mod lifecycle;
mod rabbitmq_definitions;
mod tls;
mod unroutable_events;
