//! Hands plain-text mails to one SMTP server, and tells of each failure whether the server may have the mail all the same.
//!
//! It keeps no queue and repeats nothing: that is for the caller, who knows what was tried.

mod mailer;
mod message;
mod server;

pub use lettre::message::Mailbox;
pub use mailer::{Account, Failure, Mailer, SendError};
pub use message::Mail;
pub use server::{Server, UrlError};
