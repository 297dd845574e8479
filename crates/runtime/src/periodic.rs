//! Runs background jobs on a schedule, with retries, logs, and a metric.

use std::sync::Arc;
use std::time::Duration;

use deskbell_domain::{Clock as _, SystemClock};
use tokio::sync::watch;
use tokio::time::{Instant, sleep, timeout};
use tracing::Instrument as _;

use crate::{Tasks, Wakeup};

/// Long enough for the short timers that a change starts, such as an auto-reply's.
const IDLE_AFTER: Duration = Duration::from_secs(30);
/// How late a longer timer, or work from a CLI command, can be noticed.
const IDLE_INTERVAL: Duration = Duration::from_secs(5);

/// Waits for `interval`. If the data hasn't changed for a while, waits longer, but only until it changes.
pub async fn poll_delay(interval: Duration, mut last_change: Option<watch::Receiver<Instant>>) {
    if let Some(last_change) = &mut last_change
        && interval < IDLE_INTERVAL
        && last_change.borrow_and_update().elapsed() >= IDLE_AFTER
    {
        let _changed_or_due = timeout(IDLE_INTERVAL, last_change.changed()).await;
    } else {
        sleep(interval).await;
    }
}

/// Delays count from the end of the previous run, so runs never overlap.
#[derive(Clone, Copy, Debug)]
#[must_use]
pub struct Schedule {
    first_delay: Duration,
    interval: Duration,
    retry_delay: Duration,
    is_interruptible: bool,
}

impl Schedule {
    /// For timers, and for work that another process leaves in the database. If a person is waiting for that work,
    /// also give the job a [`Wakeup`].
    pub const POLL: Self = Self::every(Duration::from_secs(1)).retry_after(Duration::from_secs(5));
    /// At startup, until the job succeeds.
    pub const ONCE: Self = Self::every(Duration::MAX).retry_after(Duration::from_secs(1)).starting_now();

    pub const fn every(interval: Duration) -> Self {
        Self { first_delay: interval, interval, retry_delay: interval, is_interruptible: false }
    }

    pub const fn starting_now(self) -> Self {
        self.starting_after(Duration::ZERO)
    }

    pub const fn starting_after(self, first_delay: Duration) -> Self {
        Self { first_delay, ..self }
    }

    pub const fn retry_after(self, retry_delay: Duration) -> Self {
        Self { retry_delay, ..self }
    }

    /// Shutdown abandons a run in progress instead of waiting for it.
    pub const fn interruptible(self) -> Self {
        Self { is_interruptible: true, ..self }
    }
}

/// Any `async fn(&Context) -> Output`. Unlike `AsyncFn`, this can require a `Send` future.
pub trait Job<'a, Context: 'a, Output>: Fn(&'a Context) -> Self::Run {
    type Run: Future<Output = Output> + Send;
}

impl<'a, Context: 'a, F: Fn(&'a Context) -> Run, Run: Future + Send> Job<'a, Context, Run::Output> for F {
    type Run = Run;
}

impl Tasks {
    /// Runs `job` on its own task until shutdown.
    pub fn every<Context: Send + Sync + 'static, T, E: Into<anyhow::Error>>(
        &mut self,
        name: &str,
        schedule: Schedule,
        context: &Arc<Context>,
        job: impl for<'a> Job<'a, Context, Result<T, E>> + Send + Sync + 'static,
    ) {
        self.every_or_when(name, schedule, Wakeup::never(), context, job);
    }

    /// Like [`every`](Self::every), but `wakeup` starts the next run early. That includes the retry after a
    /// failure, so that one item that keeps failing doesn't delay new ones.
    pub fn every_or_when<Context: Send + Sync + 'static, T, E: Into<anyhow::Error>>(
        &mut self,
        name: &str,
        schedule: Schedule,
        mut wakeup: Wakeup,
        context: &Arc<Context>,
        job: impl for<'a> Job<'a, Context, Result<T, E>> + Send + Sync + 'static,
    ) {
        let task = name.to_owned();
        let context = Arc::clone(context);
        let stop = self.shutdown.clone();
        let last_change = self.last_change.clone();

        let repeat = async move {
            let mut delay = schedule.first_delay;
            let mut is_failing = false;
            loop {
                tokio::select! {
                    biased;
                    () = stop.cancelled() => return,
                    () = wakeup.wait() => {}
                    () = poll_delay(delay, last_change.clone()) => {}
                }

                let result = tokio::select! {
                    result = async { job(&context).await.map(drop).map_err(Into::into) } => result,
                    () = stop.cancelled(), if schedule.is_interruptible => return,
                };

                report(&task, &result, is_failing);
                is_failing = result.is_err();
                delay = if is_failing { schedule.retry_delay } else { schedule.interval };
            }
        };
        self.spawn(name, repeat.instrument(tracing::debug_span!("task", name)));
    }
}

