use std::net::{Ipv4Addr, SocketAddr};
use std::process::Command;
use std::time::{Duration, Instant};

use anyhow::{Context as _, Result, ensure};
use deskbell_testkit::{Process, free_port, wait_until};

use crate::http::{Connection, get};

const READY_WITHIN: Duration = Duration::from_secs(60);
const ENDED_WITHIN: Duration = Duration::from_secs(30);
const LOOK_EVERY: Duration = Duration::from_micros(500);

#[derive(Debug)]
pub struct Launch {
    pub command: Command,
    pub name: &'static str,
    pub address: SocketAddr,
    pub alive: &'static str,
    pub ready: Ready,
}

#[derive(Debug, Clone, Copy)]
pub enum Ready {
    /// This path responds with 200.
    Answers(&'static str),
    Writes(&'static str),
}

/// Killed on drop.
#[derive(Debug)]
pub struct Service {
    process: Process,
    pub address: SocketAddr,
}

impl Launch {
    pub async fn start(self) -> Result<Service> {
        let (address, ready, name) = (self.address, self.ready, self.name);
        let mut service = self.start_unready();
        match ready {
            Ready::Answers(path) => {
                wait_until(name, READY_WITHIN, || async { answers(address, path).await }).await;
            }
            Ready::Writes(line) => {
                service.process.wait_for_line(line, READY_WITHIN);
            }
        }
        Ok(service)
    }

    pub fn start_unready(mut self) -> Service {
        Service { process: Process::spawn(self.name, &mut self.command), address: self.address }
    }

    /// Measures the time from start to first response, then kills the process.
    pub async fn time_start(self) -> Result<Duration> {
        let (address, alive) = (self.address, self.alive);
        ensure!(!answers(address, alive).await, "{address} is already in use");
        let mut command = tokio::process::Command::from(self.command);
        command.stdout(std::process::Stdio::null()).stderr(std::process::Stdio::null()).kill_on_drop(true);
        let start = Instant::now();
        let mut child = command.spawn().with_context(|| format!("cannot start {}", self.name))?;
        while !answers(address, alive).await {
            ensure!(start.elapsed() < READY_WITHIN, "{} is not responding", self.name);
            tokio::time::sleep(LOOK_EVERY).await;
        }
        let took = start.elapsed();
        child.kill().await?;
        Ok(took)
    }
}

impl Service {
    pub fn pid(&self) -> u32 {
        self.process.id()
    }

    pub fn log(&self) -> String {
        self.process.log()
    }

    pub fn stop(mut self) {
        self.process.terminate(ENDED_WITHIN);
    }
}

pub fn free_address() -> SocketAddr {
    (Ipv4Addr::LOCALHOST, free_port()).into()
}

async fn answers(address: SocketAddr, path: &str) -> bool {
    let Ok(mut connection) = Connection::open(address).await else { return false };
    let answer = connection.exchange(get(path, address, "").as_bytes()).await;
    answer.is_ok_and(|answer| answer.status == 200)
}
