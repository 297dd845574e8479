//! The link page's WebSocket.

use deskbell_testkit::WebSocket;
use serde_json::json;

use crate::access::add_recipient;
use crate::app::{Chat, TestApp};
use crate::client::Client;
use crate::live::{ORIGIN, answered, follow, heard};
use crate::notifier::Texted;
use crate::{link, notifier};

async fn open_page(app: &TestApp, chat: &Chat, client: &Client<'_>) -> WebSocket {
    let url = app.url(&chat.page("/live")).replacen("http", "ws", 1);
    WebSocket::connect(&url, &[("cookie", &client.cookie_header()), ("origin", ORIGIN)]).await.unwrap()
}

async fn texted(app: &TestApp) -> (Chat, Texted) {
    add_recipient(app).await;
    let chat = app.chat("Maria", "My sink leaks").await;
    let texted = notifier::tell_of_chat(app, chat.id).await.remove(0);
    (chat, texted)
}

async fn it_is_told_of_its_chat_until_the_link_is_withdrawn(app: TestApp) {
    let (chat, texted) = texted(&app).await;
    let client = link::opened(&app, &texted).await;
    let agent = app.agent("Ada").await;
    let mut page = open_page(&app, &chat, &client).await;
    let other = app.chat("Jonas", "Hello").await;
    answered(&agent, &other, "Hello Jonas").await;
    answered(&agent, &chat, "Which tap?").await;
    let told = heard(&mut page, "message", |_| true).await;
    assert_eq!((&told["conversation_id"], &told["message"]["seq"]), (&json!(chat.id), &json!(2)));

    agent.delete(&chat.path("/links")).await.ok(200);
    answered(&agent, &chat, "Only for the customer").await;
    assert_eq!(page.end().await, Some(4401), "a revoked link receives no more messages");
}

async fn the_customer_learns_that_they_were_read_and_are_being_answered(app: TestApp) {
    let (chat, texted) = texted(&app).await;
    let client = link::opened(&app, &texted).await;
    let mut panel = app.panel(&app.agent("Ada").await).await;
    panel.say(&follow(&chat, 0)).await;
    heard(&mut panel, "seen", |frame| frame["author"] == "agent" && frame["seq"] == 0).await;
    assert_eq!(client.get(&chat.page("")).await.status, 200);
    heard(&mut panel, "seen", |frame| frame["author"] == "agent" && frame["seq"] == 1).await;

    let mut page = open_page(&app, &chat, &client).await;
    page.say_text("typing").await;
    let told = heard(&mut panel, "typing", |_| true).await;
    assert_eq!((&told["author"], &told["agent"]), (&json!("agent"), &json!(null)));
}

async fn it_is_for_whoever_opened_the_link_from_our_own_page(app: TestApp) {
    let (chat, texted) = texted(&app).await;
    let cookie = link::opened(&app, &texted).await.cookie_header();
    let url = app.url(&chat.page("/live")).replacen("http", "ws", 1);
    let strangers =
        [vec![("origin", ORIGIN)], vec![("cookie", &*cookie), ("origin", "https://evil.example")]];
    for (headers, status) in strangers.iter().zip([401, 403]) {
        assert_eq!(WebSocket::connect(&url, headers).await.err().unwrap().status, status);
    }
}

on_each_database! {
    it_is_told_of_its_chat_until_the_link_is_withdrawn,
    the_customer_learns_that_they_were_read_and_are_being_answered,
    it_is_for_whoever_opened_the_link_from_our_own_page,
}
