//! Runs the `minimal-service` example as a real process: exit codes, error output and signals.

#![expect(clippy::unwrap_used, reason = "tests panic on setup failure")]

use std::io::{BufRead, BufReader};
use std::path::{Path, PathBuf};
use std::process::{Child, ChildStderr, Command, Stdio};

struct Process {
    child: Child,
    lines: std::io::Lines<BufReader<ChildStderr>>,
}

impl Process {
    fn start(variables: &[(&str, &str)]) -> Self {
        Self::start_in(&std::env::temp_dir(), variables)
    }

    fn start_in(folder: &Path, variables: &[(&str, &str)]) -> Self {
        let mut command = Command::new(example());
        Self::run(command.env_clear().envs(variables.iter().copied()), folder)
    }

    fn run(command: &mut Command, folder: &Path) -> Self {
        let mut child = command.current_dir(folder).stderr(Stdio::piped()).spawn().unwrap();
        let lines = BufReader::new(child.stderr.take().unwrap()).lines();
        Self { child, lines }
    }

    /// Reads the log until a line contains `text`.
    #[track_caller]
    fn wait_for(&mut self, text: &str) -> String {
        let found = self.lines.by_ref().map(Result::unwrap).find(|line| line.contains(text));
        found.unwrap_or_else(|| panic!("the process exited without logging {text:?}"))
    }

    fn signal(&self, name: &str) {
        let sent = Command::new("kill").args(["-s", name, &self.child.id().to_string()]).status().unwrap();
        assert!(sent.success());
    }

    /// Sends SIGTERM once the process is running, and returns its whole log.
    fn stop(mut self) -> String {
        let mut output = Vec::new();
        while !output.last().is_some_and(|line: &String| line.contains("running")) {
            output.push(self.lines.next().unwrap().unwrap());
        }
        self.signal("TERM");
        let (code, rest) = self.wait();
        assert_eq!(code, 0, "{rest}");
        output.join("\n") + &rest
    }

    /// The exit code and the rest of the log.
    fn wait(mut self) -> (i32, String) {
        let rest: Vec<String> = self.lines.map(Result::unwrap).collect();
        (self.child.wait().unwrap().code().unwrap(), rest.join("\n"))
    }
}

/// Examples are in `target/<profile>/examples`, and tests are somewhere below `target/<profile>`.
fn example() -> PathBuf {
    let test = std::env::current_exe().unwrap();
    let mut candidates = test.ancestors().map(|folder| folder.join("examples/minimal-service"));
    candidates.find(|path| path.is_file()).expect("examples should be built")
}

#[test]
fn sigterm_and_sigint_shut_down_gracefully() {
    for signal in ["TERM", "INT"] {
        let mut process = Process::start(&[]);
        process.wait_for("running");
        process.signal(signal);
        process.wait_for(&format!("SIG{signal} received"));
        let (code, rest) = process.wait();
        assert_eq!(code, 0, "{rest}");
        assert!(rest.contains("stopped"), "{rest}");
    }
}

#[test]
fn second_signal_exits_immediately() {
    let mut process = Process::start(&[("DESKBELL__PROCESS__WORKER_THREADS", "1")]);
    process.wait_for("running");
    process.signal("TERM");
    process.wait_for("SIGTERM received");
    process.signal("INT");
    let (code, rest) = process.wait();
    assert_eq!(code, 130, "{rest}");
}

#[test]
fn hung_work_is_abandoned_after_shutdown_timeout() {
    let mut process = Process::start(&[
        ("DESKBELL__PROCESS__WORKER_THREADS", "1"),
        ("DESKBELL__PROCESS__SHUTDOWN_TIMEOUT_MS", "50"),
    ]);
    process.wait_for("running");
    process.signal("TERM");
    process.wait_for("timed out waiting for in-flight work");
    assert_eq!(process.wait().0, 0);
}

