//! Idle connections do not starve customers who write.

use std::process::Command;

use deskbell_e2e::{Deployment, FirstMessage, Mode, OWNER, SOON, Service, Setup, eventually, is_ready};
use deskbell_testkit::Process;
use tokio::net::TcpStream;

/// The open-file limit of a small container.
const OPEN_FILES_MAX: usize = 300;

#[tokio::test(flavor = "multi_thread")]
async fn idle_connections_do_not_exhaust_file_descriptors() {
    let deskbell = Deployment::prepare(Mode::Embedded, Setup::standard()).await;
    let program = deskbell.command("deskbell");
    let mut command = Command::new("/bin/sh");
    command.args(["-c", &format!("ulimit -n {OPEN_FILES_MAX} && exec \"$0\"")]).arg(program.get_program());
    command.env_clear().envs(program.get_envs().filter_map(|(name, value)| Some((name, value?))));
    let process = Process::spawn("deskbell", command.current_dir(program.get_current_dir().unwrap()));
    eventually("Deskbell is ready", SOON, async || {
        is_ready(&deskbell.url(Service::ChatApi)).await.then_some(())
    })
    .await;
    let chat = deskbell.website.start_chat(FirstMessage::new("My sink leaks")).await;
    deskbell.first_text(OWNER).await;

    let url = deskbell.url(Service::ChatApi);
    let address = url.trim_start_matches("http://").trim_end_matches('/');
    let mut idle = Vec::new();
    for _ in 0..OPEN_FILES_MAX {
        idle.push(TcpStream::connect(address).await.unwrap());
    }
    chat.send("Are you there?").await;
    deskbell.website.start_chat(FirstMessage::new("There is no hot water")).await;
    deskbell.wait_for_texts(OWNER, 2).await;
    let log = process.log();
    assert!(!log.contains("open files"), "{log}");
}
