//! Composes texts and their mail equivalents: character set, segment count and wording.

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
