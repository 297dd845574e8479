//! `deskbell import` beside a running server.

use std::process::{Command, Stdio};

use deskbell_domain::{Clock as _, SystemClock};
use deskbell_e2e::{Deployment, Mode, Opening, SOON, Setup, eventually};
use serde_json::json;
use uuid::Uuid;

const MESSAGES: u64 = 6_000;
const IMPORTED: &str = "messages WHERE body = 'Imported'";

#[tokio::test(flavor = "multi_thread")]
async fn an_import_yields_to_customers_stops_on_sigterm_and_resumes() {
    let mut deskbell = Deployment::start(Mode::Embedded, Setup::ordinary()).await;
    let message = json!({ "at": SystemClock.now(), "author": "visitor", "text": "Imported", "by_text": false, "mood": "ok" });
    let lines = [
        json!({ "type": "deskbell", "format": 1 }),
        json!({ "type": "chat", "id": Uuid::new_v4(), "status": "closed", "messages": vec![message; MESSAGES as usize] }),
        json!({ "type": "end", "lines": 3 }),
    ];
    std::fs::write(deskbell.folder().join("chats.jsonl"), lines.map(|line| line.to_string()).join("\n"))
        .unwrap();
    let (arguments, database) = (["import", "chats.jsonl"], deskbell.database());
    let import = deskbell
        .command("deskbell")
        .args(arguments)
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .unwrap();
    eventually("the import has started", SOON, async || (database.count(IMPORTED).await > 0).then_some(()))
        .await;
    deskbell.website.begin(Opening::saying("Hello")).await;
    Command::new("sh").args(["-c", &format!("kill {}", import.id())]).status().unwrap();

    let output = import.wait_with_output().unwrap();
    let text = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
    assert!(text.contains("the import was stopped") && database.count(IMPORTED).await < MESSAGES, "{text}");
    assert!(text.matches("unknown field").count() == 1 && text.contains("mood"), "{text}");
    assert!(deskbell.run(&arguments).unwrap().contains("- Webhooks"));
    assert_eq!(database.count(IMPORTED).await, MESSAGES);
    deskbell.stop();
}
