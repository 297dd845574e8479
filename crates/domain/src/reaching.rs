//! Answers that a customer does not see on the website follow them by text or mail: when, where to, and how many.
//!
//! Only what a person of the company has written is sent, so that a form cannot be used to send spam. Where that fails,
//! the company is told to call.

mod inbound;
mod limits;
mod numbers;
mod timing;
mod unreached;
mod way;

pub use inbound::{message_of_text, name_of_texter};
pub use limits::{LIMITS_LOOK_BACK, SentText, check_limits, check_mail_limits, check_receipt_limit};
pub use numbers::{CustomerTexts, SenderKind, Texting};
pub use timing::{GRACE_MAX, TEXT_VALIDITY, TRIED_FOR, UnseenAnswers, Whereabouts};
pub use unreached::{Unreached, why_not};
pub use way::{Destination, MailAudience};

#[cfg(test)]
mod tests;
