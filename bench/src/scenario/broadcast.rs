//! Latency from one widget to the last of many others in the same conversation.

use std::cell::Cell;
use std::rc::Rc;
use std::time::{Duration, Instant};

use anyhow::{Context as _, Result};
use tokio::sync::Notify;
use tokio::task::spawn_local;
use tokio::time::{sleep, timeout};

use super::{Bench, Sample};
use crate::latency_stats::Latencies;
use crate::message_tag;
use crate::metrics;
use crate::stack::{Stack, Urgency};
use crate::start_chats;
use crate::widget_client::WidgetClient;

const WARMUP_MESSAGES: u64 = 20;
const MESSAGES: u64 = 60;
/// Pause between messages, so that they do not overlap and stay under the frame rate limit.
const PAUSE: Duration = Duration::from_millis(80);
const RECEIVE_TIMEOUT: Duration = Duration::from_secs(20);
/// The baseline accepts a connection before adding it to its room.
const SETTLE: Duration = Duration::from_secs(2);

#[derive(Debug, Default)]
struct Audience {
    size: usize,
    number: Cell<Option<u64>>,
    received: Cell<usize>,
    all_received: Notify,
}

pub(super) async fn run(bench: &Bench, stack: &Stack) -> Result<Vec<Sample>> {
    let sandbox = bench.servers.sandbox()?;
    stack.prepare(&sandbox).await?;
    let server = stack.chat(&sandbox).start().await?;
    let chat =
        start_chats::start_many(stack, server.address, 1).await?.pop().context("no chat was created")?;

    let audience = Rc::new(Audience { size: bench.options.audience, ..Audience::default() });
    for _ in 0..audience.size {
        let widget = WidgetClient::open(server.address, &stack.handshake(&chat)).await?;
        spawn_local(Rc::clone(&audience).listen(widget));
    }
    let mut author = WidgetClient::open(server.address, &stack.handshake(&chat)).await?;
    sleep(SETTLE).await;

    let mut latencies = Latencies::default();
    for number in 1..=WARMUP_MESSAGES + MESSAGES {
        let text = stack.message_frame(&chat, number, Urgency::Normal);
        let latency = audience.time_broadcast(&mut author, number, &text).await?;
        if number > WARMUP_MESSAGES {
            latencies.record(latency);
        }
        sleep(PAUSE).await;
    }

    server.stop();
    Ok(vec![(&metrics::BROADCAST, latencies.quantile_ms(0.5))])
}

impl Audience {
    async fn listen(self: Rc<Self>, mut widget: WidgetClient) {
        // A dropped connection shows up as a timeout in `time_broadcast`.
        while let Ok(text) = widget.receive().await {
            let number = message_tag::find(text.as_bytes());
            if number.is_some() && number == self.number.get() {
                self.received.set(self.received.get() + 1);
                if self.received.get() == self.size {
                    self.all_received.notify_one();
                }
            }
        }
    }

    /// Sends a message and returns the time until every widget has received it.
    async fn time_broadcast(&self, author: &mut WidgetClient, number: u64, text: &str) -> Result<Duration> {
        self.number.set(Some(number));
        self.received.set(0);
        let start = Instant::now();
        author.send_text(text).await?;
        let received = timeout(RECEIVE_TIMEOUT, self.all_received.notified()).await;
        let elapsed = start.elapsed();
        received.with_context(|| format!("{} of {} widgets received it", self.received.get(), self.size))?;
        author.wait_for_ack().await?;
        Ok(elapsed)
    }
}
