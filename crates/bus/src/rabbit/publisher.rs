//! Publishes pending events in groups, each group on a channel that nothing else is using.
//!
//! The broker returns an unroutable event, then confirms it. lapin attaches a returned message to the channel's next
//! confirm, so a confirm does not say *which* event came back. Once the whole group is confirmed, all its returns are
//! in and can be matched by event id. The exclusive channel also makes a timeout safe: the channel is discarded, along
//! with any late confirm.
//!
//! A single event is sent at once. Under load a group costs a few confirm frames and one wakeup on each side.

use std::collections::HashSet;
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;

use futures_util::future::try_join_all;
use lapin::options::{BasicPublishOptions, ConfirmSelectOptions};
use lapin::{Channel, Confirmation, Connection, PublisherConfirm};
use tokio::sync::{Semaphore, mpsc, oneshot};
use tokio::time::timeout;

use super::open_connection::FailureSignal;
use super::properties;
use super::topology::EVENTS_EXCHANGE;
use crate::{ConfirmOutcome, Event, PublishError, check_confirm};

/// Groups in flight: the next is sent while the broker stores the previous one.
const GROUPS_MAX: usize = 4;

/// Dropping `done` without a result means that the connection was lost.
#[derive(Debug)]
pub(super) struct Job {
    pub(super) event: Event,
    pub(super) done: oneshot::Sender<Result<(), PublishError>>,
}

#[derive(Debug, Clone, Copy)]
pub(super) struct PublishLimits {
    /// Maximum events in flight.
    pub(super) concurrency: u16,
    /// How long a group waits for its confirms.
    pub(super) timeout: Duration,
}

/// Publishes on one connection until it fails or all senders are dropped.
pub(super) struct Publisher {
    connection: Arc<Connection>,
    failure: Arc<FailureSignal>,
    group_max: usize,
    timeout: Duration,
    idle_channels: Mutex<Vec<Channel>>,
}

impl Publisher {
    pub(super) fn spawn(
        connection: Arc<Connection>,
        failure: Arc<FailureSignal>,
        limits: PublishLimits,
    ) -> mpsc::Sender<Job> {
        let group_max = usize::from(limits.concurrency).div_ceil(GROUPS_MAX).max(1);
        let (jobs, queue) = mpsc::channel(group_max);
        let publisher =
            Self { connection, failure, group_max, timeout: limits.timeout, idle_channels: Mutex::default() };
        tokio::spawn(Arc::new(publisher).run(queue));
        jobs
    }

    async fn run(self: Arc<Self>, mut queue: mpsc::Receiver<Job>) {
        let slots = Arc::new(Semaphore::new(GROUPS_MAX));
        loop {
            // Acquire the slot first, so that events arriving while all slots are busy form one group.
            let slot = Arc::clone(&slots).acquire_owned().await.expect("the semaphore is never closed");
            let mut group = Vec::new();
            let count = tokio::select! {
                count = queue.recv_many(&mut group, self.group_max) => count,
                _reason = self.failure.wait() => 0,
            };
            if count == 0 {
                return;
            }

            let publisher = Arc::clone(&self);
            tokio::spawn(async move {
                publisher.publish(group).await;
                drop(slot);
            });
        }
    }

    async fn publish(&self, group: Vec<Job>) {
        let results: Vec<_> = match timeout(self.timeout, self.try_publish(&group)).await {
            Ok(Ok(outcomes)) => outcomes.into_iter().map(check_confirm).collect(),
            Ok(Err(error)) => return self.failure.report(&error),
            Err(_elapsed) => vec![Err(PublishError::Timeout); group.len()],
        };
        for (job, verdict) in group.into_iter().zip(results) {
            // A caller that stopped waiting will publish again.
            let _ignored = job.done.send(verdict);
        }
    }

    /// Returns the outcomes in the order of `group`.
    async fn try_publish(&self, group: &[Job]) -> lapin::Result<Vec<ConfirmOutcome>> {
        let channel = match self.take_idle_channel() {
            Some(channel) => channel,
            None => self.open_channel().await?,
        };
        let confirms = try_join_all(group.iter().map(|job| publish_on(&channel, &job.event))).await?;

        let mut acked = Vec::with_capacity(group.len());
        let mut returned = HashSet::new();
        for confirm in confirms {
            let confirmation: Confirmation = confirm.await?;
            acked.push(confirmation.is_ack());
            let message = confirmation.take_message();
            returned.extend(message.and_then(|message| message.delivery.properties.message_id().clone()));
        }
        self.lock().push(channel);

        let outcome = |(job, acked): (&Job, bool)| ConfirmOutcome {
            acked,
            returned: !returned.is_empty() && returned.contains(job.event.id.to_string().as_str()),
        };
        Ok(group.iter().zip(acked).map(outcome).collect())
    }

    async fn open_channel(&self) -> lapin::Result<Channel> {
        let channel = self.connection.create_channel().await?;
        channel.confirm_select(ConfirmSelectOptions::default()).await?;
        Ok(channel)
    }

    /// The channel is closed unless it's returned to the pool.
    fn take_idle_channel(&self) -> Option<Channel> {
        self.lock().pop()
    }

    fn lock(&self) -> MutexGuard<'_, Vec<Channel>> {
        self.idle_channels.lock().expect("lock is not poisoned")
    }
}

async fn publish_on(channel: &Channel, event: &Event) -> lapin::Result<PublisherConfirm> {
    let options = BasicPublishOptions { mandatory: true, ..Default::default() };
    let key = event.name.as_str().into();
    channel
        .basic_publish(EVENTS_EXCHANGE.into(), key, options, &event.body, properties::for_event(event))
        .await
}
