use std::sync::Arc;
use std::time::Duration;

use deskbell_domain::{Clock as _, Timestamp};
use deskbell_testkit::service::Database;
use deskbell_testkit::wait_until;

use crate::app::{Chat, TestApp, message};

const LOOKS: [(&str, &str); 1] = [("DESKBELL__CHAT_API__LIVE_LOOK_INTERVAL_MS", "10")];
const SOON: Duration = Duration::from_secs(20);

async fn online_until(app: &TestApp, chat: &Chat) -> Option<Timestamp> {
    let id = chat.id.parse().unwrap();
    app.store.visitors_online_until(&[id]).await.unwrap().remove(&id)
}

#[tokio::test]
async fn a_visitor_is_online_from_writing_until_leaving() {
    let app = TestApp::with(Database::sqlite(), &LOOKS).await;
    let mut hints = app.bus.hints();
    let chat = app.started(&message("One")).await;
    let is_online = async || online_until(&app, &chat).await.is_some_and(|until| until > app.clock.now());
    wait_until("the visitor is online", SOON, is_online).await;

    let window = app.open(&chat, 1).await;
    app.clock.advance(Duration::from_secs(600));
    wait_until("presence is renewed while connected", SOON, is_online).await;

    drop(window);
    let has_left = async || {
        app.clock.advance(Duration::from_secs(1));
        !is_online().await
    };
    wait_until("the visitor has left", SOON, has_left).await;
    let mut told = 0;
    while told < 2 {
        let hint = hints.recv().await.unwrap();
        told += usize::from(String::from_utf8_lossy(&hint.body).contains("visitor_presence"));
    }
}

#[tokio::test]
async fn a_visit_between_two_looks_leaves_a_trace() {
    let database = Database::sqlite();
    let chat = TestApp::with(Arc::clone(&database), &[]).await.started(&message("One")).await;
    let app = TestApp::with(database, &[]).await;
    app.clock.advance(Duration::from_secs(600));
    drop(app.open(&chat, 1).await);
    let is_online = async || online_until(&app, &chat).await.is_some_and(|until| until > app.clock.now());
    wait_until("the visit is recorded", SOON, is_online).await;
}

#[tokio::test]
async fn it_is_known_when_somebody_left_who_only_wrote() {
    let app = TestApp::with(Database::sqlite(), &LOOKS).await;
    let (chat, came_at) = (app.started(&message("One")).await, app.clock.now());
    wait_until("the visit is recorded", SOON, async || online_until(&app, &chat).await.is_some()).await;
    app.clock.advance(Duration::from_secs(60));
    let left = async || online_until(&app, &chat).await.filter(|until| *until < app.clock.now());
    wait_until("the visitor has left", SOON, async || left().await.is_some()).await;
    assert!(came_at.since(left().await.unwrap()) < Duration::from_secs(1));
}
