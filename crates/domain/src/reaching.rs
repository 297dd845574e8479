//! Answers that a customer does not see on the website follow them by text: when, to which numbers, and how many.
//!
//! Only what a person of the company has written is texted, so that a form cannot be used to send texts. Where that fails,
//! the company is told to call.

mod inbound;
mod limits;
mod numbers;
mod timing;
mod unreached;

pub use inbound::{message_of_text, name_of_texter};
pub use limits::{LIMITS_LOOK_BACK, SentText, check_limits};
pub use numbers::{CustomerTexts, SenderKind, Texting};
pub use timing::{GRACE_MAX, TEXT_VALIDITY, TRIED_FOR, UnseenAnswers, Whereabouts};
pub use unreached::{Unreached, why_not};

#[cfg(test)]
mod tests;
