//! Finds phone numbers in a message, among its dates, ZIP codes, and order numbers.

use std::ops::RangeInclusive;

use super::Country;
use super::extract::contains_known_number;

/// Parsing phone numbers is slow, and a message could contain hundreds.
const NUMBERS_CHECKED_MAX: usize = 8;
/// Starts at nine to exclude dates, which have eight digits.
const NUMBER_DIGITS: RangeInclusive<usize> = 9..=15;
const NUMBER_MAX_CHARS: usize = 30;

#[derive(Clone, Copy, Debug)]
pub struct FoundNumber<'a> {
    /// Its byte offset in the message.
    pub at: usize,
    pub as_written: &'a str,
}

/// The valid numbers, in order.
pub fn find_numbers(message: &str, country: Country) -> Vec<FoundNumber<'_>> {
    let mut found = Vec::new();
    let mut consumed = 0;
    let mut checked = 0;
    let mut before = ' ';

    for (at, ch) in message.char_indices() {
        let begins_word = before.is_whitespace() || "(<:,\"“‘«".contains(before);
        before = ch;
        if !begins_word || at < consumed {
            continue;
        }

        let Some(as_written) = match_digits(&message[at..]) else { continue };
        if ends_with_reference_label(&message[..at]) {
            continue;
        }

        if contains_known_number(as_written, country) {
            found.push(FoundNumber { at, as_written });
            consumed = at + as_written.len();
        }
        checked += 1;
        if checked == NUMBERS_CHECKED_MAX {
            break;
        }
    }
    found
}

/// Returns the leading digits, if they look like a phone number.
fn match_digits(text: &str) -> Option<&str> {
    let is_part_of_number = |ch: &char| ch.is_ascii_digit() || "+() .-/".contains(*ch);
    let length = text.chars().take(NUMBER_MAX_CHARS).take_while(is_part_of_number).count();
    let matched = text[..length].split(". ").next()?.trim_end_matches(|ch: char| !ch.is_ascii_digit());

    let digits = matched.chars().filter(char::is_ascii_digit).count();
    let begins = matched.starts_with(|ch: char| ch.is_ascii_digit() || "+(".contains(ch));
    // Trailing letters or digits indicate a time or a part number.
    let continues = text[matched.len()..].trim_start_matches(':').starts_with(char::is_alphanumeric);
    (begins && !continues && NUMBER_DIGITS.contains(&digits)).then_some(matched)
}

/// "Order 2024-123456" isn't a phone number.
fn ends_with_reference_label(before: &str) -> bool {
    let mut words =
        before.split_whitespace().rev().take(2).map(|word| word.trim_end_matches([':', '.']).to_lowercase());
    let word = words.find(|word| word != "no" && word != "number");
    word.is_some_and(|word| {
        ["account", "order", "invoice", "ref", "serial", "model", "part"].contains(&word.as_str())
    })
}
