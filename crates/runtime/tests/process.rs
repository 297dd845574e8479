//! Runs the `smallest` example as a real process: exit codes, error output and signals.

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
    fn stopped(mut self) -> String {
        let mut said = Vec::new();
        while !said.last().is_some_and(|line: &String| line.contains("running")) {
            said.push(self.lines.next().unwrap().unwrap());
        }
        self.signal("TERM");
        let (code, rest) = self.end();
        assert_eq!(code, 0, "{rest}");
        said.join("\n") + &rest
    }

    /// The exit code and the rest of the log.
    fn end(mut self) -> (i32, String) {
        let rest: Vec<String> = self.lines.map(Result::unwrap).collect();
        (self.child.wait().unwrap().code().unwrap(), rest.join("\n"))
    }
}

/// Cargo builds examples beside the tests.
fn example() -> PathBuf {
    let deps = std::env::current_exe().unwrap();
    deps.ancestors().nth(2).unwrap().join("examples/smallest")
}

#[test]
fn sigterm_and_sigint_end_it_in_good_order() {
    for signal in ["TERM", "INT"] {
        let mut process = Process::start(&[]);
        process.wait_for("running");
        process.signal(signal);
        process.wait_for(&format!("SIG{signal} received"));
        let (code, rest) = process.end();
        assert_eq!(code, 0, "{rest}");
        assert!(rest.contains("stopped"), "{rest}");
    }
}

#[test]
fn a_second_signal_ends_it_at_once() {
    let mut process = Process::start(&[("DESKBELL__PROCESS__WORKER_THREADS", "1")]);
    process.wait_for("running");
    process.signal("TERM");
    process.wait_for("SIGTERM received");
    process.signal("INT");
    let (code, rest) = process.end();
    assert_eq!(code, 130, "{rest}");
}

#[test]
fn work_that_does_not_end_is_left_after_its_time() {
    let mut process = Process::start(&[
        ("DESKBELL__PROCESS__WORKER_THREADS", "1"),
        ("DESKBELL__PROCESS__SHUTDOWN_TIMEOUT_MS", "50"),
    ]);
    process.wait_for("running");
    process.signal("TERM");
    process.wait_for("timed out waiting for in-flight work");
    assert_eq!(process.end().0, 0);
}

#[test]
fn broken_settings_end_it_with_78_and_all_their_names() {
    let process = Process::start(&[("DESKBELL__NOTIFIER__IN_FLIGHT", "many"), ("CHAT_API_BIND", "here")]);
    let (code, said) = process.end();
    assert_eq!(code, 78);
    assert!(said.starts_with("smallest: 2 configuration errors:\n"), "{said}");
    assert!(said.contains("DESKBELL__NOTIFIER__IN_FLIGHT") && said.contains("CHAT_API_BIND"), "{said}");
}

#[test]
fn it_reads_the_dotenv_file_of_its_folder_and_the_settings_file_named_there() {
    let folder = tempfile::tempdir().unwrap();
    std::fs::write(folder.path().join(".env"), "DESKBELL_CONFIG=mine.toml\r\nCHAT_API_BIND='here'\r\n")
        .unwrap();
    std::fs::write(folder.path().join("mine.toml"), "[notifier]\nin_flight = \"many\"\n").unwrap();
    let (code, said) = Process::start_in(folder.path(), &[]).end();
    assert_eq!(code, 78);
    assert!(
        said.contains("CHAT_API_BIND (.env)") && said.contains("notifier.in_flight (mine.toml)"),
        "{said}"
    );
}

#[test]
fn it_says_where_its_settings_come_from() {
    let folder = tempfile::tempdir().unwrap();
    std::fs::write(folder.path().join("deskbell.toml"), "").unwrap();
    let said = Process::start_in(folder.path(), &[]).stopped();
    assert!(said.contains("/deskbell.toml"), "{said}");
    let said = Process::start_in(folder.path(), &[("DESKBELL_CONFIG", "/dev/null")]).stopped();
    assert!(said.contains("/dev/null") && !said.contains("deskbell.toml"), "{said}");
}

#[test]
fn a_log_that_is_read_by_no_terminal_has_no_colours() {
    let said = Process::start(&[]).stopped();
    assert!(said.contains("INFO running") && !said.contains('\u{1b}'), "{said:?}");
}

#[test]
fn it_may_open_as_many_files_as_the_system_lets_it() {
    let script = format!("ulimit -S -n 64 && exec {}", example().display());
    let mut command = Command::new("sh");
    command.args(["-c", &script]).env_clear().env("DESKBELL__TELEMETRY__FILTER", "debug");
    let mut process = Process::run(&mut command, &std::env::temp_dir());
    let said = process.wait_for("open file limit is");
    assert!(!said.contains(" 64 "), "{said}");
    process.wait_for("running");
    process.signal("TERM");
    assert_eq!(process.end().0, 0);
}

#[test]
fn a_settings_file_that_is_not_there_ends_it_with_78() {
    let (code, said) = Process::start(&[("DESKBELL_CONFIG", "nowhere.toml")]).end();
    assert_eq!(code, 78);
    assert!(said.contains("DESKBELL_CONFIG (nowhere.toml): couldn't read the settings file"), "{said}");
}

#[test]
fn an_unreachable_database_is_tried_again_and_then_ends_it_with_69() {
    let mut process = Process::start(&[
        ("DATABASE_URL", "postgres://user:hunter22@localhost/x"),
        ("DESKBELL__PROCESS__STARTUP_TIMEOUT_MS", "400"),
    ]);
    let tried = process.wait_for("failed to connect to the database; retrying");
    assert!(tried.contains("connection refused"), "{tried}");
    let (code, rest) = process.end();
    assert_eq!(code, 69);
    assert!(
        rest.ends_with("smallest: couldn't connect to the database within 0.4 s: connection refused"),
        "{rest}"
    );
    assert!(!rest.contains("hunter22") && !tried.contains("hunter22"));
}

#[test]
fn a_stop_while_waiting_for_the_database_is_obeyed() {
    let mut process = Process::start(&[("DATABASE_URL", "postgres://localhost/x")]);
    process.wait_for("retrying");
    process.signal("TERM");
    let (code, rest) = process.end();
    assert_eq!(code, 0, "{rest}");
}

#[test]
fn json_logs_are_one_object_a_line() {
    let mut process = Process::start(&[("DESKBELL__TELEMETRY__FORMAT", "json")]);
    let line = process.wait_for("running");
    assert!(
        line.starts_with('{') && line.ends_with('}') && line.contains("\"message\":\"running\""),
        "{line}"
    );
    process.signal("TERM");
    assert_eq!(process.end().0, 0);
}
