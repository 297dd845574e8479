//! Webhooks, transcripts, review requests, CSV export, and identity verification.

pub mod csv;
pub mod identity_token;
pub mod review_request;
pub mod secrets;
pub mod transcript;
pub mod webhook_auth;
pub mod webhooks;

use serde::{Deserialize, Serialize};

use crate::conversations::message_input::normalize_email;
use crate::settings::InvalidSetting;
use crate::settings::is_web_url;

/// Ratings and transcripts. Everything is off by default.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct PostChatSettings {
    pub ask_rating: bool,
    /// Shown after any rating, because Google forbids asking only satisfied customers.
    pub review_url: Option<String>,
    /// Whether customers can request a transcript by email.
    pub customer_transcripts: bool,
    /// The email address that receives a transcript of every closed chat.
    pub copies_to: Option<String>,
}

impl PostChatSettings {
    /// Normalizes and validates the URL and email address.
    pub fn validated(self) -> Result<Self, InvalidSetting> {
        let non_empty = |text: Option<String>| Some(text?.trim().to_owned()).filter(|text| !text.is_empty());
        let invalid = |field, expected: &str| InvalidSetting { field, expected: expected.to_owned() };
        let review_url = non_empty(self.review_url)
            .map(|url| if url.contains(':') { url } else { format!("https://{url}") });
        if review_url.as_deref().is_some_and(|url| !is_web_url(url)) {
            return Err(invalid("review_url", "a URL starting with https://"));
        }
        let copies_to = non_empty(self.copies_to)
            .map(|input| {
                normalize_email(&input)
                    .ok_or_else(|| invalid("copies_to", "an email address such as office@example.com"))
            })
            .transpose()?;
        Ok(Self { review_url, copies_to, ..self })
    }
}
