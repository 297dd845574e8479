//! Gives large submissions their own queues for memory and CPU, so that ordinary ones never wait for them.

use std::time::Duration;

use deskbell_http::Problem;
use tokio::sync::{Semaphore, SemaphorePermit};
use tokio::task::spawn_blocking;
use tokio::time::timeout;

const SMALL_BODY_BYTES: usize = 65_536;
const SMALL_JOB_BYTES: usize = 8_000;
const BUSY: &str = "too many large forms are being read; retry";
const WAIT_MAX: Duration = Duration::from_secs(20);

static LARGE_BODIES: Semaphore = Semaphore::const_new(2);
/// Each has a full connection buffer.
static WAITING_BODIES: Semaphore = Semaphore::const_new(16);
static LARGE_JOBS: Semaphore = Semaphore::const_new(1);
static SMALL_JOBS: Semaphore = Semaphore::const_new(2);

/// The text that one request holds in memory.
#[derive(Default)]
pub(super) struct Memory {
    bytes: usize,
    permit: Option<SemaphorePermit<'static>>,
}

impl Memory {
    pub(super) const fn bytes(&self) -> usize {
        self.bytes
    }

    pub(super) async fn grow(&mut self, bytes: usize) -> Result<(), Problem> {
        self.bytes += bytes;
        if self.bytes > SMALL_BODY_BYTES && self.permit.is_none() {
            let _place = WAITING_BODIES.try_acquire().map_err(|error| Problem::unavailable(BUSY, error))?;
            self.permit = Some(wait_for(&LARGE_BODIES).await?);
        }
        Ok(())
    }
}

/// Runs a job that reads `bytes` of text on the blocking pool.
pub(super) async fn off_worker<T: Send + 'static>(
    bytes: usize,
    job: impl FnOnce() -> T + Send + 'static,
) -> Result<T, Problem> {
    let permit = wait_for(if bytes <= SMALL_JOB_BYTES { &SMALL_JOBS } else { &LARGE_JOBS }).await?;
    let task = spawn_blocking(move || {
        let _permit = permit;
        job()
    });
    task.await.map_err(Problem::internal)
}

async fn wait_for(slots: &'static Semaphore) -> Result<SemaphorePermit<'static>, Problem> {
    let permit = timeout(WAIT_MAX, slots.acquire()).await;
    permit.map_err(|elapsed| Problem::unavailable(BUSY, elapsed))?.map_err(Problem::internal)
}
