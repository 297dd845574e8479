//! Extracts a dialable number from free text.

use std::ops::RangeInclusive;

use phonenumber::Mode;
use phonenumber::metadata::{DATABASE, Descriptor};

use super::{Country, E164_MAX_DIGITS, is_valid, parse_with_default};
use crate::text::clean_input::normalize_digits;

/// The digit count required to dial a number that matches no numbering plan.
const DIALABLE_DIGITS: RangeInclusive<usize> = 5..=E164_MAX_DIGITS + 3;
/// No numbering plan has fewer or more, with any prefix.
const KNOWN_DIGITS: RangeInclusive<usize> = 4..=E164_MAX_DIGITS + 5;
/// Parsing is slow, and every start of the text may be tried.
const TEXT_BYTES_MAX: usize = 200;
/// Separators that appear between numbers but rarely within one.
const NUMBER_SEPARATORS: [&str; 4] = [" / ", " - ", " – ", "&"];

type Validator = fn(&phonenumber::PhoneNumber) -> bool;

/// Returns the first number in `text`: in E.164 form if it's valid, otherwise as typed.
/// Ignores extensions and words.
///
/// Numbers without an international prefix are assumed to be in `country`.
/// [`OfflineReplyPolicy::textable_number`](crate::offline_replies::OfflineReplyPolicy::textable_number)
/// decides whether one may be texted.
pub fn extract_number(text: &str, country: Country) -> Option<String> {
    parts(&normalize_digits(text)).find_map(|part| number(part, country))
}

/// An RFC 3966 link to the first number in the text.
pub fn tel_uri(text: &str, country: Country) -> Option<String> {
    extract_number(text, country).map(|number| format!("tel:{number}"))
}

/// Whether the text has a valid number. Used for numbers that are shown publicly.
pub fn contains_valid_number(text: &str, country: Country) -> bool {
    parts(&normalize_digits(text)).any(|part| first_valid_number(part, country, is_valid).is_some())
}

/// Leaves out new area codes, or most ten-digit order numbers would count.
pub(super) fn contains_known_number(text: &str, country: Country) -> bool {
    let is_known = phonenumber::PhoneNumber::is_valid;
    parts(&normalize_digits(text)).any(|part| first_valid_number(part, country, is_known).is_some())
}

/// Digits of the country's shortest full number: 10 in the United States, 5 in Germany. A shorter one lacks its
/// area code or other digits.
pub fn min_digits(country: Country) -> usize {
    let shortest = DATABASE.by_id(country.code()).and_then(|metadata| {
        let descriptors = metadata.descriptors();
        let kinds = [descriptors.fixed_line(), descriptors.mobile()].into_iter().flatten();
        kinds.flat_map(Descriptor::possible_length).min().copied()
    });
    shortest.map_or(0, usize::from).max(*DIALABLE_DIGITS.start())
}

fn parts(text: &str) -> impl Iterator<Item = &str> {
    let text = &text[..text.floor_char_boundary(TEXT_BYTES_MAX)];
    // "24/7" is not part of the number.
    let text = text.trim().trim_start_matches("24/7");
    text.split(|c: char| c.is_alphabetic() || ",;:#*".contains(c)).map(str::trim)
}

fn number(part: &str, country: Country) -> Option<String> {
    let raw_digits = |text: &str| {
        let digits: String = text.chars().filter(|c| c.is_ascii_digit() || *c == '+').collect();
        DIALABLE_DIGITS.contains(&digits.trim_matches('+').len()).then_some(digits)
    };
    first_valid_number(part, country, is_valid)
        .or_else(|| raw_digits(part))
        .or_else(|| raw_digits(NUMBER_SEPARATORS.iter().find_map(|separator| part.split_once(separator))?.0))
}

/// The first of several adjacent numbers, as in `020 7946 0018 / 07700 900123`, in E.164 form.
fn first_valid_number(part: &str, country: Country, is_valid: Validator) -> Option<String> {
    let known = |text: &str| valid_number(text, country, is_valid);
    let before = |separator: &&str| known(part.split_once(*separator)?.0);
    // Characters that also occur within numbers, like the slash in `0151/23456789`, are the last resort.
    let beginning = || {
        let starts = part.rmatch_indices([' ', '/', '-', '(']).map(|(end, _)| &part[..end]);
        starts
            .filter(|start| start.ends_with(|c: char| c.is_ascii_digit() || c == ')' || c == '.'))
            .find_map(known)
    };
    known(part).or_else(|| NUMBER_SEPARATORS.iter().find_map(before)).or_else(beginning)
}

