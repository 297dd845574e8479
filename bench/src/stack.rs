//! How to start and talk to each measured stack.

mod baseline;
mod deskbell;
mod installation;
mod service;

use std::net::SocketAddr;

use anyhow::Result;

pub use baseline::BaselineStack;
pub use deskbell::{
    ADMIN_EMAIL, ADMIN_PASSWORD, Deskbell, OWNER_PHONE, TWILIO_AUTH_TOKEN, TWILIO_NUMBER, uuid,
};
pub use installation::{Deployment, Installation, Running};
pub use service::{ReadinessProbe, Service, ServiceSpec, free_address};

use crate::load_generator::RequestFactory;
use crate::servers::Sandbox;
use crate::start_chats::Chat;
use crate::widget_client::Handshake;

/// The message body, after its tag. Contains no urgent keyword.
const TEXT: &str = "Hello, my kitchen tap wants to be replaced, can someone come on Thursday?";

/// Both stacks raise an event for a conversation's first urgent message. Only the baseline does for later ones.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Urgency {
    Normal,
    Urgent,
}

#[derive(Debug)]
pub enum Stack {
    Deskbell(Deskbell),
    Baseline(BaselineStack),
}

impl Stack {
    pub const fn name(&self) -> &'static str {
        if self.is_baseline() { "baseline" } else { "Deskbell" }
    }

    /// Whether the results are compared with this stack's.
    pub const fn is_baseline(&self) -> bool {
        match self {
            Self::Deskbell(build) => build.is_baseline,
            Self::Baseline(_) => true,
        }
    }

    pub const fn is_deskbell(&self) -> bool {
        matches!(self, Self::Deskbell(_))
    }

    /// Creates the schema and one owner who gets every notice.
    pub async fn prepare(&self, sandbox: &Sandbox) -> Result<()> {
        match self {
            Self::Deskbell(_) => deskbell::prepare(sandbox.database.url()).await,
            // The baseline creates its tables at startup and has a fixed recipient.
            Self::Baseline(_) => Ok(()),
        }
    }

    pub fn chat(&self, sandbox: &Sandbox) -> ServiceSpec {
        match self {
            Self::Deskbell(stack) => stack.chat(sandbox),
            Self::Baseline(stack) => stack.server(sandbox),
        }
    }

    pub fn notifier(&self, sandbox: &Sandbox, twilio: SocketAddr) -> ServiceSpec {
        match self {
            Self::Deskbell(stack) => stack.notifier(sandbox, twilio),
            Self::Baseline(stack) => stack.notifier(sandbox, twilio),
        }
    }

    /// Builds requests that start a conversation. Its message is stored, with an event, before the response.
    pub fn request(&self, server: SocketAddr) -> RequestFactory {
        match self {
            Self::Deskbell(_) => deskbell::request(server),
            Self::Baseline(_) => baseline::request(server),
        }
    }

    /// Parses the response to a [`Self::request`].
    pub fn parse_chat(&self, number: u64, response: &[u8]) -> Result<Chat> {
        match self {
            Self::Deskbell(_) => deskbell::parse_chat(response),
            Self::Baseline(_) => Ok(baseline::chat_for(number)),
        }
    }

    pub fn handshake(&self, chat: &Chat) -> Handshake {
        match self {
            Self::Deskbell(_) => deskbell::handshake(chat),
            Self::Baseline(_) => baseline::handshake(chat),
        }
    }

    /// Builds the frame that sends message `number`.
    pub fn message_frame(&self, chat: &Chat, number: u64, urgency: Urgency) -> String {
        match self {
            Self::Deskbell(_) => deskbell::message_frame(number, urgency),
            Self::Baseline(_) => baseline::message_frame(chat, number, urgency),
        }
    }
}
