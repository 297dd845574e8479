//! Erasing a customer on request.

use std::time::Duration;

use deskbell_e2e::{Deployment, FirstMessage, Mode, OWNER, Setup, eventually};
use reqwest::Method;
use serde_json::{Value, json};

/// Strings that identify the customer or appear only in her messages.
const TRACES: [&str; 4] = ["Marisol", "marisol@example.com", "boiler", "geyser"];

async fn assert_erasure_leaves_no_trace(mode: Mode) {
    let mut deskbell = Deployment::start(mode, Setup::standard()).await;
    let admin = deskbell.admin().await;
    let first = FirstMessage::new("My boiler hums").with_name("Marisol").with_email("marisol@example.com");
    let chat = deskbell.website.start_chat(first).await;
    let later =
        FirstMessage::new("Now it is a geyser").with_name("M.").with_email("Marisol@Example.com").urgent();
    deskbell.website.start_chat(later).await;
    let other = deskbell
        .website
        .start_chat(FirstMessage::new("Hello").with_name("Jonas").with_email("j@example.com"))
        .await;
    deskbell.wait_for_texts(OWNER, 3).await;
    deskbell.wait_until_settled().await;
    for trace in TRACES {
        assert_ne!(deskbell.database().tables_containing(trace).await, [""; 0], "{trace}");
    }

    let path = format!("/api/v1/conversations/{}", chat.id);
    let others = admin.get(&format!("{path}/same-customer")).await;
    assert_eq!(others["conversations"].as_array().map(Vec::len), Some(1), "{others:#}");
    admin.send(Method::DELETE, &format!("{path}?same_customer=true"), None).await.assert_success();

    for trace in TRACES {
        assert_eq!(deskbell.database().tables_containing(trace).await, [""; 0], "{trace}");
    }
    let log = admin.get("/api/v1/audit?limit=1").await;
    let line = |name: &str| log["entries"][0][name].clone();
    assert_eq!(
        (line("action"), line("detail")),
        (json!("customer.delete"), json!({ "conversations": 2 })),
        "{log:#}"
    );
    assert_ne!(line("actor"), Value::Null);
    assert_eq!(other.read().await.len(), 1, "other customers are unaffected");
    if let deskbell_e2e::Database::Sqlite(path) = deskbell.database() {
        eventually("the database file and its log have no trace", Duration::from_mins(1), async || {
            let bytes = ["", "-wal"]
                .map(|suffix| std::fs::read(format!("{path}{suffix}")).unwrap_or_default())
                .concat();
            let text = String::from_utf8_lossy(&bytes);
            (text.contains("Jonas") && !TRACES.iter().any(|trace| text.contains(trace))).then_some(())
        })
        .await;
    }
    deskbell.stop();
}

#[tokio::test(flavor = "multi_thread")]
async fn erasure_leaves_no_trace_in_embedded_mode() {
    assert_erasure_leaves_no_trace(Mode::Embedded).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn erasure_leaves_no_trace_in_services_mode() {
    assert_erasure_leaves_no_trace(Mode::Services).await;
}
