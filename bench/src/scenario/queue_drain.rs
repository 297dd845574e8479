//! How fast a newly started notifier drains a full queue.

use std::time::Duration;

use anyhow::{Context as _, Result};
use deskbell_testkit::wait_until;
use tokio::time::timeout;

use super::{Bench, Sample};
use crate::load_generator::{StopAfter, closed_loop};
use crate::metrics;
use crate::stack::Stack;
use crate::twilio_stub::SmsSink;

const DRAIN_TIMEOUT: Duration = Duration::from_secs(120);
const PUBLISH_TIMEOUT: Duration = Duration::from_secs(60);

pub(super) async fn run(bench: &Bench, stack: &Stack) -> Result<Vec<Sample>> {
    let sandbox = bench.servers.sandbox()?;
    stack.prepare(&sandbox).await?;
    let server = stack.chat(&sandbox).start().await?;
    let count = StopAfter::Sent(bench.options.drain);
    let request = stack.request(server.address);
    closed_loop(server.address, bench.options.connections, request, Duration::ZERO, count, || {}).await?;
    if stack.is_deskbell() {
        // Deskbell acknowledges a message before publishing its event; the baseline publishes first.
        let published =
            "DO $$ BEGIN ASSERT NOT EXISTS (SELECT FROM outbox WHERE published_at IS NULL); END $$";
        let is_published = || async { sandbox.database.execute(published).is_ok() };
        wait_until("all events are published", PUBLISH_TIMEOUT, is_published).await;
    }
    server.stop();

    let mut sink = SmsSink::listen().await?;
    let notifier = stack.notifier(&sandbox, sink.address).spawn();
    let rate = timeout(DRAIN_TIMEOUT, drain_rate(&mut sink, bench.options.drain)).await;
    let rate = rate.ok().flatten().with_context(|| format!("backlog not drained; {}", notifier.log()))?;
    notifier.stop();
    Ok(vec![(&metrics::DRAIN_RATE, rate)])
}

/// Texts per second, from the first arrival to the last.
async fn drain_rate(sink: &mut SmsSink, count: u64) -> Option<f64> {
    let first = sink.arrivals.recv().await?;
    let mut last = first;
    for _ in 1..count {
        last = sink.arrivals.recv().await?;
    }
    Some(f64::from(u32::try_from(count - 1).ok()?) / (last.at - first.at).as_secs_f64())
}
