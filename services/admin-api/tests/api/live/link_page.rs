//! The link page's WebSocket.

use deskbell_testkit::WebSocket;
use serde_json::json;

use crate::chat_links::{chat_with_notice, open_in_new_browser};
use crate::client::Client;
use crate::harness::{Chat, TestApp};
use crate::live::{ORIGIN, follow_frame, send_reply, wait_for_frame};

async fn open_page(app: &TestApp, chat: &Chat, client: &Client<'_>) -> WebSocket {
    let url = app.url(&chat.page("/live")).replacen("http", "ws", 1);
    WebSocket::connect(&url, &[("cookie", &client.cookie_header()), ("origin", ORIGIN)]).await.unwrap()
}

async fn page_receives_own_chat_until_link_is_revoked(app: TestApp) {
    let (chat, notice) = chat_with_notice(&app).await;
    let client = open_in_new_browser(&app, &notice).await;
    let agent = app.agent("Ada").await;
    let mut page = open_page(&app, &chat, &client).await;
    let other = app.chat("Jonas", "Hello").await;
    send_reply(&agent, &other, "Hello Jonas").await;
    send_reply(&agent, &chat, "Which tap?").await;
    let received = wait_for_frame(&mut page, "message", |_| true).await;
    assert_eq!((&received["conversation_id"], &received["message"]["seq"]), (&json!(chat.id), &json!(2)));

    agent.delete(&chat.path("/links")).await.ok(200);
    send_reply(&agent, &chat, "Only for the customer").await;
    assert_eq!(page.wait_for_close().await, Some(4401), "a revoked link receives no more messages");
}

async fn page_sends_read_receipts_and_typing(app: TestApp) {
    let (chat, notice) = chat_with_notice(&app).await;
    let client = open_in_new_browser(&app, &notice).await;
    let mut panel = app.connect_panel(&app.agent("Ada").await).await;
    panel.send_json(&follow_frame(&chat, 0)).await;
    wait_for_frame(&mut panel, "seen", |frame| frame["author"] == "agent" && frame["seq"] == 0).await;
    assert_eq!(client.get(&chat.page("")).await.status, 200);
    wait_for_frame(&mut panel, "seen", |frame| frame["author"] == "agent" && frame["seq"] == 1).await;

    let mut page = open_page(&app, &chat, &client).await;
    page.send_text("typing").await;
    let received = wait_for_frame(&mut panel, "typing", |_| true).await;
    assert_eq!((&received["author"], &received["agent"]), (&json!("agent"), &json!(null)));
}

async fn socket_requires_link_cookie_and_same_origin(app: TestApp) {
    let (chat, notice) = chat_with_notice(&app).await;
    let cookie = open_in_new_browser(&app, &notice).await.cookie_header();
    let url = app.url(&chat.page("/live")).replacen("http", "ws", 1);
    let unauthorized =
        [vec![("origin", ORIGIN)], vec![("cookie", &*cookie), ("origin", "https://evil.example")]];
    for (headers, status) in unauthorized.iter().zip([401, 403]) {
        assert_eq!(WebSocket::connect(&url, headers).await.err().unwrap().status, status);
    }
}

async fn page_hears_of_a_claim(app: TestApp) {
    let (chat, notice) = chat_with_notice(&app).await;
    let client = open_in_new_browser(&app, &notice).await;
    let mut page = open_page(&app, &chat, &client).await;
    // The page is following the chat once its own typing comes back.
    page.send_text("typing").await;
    wait_for_frame(&mut page, "typing", |_| true).await;

    app.post_action(&chat, "/claim").await;
    assert_eq!(wait_for_frame(&mut page, "changed", |_| true).await, json!({ "type": "changed" }));
}

on_each_database! {
    page_hears_of_a_claim,
    page_receives_own_chat_until_link_is_revoked,
    page_sends_read_receipts_and_typing,
    socket_requires_link_cookie_and_same_origin,
}