#[test]
fn invalid_settings_exit_78_and_are_all_listed() {
    let process = Process::start(&[("DESKBELL__NOTIFIER__IN_FLIGHT", "many"), ("CHAT_API_BIND", "here")]);
    let (code, output) = process.wait();
    assert_eq!(code, 78);
    assert!(output.starts_with("minimal-service: 2 configuration errors:\n"), "{output}");
    assert!(output.contains("DESKBELL__NOTIFIER__IN_FLIGHT") && output.contains("CHAT_API_BIND"), "{output}");
}

#[test]
fn loads_dotenv_and_config_file_it_names() {
    let folder = tempfile::tempdir().unwrap();
    std::fs::write(folder.path().join(".env"), "DESKBELL_CONFIG=mine.toml\r\nCHAT_API_BIND='here'\r\n")
        .unwrap();
    std::fs::write(folder.path().join("mine.toml"), "[notifier]\nin_flight = \"many\"\n").unwrap();
    let (code, output) = Process::start_in(folder.path(), &[]).wait();
    assert_eq!(code, 78);
    assert!(
        output.contains("CHAT_API_BIND (.env)") && output.contains("notifier.in_flight (mine.toml)"),
        "{output}"
    );
}

#[test]
fn logs_settings_sources() {
    let folder = tempfile::tempdir().unwrap();
    std::fs::write(folder.path().join("deskbell.toml"), "").unwrap();
    let output = Process::start_in(folder.path(), &[]).stop();
    assert!(output.contains("/deskbell.toml"), "{output}");
    let output = Process::start_in(folder.path(), &[("DESKBELL_CONFIG", "/dev/null")]).stop();
    assert!(output.contains("/dev/null") && !output.contains("deskbell.toml"), "{output}");
}

#[test]
fn piped_log_has_no_colors() {
    let output = Process::start(&[]).stop();
    assert!(output.contains("INFO running") && !output.contains('\u{1b}'), "{output:?}");
}

#[test]
fn raises_open_file_limit() {
    let script = format!("ulimit -S -n 64 && exec {}", example().display());
    let mut command = Command::new("sh");
    command.args(["-c", &script]).env_clear().env("DESKBELL__TELEMETRY__FILTER", "debug");
    let mut process = Process::run(&mut command, &std::env::temp_dir());
    let output = process.wait_for("open file limit is");
    assert!(!output.contains(" 64 "), "{output}");
    process.wait_for("running");
    process.signal("TERM");
    assert_eq!(process.wait().0, 0);
}

#[test]
fn missing_settings_file_exits_78() {
    let (code, output) = Process::start(&[("DESKBELL_CONFIG", "nowhere.toml")]).wait();
    assert_eq!(code, 78);
    assert!(output.contains("DESKBELL_CONFIG (nowhere.toml): couldn't read the settings file"), "{output}");
}

#[test]
fn unreachable_database_is_retried_then_exits_69() {
    let mut process = Process::start(&[
        ("DATABASE_URL", "postgres://user:hunter22@localhost/x"),
        ("DESKBELL__PROCESS__STARTUP_TIMEOUT_MS", "400"),
    ]);
    let retry_line = process.wait_for("failed to connect to the database; retrying");
    assert!(retry_line.contains("connection refused"), "{retry_line}");
    let (code, rest) = process.wait();
    assert_eq!(code, 69);
    assert!(
        rest.ends_with("minimal-service: couldn't connect to the database within 0.4 s: connection refused"),
        "{rest}"
    );
    assert!(!rest.contains("hunter22") && !retry_line.contains("hunter22"));
}

#[test]
fn sigterm_interrupts_database_wait() {
    let mut process = Process::start(&[("DATABASE_URL", "postgres://localhost/x")]);
    process.wait_for("retrying");
    process.signal("TERM");
    let (code, rest) = process.wait();
    assert_eq!(code, 0, "{rest}");
}

#[test]
fn json_logs_have_one_object_per_line() {
    let mut process = Process::start(&[("DESKBELL__TELEMETRY__FORMAT", "json")]);
    let line = process.wait_for("running");
    assert!(
        line.starts_with('{') && line.ends_with('}') && line.contains("\"message\":\"running\""),
        "{line}"
    );
    process.signal("TERM");
    assert_eq!(process.wait().0, 0);
}
