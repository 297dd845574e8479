//! Latency from one widget to the last of many others in the same conversation.

use std::cell::Cell;
use std::rc::Rc;
use std::time::{Duration, Instant};

use anyhow::{Context as _, Result};
use tokio::sync::Notify;
use tokio::task::spawn_local;
use tokio::time::{sleep, timeout};

use super::{Bench, Sample};
use crate::chat;
use crate::figures;
use crate::proc::cpu_time;
use crate::stack::{Stack, Urgency};
use crate::tag;
use crate::timing::Latencies;
use crate::window::Window;

/// Message count and urgency of each phase; the first is the warm-up.
const PHASES: [(u32, Urgency); 3] = [(20, Urgency::Ordinary), (60, Urgency::Ordinary), (60, Urgency::Urgent)];
/// Pause between messages, so that they do not overlap and stay under the frame rate limit.
const REST: Duration = Duration::from_millis(80);
const HEARD_WITHIN: Duration = Duration::from_secs(20);
/// The baseline accepts a connection before adding it to its room.
const SETTLE: Duration = Duration::from_secs(2);

#[derive(Debug, Default)]
struct Audience {
    size: usize,
    number: Cell<Option<u64>>,
    heard: Cell<usize>,
    all_heard: Notify,
}

pub(super) async fn run(bench: &Bench, stack: &Stack) -> Result<Vec<Sample>> {
    let site = bench.servers.site()?;
    stack.prepare_site(&site).await?;
    let server = stack.chat(&site).start().await?;
    let chat = chat::begin(stack, server.address, 1).await?.pop().context("no chat was created")?;
    let audience = Rc::new(Audience { size: bench.options.audience, ..Audience::default() });
    for _ in 0..audience.size {
        let window = Window::open(server.address, &stack.opening(&chat)).await?;
        spawn_local(Rc::clone(&audience).listen(window));
    }
    let mut author = Window::open(server.address, &stack.opening(&chat)).await?;
    sleep(SETTLE).await;
    let mut numbers = 1_u64..;
    let (mut medians, mut used) = (Vec::new(), Vec::new());
    for (count, urgency) in PHASES {
        let before = cpu_time(server.pid());
        let mut latencies = Latencies::default();
        for number in numbers.by_ref().take(count as usize) {
            let text = stack.said(&chat, number, urgency);
            latencies.record(audience.told(&mut author, number, &text).await?);
            sleep(REST).await;
        }
        medians.push(latencies.quantile_ms(0.5));
        used.push((cpu_time(server.pid()) - before).as_secs_f64() * 1000.0 / f64::from(count));
    }
    server.stop();
    Ok(vec![
        (&figures::BROADCAST, medians[1]),
        (&figures::BROADCAST_EVENT, medians[2]),
        (&figures::BROADCAST_CPU, used[1]),
    ])
}

impl Audience {
    async fn listen(self: Rc<Self>, mut window: Window) {
        // A dropped connection shows up as a timeout in `time_broadcast`.
        while let Ok(text) = window.receive().await {
            let number = tag::find(text.as_bytes());
            if number.is_some() && number == self.number.get() {
                self.heard.set(self.heard.get() + 1);
                if self.heard.get() == self.size {
                    self.all_heard.notify_one();
                }
            }
        }
    }

    /// Sends a message and returns the time until every widget has received it.
    async fn told(&self, author: &mut Window, number: u64, text: &str) -> Result<Duration> {
        self.number.set(Some(number));
        self.heard.set(0);
        let start = Instant::now();
        author.say(text).await?;
        let heard = timeout(HEARD_WITHIN, self.all_heard.notified()).await;
        let took = start.elapsed();
        heard.with_context(|| format!("{} of {} widgets received it", self.heard.get(), self.size))?;
        author.acknowledged().await?;
        Ok(took)
    }
}
