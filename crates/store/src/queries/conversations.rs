//! Conversations and their messages.

use super::*;

pub(crate) mod auto_answers;
pub(crate) mod blocking;
pub(crate) mod change;
pub(crate) mod contacts;
pub(crate) mod conversation;
pub(crate) mod erase;
pub(crate) mod follow_ups;
pub(crate) mod hand_over;
pub(crate) mod ingest;
pub(crate) mod list;
pub(crate) mod networks;
pub(crate) mod notes;
pub(crate) mod open_windows;
pub(crate) mod presence;
pub(crate) mod same_customer;
pub(crate) mod search;
pub(crate) mod waits;
