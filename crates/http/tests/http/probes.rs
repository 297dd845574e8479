use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};

use deskbell_http::{Dependency, Probes, monitoring};
use deskbell_runtime::settings::Settings;
use serde_json::{Value, json};
use utoipa::OpenApi;

use crate::test_server::{TestServer, http_settings};

#[derive(OpenApi)]
#[openapi(info(title = "Test", version = "1"))]
struct Api;

fn probes(dependencies: Vec<Dependency>) -> Probes {
    Probes::new("test", dependencies, Api::openapi)
}

fn broken_database() -> Dependency {
    Dependency::new("database", "start PostgreSQL and check DATABASE_URL", || async {
        Err("connection to 10.0.0.7 refused")
    })
}

async fn start_public(probes: &Probes) -> TestServer {
    let probes = probes.clone();
    TestServer::start_with(http_settings(&[]), move |routes| probes.configure(routes)).await
}

/// Also returns the monitoring listener's URL.
async fn start_monitored(probes: &Probes) -> (TestServer, String) {
    let server = start_public(probes).await;
    let settings = [("MONITORING_BIND".to_owned(), "127.0.0.1:0".to_owned())];
    let settings = Settings::from_sources(None, settings).unwrap();
    let started = monitoring::start(&settings, vec![probes.clone()], server.shutdown.clone()).unwrap();
    (server, format!("http://{}", started.unwrap().address))
}

async fn fetch(server: &TestServer, url: &str) -> (u16, String) {
    let response = server.client.get(url).send().await.unwrap();
    (response.status().as_u16(), response.text().await.unwrap())
}

async fn readiness_details(probes: &Probes) -> (u16, Value) {
    let (server, monitoring) = start_monitored(probes).await;
    let (status, text) = fetch(&server, &format!("{monitoring}/readyz")).await;
    (status, serde_json::from_str(&text).unwrap())
}

