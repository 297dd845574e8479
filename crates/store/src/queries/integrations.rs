//! Queries for webhooks, transcripts, ratings, identity verification, and API tokens.

use super::*;

pub(crate) mod api_tokens;
pub(crate) mod chat_extras;
pub(crate) mod contact_forms;
pub(crate) mod enqueue;
pub(crate) mod outbound_jobs;
pub(crate) mod settings_sections;
pub(crate) mod webhooks;
