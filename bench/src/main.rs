//! `make bench`: benchmarks Deskbell on this machine, alternating runs with a baseline stack.

mod chat;
mod connection_holder;
mod http;
mod load;
mod metrics;
mod procfs;
mod report;
mod runner;
mod scenario;
mod servers;
mod sms_sink;
mod stack;
mod tag;
mod timing;
mod websocket;
mod widget_client;

use clap::Parser as _;
use tokio::runtime::Builder;
use tokio::task::LocalSet;

fn main() -> anyhow::Result<()> {
    let options = runner::Options::parse();
    // Single-threaded, so the load generator uses the same CPU for both stacks.
    let runtime = Builder::new_current_thread().enable_all().build()?;
    LocalSet::new().block_on(&runtime, runner::run(options))
}
