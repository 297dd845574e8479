//! Details supplied by a customer or their browser: all optional, all untrusted.

use std::fmt;

use serde::Serialize;
use url::Url;

use crate::text::clean_input::{is_invisible, normalize_digits};
use crate::text::line::single_line;

pub const NAME_MAX_CHARS: usize = 100;
/// The longest possible address (RFC 5321 §4.5.3.1.3, without the angle brackets).
pub const EMAIL_MAX_CHARS: usize = 254;
pub const PHONE_MAX_CHARS: usize = 100;
pub const PAGE_URL_MAX_BYTES: usize = 2_048;
/// The length that RFC 5646 §4.4.1 asks implementations to allow for.
pub const LOCALE_MAX_BYTES: usize = 35;

/// Only machine-supplied values are rejected, never typed input; see [`CustomerName::new`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum DetailError {
    #[error("the page must be an HTTP or HTTPS URL of up to 2,048 characters")]
    PageUrl,
    #[error("the locale must be a BCP 47 language tag such as en or pt-BR")]
    Locale,
}

/// One line of at most 100 characters.
#[derive(Clone, PartialEq, Eq, Serialize)]
#[serde(transparent)]
pub struct CustomerName(String);

/// Free text for display; not necessarily a valid email address.
#[derive(Clone, PartialEq, Eq, Serialize)]
#[serde(transparent)]
pub struct ContactEmail(String);

/// Free text for people to read: a phone number and anything typed around it.
///
/// Never used directly as an SMS destination, so there is deliberately no conversion to
/// [`PhoneNumber`](crate::phone::PhoneNumber).
#[derive(Clone, PartialEq, Eq, Serialize)]
#[serde(transparent)]
pub struct ContactPhone(String);

/// The page a customer wrote from: http or https, without user name, password and fragment.
#[derive(Clone, PartialEq, Eq, Serialize)]
#[serde(transparent)]
pub struct PageUrl(String);

/// A well-formed BCP 47 tag in canonical case.
#[derive(Clone, PartialEq, Eq, Serialize)]
#[serde(transparent)]
pub struct Locale(String);

impl CustomerName {
    /// Cleans the input instead of rejecting it, so validation never blocks a customer in an emergency.
    /// Collapses whitespace and control characters, drops invisible marks, and truncates. `None` if nothing
    /// is left.
    pub fn new(input: &str) -> Option<Self> {
        clean_line(input, NAME_MAX_CHARS).map(Self)
    }
}

impl ContactEmail {
    /// Cleans the input like [`CustomerName::new`]. An address loses surrounding punctuation and its host is
    /// lowercased.
    pub fn new(input: &str) -> Option<Self> {
        let text = clean_line(input, EMAIL_MAX_CHARS)?;
        let address = text.trim_matches(|c: char| c.is_whitespace() || ".,;:<>()\"'".contains(c));
        match address.rsplit_once('@') {
            Some((name, host)) if !address.contains(' ') => {
                Some(Self(format!("{name}@{}", host.to_lowercase())))
            }
            _ => Some(Self(text)),
        }
    }
}

impl ContactPhone {
    /// Cleans the input like [`CustomerName::new`] and converts digits of any script to ASCII.
    pub fn new(input: &str) -> Option<Self> {
        clean_line(input, PHONE_MAX_CHARS).map(|text| Self(normalize_digits(&text)))
    }
}

fn clean_line(input: &str, max_chars: usize) -> Option<String> {
    let visible: String = input.chars().filter(|&c| !is_invisible(c)).collect();
    let line: String = single_line(&visible).take(max_chars).collect();
    let line = line.trim_end();
    (!line.is_empty()).then(|| line.to_owned())
}

impl PageUrl {
    /// Strips the credentials and the fragment, where single sign-on leaves tokens.
    pub fn parse(raw: &str) -> Result<Self, DetailError> {
        if raw.len() > PAGE_URL_MAX_BYTES {
            return Err(DetailError::PageUrl);
        }
        let mut url = Url::parse(raw.trim()).map_err(|_| DetailError::PageUrl)?;
        if !matches!(url.scheme(), "http" | "https") {
            return Err(DetailError::PageUrl);
        }
        url.set_username("").map_err(|()| DetailError::PageUrl)?;
        url.set_password(None).map_err(|()| DetailError::PageUrl)?;
        url.set_fragment(None);
        // Escaping may have made it longer.
        if url.as_str().len() > PAGE_URL_MAX_BYTES {
            return Err(DetailError::PageUrl);
        }
        Ok(Self(url.into()))
    }
}

impl Locale {
    /// Checks the shape only (RFC 5646 §2.1), not whether the subtags are registered.
    pub fn parse(raw: &str) -> Result<Self, DetailError> {
        let tag = raw.trim();
        if tag.len() > LOCALE_MAX_BYTES {
            return Err(DetailError::Locale);
        }

        let mut canonical = String::with_capacity(tag.len());
        let mut after_singleton = false;
        for (at, subtag) in tag.split('-').enumerate() {
            let is_well_formed = match at {
                0 => (2..=8).contains(&subtag.len()) && subtag.bytes().all(|byte| byte.is_ascii_alphabetic()),
                _ => {
                    (1..=8).contains(&subtag.len()) && subtag.bytes().all(|byte| byte.is_ascii_alphanumeric())
                }
            };
            if !is_well_formed {
                return Err(DetailError::Locale);
            }

            if at > 0 {
                canonical.push('-');
            }
            push_in_canonical_case(&mut canonical, subtag, at > 0 && !after_singleton);
            after_singleton |= subtag.len() == 1;
        }
        Ok(Self(canonical))
    }

    /// The primary subtag, such as `pt` in `pt-BR`.
    pub fn language(&self) -> &str {
        self.0.split('-').next().unwrap_or(&self.0)
    }
}

/// RFC 5646 §2.1.1: regions in upper case, scripts in title case, everything else in lower case.
fn push_in_canonical_case(tag: &mut String, subtag: &str, may_be_region_or_script: bool) {
    let lowercase = subtag.to_ascii_lowercase();
    match lowercase.len() {
        2 if may_be_region_or_script => tag.push_str(&lowercase.to_ascii_uppercase()),
        4 if may_be_region_or_script => {
            tag.push_str(&lowercase[..1].to_ascii_uppercase());
            tag.push_str(&lowercase[1..]);
        }
        _ => tag.push_str(&lowercase),
    }
}

macro_rules! impl_string_newtype {
    ($($name:ident)*) => {$(
        impl $name {
            pub fn as_str(&self) -> &str {
                &self.0
            }

            pub fn into_string(self) -> String {
                self.0
            }
        }

        impl fmt::Debug for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str(concat!(stringify!($name), "(…)"))
            }
        }
    )*};
}

impl_string_newtype! { CustomerName ContactEmail ContactPhone PageUrl Locale }

#[cfg(test)]
mod tests;
