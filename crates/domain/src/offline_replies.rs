//! Texts or emails replies that a customer hasn't seen on the website: timing, destination, and limits.
//!
//! Only text written by the business is sent, so the form can't be used for spam. If a reply can't be
//! delivered, staff are asked to call.

pub mod automatic_texts;
mod channel_choice;
pub mod chat_matching;
mod consent;
pub mod consent_rules;
mod eligibility;
pub mod failure_recovery;
mod inbound;
mod limits;
mod opt_out;
mod planning;
mod reach_forecast;
mod send_checks;
mod suppressions;
mod timing;
mod undelivered_notice;
mod wrong_number;

pub use channel_choice::Destination;
pub use consent::TextConsent;
pub use eligibility::{EmailAudience, OfflineReplyPolicy, SenderKind};
pub use inbound::{UNSUPPORTED_ATTACHMENT, message_from_sms};
pub use limits::{LIMITS_WINDOW, SentText, check_email_limits, check_limits, check_receipt_limit};
pub use opt_out::is_opt_out_request;
pub use reach_forecast::{ContactHistory, ReplyForecast};
pub use send_checks::CustomerChecks;
pub use suppressions::{Suppression, Suppressions};
pub use timing::{CustomerPresence, GRACE_MAX, REPLY_WINDOW, TEXT_VALIDITY, UnseenReplies, asleep_until};
pub use undelivered_notice::{ADMIN_GRACE_PERIOD, UndeliveredReply, explain_undelivered};
pub use wrong_number::{may_be_from_stranger, says_wrong_number};

#[cfg(test)]
mod tests;
