#![expect(clippy::unwrap_used, reason = "clippy doesn't recognize the contract functions as tests")]

mod broker_failures;
mod contract;
mod deployment;
mod harness;
mod lifecycle;
mod routing;
mod tls;
