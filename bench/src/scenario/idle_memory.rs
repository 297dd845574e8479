//! Idle memory of the chat server and the notifier.

use std::time::Duration;

use anyhow::Result;
use tokio::time::sleep;

use super::{Bench, Sample};
use crate::metrics;
use crate::procfs::memory;
use crate::stack::Stack;
use crate::twilio_stub::SmsSink;

/// Long enough for start-up work to finish.
const SETTLE: Duration = Duration::from_secs(3);

pub(super) async fn run(bench: &Bench, stack: &Stack) -> Result<Vec<Sample>> {
    let sandbox = bench.servers.sandbox()?;
    stack.prepare(&sandbox).await?;
    let sink = SmsSink::listen().await?;
    let server = stack.chat(&sandbox).start().await?;
    let notifier = stack.notifier(&sandbox, sink.address).start().await?;
    sleep(SETTLE).await;
    let server = memory(server.pid())?;
    let notifier = memory(notifier.pid())?;
    Ok(vec![
        (&metrics::IDLE_MEMORY, megabytes(server.resident + notifier.resident)),
        (&metrics::IDLE_PSS, megabytes(server.proportional + notifier.proportional)),
    ])
}

pub(super) fn megabytes(kib: u64) -> f64 {
    f64::from(u32::try_from(kib).unwrap_or(u32::MAX)) * 1024.0 / 1e6
}
