//! Time from process start to first response, with database and broker already running.

use anyhow::Result;

use super::{Bench, Sample};
use crate::metrics;
use crate::stack::Stack;

pub(super) async fn run(bench: &Bench, stack: &Stack) -> Result<Vec<Sample>> {
    let sandbox = bench.servers.sandbox()?;
    stack.prepare(&sandbox).await?;
    // Warm-up: the first start creates the baseline's tables and loads the binary from disk.
    stack.chat(&sandbox).start().await?.stop();
    let elapsed = stack.chat(&sandbox).measure_startup().await?;
    Ok(vec![(&metrics::COLD_START, elapsed.as_secs_f64() * 1000.0)])
}
