//! Queries for texting or emailing replies to customers, and for their incoming texts.

use super::*;

pub(crate) mod automatic_texts;
pub(crate) mod consent;
pub(crate) mod contacts;
pub(crate) mod customer_links;
pub(crate) mod customer_texts;
pub(crate) mod reachability;
pub(crate) mod reply_visibility;
pub(crate) mod send_checks;
pub(crate) mod suppressions;
pub(crate) mod undelivered;
pub(crate) mod unseen_replies;
pub(crate) mod wrong_numbers;
