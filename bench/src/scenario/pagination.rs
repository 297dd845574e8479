//! Reads the same pages from a small and a large database: reads must not slow down as chats accumulate.

pub(super) mod reader;
mod seed;

use anyhow::{Context as _, Result};

use super::{Bench, Sample};
use crate::latency_stats::median;
use crate::metrics::{self, Metric};
use crate::servers::Sandbox;
use crate::stack::{Deskbell, Stack};
use reader::{Page, PageReader};

/// Each round reads a page [`READS`] times from each database in turn.
const ROUNDS: usize = 5;
const READS: usize = 40;

pub(super) async fn run(bench: &Bench, stack: &Stack) -> Result<Vec<Sample>> {
    let Stack::Deskbell(deskbell) = stack else { return Ok(Vec::new()) };
    let sizes = &bench.options.sizes;
    let (small, large) = sizes.first().zip(sizes.last()).context("--sizes takes two numbers")?;
    let small = seeded_sandbox(bench, stack, *small).await?;
    let large = seeded_sandbox(bench, stack, *large).await?;
    let mut samples = measure_pages(deskbell, stack, &small, &large).await?;
    let rates = [rate(bench, stack, &small).await?, rate(bench, stack, &large).await?];
    samples.push((&metrics::WRITES_RATIO, rates[1] / rates[0]));
    Ok(samples)
}

async fn seeded_sandbox(bench: &Bench, stack: &Stack, messages: u64) -> Result<Sandbox> {
    eprintln!("filling a database with {messages} messages");
    let sandbox = bench.servers.sandbox()?;
    stack.prepare(&sandbox).await?;
    seed::populate(&sandbox.database, messages)?;
    Ok(sandbox)
}

async fn measure_pages(
    deskbell: &Deskbell,
    stack: &Stack,
    small: &Sandbox,
    large: &Sandbox,
) -> Result<Vec<Sample>> {
    let mut readers =
        [PageReader::start(deskbell, stack, small).await?, PageReader::start(deskbell, stack, large).await?];
    let mut samples = Vec::new();
    for (page, ratio, absolute) in PAGE_METRICS {
        let mut times = [Vec::new(), Vec::new()];
        for _ in 0..ROUNDS {
            for (reader, times) in readers.iter_mut().zip(&mut times) {
                times.push(reader.median_ms(*page, READS).await?);
            }
        }
        let [small, large] = times.map(|times| median(&times));
        eprintln!("{page:?}: {small:.3} ms and {large:.3} ms");
        samples.push((*ratio, large / small));
        samples.extend(absolute.map(|metric| (metric, large)));
    }
    Ok(samples)
}

/// Each page, its ratio metric, and an optional metric for its absolute time.
static PAGE_METRICS: &[(Page, &Metric, Option<&'static Metric>)] = &[
    (Page::HistoryFirst, &metrics::HISTORY_FIRST, None),
    (Page::HistoryLast, &metrics::HISTORY_LAST, Some(&metrics::HISTORY_MS)),
    (Page::InboxFirst, &metrics::INBOX_FIRST, Some(&metrics::INBOX_MS)),
    (Page::InboxWaiting, &metrics::INBOX_WAITING, None),
    (Page::InboxCounts, &metrics::INBOX_COUNTS, None),
    (Page::InboxDeep, &metrics::INBOX_DEEP, None),
];

/// Durable messages per second on the filled database.
async fn rate(bench: &Bench, stack: &Stack, sandbox: &Sandbox) -> Result<f64> {
    let (samples, server) = super::ingest::measure(bench, stack, sandbox).await?;
    server.stop();
    let rate = samples.iter().find(|(metric, _)| **metric == metrics::INGEST_RATE);
    rate.map(|(_, rate)| *rate).context("no throughput was measured")
}
