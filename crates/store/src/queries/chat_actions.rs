//! What people do in a chat, with everything that follows: webhooks, notices, and offline replies.

use super::*;

pub(crate) mod abandoned_claims;
pub(crate) mod assignment;
pub(crate) mod chat_calls;
pub(crate) mod direct_notices;
pub(crate) mod ended_waits;
mod first_response;
pub(crate) mod follow_ups;
pub(crate) mod ingest;
pub(crate) mod jobs;
pub(crate) mod new_text;
pub(crate) mod passing;
pub(crate) mod remove_message;
pub(crate) mod replies;
pub(crate) mod staff_changes;
