//! Texts or emails replies that a customer hasn't seen on the website: timing, destination, and limits.
//!
//! Only text written by the business is sent, so the form can't be used for spam. If a reply can't be
//! delivered, staff are asked to call.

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
