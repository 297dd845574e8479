//! Latency between two widgets in one conversation, including storing the message and its event.

use std::time::{Duration, Instant};

use anyhow::Result;
use tokio::time::{sleep, timeout};

use super::{Bench, Sample};
use crate::latency_stats::Latencies;
use crate::message_tag;
use crate::metrics;
use crate::stack::{Stack, Urgency};
use crate::start_chats::{self, Chat};
use crate::widget_client::WidgetClient;

/// The pairs take turns, because frames are rate-limited per client.
const PAIRS: u64 = 128;
const WARMUP: Duration = Duration::from_secs(2);
const RECEIVE_TIMEOUT: Duration = Duration::from_secs(20);
/// The baseline accepts a connection before adding it to its room.
const SETTLE: Duration = Duration::from_secs(1);

#[derive(Debug)]
struct Pair {
    chat: Chat,
    sender: WidgetClient,
    receiver: WidgetClient,
}

pub(super) async fn run(bench: &Bench, stack: &Stack) -> Result<Vec<Sample>> {
    let sandbox = bench.servers.sandbox()?;
    stack.prepare(&sandbox).await?;
    let server = stack.chat(&sandbox).start().await?;
    let mut pairs = Vec::new();
    for chat in start_chats::start_many(stack, server.address, PAIRS).await? {
        let handshake = stack.handshake(&chat);
        let sender = WidgetClient::open(server.address, &handshake).await?;
        let receiver = WidgetClient::open(server.address, &handshake).await?;
        pairs.push(Pair { chat, sender, receiver });
    }
    sleep(SETTLE).await;
    let duration = Duration::from_secs(bench.options.seconds);
    let mut numbers = 0..;
    measure(stack, &mut pairs, &mut numbers, WARMUP).await?;
    let flushed = measure(stack, &mut pairs, &mut numbers, duration).await?;
    bench.servers.set_fsync(false).await?;
    let unflushed = measure(stack, &mut pairs, &mut numbers, duration).await;
    bench.servers.set_fsync(true).await?;
    server.stop();
    Ok(vec![
        (&metrics::MESSAGE_LATENCY_P50, flushed.quantile_ms(0.50)),
        (&metrics::MESSAGE_LATENCY_P99, flushed.quantile_ms(0.99)),
        (&metrics::MESSAGE_LATENCY_NO_FSYNC, unflushed?.quantile_ms(0.50)),
    ])
}

async fn measure(
    stack: &Stack,
    pairs: &mut [Pair],
    numbers: &mut impl Iterator<Item = u64>,
    duration: Duration,
) -> Result<Latencies> {
    let mut latencies = Latencies::default();
    let until = Instant::now() + duration;
    while Instant::now() < until {
        for (Pair { chat, sender, receiver }, number) in pairs.iter_mut().zip(&mut *numbers) {
            let text = stack.message_frame(chat, number, Urgency::Urgent);
            let start = Instant::now();
            sender.send_text(&text).await?;
            timeout(RECEIVE_TIMEOUT, wait_for_message(receiver, number)).await??;
            latencies.record(start.elapsed());
            sender.wait_for_ack().await?;
        }
    }
    Ok(latencies)
}

async fn wait_for_message(receiver: &mut WidgetClient, number: u64) -> Result<()> {
    while message_tag::find(receiver.receive().await?.as_bytes()) != Some(number) {}
    Ok(())
}
