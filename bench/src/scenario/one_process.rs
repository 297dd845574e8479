//! The single process on SQLite that most sites run.

use std::time::Duration;

use anyhow::{Result, ensure};
use tokio::time::sleep;

use super::idle_memory::megabytes;
use super::sms_latency::measure_after_warmup;
use super::{Bench, Sample};
use crate::metrics;
use crate::procfs::{cpu_time, memory};
use crate::stack::{Deployment, Installation, Stack};

/// On SQLite, background jobs slow down 30 seconds after the last change.
const IDLE_AFTER: Duration = Duration::from_secs(35);
/// CPU time is counted in steps of 10 ms, so this gives a resolution of 0.05%.
const IDLE_TIME: Duration = Duration::from_secs(20);

pub(super) async fn run(bench: &Bench, stack: &Stack) -> Result<Vec<Sample>> {
    let installation = Installation::create(&bench.servers, stack, Deployment::Sqlite).await?;
    // Only the first start hashes a password, which takes more memory than everything else.
    installation.start().await?.stop();
    let mut running = installation.start().await?;
    let pids: Vec<u32> = running.pids().collect();
    let idle_cpu = idle_cpu_percent(&pids).await;
    let idle_memory = megabytes(memory(pids[0])?.resident);

    let texts = measure_after_warmup(bench, &mut running.twilio, running.chat, stack).await?;
    ensure!(texts.count() as u64 == bench.options.rate * bench.options.seconds, "texts are missing");
    Ok(vec![
        (&metrics::SQLITE_IDLE_MEMORY, idle_memory),
        (&metrics::SQLITE_IDLE_CPU, idle_cpu),
        (&metrics::SQLITE_SMS, texts.quantile_ms(0.5)),
    ])
}

/// The share of one core that these processes and their children use without any traffic.
pub(super) async fn idle_cpu_percent(pids: &[u32]) -> f64 {
    let used = || pids.iter().copied().map(cpu_time).sum::<Duration>();
    sleep(IDLE_AFTER).await;
    let before = used();
    sleep(IDLE_TIME).await;
    100.0 * used().saturating_sub(before).div_duration_f64(IDLE_TIME)
}
