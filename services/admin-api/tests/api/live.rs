//! The admin panel's WebSocket, including live updates to and from visitors.

mod anything;
mod following;
mod link_page;
mod presence;
mod refusing;
mod telling;
mod visitors;

use deskbell_testkit::WebSocket;
use serde_json::{Value, json};
use uuid::Uuid;

use crate::app::{Chat, TestApp};
use crate::client::Client;

pub(crate) const ORIGIN: &str = "http://panel.example";

impl TestApp {
    /// Connects with the client's cookies without sending `hello`.
    pub(crate) async fn connected(&self, client: &Client<'_>) -> WebSocket {
        let cookie = client.cookie_header();
        WebSocket::connect(&self.live_url(), &[("cookie", &cookie), ("origin", ORIGIN)]).await.unwrap()
    }

    /// Connects and completes the `hello` handshake.
    pub(crate) async fn panel(&self, client: &Client<'_>) -> WebSocket {
        let mut panel = self.connected(client).await;
        panel.say(&json!({ "type": "hello" })).await;
        panel.frame_of("welcome").await;
        panel
    }

    pub(crate) fn live_url(&self) -> String {
        self.url("/api/v1/live").replacen("http", "ws", 1)
    }
}

pub(crate) fn follow(chat: &Chat, after_seq: i64) -> Value {
    json!({ "type": "follow", "conversation_id": chat.id, "after_seq": after_seq })
}

/// Collects the chat's message sequence numbers through `up_to`, skipping other frames.
pub(crate) async fn numbers(panel: &mut WebSocket, chat: &Chat, up_to: i64) -> Vec<i64> {
    let mut numbers = Vec::new();
    while numbers.last().is_none_or(|last| *last < up_to) {
        let frame = heard(panel, "message", |frame| frame["conversation_id"] == json!(chat.id)).await;
        numbers.push(frame["message"]["seq"].as_i64().unwrap());
    }
    numbers
}

/// Waits for a matching frame of this type, skipping others.
pub(crate) async fn heard(panel: &mut WebSocket, kind: &str, fits: impl Fn(&Value) -> bool) -> Value {
    loop {
        let frame = panel.frame_of(kind).await;
        if fits(&frame) {
            return frame;
        }
    }
}

pub(crate) async fn answered(client: &Client<'_>, chat: &Chat, body: &str) -> Value {
    let answer = json!({ "client_message_id": Uuid::new_v4(), "body": body });
    client.post(&chat.path("/messages"), answer).await.ok(201)
}
