//! Latency until a message is durably stored, with one customer and no other load.

use std::time::Duration;

use anyhow::Result;

use super::ingest::WARMUP;
use super::{Bench, Sample};
use crate::load_generator::{StopAfter, closed_loop};
use crate::metrics;
use crate::stack::Stack;

pub(super) async fn run(bench: &Bench, stack: &Stack) -> Result<Vec<Sample>> {
    let sandbox = bench.servers.sandbox()?;
    stack.prepare(&sandbox).await?;
    let server = stack.chat(&sandbox).start().await?;
    let duration = StopAfter::Elapsed(Duration::from_secs(bench.options.seconds));
    let load = closed_loop(server.address, 1, stack.request(server.address), WARMUP, duration, || {}).await?;
    server.stop();
    Ok(vec![
        (&metrics::ACK_P50, load.latencies.quantile_ms(0.50)),
        (&metrics::ACK_P99, load.latencies.quantile_ms(0.99)),
    ])
}
