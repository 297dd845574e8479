//! Our response to a teammate's text: `rules` decides when there is one, and `wording` what it says.

mod labels;
mod question;
mod rules;
mod wording;

pub use rules::{ATTACHMENT_RECEIPT_COOLDOWN, ForwardedTexts, RATE_WINDOW, ReceiptQuota};
pub use wording::{Receipt, compose, file_not_delivered};
