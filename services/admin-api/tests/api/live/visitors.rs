//! Agents and visitors see each other's activity across admin-api and chat-api.

use deskbell_chat_api::Application;
use deskbell_testkit::WebSocket;
use deskbell_testkit::service::{Parts, Service, TestService};
use futures_util::FutureExt as _;
use futures_util::future::LocalBoxFuture;
use serde_json::json;
use tokio::sync::oneshot;
use uuid::Uuid;

use crate::app::{Chat, TestApp};
use crate::live::{answered, follow, heard};

/// A chat API on the same database, bus and clock.
struct ChatApi(TestService);

impl ChatApi {
    async fn beside(app: &TestApp) -> Self {
        let settings = [("CHAT_API_BIND", "127.0.0.1:0"), ("DESKBELL__CHAT_API__WORKERS", "1")];
        Self(app.service.beside(Service { run, role: "chat_api" }, &settings).await)
    }

    /// Connects a widget that already has the messages through `after_seq`.
    async fn window(&self, chat: &Chat, after_seq: i64) -> WebSocket {
        let url =
            format!("{}/api/v1/conversations/{}/live", self.0.base_url.replacen("http", "ws", 1), chat.id);
        let mut window = WebSocket::connect(&url, &[]).await.unwrap();
        let token = chat.token.reveal();
        window.say(&json!({ "type": "hello", "token": token, "after_seq": after_seq, "epoch": null })).await;
        window.frame_of("status").await;
        window
    }
}

fn run(parts: Parts, listening: oneshot::Sender<u16>) -> LocalBoxFuture<'static, ()> {
    async move {
        let Parts { settings, store, bus, clock, shutdown } = parts;
        let chat = Application::build(&settings, store, bus, clock, shutdown).await.unwrap();
        listening.send(chat.port()).unwrap();
        chat.run_until_stopped().await.unwrap();
    }
    .boxed_local()
}

async fn each_side_sees_the_other_writing_and_reading(app: TestApp) {
    let visitors = ChatApi::beside(&app).await;
    let agent = app.agent("Ada").await;
    let chat = app.chat("Maria", "Hello").await;
    let mut panel = app.panel(&agent).await;
    panel.say(&follow(&chat, 0)).await;
    heard(&mut panel, "seen", |frame| frame["author"] == "agent").await;
    let mut window = visitors.window(&chat, 1).await;

    panel.say(&json!({ "type": "seen", "conversation_id": chat.id, "seq": 1 })).await;
    assert_eq!(window.frame_of("seen").await, json!({ "type": "seen", "author": "agent", "seq": 1 }));
    panel.say(&json!({ "type": "typing", "conversation_id": chat.id })).await;
    assert_eq!(window.frame_of("typing").await, json!({ "type": "typing", "author": "agent" }));
    let typing = panel.frame_of("typing").await;
    assert_eq!((&typing["author"], &typing["agent"]["name"]), (&json!("agent"), &json!("Ada")));

    answered(&agent, &chat, "We are on our way").await;
    let answer = window.frame_of("message").await;
    assert_eq!((&answer["author"], &answer["body"]), (&json!("agent"), &json!("We are on our way")));
    window.say(&json!({ "type": "typing" })).await;
    let typing = panel.frame_of("typing").await;
    let expected =
        json!({ "type": "typing", "conversation_id": chat.id, "author": "visitor", "agent": null });
    assert_eq!(typing, expected);
    window.say(&json!({ "type": "seen", "seq": 2 })).await;
    heard(&mut panel, "seen", |frame| frame["author"] == "visitor" && frame["seq"] == 2).await;

    window.say(&json!({ "type": "send", "client_message_id": Uuid::new_v4(), "body": "Thank you" })).await;
    let thanks = heard(&mut panel, "message", |frame| frame["message"]["seq"] == 3).await;
    assert_eq!(
        (&thanks["message"]["author"], &thanks["message"]["body"]),
        (&json!("visitor"), &json!("Thank you"))
    );
    heard(&mut panel, "conversation", |frame| frame["conversation"]["preview"]["body"] == "Thank you").await;

    agent.post(&chat.path("/claim"), json!({})).await.ok(200);
    heard(&mut window, "status", |frame| frame["agent"] == "Ada").await;
    let note = json!({ "client_note_id": Uuid::new_v4(), "body": "Owes us money" });
    agent.post(&chat.path("/notes"), note).await.ok(201);
    agent.post(&chat.path("/close"), json!({})).await.ok(200);
    // A leaked note would arrive before the closing frame.
    loop {
        let frame = window.frame().await;
        assert!(!frame.to_string().contains("money"), "{frame}");
        if frame["closed"] == true {
            break;
        }
    }
}

on_each_database! { each_side_sees_the_other_writing_and_reading }
