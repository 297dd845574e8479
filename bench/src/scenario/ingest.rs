//! Throughput and server cost of starting chats, each with an event, from many customers at once.

use std::time::Duration;

use anyhow::Result;

use super::{Bench, Sample};
use crate::load_generator::{LoadResult, StopAfter, closed_loop};
use crate::metrics;
use crate::procfs::{cpu_time, memory};
use crate::stack::Stack;

pub(super) const WARMUP: Duration = Duration::from_secs(3);

pub(super) async fn run(bench: &Bench, stack: &Stack) -> Result<Vec<Sample>> {
    let sandbox = bench.servers.sandbox()?;
    stack.prepare(&sandbox).await?;
    let server = stack.chat(&sandbox).start().await?;

    let used = || [Some(server.pid()), bench.servers.postgres_pid()].map(|pid| pid.map(cpu_time));
    let mut before = [None, None];
    let load = closed_loop(
        server.address,
        bench.options.connections,
        stack.request(server.address),
        WARMUP,
        StopAfter::Elapsed(Duration::from_secs(bench.options.seconds)),
        || before = used(),
    )
    .await?;
    let after = used();

    let samples = vec![
        (&metrics::INGEST_RATE, load.per_second()),
        (&metrics::INGEST_CPU, cpu_per_message(before[0], after[0], &load)),
        (&metrics::INGEST_DATABASE_CPU, cpu_per_message(before[1], after[1], &load)),
        (&metrics::INGEST_P99, load.latencies.quantile_ms(0.99)),
        (&metrics::INGEST_MEMORY, super::idle_memory::megabytes(memory(server.pid())?.resident)),
    ];
    server.stop();
    Ok(samples)
}

/// In microseconds.
pub(super) fn cpu_per_message(before: Option<Duration>, after: Option<Duration>, load: &LoadResult) -> f64 {
    let used = after.zip(before).map_or(f64::NAN, |(after, before)| (after - before).as_secs_f64());
    used * 1e6 / load.messages()
}
