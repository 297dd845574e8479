//! Lets new work end a job's wait early.

use tokio::sync::watch;

/// Wakes every [`Wakeup`] that was made from it.
#[derive(Clone, Debug, Default)]
pub struct WakeupSender(watch::Sender<()>);

impl WakeupSender {
    pub fn wake(&self) {
        self.0.send_replace(());
    }

    pub fn subscribe(&self) -> Wakeup {
        Wakeup(self.0.subscribe())
    }
}

/// Remembers a wakeup that comes while the job is running. Any number of them count as one.
#[derive(Debug)]
pub struct Wakeup(watch::Receiver<()>);

impl Wakeup {
    pub(crate) fn never() -> Self {
        WakeupSender::default().subscribe()
    }

    /// Safe to cancel. Never returns once the senders are gone.
    pub async fn wait(&mut self) {
        if self.0.changed().await.is_err() {
            std::future::pending::<()>().await;
        }
    }
}
