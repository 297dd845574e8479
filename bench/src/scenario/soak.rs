//! Runs a mixed load on both deployments at once, and checks that their resource use stays flat.

mod workload;

use std::path::{Path, PathBuf};
use std::time::Duration;

use anyhow::{Context as _, Result};
use tokio::time::sleep;

use super::idle_memory::megabytes;
use super::{Bench, Sample};
use crate::latency_stats::median;
use crate::servers::Servers;
use crate::stack::{Deployment, Installation, Stack};
use crate::{metrics, procfs};

const READINGS: usize = 60;
/// Compared with the last sixth of the run. The first third is left out, because caches fill up and PostgreSQL's
/// log grows until its second checkpoint, after ten minutes.
const AFTER_WARMUP: std::ops::Range<usize> = 20..30;
const END: std::ops::Range<usize> = 50..60;

/// Memory in MB, open connections, the size of the write-ahead log in MB, and CPU use in percent of a core.
type Reading = [f64; 4];

pub(super) async fn run(bench: &Bench, stack: &Stack) -> Result<Vec<Sample>> {
    // With its default settings, PostgreSQL runs checkpoints and recycles its log.
    let servers = Servers::start(&[])?;
    let duration = Duration::from_secs(60) * bench.options.soak_minutes;
    let on = |deployment| soak(&servers, stack, deployment, duration);
    let readings = tokio::try_join!(on(Deployment::Postgres), on(Deployment::Sqlite))?;
    let mut samples = Vec::new();
    for (index, readings) in <[_; 2]>::from(readings).iter().enumerate() {
        let growth =
            [&metrics::SOAK_MEMORY, &metrics::SOAK_CONNECTIONS, &metrics::SOAK_WAL, &metrics::SOAK_CPU];
        for (resource, metrics) in growth.into_iter().enumerate() {
            let values: Vec<f64> = readings.iter().map(|reading| reading[resource]).collect();
            samples.push((&metrics[index], median(&values[END]) / median(&values[AFTER_WARMUP])));
        }
    }
    Ok(samples)
}

async fn soak(
    servers: &Servers,
    stack: &Stack,
    deployment: Deployment,
    duration: Duration,
) -> Result<Vec<Reading>> {
    let installation = Installation::create(servers, stack, deployment).await?;
    let mut running = installation.start().await?;
    let pids: Vec<u32> = running.pids().collect();

    let (wal, database) = match deployment {
        Deployment::Postgres => {
            let pid = servers.postgres_pid().context("PostgreSQL has stopped")?;
            // The server's working directory is its data directory.
            (PathBuf::from(format!("/proc/{pid}/cwd/pg_wal")), Some(pid))
        }
        Deployment::Sqlite => (installation.sqlite_file().with_extension("sqlite-wal"), None),
    };
    let cpu_time = || pids.iter().copied().chain(database).map(procfs::cpu_time).sum::<Duration>();

    let watch = async {
        let mut readings = Vec::new();
        let interval = duration / u32::try_from(READINGS)?;
        while readings.len() < READINGS {
            let before = cpu_time();
            sleep(interval).await;
            let cpu = 100.0 * cpu_time().saturating_sub(before).div_duration_f64(interval);
            let [memory, connections, wal] = read(&pids, &wal)?;
            eprintln!(
                "{deployment:?}: {memory:.1} MB of memory, {connections} connections, {wal:.1} MB of WAL, {cpu:.1}% CPU"
            );
            readings.push([memory, connections, wal, cpu]);
        }
        anyhow::Ok(readings)
    };

    let (readings, ()) = tokio::try_join!(watch, workload::run(&mut running, stack, duration))?;
    Ok(readings)
}

fn read(pids: &[u32], wal: &Path) -> Result<[f64; 3]> {
    let mut memory = 0;
    let mut connections = 0;
    for pid in pids {
        memory += procfs::memory(*pid)?.resident;
        connections += procfs::open_sockets(*pid)?;
    }
    Ok([megabytes(memory), f64::from(connections), megabytes(size(wal)? / 1_024)])
}

/// The size of a file, or of the files in a directory.
fn size(path: &Path) -> Result<u64> {
    if !path.is_dir() {
        return Ok(path.metadata()?.len());
    }
    // PostgreSQL may rename a file in the meantime.
    Ok(path.read_dir()?.filter_map(|entry| entry.ok()?.metadata().ok()).map(|file| file.len()).sum())
}
