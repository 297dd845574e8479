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

use crate::window::{Opening, Window};

pub const HOLD: &str = "--hold-windows";
const AT_ONCE: usize = 64;
const OPENED_WITHIN: Duration = Duration::from_secs(300);

#[derive(Debug, Serialize, Deserialize)]
struct Job {
    address: SocketAddr,
    openings: Vec<Opening>,
}

#[derive(Debug, Clone, Copy, Serialize, Deserialize)]
struct Opened {
    seconds: f64,
}

#[derive(Debug, Clone, Copy, Serialize, Deserialize)]
struct Held {
    windows: usize,
}

#[derive(Debug)]
pub struct Holder {
    child: Child,
    told: Lines<BufReader<ChildStdout>>,
    pub took: Duration,
}

impl Holder {
    pub async fn open(address: SocketAddr, openings: Vec<Opening>) -> Result<Self> {
        let mut command = Command::new(std::env::current_exe()?);
        command.arg(HOLD).stdin(Stdio::piped()).stdout(Stdio::piped()).kill_on_drop(true);
        let mut child = command.spawn()?;
        let mut job = serde_json::to_vec(&Job { address, openings })?;
        job.push(b'\n');
        child.stdin.as_mut().context("stdin is not piped")?.write_all(&job).await?;
        let mut told = BufReader::new(child.stdout.take().context("stdout is not piped")?).lines();
        let line = timeout(OPENED_WITHIN, told.next_line()).await??.context("widgets failed to connect")?;
        let Opened { seconds } = serde_json::from_str(&line)?;
        Ok(Self { child, told, took: Duration::from_secs_f64(seconds) })
    }

    /// Returns the number of connections that were still open.
    pub async fn close(mut self) -> Result<usize> {
        drop(self.child.stdin.take());
        let line = self.told.next_line().await?.context("child process reported no connection count")?;
        self.child.wait().await?;
        let Held { windows } = serde_json::from_str(&line)?;
        Ok(windows)
    }
}

/// Opens the connections, reports the time taken, holds them until stdin closes, then reports how many
/// survived.
pub async fn hold() -> Result<()> {
    let job: Job = serde_json::from_str(&next_line()?)?;
    let start = Instant::now();
    let windows = open_all(job).await?;
    let seconds = start.elapsed().as_secs_f64();
    let held = Rc::new(Cell::new(windows.len()));
    for mut window in windows {
        let held = Rc::clone(&held);
        spawn_local(async move {
            while window.receive().await.is_ok() {}
            held.set(held.get() - 1);
        });
    }
    tell(Opened { seconds })?;
    let end_of_input = spawn_blocking(|| while next_line().is_ok_and(|line| !line.is_empty()) {});
    end_of_input.await?;
    tell(Held { windows: held.get() })
}

/// Empty at the end of stdin.
fn next_line() -> std::io::Result<String> {
    let mut line = String::new();
    stdin().read_line(&mut line)?;
    Ok(line)
}

fn tell(what: impl Serialize) -> Result<()> {
    Ok(writeln!(std::io::stdout(), "{}", serde_json::to_string(&what)?)?)
}

async fn open_all(job: Job) -> Result<Vec<Window>> {
    let address = job.address;
    let windows = Rc::new(RefCell::new(Vec::with_capacity(job.openings.len())));
    let waiting = Rc::new(RefCell::new(job.openings));
    let opening: Vec<_> = (0..AT_ONCE)
        .map(|_| {
            let (waiting, windows) = (Rc::clone(&waiting), Rc::clone(&windows));
            spawn_local(async move {
                loop {
                    let next = waiting.borrow_mut().pop();
                    let Some(next) = next else { return anyhow::Ok(()) };
                    let window = Window::open(address, &next).await?;
                    windows.borrow_mut().push(window);
                }
            })
        })
        .collect();
    for opening in opening {
        opening.await??;
    }
    Ok(windows.take())
}
