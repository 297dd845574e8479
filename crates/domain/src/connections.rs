//! What leaves the house besides notices, and what other programs bring.

pub mod csv;
pub mod customer_token;
pub mod hook;
pub mod secrets;
pub mod transcript;

use serde::{Deserialize, Serialize};

use crate::conversations::body::mailable;
use crate::reaching::numbers::is_page;
use crate::settings::InvalidSetting;

/// What happens after a chat. All of it is off at first.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct AfterChat {
    pub ask_rating: bool,
    /// Shown after any rating: Google forbids asking only those who were content.
    pub review_url: Option<String>,
    /// Whether customers can have their chat mailed to them.
    pub customer_transcripts: bool,
    /// Where every closed chat is mailed.
    pub copies_to: Option<String>,
}

impl AfterChat {
    /// Takes addresses as people paste them.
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
