//! `make bench`: benchmarks Deskbell on this machine, alternating runs with a baseline stack.

mod connection_holder;
mod http_client;
mod latency_stats;
mod load_generator;
mod message_tag;
mod metrics;
mod procfs;
mod results_table;
mod runner;
mod scenario;
mod servers;
mod sql_dialect;
mod stack;
mod staff_client;
mod start_chats;
mod twilio_stub;
mod twilio_webhook;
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
