use std::sync::Arc;
use std::time::Duration;

use deskbell_domain::{Clock as _, Timestamp};
use deskbell_testkit::in_process_service::Database;
use deskbell_testkit::wait_until;

use crate::harness::{Chat, TestApp, message};

const FAST_POLLING: [(&str, &str); 1] = [("DESKBELL__CHAT_API__LIVE_LOOK_INTERVAL_MS", "10")];
const TIMEOUT: Duration = Duration::from_secs(20);

async fn online_until(app: &TestApp, chat: &Chat) -> Option<Timestamp> {
    let id = chat.id.parse().unwrap();
    app.store.visitors_online_until(&[id]).await.unwrap().remove(&id)
}

#[tokio::test]
async fn visitor_is_online_from_first_message_until_leaving() {
    let app = TestApp::with(Database::sqlite(), &FAST_POLLING).await;
    let mut hints = app.bus.hints();
    let chat = app.start_chat(&message("One")).await;
    let is_online = async || online_until(&app, &chat).await.is_some_and(|until| until > app.clock.now());
    wait_until("the visitor is online", TIMEOUT, is_online).await;

    let widget = app.connect_widget(&chat, 1).await;
    app.clock.advance(Duration::from_secs(600));
    wait_until("presence is renewed while connected", TIMEOUT, is_online).await;

    drop(widget);
    let has_left = async || {
        app.clock.advance(Duration::from_secs(1));
        !is_online().await
    };
    wait_until("the visitor has left", TIMEOUT, has_left).await;
    let mut presence_hints = 0;
    while presence_hints < 2 {
        let hint = hints.recv().await.unwrap();
        presence_hints += usize::from(String::from_utf8_lossy(&hint.body).contains("visitor_presence"));
    }
}

#[tokio::test]
async fn visit_between_polls_is_recorded() {
    let database = Database::sqlite();
    let chat = TestApp::with(Arc::clone(&database), &[]).await.start_chat(&message("One")).await;
    let app = TestApp::with(database, &[]).await;
    app.clock.advance(Duration::from_secs(600));
    drop(app.connect_widget(&chat, 1).await);
    let is_online = async || online_until(&app, &chat).await.is_some_and(|until| until > app.clock.now());
    wait_until("the visit is recorded", TIMEOUT, is_online).await;
}

#[tokio::test]
async fn departure_is_recorded_for_http_only_visitor() {
    let app = TestApp::with(Database::sqlite(), &FAST_POLLING).await;
    let chat = app.start_chat(&message("One")).await;
    let arrived_at = app.clock.now();
    wait_until("the visit is recorded", TIMEOUT, async || online_until(&app, &chat).await.is_some()).await;
    app.clock.advance(Duration::from_secs(60));
    let left_at = async || online_until(&app, &chat).await.filter(|until| *until < app.clock.now());
    wait_until("the visitor has left", TIMEOUT, async || left_at().await.is_some()).await;
    assert!(arrived_at.since(left_at().await.unwrap()) < Duration::from_secs(1));
}
