//! Erasing a customer on request.

use std::time::Duration;

use deskbell_e2e::{Deployment, Mode, OWNER, Opening, Setup, eventually};
use reqwest::Method;
use serde_json::{Value, json};

/// Strings that identify the customer or appear only in her messages.
const TRACES: [&str; 4] = ["Marisol", "marisol@example.com", "boiler", "geyser"];

async fn a_customer_is_forgotten_wherever_she_stood(mode: Mode) {
    let mut deskbell = Deployment::start(mode, Setup::ordinary()).await;
    let admin = deskbell.admin().await;
    let first = Opening::saying("My boiler hums").by("Marisol").reached_at("marisol@example.com");
    let chat = deskbell.website.begin(first).await;
    let later = Opening::saying("Now it is a geyser").by("M.").reached_at("Marisol@Example.com").urgent();
    deskbell.website.begin(later).await;
    let other =
        deskbell.website.begin(Opening::saying("Hello").by("Jonas").reached_at("j@example.com")).await;
    deskbell.texts(OWNER, 3).await;
    deskbell.settled().await;
    for trace in TRACES {
        assert_ne!(deskbell.database().tables_with(trace).await, [""; 0], "{trace}");
    }

    let path = format!("/api/v1/conversations/{}", chat.id);
    let others = admin.get(&format!("{path}/same-customer")).await;
    assert_eq!(others["conversations"].as_array().map(Vec::len), Some(1), "{others:#}");
    admin.send(Method::DELETE, &format!("{path}?same_customer=true"), None).await.succeeded();

    for trace in TRACES {
        assert_eq!(deskbell.database().tables_with(trace).await, [""; 0], "{trace}");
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
async fn a_customer_is_forgotten_by_one_process() {
    a_customer_is_forgotten_wherever_she_stood(Mode::Embedded).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_customer_is_forgotten_by_three_services() {
    a_customer_is_forgotten_wherever_she_stood(Mode::Services).await;
}
