//! Latency between two widgets in one conversation, including storing the message and its event.

use std::time::{Duration, Instant};

use anyhow::Result;
use tokio::time::{sleep, timeout};

use super::{Bench, Sample};
use crate::chat::{self, Chat};
use crate::figures;
use crate::stack::{Stack, Urgency};
use crate::tag;
use crate::timing::Latencies;
use crate::window::Window;

/// The pairs take turns, because frames are rate-limited per client.
const PAIRS: u64 = 128;
const WARMUP: Duration = Duration::from_secs(2);
const HEARD_WITHIN: Duration = Duration::from_secs(20);
/// The baseline accepts a connection before adding it to its room.
const SETTLE: Duration = Duration::from_secs(1);

#[derive(Debug)]
struct Pair {
    chat: Chat,
    speaker: Window,
    listener: Window,
}

pub(super) async fn run(bench: &Bench, stack: &Stack) -> Result<Vec<Sample>> {
    let site = bench.servers.site()?;
    stack.prepare_site(&site).await?;
    let server = stack.chat(&site).start().await?;
    let mut pairs = Vec::new();
    for chat in chat::begin(stack, server.address, PAIRS).await? {
        let opening = stack.opening(&chat);
        let speaker = Window::open(server.address, &opening).await?;
        let listener = Window::open(server.address, &opening).await?;
        pairs.push(Pair { chat, speaker, listener });
    }
    sleep(SETTLE).await;
    let length = Duration::from_secs(bench.options.seconds);
    let mut numbers = 0..;
    speak(stack, &mut pairs, &mut numbers, WARMUP).await?;
    let flushed = speak(stack, &mut pairs, &mut numbers, length).await?;
    bench.servers.set_flushing(false).await?;
    let unflushed = speak(stack, &mut pairs, &mut numbers, length).await;
    bench.servers.set_flushing(true).await?;
    server.stop();
    Ok(vec![
        (&figures::ACROSS_P50, flushed.quantile_ms(0.50)),
        (&figures::ACROSS_P99, flushed.quantile_ms(0.99)),
        (&figures::ACROSS_UNFLUSHED, unflushed?.quantile_ms(0.50)),
    ])
}

async fn speak(
    stack: &Stack,
    pairs: &mut [Pair],
    numbers: &mut impl Iterator<Item = u64>,
    length: Duration,
) -> Result<Latencies> {
    let mut latencies = Latencies::default();
    let until = Instant::now() + length;
    while Instant::now() < until {
        for (Pair { chat, speaker, listener }, number) in pairs.iter_mut().zip(&mut *numbers) {
            let text = stack.said(chat, number, Urgency::Urgent);
            let start = Instant::now();
            speaker.say(&text).await?;
            timeout(HEARD_WITHIN, heard(listener, number)).await??;
            latencies.record(start.elapsed());
            speaker.acknowledged().await?;
        }
    }
    Ok(latencies)
}

async fn heard(listener: &mut Window, number: u64) -> Result<()> {
    while tag::find(listener.receive().await?.as_bytes()) != Some(number) {}
    Ok(())
}
