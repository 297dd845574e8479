//! Processes spawned by a test don't outlive it.

use std::net::{TcpListener, TcpStream};
use std::process::Command;
use std::time::Duration;

use deskbell_testkit::{Process, free_port, wait_until_blocking};

const TIMEOUT: Duration = Duration::from_secs(20);

/// Spawns a copy of this test binary, which spawns a listener and is then killed.
#[test]
fn child_dies_with_its_parent() {
    let port = free_port();
    let mut command = Command::new(std::env::current_exe().unwrap());
    command.args(["--exact", "starts_a_listener_and_waits_to_be_killed", "--nocapture"]);
    let mut parent = Process::spawn("parent", command.env(PORT_VARIABLE, port.to_string()));
    let is_listening = || TcpStream::connect(("127.0.0.1", port)).is_ok();
    wait_until_blocking("the grandchild listens", TIMEOUT, is_listening);

    // Kills only the parent: the grandchild has its own process group.
    parent.kill9();

    wait_until_blocking("the grandchild is gone", TIMEOUT, || !is_listening());
}

const PORT_VARIABLE: &str = "DESKBELL_TEST_LISTENER_PORT";
const IS_LISTENER: &str = "DESKBELL_TEST_IS_LISTENER";

#[test]
#[expect(clippy::disallowed_methods, reason = "the parent test passes arguments through the environment")]
fn starts_a_listener_and_waits_to_be_killed() {
    let Ok(port) = std::env::var(PORT_VARIABLE) else { return };
    if std::env::var(IS_LISTENER).is_ok() {
        TcpListener::bind(format!("127.0.0.1:{port}")).unwrap().incoming().for_each(drop);
    }
    let mut command = Command::new(std::env::current_exe().unwrap());
    command.args(["--exact", "starts_a_listener_and_waits_to_be_killed"]).env(IS_LISTENER, "1");
    Process::spawn("listener", command.env(PORT_VARIABLE, port)).wait(Duration::from_secs(60));
}
