//! Load generators: closed loop (as fast as the server responds) and open loop (at a fixed rate).

use std::cell::{Cell, RefCell};
use std::net::SocketAddr;
use std::rc::Rc;
use std::time::{Duration, Instant};

use anyhow::Result;
use tokio::task::{JoinHandle, spawn_local};
use tokio::time::{MissedTickBehavior, interval, sleep};

use crate::http_client::Connection;
use crate::latency_stats::Latencies;

pub type RequestFactory = Rc<dyn Fn(u64) -> String>;

#[derive(Debug, Clone, Copy)]
pub enum StopAfter {
    /// Counted from the end of the warm-up.
    Elapsed(Duration),
    Sent(u64),
}

/// The result of a closed loop. Any rejected or failed request fails the whole run.
#[derive(Debug)]
pub struct LoadResult {
    /// Excludes the warm-up.
    pub latencies: Latencies,
    /// From the end of the warm-up to the last counted response.
    pub time: Duration,
}

impl LoadResult {
    pub fn per_second(&self) -> f64 {
        self.messages() / self.time.as_secs_f64()
    }

    #[expect(clippy::cast_precision_loss, reason = "message counts fit exactly in an f64")]
    pub fn messages(&self) -> f64 {
        self.latencies.count() as f64
    }
}

struct ClosedLoop {
    request: RequestFactory,
    next: Cell<u64>,
    end: u64,
    from: Instant,
    until: Option<Instant>,
    latencies: RefCell<Latencies>,
}

/// Keeps one request in flight per connection. Calls `on_warmed_up` when the warm-up ends.
pub async fn closed_loop(
    address: SocketAddr,
    connections: usize,
    request: RequestFactory,
    warmup: Duration,
    until: StopAfter,
    on_warmed_up: impl FnOnce(),
) -> Result<LoadResult> {
    let mut open = Vec::with_capacity(connections);
    for _ in 0..connections {
        open.push(Connection::open(address).await?);
    }

    let from = Instant::now() + warmup;
    let (end, until) = match until {
        StopAfter::Elapsed(duration) => (u64::MAX, Some(from + duration)),
        StopAfter::Sent(count) => (count, None),
    };
    let shared =
        Rc::new(ClosedLoop { request, next: Cell::new(0), end, from, until, latencies: RefCell::default() });
    let tasks: Vec<JoinHandle<Result<()>>> =
        open.into_iter().map(|connection| spawn_local(Rc::clone(&shared).run(connection))).collect();

    sleep(warmup).await;
    on_warmed_up();
    for task in tasks {
        task.await??;
    }

    let time = until.unwrap_or_else(Instant::now) - from;
    Ok(LoadResult { latencies: shared.latencies.take(), time })
}

impl ClosedLoop {
    async fn run(self: Rc<Self>, mut connection: Connection) -> Result<()> {
        loop {
            let number = self.next.get();
            let start = Instant::now();
            if number >= self.end || self.until.is_some_and(|until| start >= until) {
                return Ok(());
            }
            self.next.set(number + 1);
            connection.expect_success(&(self.request)(number)).await?;
            let end = Instant::now();
            if end >= self.from && self.until.is_none_or(|until| end < until) {
                self.latencies.borrow_mut().record(end - start);
            }
        }
    }
}

/// Sends at `rate` per second without waiting for responses. Calls `on_scheduled` with each message's
/// scheduled time before sending it.
pub async fn open_loop(
    address: SocketAddr,
    request: RequestFactory,
    numbers: std::ops::Range<u64>,
    rate: u64,
    mut on_scheduled: impl FnMut(u64, Instant),
) -> Result<()> {
    let idle: Rc<RefCell<Vec<Connection>>> = Rc::default();
    let mut ticks = interval(Duration::from_nanos(1_000_000_000 / rate));
    ticks.set_missed_tick_behavior(MissedTickBehavior::Burst);

    let mut tasks = Vec::new();
    for number in numbers {
        on_scheduled(number, ticks.tick().await.into_std());
        let idle = Rc::clone(&idle);
        let request = Rc::clone(&request);
        tasks.push(spawn_local(async move {
            idle.borrow_mut().retain(|connection| !connection.is_closed());
            let pooled = idle.borrow_mut().pop();
            let mut connection = match pooled {
                Some(connection) => connection,
                None => Connection::open(address).await?,
            };
            connection.expect_success(&request(number)).await?;
            idle.borrow_mut().push(connection);
            anyhow::Ok(())
        }));
    }

    for task in tasks {
        task.await??;
    }
    Ok(())
}
