//! Agents and visitors see each other's activity across admin-api and chat-api.

use deskbell_chat_api::Application;
use deskbell_testkit::WebSocket;
use deskbell_testkit::in_process_service::{Service, ServiceParts, TestService};
use futures_util::FutureExt as _;
use futures_util::future::LocalBoxFuture;
use serde_json::json;
use tokio::sync::oneshot;
use uuid::Uuid;

use crate::harness::{Chat, TestApp};
use crate::live::{follow_frame, send_reply, wait_for_frame};

/// A chat API on the same database, bus and clock.
struct ChatApi(TestService);

impl ChatApi {
    async fn start_alongside(app: &TestApp) -> Self {
        let settings = [("CHAT_API_BIND", "127.0.0.1:0"), ("DESKBELL__CHAT_API__WORKERS", "1")];
        Self(app.service.start_secondary(Service { run, role: "chat_api" }, &settings).await)
    }

    /// Connects a widget that already has the messages through `after_seq`.
    async fn connect_widget(&self, chat: &Chat, after_seq: i64) -> WebSocket {
        let url =
            format!("{}/api/v1/conversations/{}/live", self.0.base_url.replacen("http", "ws", 1), chat.id);
        let mut widget = WebSocket::connect(&url, &[]).await.unwrap();
        let token = chat.token.reveal();
        widget
            .send_json(&json!({ "type": "hello", "token": token, "after_seq": after_seq, "epoch": null }))
            .await;
        widget.frame_of_type("status").await;
        widget
    }
}

fn run(parts: ServiceParts, listening: oneshot::Sender<u16>) -> LocalBoxFuture<'static, ()> {
    async move {
        let ServiceParts { settings, store, bus, clock, shutdown } = parts;
        let chat = Application::build(&settings, store, bus, clock, shutdown).await.unwrap();
        listening.send(chat.port()).unwrap();
        chat.run_until_stopped().await.unwrap();
    }
    .boxed_local()
}

async fn agent_and_visitor_exchange_messages_typing_and_read_receipts(app: TestApp) {
    let chat_api = ChatApi::start_alongside(&app).await;
    let agent = app.agent("Ada").await;
    let chat = app.chat("Maria", "Hello").await;
    let mut panel = app.connect_panel(&agent).await;
    panel.send_json(&follow_frame(&chat, 0)).await;
    wait_for_frame(&mut panel, "seen", |frame| frame["author"] == "agent").await;
    let mut widget = chat_api.connect_widget(&chat, 1).await;

    panel.send_json(&json!({ "type": "seen", "conversation_id": chat.id, "seq": 1 })).await;
    assert_eq!(widget.frame_of_type("seen").await, json!({ "type": "seen", "author": "agent", "seq": 1 }));
    panel.send_json(&json!({ "type": "typing", "conversation_id": chat.id })).await;
    assert_eq!(widget.frame_of_type("typing").await, json!({ "type": "typing", "author": "agent" }));
    let typing = panel.frame_of_type("typing").await;
    assert_eq!((&typing["author"], &typing["agent"]["name"]), (&json!("agent"), &json!("Ada")));

    send_reply(&agent, &chat, "We are on our way").await;
    let reply = widget.frame_of_type("message").await;
    assert_eq!((&reply["author"], &reply["body"]), (&json!("agent"), &json!("We are on our way")));
    widget.send_json(&json!({ "type": "typing" })).await;
    let typing = panel.frame_of_type("typing").await;
    let expected =
        json!({ "type": "typing", "conversation_id": chat.id, "author": "visitor", "agent": null });
    assert_eq!(typing, expected);
    widget.send_json(&json!({ "type": "seen", "seq": 2 })).await;
    wait_for_frame(&mut panel, "seen", |frame| frame["author"] == "visitor" && frame["seq"] == 2).await;

    widget
        .send_json(&json!({ "type": "send", "client_message_id": Uuid::new_v4(), "body": "Thank you" }))
        .await;
    let thanks = wait_for_frame(&mut panel, "message", |frame| frame["message"]["seq"] == 3).await;
    assert_eq!(
        (&thanks["message"]["author"], &thanks["message"]["body"]),
        (&json!("visitor"), &json!("Thank you"))
    );
    wait_for_frame(&mut panel, "conversation", |frame| {
        frame["conversation"]["preview"]["body"] == "Thank you"
    })
    .await;

    agent.post(&chat.path("/claim"), json!({})).await.ok(200);
    wait_for_frame(&mut widget, "status", |frame| frame["agent"] == "Ada").await;
    let note = json!({ "client_note_id": Uuid::new_v4(), "body": "Owes us money" });
    agent.post(&chat.path("/notes"), note).await.ok(201);
    agent.post(&chat.path("/close"), json!({})).await.ok(200);
    // A leaked note would arrive before the closing frame.
    loop {
        let frame = widget.frame().await;
        assert!(!frame.to_string().contains("money"), "{frame}");
        if frame["closed"] == true {
            break;
        }
    }
}

on_each_database! { agent_and_visitor_exchange_messages_typing_and_read_receipts }
