//! Phone numbers that may be texted.
//!
//! A [`PhoneNumber`] is valid by Google's libphonenumber metadata (the `phonenumber` crate) or in a new North American area
//! code, in E.164 form, without extension, and never premium-rate or shared-cost. Numbers typed by customers stay
//! [`ContactPhone`](crate::conversations::message_input::ContactPhone)s until they have been checked for texting.

mod country;
mod extract;
mod in_message;
mod legacy_formats;
mod new_area_codes;

pub use country::{Country, CountryError};
pub use extract::{contains_valid_number, extract_number, min_digits, tel_uri};
pub use in_message::{FoundNumber, find_numbers};

use std::fmt;

use phonenumber::country::Source;
use phonenumber::metadata::DATABASE;
use phonenumber::{Mode, Type};
use serde::Serialize;

use self::new_area_codes::may_be_in_new_area_code;
use crate::text::clean_input::normalize_digits;

/// Twice the longest real number with all its spaces and brackets.
pub const INPUT_MAX_CHARS: usize = 64;

/// Country code included (ITU-T E.164 §6.2.1).
pub const E164_MAX_DIGITS: usize = 15;

/// The shortest subscriber numbers in practice, country code included.
const E164_MIN_DIGITS: usize = 7;

/// A full, valid number in E.164 form, such as `+14155552671`.
///
/// Serializes in full, for storage and dialing. `Debug` and [`PhoneNumber::masked`] hide the subscriber's
/// digits for logs. There is no `Display`, so callers must choose one or the other.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(transparent)]
pub struct PhoneNumber(String);

#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum PhoneError {
    #[error("enter a phone number, such as +1 415 555 2671")]
    Empty,
    #[error("enter only one phone number, with no more than 15 digits")]
    TooLong,
    #[error("enter the phone number without letters or symbols")]
    Characters,
    #[error("remove the extension (extensions can't receive texts)")]
    Extension,
    #[error("enter a valid phone number (for international numbers, start with + and the country code)")]
    Invalid,
    #[error("enter a mobile number (premium-rate and shared-cost numbers aren't supported)")]
    PremiumRate,
    #[error("the saved phone number isn't in E.164 format (+ and 7 to 15 digits); enter it again")]
    NotE164,
}

impl PhoneNumber {
    /// Parses a typed or pasted number: `(415) 555-2671`, `+44 20 7183 8750`, `0030 …`, `٠٥٠ ١٢٣ ٤٥٦٧`.
    ///
    /// Numbers without an international prefix are assumed to be in `default_country`.
    pub fn parse(raw: &str, default_country: Country) -> Result<Self, PhoneError> {
        let typed = normalize_digits(raw);
        let typed = typed.trim();
        check_input(typed)?;

        let number = parse_with_default(typed, default_country).map_err(|error| match error {
            phonenumber::ParseError::TooLong => PhoneError::TooLong,
            _ => PhoneError::Invalid,
        })?;

        if number.extension().is_some() {
            return Err(PhoneError::Extension);
        }
        if !is_valid(&number) {
            return Err(PhoneError::Invalid);
        }
        if matches!(number.number_type(&DATABASE), Type::PremiumRate | Type::SharedCost) {
            return Err(PhoneError::PremiumRate);
        }

        let e164 = format!("+{}{}", number.code().value(), number.national());
        // The parser drops only one zero after the country code; further zeros leave an undialable number.
        if !phonenumber::parse(None, &e164).is_ok_and(|number| is_valid(&number)) {
            return Err(PhoneError::Invalid);
        }
        Self::from_e164_stored(&e164)
    }

    /// Restores a value from the database. For outside input use [`PhoneNumber::parse`].
    ///
    /// Checks only the shape (`+`, then 7 to 15 digits, the first not 0): numbering plans change, and a number that
    /// was valid when it was entered must not make a row unreadable.
    pub fn from_e164_stored(stored: &str) -> Result<Self, PhoneError> {
        let digits = stored.strip_prefix('+').ok_or(PhoneError::NotE164)?;
        let is_well_formed = (E164_MIN_DIGITS..=E164_MAX_DIGITS).contains(&digits.len())
            && !digits.starts_with('0')
            && digits.bytes().all(|byte| byte.is_ascii_digit());
        if is_well_formed { Ok(Self(stored.to_owned())) } else { Err(PhoneError::NotE164) }
    }

    /// The number to dial: `+` and digits. Not for logs.
    pub fn as_e164(&self) -> &str {
        &self.0
    }

    /// The national format: `(415) 555-2671`.
    pub fn national(&self) -> String {
        match phonenumber::parse(None, &self.0) {
            Ok(number) => number.format().mode(Mode::National).to_string(),
            Err(_) => self.0.clone(),
        }
    }

    /// Formats as `+1 415 555 2671`, which spreadsheets don't parse as a number or formula.
    pub fn spaced(&self) -> String {
        let formatted = phonenumber::parse(None, &self.0)
            .map(|number| number.format().mode(Mode::International).to_string());
        let formatted = formatted.unwrap_or_default();
        let groups: Vec<&str> =
            formatted.split(|c: char| !c.is_ascii_digit()).filter(|group| !group.is_empty()).collect();
        if groups.len() > 1 {
            format!("+{}", groups.join(" "))
        } else {
            format!("{} {}", &self.0[..3], &self.0[3..])
        }
    }

