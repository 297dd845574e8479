//! Throughput of the single process on SQLite, which texts the owner about each chat while it stores more.

use std::time::{Duration, Instant};

use anyhow::Result;

use super::ingest::{WARMUP, cpu_per_message};
use super::{Bench, Sample};
use crate::load_generator::{StopAfter, closed_loop};
use crate::metrics;
use crate::procfs::cpu_time;
use crate::stack::{Deployment, Installation, Stack};

/// A small site's burst. More connections would only make each commit's batch larger.
pub(super) const CONNECTIONS: usize = 16;

pub(super) async fn run(bench: &Bench, stack: &Stack) -> Result<Vec<Sample>> {
    let installation = Installation::create(&bench.servers, stack, Deployment::Sqlite).await?;
    let mut running = installation.start().await?;
    let pid = running.pids().next();

    let duration = Duration::from_secs(bench.options.seconds);
    let mut started = Instant::now();
    let mut cpu_before = None;
    let request = stack.request(running.chat);
    let load = closed_loop(running.chat, CONNECTIONS, request, WARMUP, StopAfter::Elapsed(duration), || {
        started = Instant::now();
        cpu_before = pid.map(cpu_time);
    })
    .await?;
    let cpu = cpu_per_message(cpu_before, pid.map(cpu_time), &load);

    let mut texts = 0.0;
    while let Ok(text) = running.twilio.arrivals.try_recv() {
        if (started..started + duration).contains(&text.at) {
            texts += 1.0;
        }
    }

    Ok(vec![
        (&metrics::SQLITE_INGEST, load.per_second()),
        (&metrics::SQLITE_INGEST_TEXTS, texts / duration.as_secs_f64()),
        (&metrics::SQLITE_INGEST_CPU, cpu),
    ])
}
