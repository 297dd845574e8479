//! The client contract: problem responses, the OpenAPI document, and health probes.

mod problems;

use crate::harness::TestApp;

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
