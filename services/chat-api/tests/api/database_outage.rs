//! During a database outage clients get a quick 503 with `Retry-After`, and nothing is lost or duplicated.

use deskbell_testkit::TcpProxy;
use deskbell_testkit::in_process_service::Database;
use std::time::{Duration, Instant};

use deskbell_testkit::{PostgresServer, wait_until};

use crate::harness::{Chat, TestApp, TestResponse, message, token};

/// The five seconds promised to clients, plus slack for a busy machine. A real hang never ends.
const MAX_RESPONSE_TIME: Duration = Duration::from_secs(20);

#[track_caller]
fn assert_unavailable(response: &TestResponse, since: Instant) {
    response.assert_problem(503, "storage_unavailable");
    assert!(response.headers.contains_key("retry-after"), "{response:?}");
    assert!(since.elapsed() < MAX_RESPONSE_TIME, "{:?}", since.elapsed());
}

async fn assert_everything_unavailable(app: &TestApp, chat: &Chat, first: &serde_json::Value) {
    let since = Instant::now();
    let second = message("Hello?");
    let urgent = message("It is an emergency");
    let (started, sent, sent_urgently, read) =
        tokio::join!(app.start(first), app.send(chat, &second), app.send(chat, &urgent), app.list(chat, ""),);
    for response in [started, sent, sent_urgently, read] {
        assert_unavailable(&response, since);
    }
    assert_eq!(app.get("/readyz").await.status, 503);
    assert_eq!(app.get("/healthz").await.status, 200, "the process is still healthy");
}

async fn assert_service_recovers(app: &TestApp, chat: &Chat, first: &serde_json::Value) {
    wait_until("messages are accepted again", Duration::from_secs(30), || async {
        matches!(app.start(first).await.status, 200 | 201)
    })
    .await;
    assert_eq!(app.start(first).await.status, 200);
    assert_eq!(app.messages(chat).await[0]["body"], "Hello");
    // Events left unmarked by the outage are swept when their lease expires.
    app.clock.advance(Duration::from_secs(60));
    wait_until("the outbox is empty", Duration::from_secs(30), || async {
        app.unpublished().await.is_empty()
    })
    .await;
}

fn first_message() -> serde_json::Value {
    let mut first = message("Is anybody there?");
    first["visitor_token"] = token('a').into();
    first
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn database_crash_returns_503_then_recovers() {
    let mut server = tokio::task::block_in_place(|| PostgresServer::start().unwrap());
    let app = TestApp::with(Database::external(server.url()), &[]).await;
    let chat = app.start_chat(&message("Hello")).await;
    let first = first_message();

    server.kill9();
    assert_everything_unavailable(&app, &chat, &first).await;

    tokio::task::block_in_place(|| server.start_again().unwrap());
    assert_service_recovers(&app, &chat, &first).await;
    drop(app);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn database_hang_times_out_then_recovers() {
    let server = tokio::task::block_in_place(|| PostgresServer::start().unwrap());
    let tcp_proxy = TcpProxy::start(&server.url()).await;
    let app = TestApp::with(Database::external(tcp_proxy.url()), &[]).await;
    let chat = app.start_chat(&message("Hello")).await;
    let first = first_message();

    tcp_proxy.pause();
    assert_everything_unavailable(&app, &chat, &first).await;

    tcp_proxy.resume();
    assert_service_recovers(&app, &chat, &first).await;
    drop(app);
}
