//! The baseline for comparison: a Node.js server and notifier.

use std::net::SocketAddr;
use std::path::PathBuf;
use std::process::Command;
use std::rc::Rc;

use super::service::{ReadinessProbe, ServiceSpec, free_address};
use super::{TEXT, Urgency};
use crate::http_client::post_json;
use crate::load_generator::RequestFactory;
use crate::message_tag;
use crate::servers::Sandbox;
use crate::start_chats::Chat;
use crate::widget_client::Handshake;

#[derive(Debug)]
pub struct BaselineStack {
    folder: PathBuf,
}

impl BaselineStack {
    /// The folder must have its packages installed.
    pub const fn new(folder: PathBuf) -> Self {
        Self { folder }
    }

    pub(super) fn server(&self, sandbox: &Sandbox) -> ServiceSpec {
        self.launch(sandbox, "src/server.js", ReadinessProbe::Http("/health"))
    }

    pub(super) fn notifier(&self, sandbox: &Sandbox, twilio: SocketAddr) -> ServiceSpec {
        let mut launch = self.launch(sandbox, "src/notifier.js", ReadinessProbe::LogLine("ready"));
        launch.command.env("TWILIO_API_BASE_URL", format!("http://{twilio}"));
        launch
    }

    fn launch(&self, sandbox: &Sandbox, script: &'static str, ready: ReadinessProbe) -> ServiceSpec {
        let address = free_address();
        let mut command = Command::new("node");
        command
            .arg(script)
            .current_dir(&self.folder)
            .env("PORT", address.port().to_string())
            .env("DATABASE_URL", sandbox.database.url())
            .env("AMQP_URL", sandbox.vhost.url());
        ServiceSpec { command, name: script, address, liveness_path: "/health", ready }
    }
}

/// A new conversation for each message.
pub(super) fn request(server: SocketAddr) -> RequestFactory {
    Rc::new(move |number| {
        post_json("/api/chat/messages", server, &message(&chat_for(number), number, Urgency::Normal))
    })
}

pub(super) fn chat_for(number: u64) -> Chat {
    Chat { id: format!("visitor-{number}"), token: String::new() }
}

pub(super) fn handshake(chat: &Chat) -> Handshake {
    Handshake::SocketIo { auth: format!(r#"{{"visitorId":"{}"}}"#, chat.id) }
}

/// Packet type 42 with acknowledgment ID 0.
pub(super) fn message_frame(chat: &Chat, number: u64, urgency: Urgency) -> String {
    format!(r#"420["chat:message",{}]"#, message(chat, number, urgency))
}

fn message(chat: &Chat, number: u64, urgency: Urgency) -> String {
    let visitor = &chat.id;
    let tag = message_tag::encode(number);
    let urgent = urgency == Urgency::Urgent;
    format!(r#"{{"visitorId":"{visitor}","name":"{visitor}","body":"{tag} {TEXT}","urgent":{urgent}}}"#)
}
