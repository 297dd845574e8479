//! Deskbell with default settings, except for the limits that a single client would hit.

use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::rc::Rc;

use anyhow::{Context as _, Result};
use deskbell_domain::auto_replies::AutoReplySettings;
use deskbell_domain::phone::PhoneNumber;
use deskbell_domain::settings::{DAILY_CAP_SEGMENTS_MAX, NotificationSettings};
use deskbell_domain::team::recipient::{Recipient, RecipientRole};
use deskbell_domain::{Clock as _, SystemClock};
use deskbell_store::{Store, StoreOptions};
use deskbell_testkit::workspace_binary;
use serde::Deserialize;

use super::service::{ReadinessProbe, ServiceSpec, free_address};
use super::{TEXT, Urgency};
use crate::http_client::post_json;
use crate::load_generator::RequestFactory;
use crate::message_tag;
use crate::servers::Sandbox;
use crate::start_chats::Chat;
use crate::widget_client::Handshake;

pub const OWNER_PHONE: &str = "+14155552671";
pub const TWILIO_NUMBER: &str = "+15005550006";
pub const TWILIO_AUTH_TOKEN: &str = "token";
pub const ADMIN_EMAIL: &str = "owner@example.com";
pub const ADMIN_PASSWORD: &str = "bench only, bench only";
/// All requests come from one address. Too high to be hit, but low enough for the limiters to count.
const RATE_LIMIT: &str = "1000000000";
/// The connection limit; it also allows six times as many handshakes per minute.
const MAX_CONNECTIONS: &str = "20000";
/// The Twilio stub has no rate limit.
const SEGMENTS_PER_SECOND: &str = "1000000";

#[derive(Debug, Clone)]
pub struct Deskbell {
    folder: PathBuf,
    /// Whether this is the other build that `--against` names.
    pub(super) is_baseline: bool,
}

impl Deskbell {
    /// Uses the binaries next to the running program; panics if they have not been built.
    pub fn locate() -> Self {
        let binaries = ["chat-api", "sms-notifier", "admin-api"].map(workspace_binary);
        let folder = binaries[0].parent().expect("a binary has a parent directory").to_owned();
        Self { folder, is_baseline: false }
    }

    /// Uses another build's binaries as the baseline.
    pub fn other_build(folder: &Path) -> Result<Self> {
        let folder = folder.canonicalize().with_context(|| format!("cannot open {}", folder.display()))?;
        Ok(Self { folder, is_baseline: true })
    }

    pub(super) fn chat(&self, sandbox: &Sandbox) -> ServiceSpec {
        self.launch(sandbox, "chat-api", "CHAT_API_BIND")
    }

    pub(super) fn notifier(&self, sandbox: &Sandbox, twilio: SocketAddr) -> ServiceSpec {
        let mut launch = self.launch(sandbox, "sms-notifier", "SMS_NOTIFIER_BIND");
        use_twilio_stub(&mut launch.command, twilio);
        lift_text_limits(&mut launch.command);
        launch
    }

    /// Runs the program `name`, which listens on the address in the variable `bind`.
    pub(super) fn launch(&self, sandbox: &Sandbox, name: &'static str, bind: &str) -> ServiceSpec {
        let address = free_address();
        let mut command = Command::new(self.folder.join(name));
        command
            .current_dir(&self.folder)
            .env(bind, address.to_string())
            .env("DATABASE_URL", sandbox.database.url())
            .env("AMQP_URL", sandbox.vhost.url())
            .env("DESKBELL__CHAT_API__CONVERSATIONS_PER_IP_PER_HOUR", RATE_LIMIT)
            .env("DESKBELL__CHAT_API__MESSAGES_PER_IP_PER_MINUTE", RATE_LIMIT)
            .env("DESKBELL__CHAT_API__MESSAGES_PER_VISITOR_PER_MINUTE", RATE_LIMIT)
            .env("DESKBELL__CHAT_API__LIVE_CONNECTIONS_PER_IP", MAX_CONNECTIONS)
            .env("DESKBELL__CHAT_API__READS_PER_IP_PER_MINUTE", RATE_LIMIT)
            .env("DESKBELL__CHAT_API__URGENT_MARKS_PER_HOUR", "0")
            .env("DESKBELL__CHAT_API__FILES_PER_IP_PER_HOUR", "0")
            .env("DESKBELL__CHAT_API__FILE_MB_PER_IP_PER_DAY", "0")
            .env("DESKBELL__ADMIN_API__REQUESTS_PER_IP_PER_MINUTE", RATE_LIMIT);

        ServiceSpec {
            command,
            name,
            address,
            liveness_path: "/healthz",
            ready: ReadinessProbe::Http("/readyz"),
        }
    }
}

