//! The admin panel's WebSocket, including live updates to and from visitors.

mod broadcasts;
mod disconnects;
mod fuzz;
mod link_page;
mod message_stream;
mod presence;
mod visitors;

use deskbell_testkit::WebSocket;
use serde_json::{Value, json};
use uuid::Uuid;

use crate::client::Client;
use crate::harness::{Chat, TestApp};

pub(crate) const ORIGIN: &str = "http://panel.example";

impl TestApp {
    /// Connects with the client's cookies without sending `hello`.
    pub(crate) async fn connect_socket(&self, client: &Client<'_>) -> WebSocket {
        let cookie = client.cookie_header();
        WebSocket::connect(&self.live_url(), &[("cookie", &cookie), ("origin", ORIGIN)]).await.unwrap()
    }

    /// Connects and completes the `hello` handshake.
    pub(crate) async fn connect_panel(&self, client: &Client<'_>) -> WebSocket {
        let mut panel = self.connect_socket(client).await;
        panel.send_json(&json!({ "type": "hello" })).await;
        panel.frame_of_type("welcome").await;
        panel
    }

    pub(crate) fn live_url(&self) -> String {
        self.url("/api/v1/live").replacen("http", "ws", 1)
    }
}

pub(crate) fn follow_frame(chat: &Chat, after_seq: i64) -> Value {
    json!({ "type": "follow", "conversation_id": chat.id, "after_seq": after_seq })
}

/// Collects the chat's message sequence numbers through `up_to`, skipping other frames.
pub(crate) async fn collect_seqs(panel: &mut WebSocket, chat: &Chat, up_to: i64) -> Vec<i64> {
    let mut seqs = Vec::new();
    while seqs.last().is_none_or(|last| *last < up_to) {
        let frame =
            wait_for_frame(panel, "message", |frame| frame["conversation_id"] == json!(chat.id)).await;
        seqs.push(frame["message"]["seq"].as_i64().unwrap());
    }
    seqs
}

/// Waits for a matching frame of this type, skipping others.
pub(crate) async fn wait_for_frame(
    panel: &mut WebSocket,
    kind: &str,
    predicate: impl Fn(&Value) -> bool,
) -> Value {
    loop {
        let frame = panel.frame_of_type(kind).await;
        if predicate(&frame) {
            return frame;
        }
    }
}

pub(crate) async fn send_reply(client: &Client<'_>, chat: &Chat, body: &str) -> Value {
    let reply = json!({ "client_message_id": Uuid::new_v4(), "body": body });
    client.post(&chat.path("/messages"), reply).await.ok(201)
}
