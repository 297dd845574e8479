//! Wakes a background job, in any process, as soon as there's work for it.
//!
//! This only saves time. A hint can be lost, so the job must also poll.

use deskbell_bus::{Bus, Hint};
use deskbell_runtime::{CancellationToken, Tasks, Wakeup, WakeupSender};
use tokio::sync::broadcast;
use tokio::sync::broadcast::error::RecvError;

use crate::hint::{self, Work};

/// Cheap to clone.
#[derive(Clone, Debug)]
pub struct WorkHints {
    bus: Bus,
    incoming_texts: WakeupSender,
    offline_replies: WakeupSender,
    deliveries: WakeupSender,
}

impl WorkHints {
    pub fn new(bus: Bus) -> Self {
        Self {
            bus,
            incoming_texts: WakeupSender::default(),
            offline_replies: WakeupSender::default(),
            deliveries: WakeupSender::default(),
        }
    }

    /// Starts waking this service's jobs for other services' hints.
    pub fn listen(&self, tasks: &mut Tasks, stop: &CancellationToken) {
        let listener = self.clone().wake_jobs(self.bus.hints());
        let stop = stop.clone();
        tasks.spawn("waking jobs", async move {
            stop.run_until_cancelled(listener).await;
        });
    }

    /// Call after the commit, or the job may look too early. Never blocks.
    pub fn announce(&self, work: Work) {
        // This service's own jobs don't have to depend on the broker.
        self.sender(work).wake();
        hint::publish_work(&self.bus, work);
    }

    pub fn wakeup_for(&self, work: Work) -> Wakeup {
        self.sender(work).subscribe()
    }

    async fn wake_jobs(self, mut hints: broadcast::Receiver<Hint>) {
        loop {
            match hints.recv().await {
                Ok(hint) => {
                    if let Some(work) = hint::parse_work(&hint) {
                        self.sender(work).wake();
                    }
                }
                // The process is busy with chat traffic, so leave anything that was missed to the next poll.
                Err(RecvError::Lagged(_)) => {}
                Err(RecvError::Closed) => return,
            }
        }
    }

    const fn sender(&self, work: Work) -> &WakeupSender {
        match work {
            Work::IncomingText => &self.incoming_texts,
            Work::AutomaticText => &self.offline_replies,
            Work::Delivery => &self.deliveries,
        }
    }
}

#[cfg(test)]
mod tests {
    use deskbell_bus::BusSettings;
    use deskbell_domain::{ConversationId, SystemClock};
    use futures_util::FutureExt as _;

    use super::*;
    use crate::hint::ConversationActivity;

    fn bus() -> Bus {
        Bus::open(&BusSettings::new("memory:", "test")).unwrap()
    }

    #[tokio::test]
    async fn hint_from_another_service_wakes_only_its_jobs() {
        let bus = bus();
        let stop = CancellationToken::new();
        let hints = WorkHints::new(bus.clone());
        hints.listen(&mut Tasks::new(stop.clone()), &stop);
        let mut texts = hints.wakeup_for(Work::IncomingText);
        let mut deliveries = hints.wakeup_for(Work::Delivery);

        let chat = ConversationId::mint(&SystemClock);
        hint::publish_activity(&bus, chat, ConversationActivity::Message { seq: 1 });
        WorkHints::new(bus).announce(Work::Delivery);

        tokio::time::timeout(std::time::Duration::from_secs(10), deliveries.wait()).await.unwrap();
        assert!(texts.wait().now_or_never().is_none());
    }

    #[tokio::test]
    async fn own_jobs_wake_without_the_broker() {
        let hints = WorkHints::new(bus());
        let mut replies = hints.wakeup_for(Work::AutomaticText);

        hints.announce(Work::AutomaticText);

        assert!(replies.wait().now_or_never().is_some());
    }
}
