//! How fast newly started notifiers drain a full queue.

use std::collections::HashSet;
use std::time::Duration;

use anyhow::{Context as _, Result};
use deskbell_testkit::wait_until;
use tokio::time::timeout;

use super::{Bench, Sample};
use crate::load_generator::{StopAfter, closed_loop};
use crate::metrics;
use crate::stack::{Service, Stack};
use crate::twilio_stub::SmsSink;

const DRAIN_TIMEOUT: Duration = Duration::from_secs(120);
const PUBLISH_TIMEOUT: Duration = Duration::from_secs(60);
/// A typical response time of Twilio's API.
const TWILIO_DELAY: Duration = Duration::from_millis(200);
const SLOW_BACKLOG: u64 = 2_000;

struct Drained {
    per_second: f64,
    duplicates: u32,
}

/// One notifier, and a Twilio stub that responds immediately.
pub(super) async fn run(bench: &Bench, stack: &Stack) -> Result<Vec<Sample>> {
    let drained = drain(bench, stack, bench.options.drain, 1, Duration::ZERO).await?;
    Ok(vec![(&metrics::DRAIN_RATE, drained.per_second)])
}

/// One, two, and four notifiers, and a Twilio stub with a realistic response time.
pub(super) async fn run_scaled_out(bench: &Bench, stack: &Stack) -> Result<Vec<Sample>> {
    let with = async |notifiers| drain(bench, stack, SLOW_BACKLOG, notifiers, TWILIO_DELAY).await;
    let one = with(1).await?;
    let two = with(2).await?;
    let four = with(4).await?;
    Ok(vec![
        (&metrics::ONE_NOTIFIER, one.per_second),
        (&metrics::TWO_NOTIFIERS, two.per_second),
        (&metrics::FOUR_NOTIFIERS, four.per_second),
        (&metrics::NOTIFIER_SPEEDUP, four.per_second / one.per_second),
        (&metrics::DUPLICATES, f64::from(one.duplicates + two.duplicates + four.duplicates)),
    ])
}

async fn drain(
    bench: &Bench,
    stack: &Stack,
    count: u64,
    notifiers: usize,
    delay: Duration,
) -> Result<Drained> {
    let sandbox = bench.servers.sandbox()?;
    stack.prepare(&sandbox).await?;
    let server = stack.chat(&sandbox).start().await?;

    let request = stack.request(server.address);
    let until = StopAfter::Sent(count);
    closed_loop(server.address, bench.options.connections, request, Duration::ZERO, until, || {}).await?;
    if stack.is_deskbell() {
        // Deskbell acknowledges a message before publishing its event; the baseline publishes first.
        let published =
            "DO $$ BEGIN ASSERT NOT EXISTS (SELECT FROM outbox WHERE published_at IS NULL); END $$";
        let is_published = || async { sandbox.database.execute(published).is_ok() };
        wait_until("all events are published", PUBLISH_TIMEOUT, is_published).await;
    }
    server.stop();

    let mut sink = SmsSink::responding_after(delay).await?;
    let notifiers: Vec<_> = (0..notifiers).map(|_| stack.notifier(&sandbox, sink.address).spawn()).collect();
    let drained = timeout(DRAIN_TIMEOUT, receive_all(&mut sink, count)).await.ok().flatten();
    let mut drained = drained.with_context(|| format!("backlog not drained; {}", notifiers[0].log()))?;

    // Keep serving while the notifiers finish their requests. Any further text is a duplicate.
    tokio::task::spawn_blocking(|| notifiers.into_iter().for_each(Service::stop)).await?;
    drained.duplicates += u32::try_from(sink.arrivals.len())?;
    Ok(drained)
}

/// Measures from the first text until every chat has had one.
async fn receive_all(sink: &mut SmsSink, count: u64) -> Option<Drained> {
    let first = sink.arrivals.recv().await?;
    let mut texted = HashSet::from([first.number()?]);
    let mut last_at = first.at;
    let mut duplicates = 0;
    while (texted.len() as u64) < count {
        let text = sink.arrivals.recv().await?;
        duplicates += u32::from(!texted.insert(text.number()?));
        last_at = text.at;
    }
    let per_second = f64::from(u32::try_from(count - 1).ok()?) / (last_at - first.at).as_secs_f64();
    Some(Drained { per_second, duplicates })
}
