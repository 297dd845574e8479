//! Texts or emails replies that a customer hasn't seen on the website: timing, destination, and limits.
//!
//! Only text written by the business is sent, so the form can't be used for spam. If a reply can't be
//! delivered, staff are asked to call.

mod channel;
mod forecast;
mod inbound;
mod limits;
mod opt_out;
pub(crate) mod policy;
pub mod recovery;
mod send_checks;
pub mod thread;
mod timing;
mod undelivered;

pub use channel::{Destination, EmailAudience};
pub use forecast::{ContactHistory, ReplyForecast};
pub use inbound::{OPTED_OUT_PREFIX, message_from_sms, sms_sender_name};
pub use limits::{LIMITS_WINDOW, SentText, check_email_limits, check_limits, check_receipt_limit};
pub use opt_out::is_opt_out_request;
pub use policy::{CustomerTexts, OfflineReplyPolicy, SenderKind};
pub use send_checks::CustomerChecks;
pub use timing::{CustomerPresence, GRACE_MAX, SEND_DEADLINE, TEXT_VALIDITY, UnseenReplies};
pub use undelivered::{UndeliveredReply, explain_undelivered};

#[cfg(test)]
mod tests;
