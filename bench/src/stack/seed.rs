//! The baseline for comparison: a Node.js server and notifier.

use std::net::SocketAddr;
use std::path::PathBuf;
use std::process::Command;
use std::rc::Rc;

use super::service::{Launch, Ready, free_address};
use super::{TEXT, Urgency};
use crate::chat::Chat;
use crate::drive::Request;
use crate::http::post_json;
use crate::servers::Site;
use crate::tag;
use crate::window::Opening;

/// Messages are spread across this many visitors. All are urgent, so each raises an event.
const VISITORS: u64 = 2_000;

#[derive(Debug)]
pub struct SeedStack {
    folder: PathBuf,
}

impl SeedStack {
    /// The folder must have its packages installed.
    pub const fn at(folder: PathBuf) -> Self {
        Self { folder }
    }

    pub(super) fn server(&self, site: &Site) -> Launch {
        self.launch(site, "src/server.js", Ready::Answers("/health"))
    }

    pub(super) fn notifier(&self, site: &Site, twilio: SocketAddr) -> Launch {
        let mut launch = self.launch(site, "src/notifier.js", Ready::Writes("ready"));
        // `SMS_LEDGER` records each text before sending it, which any notifier must do to avoid duplicates.
        launch.command.env("TWILIO_BASE_URL", format!("http://{twilio}")).env("SMS_LEDGER", "1");
        launch
    }

    fn launch(&self, site: &Site, script: &'static str, ready: Ready) -> Launch {
        let address = free_address();
        let mut command = Command::new("node");
        command
            .arg(script)
            .current_dir(&self.folder)
            .env("PORT", address.port().to_string())
            .env("DATABASE_URL", site.database.url())
            .env("AMQP_URL", site.vhost.url());
        Launch { command, name: script, address, alive: "/health", ready }
    }
}

pub(super) fn request(server: SocketAddr) -> Request {
    Rc::new(move |number| {
        let visitor = scatter(number) % VISITORS;
        let json = format!(
            r#"{{"visitorId":"visitor-{visitor}","name":"Visitor {visitor}","body":"{} {TEXT}","urgent":true}}"#,
            tag::write(number)
        );
        post_json("/api/chat/messages", server, &json)
    })
}

pub(super) fn beginning(server: SocketAddr, number: u64) -> String {
    post_json("/api/chat/messages", server, &message(&begun(number), number, Urgency::Ordinary))
}

pub(super) fn begun(number: u64) -> Chat {
    Chat { id: format!("visitor-{number}"), token: String::new() }
}

pub(super) fn opening(chat: &Chat) -> Opening {
    Opening::SocketIo { auth: format!(r#"{{"role":"visitor","visitorId":"{}"}}"#, chat.id) }
}

/// Packet type 42 with acknowledgment ID 0.
pub(super) fn said(chat: &Chat, number: u64, urgency: Urgency) -> String {
    format!(r#"420["chat:message",{}]"#, message(chat, number, urgency))
}

fn message(chat: &Chat, number: u64, urgency: Urgency) -> String {
    let (visitor, tag, urgent) = (&chat.id, tag::write(number), urgency == Urgency::Urgent);
    format!(r#"{{"visitorId":"{visitor}","name":"{visitor}","body":"{tag} {TEXT}","urgent":{urgent}}}"#)
}

/// SplitMix64: spreads consecutive numbers evenly.
const fn scatter(number: u64) -> u64 {
    let mut z = number.wrapping_add(0x9e37_79b9_7f4a_7c15);
    z = (z ^ (z >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    z = (z ^ (z >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
    z ^ (z >> 31)
}