fn report(task: &str, result: &anyhow::Result<()>, was_failing: bool) {
    if let Err(error) = result {
        tracing::error!(name: "retry", task, error = format!("{error:#}"), "background task failed; retrying");
        return;
    }
    if was_failing {
        tracing::info!(task, "background task recovered");
    }
    let since_epoch = Duration::from_millis(SystemClock.now().as_unix_millis());
    metrics::gauge!("task_last_success_timestamp_seconds", "task" => task.to_owned()).set(since_epoch);
}

#[cfg(test)]
mod tests {
    use tokio::sync::{Notify, mpsc};

    use super::*;
    use crate::{CancellationToken, WakeupSender};

    const SECOND: Duration = Duration::from_secs(1);

    #[tokio::test(start_paused = true)]
    async fn failed_run_is_followed_by_the_retry_delay() {
        async fn fail_at_ten((start, runs): &(Instant, mpsc::Sender<u64>)) -> anyhow::Result<()> {
            runs.send(start.elapsed().as_secs()).await?;
            anyhow::ensure!(start.elapsed().as_secs() != 10);
            Ok(())
        }
        let (sender, mut runs) = mpsc::channel(4);
        let schedule = Schedule::every(SECOND * 10).starting_now().retry_after(SECOND * 3);
        let mut tasks = Tasks::new(CancellationToken::new());
        tasks.every("test", schedule, &Arc::new((Instant::now(), sender)), fail_at_ten);
        for expected in [0, 10, 13, 23] {
            assert_eq!(runs.recv().await, Some(expected));
        }
    }

    #[tokio::test(start_paused = true)]
    async fn wakeups_during_a_run_cause_one_more_and_polling_continues() {
        type Context = (Instant, mpsc::Sender<u64>, Notify);
        async fn run_until_told((start, runs, may_finish): &Context) -> anyhow::Result<()> {
            runs.send(start.elapsed().as_secs()).await?;
            may_finish.notified().await;
            Ok(())
        }
        let (sender, mut runs) = mpsc::channel(4);
        let work = WakeupSender::default();
        let mut tasks = Tasks::new(CancellationToken::new());
        let context = Arc::new((Instant::now(), sender, Notify::new()));
        tasks.every_or_when("test", Schedule::every(SECOND * 10), work.subscribe(), &context, run_until_told);

        work.wake();
        assert_eq!(runs.recv().await, Some(0));

        for _ in 0..100 {
            work.wake();
        }
        for expected in [0, 10, 20] {
            context.2.notify_one();
            assert_eq!(runs.recv().await, Some(expected));
        }
    }

    #[tokio::test(start_paused = true)]
    async fn idle_job_slows_down_until_the_next_change() {
        async fn report((start, runs): &(Instant, mpsc::Sender<u64>)) -> anyhow::Result<()> {
            Ok(runs.send(start.elapsed().as_secs()).await?)
        }
        let (sender, mut runs) = mpsc::channel(4);
        let last_change = watch::Sender::new(Instant::now());
        let mut tasks = Tasks::new(CancellationToken::new()).slower_while_idle(Some(last_change.subscribe()));
        tasks.every("test", Schedule::every(SECOND), &Arc::new((Instant::now(), sender)), report);
        for expected in (1..=30).chain([35, 40]) {
            assert_eq!(runs.recv().await, Some(expected));
        }
        tokio::time::advance(SECOND * 2).await;
        last_change.send_replace(Instant::now());
        for expected in [42, 43, 44] {
            assert_eq!(runs.recv().await, Some(expected));
        }
    }

    #[tokio::test(start_paused = true)]
    async fn shutdown_waits_for_a_run_unless_it_is_interruptible() {
        async fn hang(started: &Notify) -> anyhow::Result<()> {
            started.notify_one();
            std::future::pending().await
        }
        for (schedule, stops) in [(Schedule::POLL, false), (Schedule::POLL.interruptible(), true)] {
            let mut tasks = Tasks::new(CancellationToken::new());
            let started = Arc::new(Notify::new());
            tasks.every("test", schedule, &started, hang);
            started.notified().await;
            tasks.shutdown.cancel();
            assert_eq!(timeout(SECOND, tasks.finish()).await.is_ok(), stops);
        }
    }
}
