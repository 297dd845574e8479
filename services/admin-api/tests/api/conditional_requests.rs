//! What the admin panel polls for isn't sent again in full.

use crate::harness::TestApp;

const CHATS: &str = "/api/v1/conversations";

#[tokio::test]
async fn unchanged_list_is_a_304_until_it_changes() {
    let app = TestApp::on_sqlite().await;
    app.chat("Ada", "My faucet drips").await;
    let admin = app.admin().await;
    let first = admin.get(CHATS).await;
    let admin = admin.with_header("if-none-match", first.header("etag"));

    let unchanged = admin.get(CHATS).await;
    assert_eq!((unchanged.status, unchanged.text.as_str()), (304, ""));
    assert_eq!(unchanged.header("cache-control"), "no-store");

    app.chat("Ben", "Do you fix heaters?").await;
    assert_eq!(admin.get(CHATS).await.ok(200)["conversations"].as_array().unwrap().len(), 2);
}

#[tokio::test]
async fn etag_is_no_substitute_for_a_login() {
    let app = TestApp::on_sqlite().await;
    let first = app.admin().await.get(CHATS).await;
    let stranger = app.anonymous().with_header("if-none-match", first.header("etag"));
    assert_eq!(stranger.get(CHATS).await.status, 401);
}

#[tokio::test]
async fn only_the_schedule_is_compressed() {
    let app = TestApp::on_sqlite().await;
    let admin = app.admin().await.with_header("accept-encoding", "gzip");
    assert_eq!(admin.get("/api/v1/on-call").await.header("content-encoding"), "gzip");
    assert_eq!(admin.get(CHATS).await.header("content-encoding"), "");
}
