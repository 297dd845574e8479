//! Queries for webhooks, transcripts, ratings, identity verification, and API tokens.

use super::*;

pub(crate) mod extras;
pub(crate) mod hooks;
pub(crate) mod outgoing;
pub(crate) mod raise;
pub(crate) mod sections;
pub(crate) mod tokens;
