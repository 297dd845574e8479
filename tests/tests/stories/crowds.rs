//! Idle connections do not starve customers who write.

use std::process::Command;

use deskbell_e2e::{Deployment, Mode, OWNER, Opening, SOON, Service, Setup, eventually, is_ready};
use deskbell_testkit::Process;
use tokio::net::TcpStream;

/// The open-file limit of a small container.
const FILES: usize = 300;

#[tokio::test(flavor = "multi_thread")]
async fn idle_connections_leave_files_for_everything_else() {
    let deskbell = Deployment::prepare(Mode::Embedded, Setup::ordinary()).await;
    let program = deskbell.command("deskbell");
    let mut command = Command::new("/bin/sh");
    command.args(["-c", &format!("ulimit -n {FILES} && exec \"$0\"")]).arg(program.get_program());
    command.env_clear().envs(program.get_envs().filter_map(|(name, value)| Some((name, value?))));
    let process = Process::spawn("deskbell", command.current_dir(program.get_current_dir().unwrap()));
    eventually("Deskbell is ready", SOON, async || {
        is_ready(&deskbell.url(Service::ChatApi)).await.then_some(())
    })
    .await;
    let chat = deskbell.website.begin(Opening::saying("My sink leaks")).await;
    deskbell.first_text(OWNER).await;

    let url = deskbell.url(Service::ChatApi);
    let address = url.trim_start_matches("http://").trim_end_matches('/');
    let mut crowd = Vec::new();
    for _ in 0..FILES {
        crowd.push(TcpStream::connect(address).await.unwrap());
    }
    chat.write("Are you there?").await;
    deskbell.website.begin(Opening::saying("There is no hot water")).await;
    deskbell.texts(OWNER, 2).await;
    let log = process.log();
    assert!(!log.contains("open files"), "{log}");
}
