//! Runs the commands and the program in `docs/events.md` as written.

use std::path::Path;
use std::process::Stdio;

use deskbell_e2e::{Deployment, EVENTUALLY, FirstMessage, Mode, Setup};
use deskbell_testkit::{RabbitServer, shared_servers};
use tokio::io::{AsyncBufReadExt as _, BufReader};
use tokio::process::{Child, Command};
use tokio::time::timeout;

use crate::external_publisher::{Envelope, publish};

const GUIDE: &str = include_str!("../../../docs/events.md");
const SCHEMAS: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../proto-schemas");

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn example_consumer_sees_each_event_once() {
    let rabbit = RabbitServer::start().unwrap();
    let vhost = rabbit.broker().create_test_vhost().unwrap();
    create_user(&rabbit, vhost.name());
    let database = shared_servers::database();
    let setup = Setup::standard().with_servers(database.url(), &vhost.url());
    let deskbell = Deployment::start(Mode::Services, setup).await;
    let folder = tempfile::tempdir_in(env!("CARGO_TARGET_TMPDIR")).unwrap();
    let mut consumer =
        start_consumer(folder.path(), &rabbit.broker().url_for("crm", "PASSWORD", vhost.name())).await;
    let mut lines = BufReader::new(consumer.stdout.take().unwrap()).lines();
    let mut next_line = async || timeout(EVENTUALLY, lines.next_line()).await.unwrap().unwrap().unwrap();
    assert_eq!(next_line().await, "Listening");

    let repeated = Envelope::new_chat("Ada", "My sink drips").bytes();
    publish(&vhost.url(), "deskbell.events", &repeated).await;
    publish(&vhost.url(), "deskbell.events", &repeated).await;
    assert_eq!(next_line().await, "new_chat Ada");

    let chat = deskbell.website.start_chat(FirstMessage::new("A pipe burst").with_name("Ben")).await;
    assert_eq!(next_line().await, "urgent_chat Ben");
    chat.send("Now I smell gas").await;
    assert_eq!(next_line().await, "urgent_chat Ben");

    deskbell.website.start_chat(FirstMessage::new("Do you fix fences?").with_name("Cyd")).await;
    assert_eq!(next_line().await, "new_chat Cyd");
}

fn code_block(first_word: &str) -> &'static str {
    let mut blocks = GUIDE.split("```").filter_map(|block| Some(block.split_once('\n')?.1));
    blocks.find(|code| code.starts_with(first_word)).expect("the guide has this example")
}

fn create_user(rabbit: &RabbitServer, vhost: &str) {
    for command in code_block("rabbitmqctl").lines() {
        let command = command.replace("--vhost deskbell", &format!("--vhost {vhost}"));
        let arguments: Vec<_> = command.split(' ').skip(1).map(|word| word.trim_matches('\'')).collect();
        rabbit.rabbitmqctl(&arguments).expect("the command succeeds");
    }
}

async fn start_consumer(folder: &Path, amqp_url: &str) -> Child {
    std::os::unix::fs::symlink(SCHEMAS, folder.join("proto-schemas")).expect("the folder is writable");
    let script = format!("python3 -m venv venv\n. venv/bin/activate\n{}", code_block("pip"));
    let output =
        Command::new("bash").args(["-ec", &script]).current_dir(folder).output().await.expect("bash runs");
    assert!(output.status.success(), "{output:?}");
    Command::new(folder.join("venv/bin/python"))
        .args(["-c", code_block("import")])
        .current_dir(folder)
        .env("AMQP_URL", amqp_url)
        .stdout(Stdio::piped())
        .kill_on_drop(true)
        .spawn()
        .expect("Python starts")
}
