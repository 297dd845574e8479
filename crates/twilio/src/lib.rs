//! A client for Twilio's Messages API, built so that no message is sent twice.
//!
//! It covers request outcomes ([`SendError`]), webhook signatures ([`signature`]), webhook parsing
//! ([`callback`]) and error codes ([`explain`]). Retries, backoff, scheduling and storage belong to the delivery
//! state machine.

pub mod callback;
mod client;
mod errors;
mod message;
mod number;
pub mod signature;

pub use client::{
    Auth, BuildError, Client, ClientSettings, Credentials, ListFilter, Media, NewMessage, ReadError,
    SendError, Sender, http_client,
};
pub use errors::{ErrorClass, Explanation, LOOK_UP_CODE, Phase, explain, explain_in, known, repeat_after};
pub use message::{Account, Message, MessageStatus};
pub use number::{Capabilities, IncomingNumber};
