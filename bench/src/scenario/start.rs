//! Time from process start to first response, with database and broker already running.

use anyhow::Result;

use super::{Bench, Sample};
use crate::figures;
use crate::stack::Stack;

pub(super) async fn run(bench: &Bench, stack: &Stack) -> Result<Vec<Sample>> {
    let site = bench.servers.site()?;
    stack.prepare_site(&site).await?;
    // Warm-up: the first start creates the baseline's tables and loads the binary from disk.
    stack.chat(&site).start().await?.stop();
    let took = stack.chat(&site).time_start().await?;
    Ok(vec![(&figures::START, took.as_secs_f64() * 1000.0)])
}
