//! Load generator: customers who keep sending messages and retry each until it's acknowledged.

use std::sync::Arc;
use std::time::Duration;

use deskbell_testkit::wait_until;
use tokio::task::JoinSet;
use tokio::time::{Instant, Interval, interval_at};
use tokio_util::sync::CancellationToken;
use uuid::Uuid;

use crate::message_ledger::Ledger;
use crate::{Chat, FirstMessage, Website};

/// How long one message is retried.
const RETRY_TIMEOUT: Duration = Duration::from_secs(180);
/// Pause between retries, and between a customer's messages.
const SEND_INTERVAL: Duration = Duration::from_millis(120);
const FOLLOW_UP_MESSAGES: usize = 2;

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
            tasks.spawn(run_visitor(website.clone(), number, stop.clone()));
        }
        Self { ledger: Arc::clone(ledger), stop, visitors: tasks }
    }

    /// Waits until `messages` more messages are acknowledged.
    pub async fn wait_for_acks(&self, messages: usize) {
        let goal = self.ledger.ack_count() + messages;
        let what = format!("{messages} more messages are acknowledged");
        wait_until(&what, RETRY_TIMEOUT, async || self.ledger.ack_count() >= goal).await;
    }

    /// Waits for `duration` and asserts that messages were acknowledged meanwhile.
    pub async fn run_for(&self, duration: Duration) {
        let before = self.ledger.ack_count();
        let deadline = Instant::now() + duration;
        wait_until("the duration has elapsed", duration * 2, async || Instant::now() >= deadline).await;
        assert!(self.ledger.ack_count() > before, "no message was acknowledged within {duration:?}");
    }

    /// Lets the customers finish their current chats.
    pub async fn stop(mut self) {
        self.stop.cancel();
        while let Some(visitor) = self.visitors.join_next().await {
            visitor.expect("visitor task succeeds");
        }
    }
}

async fn run_visitor(website: Website, visitor: usize, stop: CancellationToken) {
    for number in 0.. {
        if stop.is_cancelled() {
            return;
        }
        let new_chat = FirstMessage::new(format!("Visitor {visitor}, chat {number}: my sink leaks 💧"));
        let chat = start_chat_with_retry(&website, &new_chat).await;
        for further in 0..FOLLOW_UP_MESSAGES {
            send_with_retry(&chat, &format!("And {further} more, visitor {visitor}, chat {number}")).await;
        }
    }
}

async fn start_chat_with_retry(website: &Website, new_chat: &FirstMessage) -> Chat {
    let mut retry = RetryTimer::new();
    loop {
        retry.pause().await;
        match website.try_start_chat(new_chat).await {
            Ok(chat) => return chat,
            Err(error) => retry.check_deadline(&error),
        }
    }
}

async fn send_with_retry(chat: &Chat, body: &str) {
    let id = Uuid::new_v4();
    let mut retry = RetryTimer::new();
    loop {
        retry.pause().await;
        match chat.try_send(id, body).await {
            Ok(_stored) => return,
            Err(error) => retry.check_deadline(&error),
        }
    }
}

struct RetryTimer {
    pace: Interval,
    ends_at: Instant,
}

impl RetryTimer {
    fn new() -> Self {
        Self {
            pace: interval_at(Instant::now() + SEND_INTERVAL, SEND_INTERVAL),
            ends_at: Instant::now() + RETRY_TIMEOUT,
        }
    }

    async fn pause(&mut self) {
        self.pace.tick().await;
    }

    fn check_deadline(&self, error: &str) {
        assert!(Instant::now() < self.ends_at, "not acknowledged within {RETRY_TIMEOUT:?}: {error}");
    }
}
