mod database;

use std::fs;
use std::os::unix::fs::{PermissionsExt as _, chown};
use std::os::unix::process::CommandExt;
use std::path::PathBuf;
use std::process::Command;
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use rustix::process::{Signal, geteuid};
use tempfile::TempDir;

use crate::process::{free_port, log_to};
use crate::process_group::ProcessGroup;
use crate::server_binaries::postgres_program;
use crate::wait::poll_until;
pub use database::{Postgres, TestDatabase};

const START_TIMEOUT: Duration = Duration::from_secs(30);
const STOP_TIMEOUT: Duration = Duration::from_secs(20);
/// PostgreSQL refuses to run as root, so it runs as `nobody` if we are root.
const NOBODY: (u32, u32) = (65_534, 65_534);

/// A private PostgreSQL server, which can be killed and restarted.
#[derive(Debug)]
pub struct PostgresServer {
    folder: TempDir,
    port: u16,
    durable: bool,
    run_as: Option<(u32, u32)>,
    group: Option<ProcessGroup>,
}

impl Drop for PostgresServer {
    fn drop(&mut self) {
        // Kill the server before its directory is removed, or it could recreate files there.
        self.kill9();
    }
}

impl PostgresServer {
    /// Starts an empty server without `fsync`: commits survive a killed server, but not a machine crash.
    pub fn start() -> Result<Self> {
        Self::start_with(false)
    }

    /// Starts an empty server with `fsync`, for benchmarks.
    pub fn start_durable() -> Result<Self> {
        Self::start_with(true)
    }

    fn start_with(durable: bool) -> Result<Self> {
        let folder = tempfile::Builder::new().prefix("deskbell-postgres-").tempdir()?;
        let run_as = geteuid().is_root().then_some(NOBODY);
        if let Some((uid, gid)) = run_as {
            chown(folder.path(), Some(uid), Some(gid))?;
        }
        let mut server = Self { folder, port: free_port(), durable, run_as, group: None };
        server.initialize()?;
        server.start_again()?;
        Ok(server)
    }

    /// Simulates a crash: kills the server and its connections, then waits for it to exit.
    pub fn kill9(&mut self) {
        self.group = None;
    }

    /// Shuts the server down cleanly, closing its connections.
    pub fn stop(&mut self) -> Result<()> {
        if let Some(mut group) = self.group.take() {
            // SIGINT is PostgreSQL's fast shutdown: close all connections, then exit.
            group.signal_and_wait(Signal::INT, STOP_TIMEOUT).context("PostgreSQL didn't stop")?;
        }
        Ok(())
    }

    pub fn restart(&mut self) -> Result<()> {
        self.kill9();
        self.start_again()
    }

    /// Starts the server after [`kill9`](Self::kill9) or [`stop`](Self::stop), on the same port and data.
    pub fn start_again(&mut self) -> Result<()> {
        let ready = poll_until(START_TIMEOUT, || {
            // A new server refuses to start until the killed one's backends have exited.
            if self.group.as_mut().is_none_or(|group| group.status().is_some()) {
                self.group = self.spawn().ok();
            }
            self.server().is_ready()
        });
        ensure!(ready, "PostgreSQL didn't start:\n{}", self.log());
        Ok(())
    }

    /// Suspends the server with `SIGSTOP`.
    pub fn freeze(&self) {
        if let Some(group) = &self.group {
            group.freeze();
        }
    }

    pub fn thaw(&self) {
        if let Some(group) = &self.group {
            group.thaw();
        }
    }

    pub fn server(&self) -> Postgres {
        Postgres::new(format!("postgres://postgres@127.0.0.1:{}/postgres", self.port))
    }

    /// The URL of the maintenance database.
    pub fn url(&self) -> String {
        self.server().url().to_owned()
    }

    pub fn create_database(&self, name: &str) -> Result<TestDatabase> {
        self.server().create_database(name)
    }

    pub fn enable_tls(&self, certificate_pem: &str, key_pem: &str) -> Result<()> {
        for (name, content) in [("server.crt", certificate_pem), ("server.key", key_pem)] {
            let path = self.data_dir().join(name);
            fs::write(&path, content)?;
            fs::set_permissions(&path, fs::Permissions::from_mode(0o600))?;
            if let Some((uid, gid)) = self.run_as {
                chown(&path, Some(uid), Some(gid))?;
            }
        }
        self.server().execute("ALTER SYSTEM SET ssl = on")?;
        self.server().execute("SELECT pg_reload_conf()")
    }

    pub fn log(&self) -> String {
        fs::read_to_string(self.log_path()).unwrap_or_default()
    }

    pub fn id(&self) -> Option<u32> {
        self.group.as_ref().map(ProcessGroup::id)
    }

    fn initialize(&self) -> Result<()> {
        let mut command = self.command("initdb")?;
        command.args(["--username=postgres", "--auth=trust", "--encoding=UTF8", "--locale=C", "--no-sync"]);
        let output = command.arg("-D").arg(self.data_dir()).output().context("cannot run initdb")?;
        ensure!(output.status.success(), "initdb failed: {}", String::from_utf8_lossy(&output.stderr));
        Ok(())
    }

    fn spawn(&self) -> Result<ProcessGroup> {
        let mut command = self.command("postgres")?;
        command.arg("-D").arg(self.data_dir()).arg("-k").arg(self.folder.path());
        command.args(["-h", "127.0.0.1", "-p", &self.port.to_string(), "-c", "max_connections=300"]);
        if !self.durable {
            command.args(["-c", "fsync=off", "-c", "full_page_writes=off"]);
        }
        Ok(ProcessGroup::spawn(log_to(&self.log_path(), &mut command)?, Some(self.folder.path()))?)
    }

    fn command(&self, program: &str) -> Result<Command> {
        let mut command = postgres_program(program)?;
        command.current_dir(self.folder.path()).env("LC_ALL", "C");
        if let Some((uid, gid)) = self.run_as {
            command.uid(uid).gid(gid);
        }
        Ok(command)
    }

    fn data_dir(&self) -> PathBuf {
        self.folder.path().join("data")
    }

    fn log_path(&self) -> PathBuf {
        self.folder.path().join("log")
    }
}
