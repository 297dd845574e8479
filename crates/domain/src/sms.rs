//! The text of an SMS: which characters it may use, what it costs, and how a notice is worded; the same words as a mail.

mod customer;
mod direction;
pub mod gsm7;
mod mail;
mod segments;
mod text;
mod transliterate;
mod unlink;

pub use customer::{CustomerText, fits_a_text, receipt};
pub(crate) use direction::LEFT_TO_RIGHT;
pub use mail::MailText;
pub use segments::{Encoding, SegmentCount, count};
pub use text::{Budget, ComposeInput, Headline, OtherScripts, SmsText, as_sent};
