//! Wakes a background job, in any process, as soon as there's work for it.
//!
//! This only saves time. A hint can be lost, so the job must also poll.

use deskbell_bus::{Bus, Hint};
use deskbell_runtime::{CancellationToken, Tasks, Wakeup, WakeupSender};
use tokio::sync::broadcast;
use tokio::sync::broadcast::error::RecvError;

use crate::hint::{self, Work};

/// Receives the hints from [`hint::publish_work`].
#[derive(Clone, Debug, Default)]
pub struct WorkHints {
    incoming_texts: WakeupSender,
    automatic_texts: WakeupSender,
    deliveries: WakeupSender,
}

impl WorkHints {
    /// One task reads all hints, so that chat traffic doesn't wake each job just to be ignored.
    pub fn listen(tasks: &mut Tasks, bus: &Bus, stop: &CancellationToken) -> Self {
        let work = Self::default();
        let listener = work.clone().wake_jobs(bus.hints());
        let stop = stop.clone();
        tasks.spawn("waking jobs", async move {
            stop.run_until_cancelled(listener).await;
        });
        work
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
            Work::AutomaticText => &self.automatic_texts,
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

    #[tokio::test]
    async fn hint_wakes_only_the_jobs_that_name_it() {
        let bus = Bus::open(&BusSettings::new("memory:", "test")).unwrap();
        let stop = CancellationToken::new();
        let hints = WorkHints::listen(&mut Tasks::new(stop.clone()), &bus, &stop);
        let mut texts = hints.wakeup_for(Work::IncomingText);
        let mut deliveries = hints.wakeup_for(Work::Delivery);

        let chat = ConversationId::mint(&SystemClock);
        hint::publish_activity(&bus, chat, ConversationActivity::Message { seq: 1 });
        hint::publish_work(&bus, Work::Delivery);

        tokio::time::timeout(std::time::Duration::from_secs(10), deliveries.wait()).await.unwrap();
        assert!(texts.wait().now_or_never().is_none());
    }
}
