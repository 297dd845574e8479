//! The client contract: problem responses, the OpenAPI document, and health probes.

use serde_json::{Value, json};
use uuid::Uuid;

use crate::harness::{ADMIN_EMAIL, TestApp};

const ID: &str = "01919191-9191-7191-9191-919191919191";

#[tokio::test]
async fn problem_responses_match_snapshot() {
    let app = TestApp::on_sqlite().await;
    let anonymous = app.anonymous();
    let agent = app.agent("Ada").await;
    let admin = app.admin().await;
    let chat = app.chat("Maria", "Hello").await;
    agent.post(&chat.path("/claim"), json!({})).await.ok(200);
    let recipient = |phone: &str| json!({ "name": "Mo", "phone": phone, "role": "owner" });
    let recipients = "/api/v1/notifications/recipients";
    admin.post(recipients, recipient("+14155552671")).await.ok(201);
    let mut settings = admin.get("/api/v1/notifications/settings").await.ok(200);
    settings["unassigned_after_s"] = 1.into();
    let wrong = json!({ "email": ADMIN_EMAIL, "password": "wrong password" });
    let reply = json!({ "client_message_id": Uuid::new_v4(), "body": "" });
    let cross_origin = app.admin().await.with_header("origin", "https://evil.example");

    let responses = [
        ("not logged in", anonymous.get("/api/v1/me").await),
        ("wrong credentials", anonymous.post("/api/v1/session", wrong).await),
        ("agent on an admin-only route", agent.get("/api/v1/audit").await),
        ("cross-site request", cross_origin.post("/api/v1/users", json!({})).await),
        ("already claimed", admin.post(&chat.path("/claim"), json!({})).await),
        ("no such conversation", admin.get(&format!("/api/v1/conversations/{ID}")).await),
        ("empty reply", admin.post(&chat.path("/messages"), reply).await),
        ("invalid phone number", admin.post(recipients, recipient("+1234567890")).await),
        ("duplicate phone number", admin.post(recipients, recipient("+14155552671")).await),
        ("setting out of range", admin.put("/api/v1/notifications/settings", settings.clone()).await),
        ("stale version", {
            settings["unassigned_after_s"] = 300.into();
            settings["version"] = 0.into();
            admin.put("/api/v1/notifications/settings", settings).await
        }),
        ("invalid query", admin.get("/api/v1/conversations?limit=0").await),
        ("unknown path", admin.get("/api/v1/nowhere").await),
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
    let file = concat!(env!("CARGO_MANIFEST_DIR"), "/../../web/api-client/openapi/admin-api.json");
    let document = deskbell_admin_api::openapi_document().to_pretty_json().unwrap();
    deskbell_testkit::check_openapi(file.as_ref(), &format!("{document}\n"));
}

async fn probes_and_api_docs_are_served(app: TestApp) {
    let client = app.anonymous();
    client.get("/healthz").await.ok(200);
    assert_eq!(client.get("/readyz").await.ok(200), serde_json::json!({ "status": "ok" }));
    let served = client.get("/openapi.json").await.ok(200);
    assert_eq!(served, serde_json::to_value(deskbell_admin_api::openapi_document()).unwrap());
    assert!(client.get("/docs").await.text.contains(r#""openapi.json""#));
    client.get("/docs/missing.js").await.assert_problem(404, "not_found");
    client.get("/metrics").await.assert_problem(404, "not_found");
}

on_each_database! { probes_and_api_docs_are_served }
