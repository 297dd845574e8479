//! Child processes that never outlive this process.
//!
//! A watchdog shell starts first, in its own process group, and reads from a pipe that only this process can
//! write to. The child joins that group. However this process ends, the pipe closes and the shell kills the
//! group, so a child is never unwatched.

use std::io;
use std::os::unix::process::CommandExt;
use std::path::Path;
use std::process::{Child, Command, ExitStatus, Stdio};
use std::time::Duration;

use rustix::process::{Pid, Signal, kill_process, kill_process_group};

use crate::wait::poll_until;

/// `$1` is an optional directory to remove on exit. Cleanup runs outside the group so it doesn't kill itself.
/// Until then, the watchdog ignores signals sent to the group.
const WATCHDOG: &str = r#"trap '' HUP INT TERM
cat >/dev/null
exec setsid /bin/sh -c 'kill -KILL "-$1"
[ -z "$2" ] || rm -rf -- "$2" || { sleep 1; rm -rf -- "$2"; }' sh $$ "$1""#;

const KILL_TIMEOUT: Duration = Duration::from_secs(5);

/// A child process and its descendants.
#[derive(Debug)]
pub(crate) struct ProcessGroup {
    child: Child,
    watchdog: Child,
    status: Option<ExitStatus>,
}

impl ProcessGroup {
    /// `folder` is removed if this process ends before the child.
    pub(crate) fn spawn(command: &mut Command, folder: Option<&Path>) -> io::Result<Self> {
        let mut watchdog = spawn_watchdog(folder)?;
        let group = i32::try_from(watchdog.id()).expect("process ids are positive");
        match command.process_group(group).spawn() {
            Ok(child) => Ok(Self { child, watchdog, status: None }),
            Err(error) => {
                let _ = watchdog.kill().and_then(|()| watchdog.wait());
                Err(error)
            }
        }
    }

    pub(crate) fn id(&self) -> u32 {
        self.child.id()
    }

    pub(crate) fn status(&mut self) -> Option<ExitStatus> {
        if self.status.is_none() {
            self.status = self.child.try_wait().expect("failed to poll the child");
        }
        self.status
    }

    /// Sends `SIGKILL` to the whole group and waits for the child to exit.
    pub(crate) fn kill9(&mut self) {
        if self.watchdog.try_wait().is_ok_and(|status| status.is_none()) {
            // PostgreSQL's backends leave the process group and might keep serving their connections.
            self.signal(Signal::STOP);
            let children = self.status().map_or_else(|| children_of(self.id()), |_ended| Vec::new());
            self.signal(Signal::KILL);
            for process in &children {
                let _ = kill_process(*process, Signal::KILL);
            }
            poll_until(KILL_TIMEOUT, || !children.iter().copied().any(is_running));
            let _ = self.watchdog.wait();
        }
        if self.status.is_none() {
            self.status = self.child.wait().ok();
        }
    }

    /// Signals the child and waits for it to exit; `None` on timeout.
    pub(crate) fn signal_and_wait(&mut self, signal: Signal, timeout: Duration) -> Option<ExitStatus> {
        if self.status().is_none() {
            let _ = kill_process(Pid::from_child(&self.child), signal);
        }
        poll_until(timeout, || self.status().is_some());
        self.status
    }

    /// Stops the child and its children, even those outside the group, and waits until none is running. On a busy
    /// machine, a process's other threads keep running until the one that takes the signal is scheduled.
    pub(crate) fn freeze(&self) {
        self.signal(Signal::STOP);
        let mut processes = children_of(self.id());
        for process in &processes {
            let _ = kill_process(*process, Signal::STOP);
        }
        processes.push(Pid::from_child(&self.child));
        let stopped = || processes.iter().all(|process| matches!(state_of(*process), None | Some('T' | 'Z')));
        assert!(poll_until(KILL_TIMEOUT, stopped), "process still running after SIGSTOP");
    }

    pub(crate) fn thaw(&self) {
        for process in children_of(self.id()) {
            let _ = kill_process(process, Signal::CONT);
        }
        self.signal(Signal::CONT);
    }

    /// Sends a signal to the whole group.
    pub(crate) fn signal(&self, signal: Signal) {
        let watchdog = Pid::from_child(&self.watchdog);
        // These fail only if the processes are gone.
        let _ = kill_process_group(watchdog, signal);
        // The watchdog must keep running after a SIGSTOP to the group.
        let _ = kill_process(watchdog, Signal::CONT);
    }
}

impl Drop for ProcessGroup {
    fn drop(&mut self) {
        self.kill9();
    }
}

fn children_of(process: u32) -> Vec<Pid> {
    let listed = std::fs::read_to_string(format!("/proc/{process}/task/{process}/children"));
    let listed = listed.unwrap_or_default();
    listed.split_whitespace().filter_map(|id| Pid::from_raw(id.parse().ok()?)).collect()
}

/// A zombie does not count as running.
fn is_running(process: Pid) -> bool {
    state_of(process).is_some_and(|state| state != 'Z')
}

/// The state letter of proc(5); `None` if there is no such process.
fn state_of(process: Pid) -> Option<char> {
    let status = std::fs::read_to_string(format!("/proc/{}/stat", process.as_raw_nonzero())).ok()?;
    // The state follows the name, which may contain any character.
    status.rsplit_once(") ")?.1.chars().next()
}

fn spawn_watchdog(folder: Option<&Path>) -> io::Result<Child> {
    Command::new("/bin/sh")
        .args(["-c", WATCHDOG, "sh"])
        .arg(folder.unwrap_or(Path::new("")))
        .stdin(Stdio::piped())
        .stdout(Stdio::null())
        .stderr(Stdio::null())
        .process_group(0)
        .spawn()
}
