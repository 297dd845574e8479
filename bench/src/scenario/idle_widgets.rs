//! Memory per idle widget, each in its own conversation, and the connection accept rate.

use std::time::Duration;

use anyhow::{Result, ensure};
use tokio::time::sleep;

use super::{Bench, Sample};
use crate::connection_holder::ConnectionHolder;
use crate::metrics;
use crate::procfs::anonymous_memory;
use crate::stack::Stack;
use crate::start_chats;

/// Long enough for start-up work to finish.
const SETTLE: Duration = Duration::from_secs(3);
/// Long enough to ping every widget and poll every conversation more than once.
const HOLD: Duration = Duration::from_secs(40);

pub(super) async fn run(bench: &Bench, stack: &Stack) -> Result<Vec<Sample>> {
    let count = bench.options.windows;
    let sandbox = bench.servers.sandbox()?;
    stack.prepare(&sandbox).await?;
    let server = stack.chat(&sandbox).start().await?;
    let chats = start_chats::start_many(stack, server.address, count).await?;
    server.stop();

    // Restart, so that memory used to create the conversations is not counted.
    let server = stack.chat(&sandbox).start().await?;
    sleep(SETTLE).await;
    let before = anonymous_memory(server.pid())?;

    let handshakes = chats.iter().map(|chat| stack.handshake(chat)).collect();
    let holder = ConnectionHolder::open(server.address, handshakes).await?;
    let elapsed = holder.elapsed;
    sleep(HOLD).await;
    let after = anonymous_memory(server.pid())?;

    let held = u64::try_from(holder.close().await?)?;
    ensure!(held == count, "{held} of {count} widgets stayed connected:\n{}", server.log());
    server.stop();

    let count = f64::from(u32::try_from(count)?);
    let growth = f64::from(u32::try_from(after.saturating_sub(before))?);
    Ok(vec![
        (&metrics::WIDGET_MEMORY, growth / count),
        (&metrics::WIDGET_CONNECT_RATE, count / elapsed.as_secs_f64()),
    ])
}
