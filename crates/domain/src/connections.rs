//! Webhooks, transcripts, CSV export, and identity verification.

pub mod csv;
pub mod customer_token;
pub mod hook;
pub mod secrets;
pub mod transcript;

use serde::{Deserialize, Serialize};

use crate::conversations::body::mailable;
use crate::reaching::numbers::is_page;
use crate::settings::InvalidSetting;

/// Ratings and transcripts. Everything is off by default.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct AfterChat {
    pub ask_rating: bool,
    /// Shown after any rating, because Google forbids asking only satisfied customers.
    pub review_url: Option<String>,
    /// Whether customers can request a transcript by email.
    pub customer_transcripts: bool,
    /// The email address that receives a transcript of every closed chat.
    pub copies_to: Option<String>,
}

impl AfterChat {
    /// Normalizes and validates the URL and email address.
    pub fn checked(self) -> Result<Self, InvalidSetting> {
        let given = |text: Option<String>| Some(text?.trim().to_owned()).filter(|text| !text.is_empty());
        let refuse = |field, expected: &str| InvalidSetting { field, expected: expected.to_owned() };
        let review_url =
            given(self.review_url).map(|url| if url.contains(':') { url } else { format!("https://{url}") });
        if review_url.as_deref().is_some_and(|url| !is_page(url)) {
            return Err(refuse("review_url", "a URL starting with https://"));
        }
        let copies_to = given(self.copies_to)
            .map(|typed| {
                mailable(&typed)
                    .ok_or_else(|| refuse("copies_to", "an email address such as office@example.com"))
            })
            .transpose()?;
        Ok(Self { review_url, copies_to, ..self })
    }
}
