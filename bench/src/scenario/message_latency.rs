//! Latency between two widgets in one conversation, including storing the message. Both stacks raise an event for a
//! conversation's first urgent message, and none for an ordinary one.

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
const PAIRS: u64 = 400;
/// Pairs whose urgent messages only warm up the server.
const WARMUP_PAIRS: usize = 100;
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

    let mut numbers = PAIRS..;
    measure(stack, &mut pairs, &mut numbers, Urgency::Normal, WARMUP).await?;
    let duration = Duration::from_secs(bench.options.seconds);
    let ordinary = measure(stack, &mut pairs, &mut numbers, Urgency::Normal, duration).await?;

    let (warmup, timed) = pairs.split_at_mut(WARMUP_PAIRS);
    measure(stack, warmup, &mut numbers, Urgency::Urgent, Duration::ZERO).await?;
    let urgent = measure(stack, timed, &mut numbers, Urgency::Urgent, Duration::ZERO).await?;

    server.stop();
    Ok(vec![
        (&metrics::MESSAGE_LATENCY, ordinary.quantile_ms(0.50)),
        (&metrics::URGENT_MESSAGE_LATENCY, urgent.quantile_ms(0.50)),
    ])
}

/// Sends one message per pair, and repeats that until `duration` has passed.
async fn measure(
    stack: &Stack,
    pairs: &mut [Pair],
    numbers: &mut impl Iterator<Item = u64>,
    urgency: Urgency,
    duration: Duration,
) -> Result<Latencies> {
    let mut latencies = Latencies::default();
    let until = Instant::now() + duration;
    loop {
        for (Pair { chat, sender, receiver }, number) in pairs.iter_mut().zip(&mut *numbers) {
            let text = stack.message_frame(chat, number, urgency);
            let start = Instant::now();
            sender.send_text(&text).await?;
            timeout(RECEIVE_TIMEOUT, wait_for_message(receiver, number)).await??;
            latencies.record(start.elapsed());
            sender.wait_for_ack().await?;
        }

        if Instant::now() >= until {
            return Ok(latencies);
        }
    }
}

async fn wait_for_message(receiver: &mut WidgetClient, number: u64) -> Result<()> {
    while message_tag::find(receiver.receive().await?.as_bytes()) != Some(number) {}
    Ok(())
}
