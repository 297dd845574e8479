//! Opens one connection at a time, and lets an attempt outlive the caller that started it.
//!
//! On a busy machine, parallel handshakes slow each other down until they all time out. If each caller then started
//! over, none would ever finish.

use std::time::Duration;

use diesel::{ConnectionError, ConnectionResult};
use diesel_async::AsyncPgConnection;
use tokio::runtime::Handle;
use tokio::sync::Mutex;
use tokio::time::{Instant, timeout_at};
use tokio_util::task::AbortOnDropHandle;

/// How long an attempt may take, in multiples of one caller's timeout.
const TIMEOUTS_PER_ATTEMPT: u32 = 3;

pub(super) struct ConnectionQueue {
    /// Connection tasks run on the runtime that opened the pool. That way they outlive a web server worker, and
    /// tasks on that runtime reach them without a thread switch.
    runtime: Option<Handle>,
    attempt_timeout: Duration,
    current: Mutex<Option<Attempt>>,
}

struct Attempt {
    task: AbortOnDropHandle<ConnectionResult<AsyncPgConnection>>,
    deadline: Instant,
}

impl ConnectionQueue {
    pub(super) fn new(caller_timeout: Duration) -> Self {
        Self {
            runtime: Handle::try_current().ok(),
            attempt_timeout: caller_timeout * TIMEOUTS_PER_ATTEMPT,
            current: Mutex::default(),
        }
    }

    /// Runs `connecting` unless an abandoned attempt succeeds.
    pub(super) async fn open(
        &self,
        connecting: impl Future<Output = ConnectionResult<AsyncPgConnection>> + Send + 'static,
    ) -> ConnectionResult<AsyncPgConnection> {
        let mut current = self.current.lock().await;
        if let Some(abandoned) = current.as_mut().filter(|attempt| attempt.deadline > Instant::now())
            && let Ok(connection) = abandoned.finish().await
        {
            *current = None;
            return Ok(connection);
        }

        let runtime = self.runtime.clone().unwrap_or_else(Handle::current);
        let attempt = current.insert(Attempt {
            task: AbortOnDropHandle::new(runtime.spawn(connecting)),
            deadline: Instant::now() + self.attempt_timeout,
        });

        let result = attempt.finish().await;
        *current = None;
        result
    }
}

impl Attempt {
    async fn finish(&mut self) -> ConnectionResult<AsyncPgConnection> {
        match timeout_at(self.deadline, &mut self.task).await {
            Ok(Ok(result)) => result,
            Ok(Err(error)) => Err(ConnectionError::BadConnection(error.to_string())),
            Err(elapsed) => Err(ConnectionError::BadConnection(elapsed.to_string())),
        }
    }
}