#[tokio::test]
async fn public_readyz_reveals_only_status() {
    let server = start_public(&probes(vec![broken_database()])).await;
    let (status, text) = fetch(&server, &format!("{}/readyz", server.url)).await;
    assert_eq!((status, text.as_str()), (503, r#"{"status":"unavailable"}"#));
    assert_eq!(server.get("/healthz").await.status(), 200, "the process is still alive");
    assert_eq!(server.get("/metrics").await.status(), 404);

    let server = start_public(&probes(Vec::new())).await;
    let (status, text) = fetch(&server, &format!("{}/readyz", server.url)).await;
    assert_eq!((status, text.as_str()), (200, r#"{"status":"ok"}"#));
}

#[tokio::test]
async fn public_readyz_is_cached() {
    let checks = Arc::new(AtomicUsize::new(0));
    let counter = Arc::clone(&checks);
    let database = Dependency::new("database", "start it", move || {
        counter.fetch_add(1, Ordering::SeqCst);
        async { Ok::<_, String>(()) }
    });
    let server = start_public(&probes(vec![database])).await;
    let responses = futures_util::future::join_all((0..200).map(|_| server.get("/readyz"))).await;
    assert!(responses.iter().all(|response| response.status() == 200));
    let checks = checks.load(Ordering::SeqCst);
    assert!(checks < 20, "200 requests checked the database {checks} times");
}

#[tokio::test]
async fn monitoring_readyz_lists_failures_and_remedies() {
    let is_up = Arc::new(AtomicBool::new(false));
    let up = Arc::clone(&is_up);
    let database = Dependency::new("database", "start PostgreSQL and check DATABASE_URL", move || {
        let up = up.load(Ordering::SeqCst);
        async move { if up { Ok(()) } else { Err("connection refused") } }
    });
    let broker = Dependency::new("broker", "start RabbitMQ", || async { Ok::<_, String>(()) });
    let probes = probes(vec![database, broker]);

    let (status, mut body) = readiness_details(&probes).await;
    assert_eq!(status, 503);
    for dependency in body["services"][0]["dependencies"].as_array_mut().unwrap() {
        dependency.as_object_mut().unwrap().remove("duration_ms").unwrap();
    }
    let database = json!({
        "name": "database",
        "status": "failing",
        "detail": "connection refused",
        "remedy": "start PostgreSQL and check DATABASE_URL",
    });
    let service = json!({
        "service": "test",
        "status": "unavailable",
        "dependencies": [database, { "name": "broker", "status": "ok" }],
    });
    assert_eq!(body, json!({ "status": "unavailable", "services": [service] }));

    is_up.store(true, Ordering::SeqCst);
    let (status, body) = readiness_details(&probes).await;
    assert_eq!((status, &body["status"]), (200, &json!("ok")));
}

#[tokio::test]
async fn non_critical_failure_keeps_service_ready() {
    let late =
        Dependency::new("notices", "see the delivery log", || async { Err("late by 9 s") }).non_critical();
    let probes = probes(vec![late]);
    let (status, body) = readiness_details(&probes).await;
    assert_eq!((status, &body["status"]), (200, &json!("ok")));
    let notices = &body["services"][0]["dependencies"][0];
    assert_eq!((&notices["status"], &notices["detail"]), (&json!("failing"), &json!("late by 9 s")));
    let server = start_public(&probes).await;
    let (status, text) = fetch(&server, &format!("{}/readyz", server.url)).await;
    let body: Value = serde_json::from_str(&text).unwrap();
    assert_eq!((status, &body["status"]), (200, &json!("ok")));
    assert!(body["warning"].is_string() && !text.contains("late"), "{text}");
}

#[tokio::test]
async fn unresponsive_dependency_times_out() {
    let silent = Dependency::new("broker", "start RabbitMQ", std::future::pending::<Result<(), String>>);
    let (status, body) = readiness_details(&probes(vec![silent])).await;
    assert_eq!(status, 503);
    assert_eq!(body["services"][0]["dependencies"][0]["detail"], "timed out after 2 s");
}

#[tokio::test]
async fn metrics_count_requests_by_route_not_by_path() {
    let (server, monitoring) = start_monitored(&probes(Vec::new())).await;
    server.get("/healthz").await;
    server.get("/some/secret/path").await;
    let (_, text) = fetch(&server, &format!("{monitoring}/metrics")).await;
    assert!(text.contains(r#"http_requests_total{method="GET",route="/healthz",status="2xx"}"#), "{text}");
    assert!(text.contains(r#"http_requests_total{method="GET",route="unmatched",status="4xx"}"#), "{text}");
    assert!(text.contains("http_request_duration_seconds_bucket"), "{text}");
    assert!(!text.contains("secret"), "{text}");
}

#[tokio::test]
async fn monitoring_is_off_without_bind_address() {
    let settings = Settings::from_sources(None, None).unwrap();
    let started = monitoring::start(&settings, vec![probes(Vec::new())], Default::default()).unwrap();
    assert!(started.is_none());
}

#[tokio::test]
async fn head_returns_same_status_as_get() {
    let (server, monitoring) = start_monitored(&probes(vec![broken_database()])).await;
    for base in [&server.url, &monitoring] {
        for (path, status) in [("/healthz", 200), ("/readyz", 503)] {
            let head = server.client.head(format!("{base}{path}")).send().await.unwrap();
            assert_eq!(head.status(), status, "{base}{path}");
        }
    }
    assert_eq!(server.client.head(format!("{monitoring}/metrics")).send().await.unwrap().status(), 200);
    assert_eq!(server.client.post(format!("{}/healthz", server.url)).send().await.unwrap().status(), 405);
}

#[tokio::test]
async fn serves_openapi_document() {
    let server = start_public(&probes(Vec::new())).await;
    let (_, text) = fetch(&server, &format!("{}/openapi.json", server.url)).await;
    assert_eq!(serde_json::from_str::<Value>(&text).unwrap()["info"]["title"], "Test");
}
