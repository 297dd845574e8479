//! Decides which thread runs a SQLite connection's statements.

use std::error::Error;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::mpsc;

use diesel_async::sync_connection_wrapper::SpawnBlocking;
use futures_util::FutureExt as _;
use futures_util::future::BoxFuture;
use tokio::sync::oneshot;
use tokio::task::coop::consume_budget;

type Job = Box<dyn FnOnce() + Send>;

tokio::task_local! {
    static ON_CALLING_THREAD: bool;
}

/// Runs the statements of `work` without a thread switch, which takes longer than most of them.
///
/// This blocks an async thread, so it's only for statements that wait for neither a lock nor a disk flush. Only the
/// single writer uses it, so at most one thread is blocked at a time.
pub(super) fn on_calling_thread<F: Future>(work: F) -> impl Future<Output = F::Output> {
    let is_slow = ON_CALLING_THREAD.try_get() == Ok(false);
    ON_CALLING_THREAD.scope(!is_slow, work)
}

/// Keeps a transaction that may take long on the connection's own thread, so that it blocks no other task.
pub(crate) fn run_slow<F: Future>(transaction: F) -> impl Future<Output = F::Output> {
    ON_CALLING_THREAD.scope(false, transaction)
}

pub(crate) enum StatementThread {
    /// A thread that ends with the connection. Its queue stays short because callers await each statement.
    ///
    /// Tokio's blocking pool would refill the page cache on any of its threads, and glibc keeps freed memory per
    /// thread, so the process would grow by one page cache for each of them.
    Dedicated(mpsc::Sender<Job>),
    /// The calling thread, for in-memory databases: there is no disk to wait for, and a thread switch takes as
    /// long as most statements.
    Inline,
}

impl SpawnBlocking for StatementThread {
    fn spawn_blocking<'a, R>(
        &mut self,
        task: impl FnOnce() -> R + Send + 'static,
    ) -> BoxFuture<'a, Result<R, Box<dyn Error + Send + Sync + 'static>>>
    where
        R: Send + 'static,
    {
        match self {
            Self::Dedicated(_) if ON_CALLING_THREAD.try_get() == Ok(true) => {
                let result = task();
                // Lets other tasks run during a long transaction.
                consume_budget().map(|()| Ok(result)).boxed()
            }
            Self::Dedicated(jobs) => {
                let (sender, result) = oneshot::channel();
                let _reported_by_result = jobs.send(Box::new(move || drop(sender.send(task()))));
                result.map(|result| result.map_err(|_| "the SQLite thread failed".into())).boxed()
            }
            Self::Inline => {
                let result = task();
                // Yield between statements, as a thread switch would.
                tokio::task::yield_now().map(|()| Ok(result)).boxed()
            }
        }
    }

    fn get_runtime() -> Self {
        let (jobs, queue) = mpsc::channel::<Job>();
        let thread = std::thread::Builder::new().name("sqlite".to_owned()).spawn(move || {
            for job in queue {
                // A panic fails only its own statement.
                let _reported_by_result = catch_unwind(AssertUnwindSafe(job));
            }
        });
        if let Err(error) = thread {
            tracing::error!(%error, "failed to start a thread for a SQLite connection");
        }
        Self::Dedicated(jobs)
    }
}
