mod disconnects;
mod fuzz;
mod handshake;
mod messaging;
mod multi_instance;
mod presence;
mod reconnect;

use deskbell_domain::conversations::ReplySource;
use deskbell_domain::{ClientMessageId, Clock as _, MessageId, UserId};
use deskbell_store::model::conversation::{Message, NewReply, ReplyOutcome};
use deskbell_testkit::WebSocket;
use serde_json::{Value, json};

use crate::harness::{Chat, TestApp};

impl TestApp {
    /// Connects without sending `hello`.
    pub(crate) async fn connect_socket(&self, chat: &Chat) -> WebSocket {
        WebSocket::connect(&self.live_url(&chat.id), &[]).await.unwrap()
    }

    /// Connects, sends `hello` and skips the welcome.
    pub(crate) async fn connect_widget(&self, chat: &Chat, after_seq: i64) -> WebSocket {
        let mut widget = self.connect_socket(chat).await;
        widget.send_json(&hello(chat, after_seq)).await;
        widget.frame_of_type("status").await;
        widget
    }

    pub(crate) fn live_url(&self, id: &str) -> String {
        format!("{}/api/v1/conversations/{id}/live", self.base_url.replacen("http", "ws", 1))
    }

    /// Stores a reply as admin-api does, but sends no hint.
    pub(crate) async fn reply(&self, chat: &Chat, body: &str) -> Message {
        let reply = NewReply {
            conversation_id: chat.id.parse().unwrap(),
            id: MessageId::mint(&*self.clock),
            client_message_id: ClientMessageId::mint(&*self.clock),
            author_id: Some(UserId::mint(&*self.clock)),
            recipient_id: None,
            body: body.to_owned(),
            files: Default::default(),
            last_seen_seq: None,
            source: ReplySource::Person,
            now: self.clock.now(),
        };
        match self.store.create_reply(&reply).await.unwrap() {
            ReplyOutcome::Created(message) => message,
            other => panic!("{other:?}"),
        }
    }
}

pub(crate) fn hello(chat: &Chat, after_seq: i64) -> Value {
    json!({ "type": "hello", "token": chat.token, "after_seq": after_seq, "epoch": null })
}

pub(crate) fn send_frame(client_message_id: &str, body: &str) -> Value {
    json!({ "type": "send", "client_message_id": client_message_id, "body": body })
}

/// Collects message sequence numbers through `up_to`, skipping other frames.
pub(crate) async fn collect_seqs(widget: &mut WebSocket, up_to: i64) -> Vec<i64> {
    let mut seqs = Vec::new();
    while seqs.last().is_none_or(|last| *last < up_to) {
        seqs.push(widget.frame_of_type("message").await["seq"].as_i64().unwrap());
    }
    seqs
}
