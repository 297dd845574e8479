//! Sends plain-text email through one SMTP server. Each failure says whether the server may still have
//! accepted it.
//!
//! Queueing and retries are up to the caller.

mod mailer;
mod message;
mod server;

pub use lettre::message::Mailbox;
pub use mailer::{Account, Failure, Mailer, SendError};
pub use message::Email;
pub use server::{Server, UrlError};
