#![expect(clippy::unwrap_used, reason = "clippy doesn't recognize the contract functions as tests")]

mod backend;
mod broken;
mod contract;
mod deployment;
mod handles;
mod routing;
mod tls;
