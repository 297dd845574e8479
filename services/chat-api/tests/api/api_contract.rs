//! The client contract: problem responses, the OpenAPI document, and health probes.

use reqwest::Method;
use serde_json::Value;

use crate::harness::{Chat, TestApp, message, token};

#[tokio::test]
async fn problem_responses_match_snapshot() {
    let app = TestApp::on_sqlite().await;
    let json = ("content-type", "application/json");
    let mut request = message("Hello");
    request["visitor_token"] = token('a').into();
    let chat = app.start_chat(&request).await;
    request["body"] = "Hello!".into();
    let mut invalid = message(" ");
    invalid["email"] = "maria".into();
    let stranger = Chat { token: token('z'), ..chat.clone() };

    let responses = [
        ("no JSON", app.call(Method::POST, "/api/v1/conversations", &[json], b"{".to_vec()).await),
        ("no credentials", app.get(&chat.messages_path()).await),
        ("wrong visitor token", app.list(&stranger, "").await),
        ("invalid query", app.list(&chat, "?limit=0").await),
        ("unknown path", app.get("/nowhere").await),
        ("method not allowed", app.get("/api/v1/conversations").await),
        ("conflict", app.start(&request).await),
        (
            "compressed",
            app.call(Method::POST, "/api/v1/conversations", &[("content-encoding", "gzip"), json], vec![0])
                .await,
        ),
        ("too large", app.start(&message(&"a".repeat(70_000))).await),
        ("invalid fields", app.start(&invalid).await),
    ];
    let mut snapshot = String::new();
    for (label, response) in &responses {
        let body: Value = response.json();
        snapshot.push_str(&format!("{label}: {}\n{body:#}\n\n", response.status));
    }
    insta::assert_snapshot!(snapshot);
}

#[test]
fn openapi_document_matches_checked_in_copy() {
    let file = concat!(env!("CARGO_MANIFEST_DIR"), "/../../web/api-client/openapi/chat-api.json");
    let document = deskbell_chat_api::openapi_document().to_pretty_json().unwrap();
    deskbell_testkit::check_openapi(file.as_ref(), &format!("{document}\n"));
}

#[tokio::test]
async fn openapi_document_is_served() {
    let app = TestApp::on_sqlite().await;
    let served: Value = app.get("/openapi.json").await.json();
    assert_eq!(served, serde_json::to_value(deskbell_chat_api::openapi_document()).unwrap());
}

async fn probes_report_health_and_metrics_stay_private(app: TestApp) {
    assert_eq!(app.get("/healthz").await.status, 200);
    let metrics = deskbell_runtime::metrics::install();
    let ready = app.get("/readyz").await;
    assert_eq!((ready.status, ready.text.as_str()), (200, r#"{"status":"ok"}"#));
    assert_eq!(app.get("/metrics").await.status, 404, "metrics are not served on the public port");

    app.start_chat(&message("Hello")).await;
    let metrics = metrics.render();
    assert!(metrics.contains(r#"route="/api/v1/conversations""#), "{metrics}");
}

on_each_database!(probes_report_health_and_metrics_stay_private);
