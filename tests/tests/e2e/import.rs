//! `deskbell import` while the server is running.

use std::process::{Command, Stdio};
use std::time::Duration;

use deskbell_domain::{Clock as _, SystemClock};
use deskbell_e2e::{Deployment, FirstMessage, Mode, OWNER, SOON, Setup, eventually};
use serde_json::json;
use uuid::Uuid;

use crate::opt_outs::{BORIS, text_from_boris};

const MESSAGES: u64 = 6_000;
const IMPORTED: &str = "messages WHERE body = 'Imported'";

#[tokio::test(flavor = "multi_thread")]
async fn import_yields_to_traffic_stops_on_sigterm_and_resumes() {
    let mut deskbell = Deployment::start(Mode::Embedded, Setup::standard()).await;
    let message = json!({ "at": SystemClock.now(), "author": "visitor", "text": "Imported", "by_text": false, "mood": "ok" });
    let lines = [
        json!({ "type": "deskbell", "format": 1 }),
        json!({ "type": "chat", "id": Uuid::new_v4(), "status": "closed", "messages": vec![message; MESSAGES as usize] }),
        json!({ "type": "end", "lines": 3 }),
    ];
    std::fs::write(deskbell.folder().join("chats.jsonl"), lines.map(|line| line.to_string()).join("\n"))
        .unwrap();
    let arguments = ["import", "chats.jsonl"];
    let database = deskbell.database();
    let import = deskbell
        .command("deskbell")
        .args(arguments)
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .unwrap();
    eventually("the import has started", SOON, async || (database.count(IMPORTED).await > 0).then_some(()))
        .await;
    deskbell.website.start_chat(FirstMessage::new("Hello")).await;
    Command::new("sh").args(["-c", &format!("kill {}", import.id())]).status().unwrap();

    let output = import.wait_with_output().unwrap();
    let text = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
    assert!(text.contains("the import was stopped") && database.count(IMPORTED).await < MESSAGES, "{text}");
    assert!(text.matches("unknown field").count() == 1 && text.contains("mood"), "{text}");
    assert!(deskbell.run(&arguments).unwrap().contains("- Webhooks"));
    assert_eq!(database.count(IMPORTED).await, MESSAGES);
    deskbell.stop();
}

#[tokio::test(flavor = "multi_thread")]
async fn text_to_imported_urgent_chat_resumes_escalation() {
    let mut deskbell =
        Deployment::start(Mode::Embedded, Setup::standard().without("OWNER_PHONE_NUMBER")).await;
    let at = SystemClock.now().minus(Duration::from_mins(4));
    let lines = [
        json!({ "type": "deskbell", "format": 1 }),
        json!({
            "type": "recipient", "id": Uuid::new_v4(), "name": "Owner", "phone": OWNER, "role": "owner", "email_when": "never",
            "position": 0, "text_after_s": 0, "verified_at": at, "disabled_reason": "bad_number",
        }),
        json!({
            "type": "chat", "id": Uuid::new_v4(), "status": "waiting", "customer_name": "Boris", "urgent_since": at,
            "contact": { "phone": BORIS, "texted_at": at, "confirmed_at": at },
            "messages": [{ "at": at, "author": "visitor", "text": "Gas leak", "by_text": true }],
        }),
        json!({ "type": "end", "lines": 4 }),
    ];
    std::fs::write(deskbell.folder().join("chats.jsonl"), lines.map(|line| line.to_string()).join("\n"))
        .unwrap();
    deskbell.run(&["import", "--settings", "chats.jsonl"]).unwrap();
    text_from_boris(&deskbell, "Please hurry").await;
    let text = deskbell.first_text(OWNER).await.body;
    assert!(text.contains("URGENT") && text.contains("Boris: Gas leak / Please hurry"), "{text}");
    deskbell.stop();
}
