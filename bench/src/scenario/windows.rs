//! Memory per idle widget, each in its own conversation, and the connection accept rate.

use std::time::Duration;

use anyhow::{Result, ensure};
use tokio::time::sleep;

use super::{Bench, Sample};
use crate::chat;
use crate::figures;
use crate::holder::Holder;
use crate::proc::anonymous_memory;
use crate::stack::Stack;

/// Long enough for start-up work to finish.
const SETTLE: Duration = Duration::from_secs(3);
/// Long enough to ping every widget and poll every conversation more than once.
const HOLD: Duration = Duration::from_secs(40);

pub(super) async fn run(bench: &Bench, stack: &Stack) -> Result<Vec<Sample>> {
    let count = bench.options.windows;
    let site = bench.servers.site()?;
    stack.prepare_site(&site).await?;
    let server = stack.chat(&site).start().await?;
    let chats = chat::begin(stack, server.address, count).await?;
    server.stop();

    // Restart, so that memory used to create the conversations is not counted.
    let server = stack.chat(&site).start().await?;
    sleep(SETTLE).await;
    let before = anonymous_memory(server.pid())?;
    let openings = chats.iter().map(|chat| stack.opening(chat)).collect();
    let holder = Holder::open(server.address, openings).await?;
    let took = holder.took;
    sleep(HOLD).await;
    let after = anonymous_memory(server.pid())?;
    let held = u64::try_from(holder.close().await?)?;
    ensure!(held == count, "{held} of {count} widgets stayed connected:\n{}", server.log());
    server.stop();
    let count = f64::from(u32::try_from(count)?);
    let grown = f64::from(u32::try_from(after.saturating_sub(before))?);
    Ok(vec![(&figures::WINDOW_MEMORY, grown / count), (&figures::WINDOW_RATE, count / took.as_secs_f64())])
}
