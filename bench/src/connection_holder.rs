//! Holds idle widget connections open in a child process. One process may not have enough file descriptors
//! for both ends, and this keeps client time and memory out of the measurement.

use std::cell::{Cell, RefCell};
use std::io::{Write as _, stdin};
use std::net::SocketAddr;
use std::process::Stdio;
use std::rc::Rc;
use std::time::{Duration, Instant};

use anyhow::{Context as _, Result};
use serde::{Deserialize, Serialize};
use tokio::io::{AsyncBufReadExt as _, AsyncWriteExt as _, BufReader, Lines};
use tokio::process::{Child, ChildStdout, Command};
use tokio::task::{spawn_blocking, spawn_local};
use tokio::time::timeout;

use crate::widget_client::{Handshake, WidgetClient};

pub const CHILD_FLAG: &str = "--hold-windows";
const CONCURRENCY: usize = 64;
const OPEN_TIMEOUT: Duration = Duration::from_secs(300);

#[derive(Debug, Serialize, Deserialize)]
struct Job {
    address: SocketAddr,
    openings: Vec<Handshake>,
}

#[derive(Debug, Clone, Copy, Serialize, Deserialize)]
struct OpenReport {
    seconds: f64,
}

#[derive(Debug, Clone, Copy, Serialize, Deserialize)]
struct CloseReport {
    windows: usize,
}

#[derive(Debug)]
pub struct ConnectionHolder {
    child: Child,
    output: Lines<BufReader<ChildStdout>>,
    pub elapsed: Duration,
}

impl ConnectionHolder {
    pub async fn open(address: SocketAddr, openings: Vec<Handshake>) -> Result<Self> {
        let mut command = Command::new(std::env::current_exe()?);
        command.arg(CHILD_FLAG).stdin(Stdio::piped()).stdout(Stdio::piped()).kill_on_drop(true);
        let mut child = command.spawn()?;
        let mut job = serde_json::to_vec(&Job { address, openings })?;
        job.push(b'\n');
        child.stdin.as_mut().context("stdin is not piped")?.write_all(&job).await?;
        let mut output = BufReader::new(child.stdout.take().context("stdout is not piped")?).lines();
        let line = timeout(OPEN_TIMEOUT, output.next_line()).await??.context("widgets failed to connect")?;
        let OpenReport { seconds } = serde_json::from_str(&line)?;
        Ok(Self { child, output, elapsed: Duration::from_secs_f64(seconds) })
    }

    /// Returns the number of connections that were still open.
    pub async fn close(mut self) -> Result<usize> {
        drop(self.child.stdin.take());
        let line = self.output.next_line().await?.context("child process reported no connection count")?;
        self.child.wait().await?;
        let CloseReport { windows } = serde_json::from_str(&line)?;
        Ok(windows)
    }
}

/// Opens the connections, reports the time taken, holds them until stdin closes, then reports how many
/// survived.
pub async fn run_child() -> Result<()> {
    let job: Job = serde_json::from_str(&next_line()?)?;
    let start = Instant::now();
    let windows = open_all(job).await?;
    let seconds = start.elapsed().as_secs_f64();

    let held = Rc::new(Cell::new(windows.len()));
    for mut widget in windows {
        let held = Rc::clone(&held);
        spawn_local(async move {
            while widget.receive().await.is_ok() {}
            held.set(held.get() - 1);
        });
    }
    report(OpenReport { seconds })?;

    let end_of_input = spawn_blocking(|| while next_line().is_ok_and(|line| !line.is_empty()) {});
    end_of_input.await?;
    report(CloseReport { windows: held.get() })
}

/// Empty at the end of stdin.
fn next_line() -> std::io::Result<String> {
    let mut line = String::new();
    stdin().read_line(&mut line)?;
    Ok(line)
}

fn report(status: impl Serialize) -> Result<()> {
    Ok(writeln!(std::io::stdout(), "{}", serde_json::to_string(&status)?)?)
}

async fn open_all(job: Job) -> Result<Vec<WidgetClient>> {
    let address = job.address;
    let windows = Rc::new(RefCell::new(Vec::with_capacity(job.openings.len())));
    let pending = Rc::new(RefCell::new(job.openings));

    let workers: Vec<_> = (0..CONCURRENCY)
        .map(|_| {
            let pending = Rc::clone(&pending);
            let windows = Rc::clone(&windows);
            spawn_local(async move {
                loop {
                    let next = pending.borrow_mut().pop();
                    let Some(next) = next else { return anyhow::Ok(()) };
                    let widget = WidgetClient::open(address, &next).await?;
                    windows.borrow_mut().push(widget);
                }
            })
        })
        .collect();

    for worker in workers {
        worker.await??;
    }
    Ok(windows.take())
}
