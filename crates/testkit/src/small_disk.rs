//! A real file system that a test can fill.

use std::process::Command;
use std::{env, thread};

const MARKER: &str = "DESKBELL_TEST_SMALL_DISK";

/// Runs `test` with a temporary directory of only this size, by running the calling test again in a private mount
/// namespace. Outside CI, the test is skipped if the system doesn't allow one.
pub async fn on_small_disk(megabytes: u64, test: impl AsyncFnOnce()) {
    if env::var_os(MARKER).is_some() {
        return Box::pin(test()).await;
    }

    let folder = tempfile::tempdir().expect("failed to create a temp directory");
    let script = format!(r#"mount -t tmpfs -o size={} tmpfs "$TMPDIR" && exec "$@""#, megabytes * 1_000_000);
    let mounted = || {
        let mut command = Command::new("unshare");
        command.args(["--map-root-user", "--mount", "sh", "-c", &script, "sh"]);
        command.env("TMPDIR", folder.path()).env(MARKER, "1");
        command
    };

    if !mounted().arg("true").status().is_ok_and(|status| status.success()) {
        assert!(env::var_os("CI").is_none(), "this test needs unprivileged user namespaces");
        return eprintln!("skipped: this test needs unprivileged user namespaces");
    }

    let output = mounted()
        .arg(env::current_exe().expect("the test binary has a path"))
        .args(["--exact", thread::current().name().expect("the thread is named after its test")])
        .output()
        .expect("failed to run the test again");
    let report = String::from_utf8_lossy(&output.stdout);
    assert!(report.contains("1 passed"), "{report}{}", String::from_utf8_lossy(&output.stderr));
}