/// In E.164 form.
fn valid_number(part: &str, country: Country, is_valid: Validator) -> Option<String> {
    if !KNOWN_DIGITS.contains(&part.bytes().filter(u8::is_ascii_digit).count()) {
        return None;
    }
    // `+44 (0)20`: the zero is only for domestic calls.
    let part = if part.contains('+') { part.replace("(0)", "") } else { part.to_owned() };
    let valid = |text: &str| parse_with_default(text, country).ok().filter(is_valid);
    // Customers from abroad write 00 even where the international prefix is different.
    let international =
        || valid(&format!("+{}", part.replace("(0)", "").trim_start_matches('(').strip_prefix("00")?));
    let number = valid(&part).or_else(international)?;
    Some(number.format().mode(Mode::E164).to_string())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn extracts_first_number_using_business_country() {
        for (country, text, number) in [
            ("US", "(415) 555-2671", Some("+14155552671")),
            ("US", "+49 30 123456 ext 12", Some("+4930123456")),
            ("US", "415–555 0101, after 5", Some("+14155550101")),
            ("US", "room 5: 415 555 0101", Some("+14155550101")),
            ("US", "24/7 (415) 555-2671", Some("+14155552671")),
            ("US", "+52 1 55 1234 5678", Some("+525512345678")),
            ("US", "44 20 7946 0018", Some("442079460018")),
            ("US", "011 44 20 7946 0018", Some("+442079460018")),
            ("US", "0044 20 7946 0018", Some("+442079460018")),
            ("CA", "(0044) (0)20 7946 0018", Some("+442079460018")),
            ("US", "001 415 555 2671", Some("+14155552671")),
            ("GB", "+44 (0)20 7946 0018", Some("+442079460018")),
            ("GB", "020 7946 0018 ext 21", Some("+442079460018")),
            ("GB", "020 7946 0018 x21", Some("+442079460018")),
            ("DE", "0151/23456789", Some("+4915123456789")),
            ("AE", "050 123 4567", Some("+971501234567")),
            ("AE", "٠٥٠١٢٣٤٥٦٧", Some("+971501234567")),
            ("GB", "020 7946 0018 / 07700 900123", Some("+442079460018")),
            ("GB", "020 7946 0018/07700 900123", Some("+442079460018")),
            ("GB", "020 7946 0018 07700 900123", Some("+442079460018")),
            ("GB", "+44 20 7946 0018 +44 7700 900123", Some("+442079460018")),
            ("US", "(415) 555-2671 & 2672", Some("+14155552671")),
            ("DE", "0151/23456789 / 030/123456", Some("+4915123456789")),
            ("DE", "030 123456 - 0151 23456789", Some("+4930123456")),
            // Not valid in that country, so dialed as typed.
            ("US", "0171 2345678", Some("01712345678")),
            ("US", "ask next door", None),
            ("US", "555", None),
            ("US", "0171 2345678 0171 2345679", None),
            ("US", "0171 2345678 / 0171 2345679", Some("01712345678")),
            ("US", "", None),
        ] {
            assert_eq!(
                extract_number(text, country.parse().unwrap()).as_deref(),
                number,
                "{country} {text:?}"
            );
        }
    }

    #[test]
    fn min_digits_includes_area_code() {
        for (country, digits) in [("US", 10), ("GB", 9), ("FR", 9), ("ES", 9), ("DE", 5), ("BR", 10)] {
            assert_eq!(min_digits(country.parse().unwrap()), digits, "{country}");
        }
    }

    #[test]
    fn contains_valid_number_rejects_partial_and_vanity_numbers() {
        for (text, is_valid) in [
            ("(415) 555-2671, day and night", true),
            ("24/7 (415) 555-2671", true),
            ("1-800-555-PIPE", false),
            ("555-2671", false),
            ("911", false),
        ] {
            assert_eq!(contains_valid_number(text, Country::US), is_valid, "{text}");
        }
    }
}
