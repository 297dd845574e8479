use std::fs::{self, File};
use std::io;
use std::net::{TcpListener, UdpSocket};
use std::path::{Path, PathBuf};
use std::process::{Command, ExitStatus, Stdio};
use std::time::Duration;

use rustix::process::Signal;
use tempfile::TempDir;

use crate::process_group::ProcessGroup;
use crate::wait::poll_until;

/// A running program whose output goes to a file.
#[derive(Debug)]
pub struct Process {
    name: String,
    group: ProcessGroup,
    log: PathBuf,
    _folder: TempDir,
}

impl Process {
    pub fn spawn(name: &str, command: &mut Command) -> Self {
        let folder = tempfile::tempdir().expect("failed to create a temp directory");
        let log = folder.path().join("log");
        let group = log_to(&log, command)
            .and_then(|command| ProcessGroup::spawn(command, Some(folder.path())))
            .unwrap_or_else(|error| panic!("cannot start {name} ({command:?}): {error}"));
        Self { name: name.to_owned(), group, log, _folder: folder }
    }

    pub fn id(&self) -> u32 {
        self.group.id()
    }

    pub fn log(&self) -> String {
        String::from_utf8_lossy_owned(fs::read(&self.log).unwrap_or_default())
    }

    /// Returns the first log line that contains `text`. Panics with the log on timeout or if the program exits.
    #[track_caller]
    pub fn wait_for_line(&mut self, text: &str, timeout: Duration) -> String {
        let mut found = None;
        poll_until(timeout, || {
            let exited = self.status().is_some();
            found = self.log().lines().find(|line| line.contains(text)).map(str::to_owned);
            found.is_some() || exited
        });
        found.unwrap_or_else(|| panic!("{} did not log {text:?}:\n{}", self.name, self.log()))
    }

    pub fn status(&mut self) -> Option<ExitStatus> {
        self.group.status()
    }

    #[track_caller]
    pub fn wait(&mut self, timeout: Duration) -> ExitStatus {
        poll_until(timeout, || self.status().is_some());
        self.status().unwrap_or_else(|| panic!("{} did not exit:\n{}", self.name, self.log()))
    }

    /// Kills the process and its descendants, then waits for it to exit.
    pub fn kill9(&mut self) {
        self.group.kill9();
    }

    /// Sends `SIGTERM` and waits. Panics with the log on timeout.
    #[track_caller]
    pub fn terminate(&mut self, timeout: Duration) -> ExitStatus {
        self.group
            .signal_and_wait(Signal::TERM, timeout)
            .unwrap_or_else(|| panic!("{} did not exit on SIGTERM:\n{}", self.name, self.log()))
    }

    /// Suspends the process with `SIGSTOP`.
    pub fn freeze(&self) {
        self.group.freeze();
    }

    pub fn thaw(&self) {
        self.group.thaw();
    }
}

pub(crate) fn log_to<'a>(path: &Path, command: &'a mut Command) -> io::Result<&'a mut Command> {
    let log = File::options().create(true).append(true).open(path)?;
    Ok(command.stdin(Stdio::null()).stdout(log.try_clone()?).stderr(log))
}

/// Finds a workspace binary built with the running test's profile. Panics if it's missing.
pub fn workspace_binary(name: &str) -> PathBuf {
    let test = std::env::current_exe().expect("failed to locate the test executable");
    // Binaries are in `target/<profile>`, and tests are somewhere below it.
    let path = test.ancestors().skip(1).map(|folder| folder.join(name)).find(|path| path.is_file());
    path.unwrap_or_else(|| panic!("{name} has not been built; run the tests with scripts/test.sh"))
}

/// A free loopback TCP port that no other call gets while this process lives.
///
/// It is below the ephemeral range. The UDP port of the same number is held as a reservation until the process
/// ends; otherwise parallel tests could pick the same port before the server binds it.
pub fn free_port() -> u16 {
    (0..1000)
        .map(|_| rand::random_range(10_000..32_000))
        .find(|port| reserve(*port))
        .expect("no free port after 1,000 attempts")
}

fn reserve(port: u16) -> bool {
    let Ok(reservation) = UdpSocket::bind(("127.0.0.1", port)) else { return false };
    let free = TcpListener::bind(("127.0.0.1", port)).is_ok();
    if free {
        std::mem::forget(reservation);
    }
    free
}

#[cfg(test)]
mod tests {
    use std::collections::HashSet;

    use super::free_port;

    #[test]
    fn free_ports_are_unique() {
        // Without reservations, 500 draws from 22,000 ports would collide five or six times.
        let ports: HashSet<u16> = (0..500).map(|_| free_port()).collect();
        assert_eq!(ports.len(), 500);
    }
}
