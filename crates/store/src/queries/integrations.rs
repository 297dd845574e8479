//! Webhooks, transcripts, ratings, and contact forms.

use super::*;

pub(crate) mod contact_forms;
pub(crate) mod enqueue;
pub(crate) mod outbound_jobs;
pub(crate) mod ratings;
pub(crate) mod settings_sections;
pub(crate) mod webhooks;
