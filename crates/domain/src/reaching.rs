//! Forwards answers that a customer has not seen on the website by text or mail: when, where to, and how many.
//!
//! Only text written by the company is sent, so that the form cannot be used for spam. If the answer cannot be
//! delivered, the company is told to call.

mod checks;
mod forecast;
mod inbound;
mod limits;
pub(crate) mod numbers;
mod opt_out;
pub mod thread;
mod timing;
mod unreached;
mod way;

pub use checks::CustomerChecks;
pub use forecast::{ContactHistory, ReplyOutlook};
pub use inbound::{OPTED_OUT_MARK, message_of_text, name_of_texter};
pub use limits::{LIMITS_LOOK_BACK, SentText, check_limits, check_mail_limits, check_receipt_limit};
pub use numbers::{CustomerTexts, SenderKind, Texting};
pub use opt_out::is_opt_out_request;
pub use timing::{GRACE_MAX, TEXT_VALIDITY, TRIED_FOR, UnseenAnswers, Whereabouts};
pub use unreached::{Unreached, why_not};
pub use way::{Destination, MailAudience};

#[cfg(test)]
mod tests;
