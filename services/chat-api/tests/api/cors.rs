use std::assert_matches;

use deskbell_testkit::in_process_service::Database;
use reqwest::Method;

use crate::harness::{TestApp, TestResponse, message};

const SITE: &str = "https://example.com";

async fn app() -> TestApp {
    TestApp::with(Database::sqlite(), &[("ALLOWED_ORIGINS", SITE)]).await
}

async fn start_from(app: &TestApp, origin: &str) -> TestResponse {
    let body = serde_json::to_vec(&message("Hello")).unwrap();
    let headers = [("content-type", "application/json"), ("origin", origin)];
    app.call(Method::POST, "/api/v1/conversations", &headers, body).await
}

#[tokio::test]
async fn allowed_origin_can_post_and_read_response() {
    let app = app().await;
    let response = start_from(&app, SITE).await;
    assert_eq!(response.status, 201);
    assert_eq!(response.headers["access-control-allow-origin"], SITE);
    assert!(!response.headers.contains_key("access-control-allow-credentials"));
}

#[tokio::test]
async fn own_origin_is_allowed_when_proxy_rewrites_host() {
    let public = [("PUBLIC_CHAT_URL", "https://chat.example.com:8443")];
    let app = TestApp::with(Database::sqlite(), &public).await;
    assert_eq!(start_from(&app, "https://chat.example.com:8443").await.status, 201);
    start_from(&app, SITE).await.assert_problem(403, "origin_not_allowed");
}

#[tokio::test]
async fn other_origins_are_rejected_and_store_nothing() {
    let app = app().await;
    for origin in ["https://evil.example", "http://example.com", "https://example.com.evil.example", "null"] {
        let response = start_from(&app, origin).await;
        response.assert_problem(403, "origin_not_allowed");
        assert_eq!(response.headers["access-control-allow-origin"], origin);
        assert!(!response.headers.contains_key("access-control-allow-credentials"));
    }
    assert_eq!(app.conversation_count().await, 0);
}

#[tokio::test]
async fn other_origins_can_read_only_the_refusal() {
    let app = app().await;
    let origin = [("origin", "https://evil.example")];
    let messages = "/api/v1/conversations/01919191-9191-7191-9191-919191919191/messages";
    for (method, path) in [
        (Method::GET, "/api/v1/widget"),
        (Method::GET, messages),
        (Method::GET, "/api/v1/nothing"),
        (Method::DELETE, "/api/v1/links/abc"),
    ] {
        app.call(method, path, &origin, Vec::new()).await.assert_problem(403, "origin_not_allowed");
    }
}

#[tokio::test]
async fn preflight_allows_any_header() {
    let app = app().await;
    let headers = [
        ("origin", SITE),
        ("access-control-request-method", "POST"),
        ("access-control-request-headers", "authorization,content-type,sentry-trace,x-requested-with"),
    ];
    let response = app.call(Method::OPTIONS, "/api/v1/conversations", &headers, Vec::new()).await;
    assert_matches!(response.status, 200 | 204, "{response:?}");
    assert_eq!(response.headers["access-control-allow-origin"], SITE);
    assert_eq!(response.headers["access-control-allow-headers"], headers[2].1);
}

#[tokio::test]
async fn error_responses_include_cors_headers() {
    let app = app().await;
    let headers = [("content-type", "application/json"), ("origin", SITE)];
    let response = app.call(Method::POST, "/api/v1/conversations", &headers, b"{".to_vec()).await;
    response.assert_problem(400, "invalid_json");
    assert_eq!(response.headers["access-control-allow-origin"], SITE);
}

#[tokio::test]
async fn retry_after_is_exposed_to_allowed_origin() {
    let limit = [("ALLOWED_ORIGINS", SITE), ("DESKBELL__CHAT_API__CONVERSATIONS_PER_IP_PER_HOUR", "1")];
    let app = TestApp::with(Database::sqlite(), &limit).await;
    assert_eq!(start_from(&app, SITE).await.status, 201);
    let rejected = start_from(&app, SITE).await;
    rejected.assert_problem(429, "too_many_requests");
    assert!(rejected.headers.contains_key("retry-after"));
    let exposed = rejected.headers["access-control-expose-headers"].to_str().unwrap().to_lowercase();
    assert!(exposed.contains("retry-after"), "{exposed}");
}

#[tokio::test]
async fn custom_app_scheme_can_be_allowed() {
    let settings = [("ALLOWED_ORIGINS", "capacitor://localhost, myapp://localhost/, ionic://shop.example")];
    let app = TestApp::with(Database::sqlite(), &settings).await;
    for (origin, status) in [
        ("capacitor://localhost", 200),
        ("myapp://localhost", 200),
        ("ionic://shop.example", 200),
        ("ionic://localhost", 403),
    ] {
        let response = app.call(Method::GET, "/api/v1/widget", &[("origin", origin)], Vec::new()).await;
        assert_eq!(response.status, status, "{origin}");
    }
}
