//! `make bench`: measures Deskbell on this machine, alternating with another stack for comparison.

mod chat;
mod drive;
mod figures;
mod holder;
mod http;
mod proc;
mod report;
mod runner;
mod scenario;
mod servers;
mod sink;
mod socket;
mod stack;
mod tag;
mod timing;
mod window;

use clap::Parser as _;
use tokio::runtime::Builder;
use tokio::task::LocalSet;

fn main() -> anyhow::Result<()> {
    let options = runner::Options::parse();
    // One thread for either stack, so that the driver takes the same CPU from both.
    let runtime = Builder::new_current_thread().enable_all().build()?;
    LocalSet::new().block_on(&runtime, runner::run(options))
}
