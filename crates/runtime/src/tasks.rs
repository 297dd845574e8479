use anyhow::anyhow;
use tokio::sync::watch;
use tokio::task::JoinHandle;
use tokio::time::Instant;
use tokio_util::sync::CancellationToken;

/// Essential background tasks. If one ends before `shutdown`, for instance by a panic, the whole process stops so
/// that its supervisor restarts it.
#[derive(Debug)]
pub struct Tasks {
    pub(crate) shutdown: CancellationToken,
    pub(crate) last_change: Option<watch::Receiver<Instant>>,
    watched: Vec<JoinHandle<anyhow::Result<()>>>,
}

impl Tasks {
    /// `shutdown` must stop the whole process.
    pub const fn new(shutdown: CancellationToken) -> Self {
        Self { shutdown, last_change: None, watched: Vec::new() }
    }

    /// Makes periodic jobs wait with [`poll_delay`](crate::poll_delay).
    #[must_use]
    pub fn slower_while_idle(self, last_change: Option<watch::Receiver<Instant>>) -> Self {
        Self { last_change, ..self }
    }

    /// `what` names the task in errors, as in "publishing events".
    pub fn spawn(&mut self, what: &str, task: impl Future<Output = ()> + Send + 'static) {
        self.watch(what, tokio::spawn(task));
    }

    pub fn watch(&mut self, what: &str, task: JoinHandle<()>) {
        let what = what.to_owned();
        let shutdown = self.shutdown.clone();
        self.watched.push(tokio::spawn(async move {
            let outcome = task.await;
            let is_early = !shutdown.is_cancelled();
            shutdown.cancel();
            match outcome {
                Err(error) => Err(anyhow!("task '{what}' failed: {error}")),
                Ok(()) if is_early => Err(anyhow!("task '{what}' exited unexpectedly")),
                Ok(()) => Ok(()),
            }
        }));
    }

    /// Waits for all tasks. Fails if one panicked or ended early.
    pub async fn finish(self) -> anyhow::Result<()> {
        let mut result = Ok(());
        for task in self.watched {
            let outcome = task.await.unwrap_or_else(|error| Err(error.into()));
            if let Err(error) = &outcome {
                tracing::error!(error = %error, "background task failed");
            }
            result = result.and(outcome);
        }
        result
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn early_task_exit_stops_process() {
        for task in [tokio::spawn(async {}), tokio::spawn(async { panic!("intentional panic") })] {
            let shutdown = CancellationToken::new();
            let mut tasks = Tasks::new(shutdown.clone());
            tasks.spawn("waiting", shutdown.clone().cancelled_owned());
            tasks.watch("publishing events", task);
            shutdown.cancelled().await;
            let error = tasks.finish().await.unwrap_err().to_string();
            assert!(error.starts_with("task 'publishing events' "), "{error}");
        }
    }

    #[tokio::test]
    async fn task_exit_after_shutdown_succeeds() {
        let shutdown = CancellationToken::new();
        let mut tasks = Tasks::new(shutdown.clone());
        tasks.spawn("waiting", shutdown.clone().cancelled_owned());
        shutdown.cancel();
        tasks.finish().await.unwrap();
    }
}