pub(super) fn use_twilio_stub(command: &mut Command, twilio: SocketAddr) {
    command
        .env("TWILIO_ACCOUNT_SID", "AC00000000000000000000000000000000")
        .env("TWILIO_AUTH_TOKEN", TWILIO_AUTH_TOKEN)
        .env("TWILIO_PHONE_NUMBER", TWILIO_NUMBER)
        .env("TWILIO_API_BASE_URL", format!("http://{twilio}"));
}

pub(super) fn lift_text_limits(command: &mut Command) {
    command
        .env("DESKBELL__NOTIFIER__SEGMENTS_PER_SECOND", SEGMENTS_PER_SECOND)
        .env("DESKBELL__NOTIFIER__CHAT_TEXTS_PER_10_MIN", "0");
}

pub(super) async fn prepare(database_url: &str) -> Result<()> {
    let store = Store::open(&StoreOptions::new(database_url))?;
    store.migrate().await?;
    let now = SystemClock.now();
    store.seed_auto_replies(&AutoReplySettings::all(false), now).await?;
    let settings = NotificationSettings {
        daily_cap_segments: DAILY_CAP_SEGMENTS_MAX,
        ..NotificationSettings::default()
    };
    let phone = PhoneNumber::from_e164_stored(OWNER_PHONE)?;
    let owner = Recipient {
        verified_at: Some(now),
        ..Recipient::new(&SystemClock, "Owner", phone, RecipientRole::Owner)
    };
    store.seed_settings(&settings, &[owner], now).await?;
    Ok(())
}

/// A new conversation for each message.
pub(super) fn request(server: SocketAddr) -> RequestFactory {
    // Keeps ids distinct from those of earlier runs on the same database.
    let run: u32 = rand::random();
    Rc::new(move |number| {
        let high = (number >> 48) & 0xfff;
        let low = number & 0xffff_ffff_ffff;
        let json = format!(
            r#"{{"client_message_id":"{run:08x}-0000-4{high:03x}-8000-{low:012x}","name":"Visitor {number}","body":"{} {TEXT}"}}"#,
            message_tag::encode(number)
        );
        post_json("/api/v1/conversations", server, &json)
    })
}

#[derive(Deserialize)]
struct StartChatResponse {
    conversation_id: String,
    visitor_token: String,
}

pub(super) fn parse_chat(response: &[u8]) -> Result<Chat> {
    let StartChatResponse { conversation_id, visitor_token } = serde_json::from_slice(response)?;
    Ok(Chat { id: conversation_id, token: visitor_token })
}

pub(super) fn handshake(chat: &Chat) -> Handshake {
    Handshake::Deskbell {
        path: format!("/api/v1/conversations/{}/live", chat.id),
        // The widget already has the first message.
        hello: format!(r#"{{"type":"hello","token":"{}","after_seq":1,"epoch":null}}"#, chat.token),
    }
}

pub(super) fn message_frame(number: u64, urgency: Urgency) -> String {
    let id: u128 = rand::random();
    let tag = message_tag::encode(number);
    let id = uuid(id);
    let urgent = urgency == Urgency::Urgent;
    format!(r#"{{"type":"send","client_message_id":"{id}","body":"{tag} {TEXT}","urgent":{urgent}}}"#)
}

/// Sets the version and variant bits of a random UUID (RFC 9562 §5.4).
pub fn uuid(bits: u128) -> String {
    let digits = format!("{bits:032x}");
    format!("{}-{}-4{}-8{}-{}", &digits[..8], &digits[8..12], &digits[13..16], &digits[17..20], &digits[20..])
}
