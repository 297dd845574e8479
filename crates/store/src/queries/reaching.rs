//! Queries for texting or emailing replies to customers, and for their incoming texts.

use super::*;

pub(crate) mod checks;
pub(crate) mod customer_texts;
pub(crate) mod privacy;
pub(crate) mod reach;
pub(crate) mod receipts;
pub(crate) mod silenced;
pub(crate) mod unreached;
pub(crate) mod unseen_answers;
pub(crate) mod visitor_keys;
