//! Load generator: customers who keep sending messages and retry each until it's acknowledged.

use std::sync::Arc;
use std::time::Duration;

use deskbell_testkit::wait_until;
use tokio::task::JoinSet;
use tokio::time::{Instant, Interval, interval_at};
use tokio_util::sync::CancellationToken;
use uuid::Uuid;

use crate::ledger::Ledger;
use crate::{Chat, Opening, Website};

/// How long one message is retried.
const PATIENCE: Duration = Duration::from_secs(180);
/// Pause between retries, and between a customer's messages.
const PACE: Duration = Duration::from_millis(120);
const FURTHER_MESSAGES: usize = 2;

#[derive(Debug)]
pub struct Load {
    ledger: Arc<Ledger>,
    stop: CancellationToken,
    visitors: JoinSet<()>,
}

impl Load {
    /// Starts `visitors` concurrent customers, each writing one chat after another.
    pub fn start(website: &Website, ledger: &Arc<Ledger>, visitors: usize) -> Self {
        let stop = CancellationToken::new();
        let mut tasks = JoinSet::new();
        for number in 0..visitors {
            tasks.spawn(visit(website.clone(), number, stop.clone()));
        }
        Self { ledger: Arc::clone(ledger), stop, visitors: tasks }
    }

    /// Waits until `messages` more messages are acknowledged.
    pub async fn goes_on(&self, messages: usize) {
        let goal = self.ledger.acknowledgements() + messages;
        let what = format!("{messages} more messages are acknowledged");
        wait_until(&what, PATIENCE, async || self.ledger.acknowledgements() >= goal).await;
    }

    /// Waits for `duration` and asserts that messages were acknowledged meanwhile.
    pub async fn goes_on_for(&self, duration: Duration) {
        let (before, over) = (self.ledger.acknowledgements(), Instant::now() + duration);
        wait_until("the duration has elapsed", duration * 2, async || Instant::now() >= over).await;
        assert!(self.ledger.acknowledgements() > before, "no message was acknowledged within {duration:?}");
    }

    /// Lets the customers finish their current chats.
    pub async fn stop(mut self) {
        self.stop.cancel();
        while let Some(visitor) = self.visitors.join_next().await {
            visitor.expect("visitor task succeeds");
        }
    }
}

async fn visit(website: Website, visitor: usize, stop: CancellationToken) {
    for number in 0.. {
        if stop.is_cancelled() {
            return;
        }
        let opening = Opening::saying(format!("Visitor {visitor}, chat {number}: my sink leaks 💧"));
        let chat = begin(&website, &opening).await;
        for further in 0..FURTHER_MESSAGES {
            write(&chat, &format!("And {further} more, visitor {visitor}, chat {number}")).await;
        }
    }
}

async fn begin(website: &Website, opening: &Opening) -> Chat {
    let mut patience = Patience::new();
    loop {
        patience.pause().await;
        match website.try_begin(opening).await {
            Ok(chat) => return chat,
            Err(trouble) => patience.bear(&trouble),
        }
    }
}

async fn write(chat: &Chat, body: &str) {
    let (id, mut patience) = (Uuid::new_v4(), Patience::new());
    loop {
        patience.pause().await;
        match chat.try_write(id, body).await {
            Ok(_stored) => return,
            Err(trouble) => patience.bear(&trouble),
        }
    }
}

struct Patience {
    pace: Interval,
    ends_at: Instant,
}

impl Patience {
    fn new() -> Self {
        Self { pace: interval_at(Instant::now() + PACE, PACE), ends_at: Instant::now() + PATIENCE }
    }

    async fn pause(&mut self) {
        self.pace.tick().await;
    }

    fn bear(&self, trouble: &str) {
        assert!(Instant::now() < self.ends_at, "not acknowledged within {PATIENCE:?}: {trouble}");
    }
}