    /// Formats the number for dialing from `country`.
    pub fn format_for(&self, country: Country) -> String {
        if self.country() == Some(country) { self.national() } else { self.0.clone() }
    }

    /// True for mobile numbers, and where the numbering plan does not distinguish them, as in the United States.
    pub fn may_be_mobile(&self) -> bool {
        phonenumber::parse(None, &self.0).is_ok_and(|number| {
            matches!(number.number_type(&DATABASE), Type::Mobile | Type::FixedLineOrMobile)
                || may_be_in_new_area_code(&number)
        })
    }

    /// A new North American area code counts as the US.
    pub fn country(&self) -> Option<Country> {
        let number = phonenumber::parse(None, &self.0).ok()?;
        if may_be_in_new_area_code(&number) {
            return Some(Country::US);
        }
        number.country().id().map(Country::from_id)
    }

    /// Includes the country's territories. A new North American area code may be in the US or in Canada.
    pub fn may_be_in(&self, country: Country) -> bool {
        self.country().is_some_and(|own| own.is_part_of(country))
            || (country == Country::CANADA && self.has_new_area_code())
    }

    /// Most ten-digit order numbers do too, so such digits are a phone number only where one was asked for.
    pub fn has_new_area_code(&self) -> bool {
        phonenumber::parse(None, &self.0).is_ok_and(|number| may_be_in_new_area_code(&number))
    }

    /// Twilio delivers texts to the US Virgin Islands and American Samoa, but not their replies, even STOP.
    pub fn can_reply(e164: &str) -> bool {
        !["+1340", "+1684"].iter().any(|area_code| e164.starts_with(area_code))
    }

    /// For logs and display: country code and last two digits, `+1••••••••71`.
    pub fn masked(&self) -> String {
        let digits = &self.0[1..];
        let shown = country::calling_code_len(digits);
        let hidden = digits.len().saturating_sub(shown + 2);
        format!("+{}{}{}", &digits[..shown], "•".repeat(hidden), &digits[shown + hidden..])
    }
}

fn is_valid(number: &phonenumber::PhoneNumber) -> bool {
    number.is_valid() || may_be_in_new_area_code(number)
}

/// Ignores the default country if the number has an international prefix.
///
/// Given a country, the library strips its national prefix even from foreign numbers: in the US, `+49 1512
/// 3456789` would lose its `1` and become someone else's number.
fn parse_with_default(
    typed: &str,
    default_country: Country,
) -> Result<phonenumber::PhoneNumber, phonenumber::ParseError> {
    let digits: String = typed.chars().filter(char::is_ascii_digit).collect();
    if typed.contains('+') {
        return legacy_formats::parse(&digits);
    }

    let number = phonenumber::parse(Some(default_country.id()), typed)?;
    if number.code().source() != Source::Idd {
        if number.is_valid() {
            return Ok(number);
        }
        let current =
            legacy_formats::convert(&format!("{}{}", number.code().value(), digits.trim_start_matches('0')));
        return Ok(current.unwrap_or(number));
    }

    let prefix = DATABASE
        .by_id(default_country.code())
        .and_then(|metadata| metadata.international_prefix())
        .and_then(|prefix| prefix.find(&digits).filter(|found| found.start() == 0).map(|found| found.end()));
    legacy_formats::parse(&digits[prefix.unwrap_or(0)..])
}

/// Rejects anything but digits and punctuation up front, because the parser would accept vanity letters.
fn check_input(typed: &str) -> Result<(), PhoneError> {
    if typed.is_empty() {
        return Err(PhoneError::Empty);
    }
    if typed.chars().count() > INPUT_MAX_CHARS {
        return Err(PhoneError::TooLong);
    }
    if has_extension(typed) {
        return Err(PhoneError::Extension);
    }

    let opened = typed.trim_start_matches(['(', ' ']);
    let after_plus = opened.strip_prefix('+').unwrap_or(opened);
    let has_other_chars = !after_plus.chars().all(is_phone_char);

    // A number that's typed without + may start with the default country's international prefix.
    let digits_max = if has_other_chars { E164_MAX_DIGITS } else { E164_MAX_DIGITS + 3 };
    // This comes first, because two numbers are usually joined by a comma or a word.
    if typed.bytes().filter(u8::is_ascii_digit).count() > digits_max {
        return Err(PhoneError::TooLong);
    }
    if has_other_chars { Err(PhoneError::Characters) } else { Ok(()) }
}

fn is_phone_char(c: char) -> bool {
    matches!(c, '0'..='9' | ' ' | '\u{a0}' | '(' | ')' | '-' | '.' | '/' | '‐' | '‑' | '–')
}

/// Whether the text ends in `x123`, `ext. 123`, `;ext=123`, `#123` or the like.
fn has_extension(typed: &str) -> bool {
    let before = typed.trim_end_matches(|c: char| c.is_ascii_digit() || c == ' ');
    if before.len() == typed.len()
        || !before.starts_with(|c: char| c.is_ascii_digit() || c == '+' || c == '(')
    {
        return false;
    }
    let before = before.trim_end_matches(['.', ':', '=', ' ']).to_ascii_lowercase();
    ["x", "ext", "extn", "extension", "#"].iter().any(|mark| before.ends_with(mark))
}

impl fmt::Debug for PhoneNumber {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "PhoneNumber({})", self.masked())
    }
}

#[cfg(test)]
mod tests;
