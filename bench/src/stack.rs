//! How to start and talk to each measured stack.

mod deskbell;
mod seed;
mod service;

use std::net::SocketAddr;

use anyhow::Result;

pub use deskbell::{ADMIN_EMAIL, ADMIN_PASSWORD, Deskbell, uuid};
pub use seed::SeedStack;
pub use service::{Launch, Ready, Service, free_address};

use crate::chat::Chat;
use crate::drive::Request;
use crate::servers::Site;
use crate::window::Opening;

/// The message body, after its tag. Contains no urgent keyword.
const TEXT: &str = "Hello, my kitchen tap wants to be replaced, can someone come on Thursday?";

/// An urgent message raises an event even in an existing conversation.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Urgency {
    Ordinary,
    Urgent,
}

#[derive(Debug)]
pub enum Stack {
    Deskbell(Deskbell),
    Seed(SeedStack),
}

impl Stack {
    pub const fn name(&self) -> &'static str {
        match self {
            Self::Deskbell(_) => "Deskbell",
            Self::Seed(_) => "baseline",
        }
    }

    pub const fn is_ours(&self) -> bool {
        matches!(self, Self::Deskbell(_))
    }

    /// Creates the schema and one owner who gets every notice.
    pub async fn prepare_site(&self, site: &Site) -> Result<()> {
        match self {
            Self::Deskbell(_) => deskbell::prepare_site(site).await,
            // The baseline creates its tables at startup and reads its recipients from the environment.
            Self::Seed(_) => Ok(()),
        }
    }

    pub fn chat(&self, site: &Site) -> Launch {
        match self {
            Self::Deskbell(stack) => stack.chat(site),
            Self::Seed(stack) => stack.server(site),
        }
    }

    pub fn notifier(&self, site: &Site, twilio: SocketAddr) -> Launch {
        match self {
            Self::Deskbell(stack) => stack.notifier(site, twilio),
            Self::Seed(stack) => stack.notifier(site, twilio),
        }
    }

    /// Builds requests whose message is stored, with an event, before the response.
    pub fn request(&self, server: SocketAddr) -> Request {
        match self {
            Self::Deskbell(_) => deskbell::request(server),
            Self::Seed(_) => seed::request(server),
        }
    }

    /// Builds the request that starts conversation `number`.
    pub fn beginning(&self, server: SocketAddr, number: u64) -> String {
        match self {
            Self::Deskbell(_) => deskbell::request(server)(number),
            Self::Seed(_) => seed::beginning(server, number),
        }
    }

    /// Parses the response to [`Self::start_chat_request`].
    pub fn begun(&self, number: u64, answer: &[u8]) -> Result<Chat> {
        match self {
            Self::Deskbell(_) => deskbell::begun(answer),
            Self::Seed(_) => Ok(seed::begun(number)),
        }
    }

    pub fn opening(&self, chat: &Chat) -> Opening {
        match self {
            Self::Deskbell(_) => deskbell::opening(chat),
            Self::Seed(_) => seed::opening(chat),
        }
    }

    /// Builds the frame that sends message `number`.
    pub fn said(&self, chat: &Chat, number: u64, urgency: Urgency) -> String {
        match self {
            Self::Deskbell(_) => deskbell::said(number, urgency),
            Self::Seed(_) => seed::said(chat, number, urgency),
        }
    }
}
