use std::net::{Ipv4Addr, SocketAddr};
use std::process::Command;
use std::time::{Duration, Instant};

use anyhow::{Context as _, Result, ensure};
use deskbell_testkit::{Process, free_port, wait_until};

use crate::http_client::{Connection, get};

const READY_TIMEOUT: Duration = Duration::from_secs(60);
const STOP_TIMEOUT: Duration = Duration::from_secs(30);
const POLL_INTERVAL: Duration = Duration::from_micros(500);

#[derive(Debug)]
pub struct ServiceSpec {
    pub command: Command,
    pub name: &'static str,
    pub address: SocketAddr,
    pub liveness_path: &'static str,
    pub ready: ReadinessProbe,
}

#[derive(Debug, Clone, Copy)]
pub enum ReadinessProbe {
    /// This path responds with 200.
    Http(&'static str),
    LogLine(&'static str),
}

/// Killed on drop.
#[derive(Debug)]
pub struct Service {
    process: Process,
    pub address: SocketAddr,
}

impl ServiceSpec {
    pub async fn start(self) -> Result<Service> {
        let address = self.address;
        let ready = self.ready;
        let name = self.name;
        let mut service = self.spawn();
        match ready {
            ReadinessProbe::Http(path) => {
                wait_until(name, READY_TIMEOUT, || async { responds_ok(address, path).await }).await;
            }
            ReadinessProbe::LogLine(line) => {
                service.process.wait_for_line(line, READY_TIMEOUT);
            }
        }
        Ok(service)
    }

    pub fn spawn(mut self) -> Service {
        Service { process: Process::spawn(self.name, &mut self.command), address: self.address }
    }

    /// Measures the time from start to first response, then kills the process.
    pub async fn measure_startup(self) -> Result<Duration> {
        let address = self.address;
        let liveness_path = self.liveness_path;
        ensure!(!responds_ok(address, liveness_path).await, "{address} is already in use");
        let mut command = tokio::process::Command::from(self.command);
        command.stdout(std::process::Stdio::null()).stderr(std::process::Stdio::null()).kill_on_drop(true);
        let start = Instant::now();
        let mut child = command.spawn().with_context(|| format!("cannot start {}", self.name))?;
        while !responds_ok(address, liveness_path).await {
            ensure!(start.elapsed() < READY_TIMEOUT, "{} is not responding", self.name);
            tokio::time::sleep(POLL_INTERVAL).await;
        }
        let elapsed = start.elapsed();
        child.kill().await?;
        Ok(elapsed)
    }
}

impl Service {
    pub async fn wait_until_ready(name: &str, address: SocketAddr) {
        wait_until(name, READY_TIMEOUT, || responds_ok(address, "/readyz")).await;
    }

    pub fn pid(&self) -> u32 {
        self.process.id()
    }

    pub fn log(&self) -> String {
        self.process.log()
    }

    pub fn stop(mut self) {
        self.process.terminate(STOP_TIMEOUT);
    }
}

pub fn free_address() -> SocketAddr {
    (Ipv4Addr::LOCALHOST, free_port()).into()
}

async fn responds_ok(address: SocketAddr, path: &str) -> bool {
    let Ok(mut connection) = Connection::open(address).await else { return false };
    let response = connection.exchange(get(path, address, "").as_bytes()).await;
    response.is_ok_and(|response| response.status == 200)
}
