//! Routes a teammate's text to a chat, or asks which one it's for.

use super::*;

mod commands;
mod forward_reply;
mod mentions;
pub(crate) mod notified_chats;
mod other_chats;
mod questions;
mod reply_targets;
pub(crate) mod settle;
pub(crate) mod sms_threads;
mod stale_replies;
