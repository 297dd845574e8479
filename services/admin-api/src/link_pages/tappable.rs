//! Turns phone numbers, email addresses, and street addresses in a message into links.

use std::ops::RangeInclusive;

use deskbell_domain::conversations::body::mailto_uri;
use deskbell_domain::phone::{Country, tel_uri};
use maud::{Markup, html};
use url::Url;

/// Parsing phone numbers is slow, and a message could contain hundreds.
const LINKS_MAX: usize = 5;
/// Starts at nine to exclude dates, which have eight digits.
const NUMBER_DIGITS: RangeInclusive<usize> = 9..=15;
const NUMBER_MAX_CHARS: usize = 30;
const MAIL_MAX_CHARS: usize = 254;
const STREET_MAX_CHARS: usize = 80;
const STREET_KINDS: &str = "street road avenue lane drive close way court place crescent terrace gardens boulevard st rd ave ln dr blvd";
const STREET_ENDINGS: [&str; 7] = ["straße", "strasse", "str.", "weg", "platz", "allee", "gasse"];

pub(super) fn tappable(text: &str, country: Country) -> Markup {
    let mut links = Vec::new();
    let mut done = 0;
    let mut before = ' ';
    for (at, sign) in text.char_indices() {
        let begins_word = before.is_whitespace() || "(<:,".contains(before);
        before = sign;
        if !begins_word || at < done || links.len() == LINKS_MAX {
            continue;
        }
        let rest = &text[at..];
        let number = || number(rest, country).filter(|_| !announces_a_code(&text[..at]));
        if let Some((written, uri)) = mail(rest).or_else(number).or_else(|| street(rest)) {
            links.push((&text[done..at], written, uri));
            done = at + written.len();
        }
    }
    let rest = &text[done..];
    html! {
        @for (words, written, uri) in &links { (words) a href=(uri) dir="ltr" { (written) } }
        (rest)
    }
}

/// Keeps "Order 2024-123456" from being linked as a phone number.
fn announces_a_code(before: &str) -> bool {
    let mut words =
        before.split_whitespace().rev().take(2).map(|word| word.trim_end_matches([':', '.']).to_lowercase());
    let word = words.find(|word| word != "no" && word != "number");
    word.is_some_and(|word| ["order", "invoice", "ref", "serial", "model", "part"].contains(&word.as_str()))
}

/// Matches a leading address such as "12 Mill Road, Bristol" or "Hauptstraße 12, 10115 Berlin". Returns it
/// with a map URL.
fn street(text: &str) -> Option<(&str, String)> {
    let line = leading(text, STREET_MAX_CHARS, |sign| sign.is_alphanumeric() || " ,.'’-".contains(sign));
    let words: Vec<&str> = line.split(' ').collect();
    let bare = |place: usize| words.get(place).map_or("", |word| word.trim_end_matches([',', '.']));
    let is_number =
        |place| bare(place).starts_with(|sign: char| sign.is_ascii_digit()) && bare(place).len() <= 6;
    let is_name = |place| bare(place).starts_with(char::is_uppercase) && bare(place).len() > 1;
    let is_kind = |place| STREET_KINDS.split(' ').any(|kind| kind.eq_ignore_ascii_case(bare(place)));
    let mut last = if is_number(0) {
        (2..=4)
            .take_while(|place| is_name(place - 1) || is_number(place - 1))
            .find(|place| is_kind(*place))?
    } else {
        let is_street = is_name(0) && STREET_ENDINGS.iter().any(|ending| words[0].ends_with(ending));
        (is_street && is_number(1)).then_some(1)?
    };
    if words[last].ends_with(',') {
        let town = last + 1 + usize::from(is_number(last + 1));
        last = if is_name(town) { town } else { last };
    }
    let written = line[..words[..=last].join(" ").len()].trim_end_matches([',', '.']);
    Some((
        written,
        Url::parse_with_params("https://www.google.com/maps/search/?api=1", [("query", written)])
            .ok()?
            .into(),
    ))
}

/// Returns the leading email address and its `mailto:` URI.
fn mail(text: &str) -> Option<(&str, String)> {
    let written = leading(text, MAIL_MAX_CHARS, |sign| sign.is_alphanumeric() || "@._+-'".contains(sign));
    let written = written.trim_end_matches(|sign: char| !sign.is_alphanumeric());
    written.split_once('@').filter(|(name, host)| !name.is_empty() && host.contains('.'))?;
    Some((written, mailto_uri(written)?))
}

/// Returns the leading phone number and its `tel:` URI.
fn number(text: &str, country: Country) -> Option<(&str, String)> {
    let written = leading(text, NUMBER_MAX_CHARS, |sign| sign.is_ascii_digit() || "+() .-/".contains(sign));
    let written = written.split(". ").next()?.trim_end_matches(|sign: char| !sign.is_ascii_digit());
    let digits = written.chars().filter(char::is_ascii_digit).count();
    let begins = written.starts_with(|sign: char| sign.is_ascii_digit() || "+(".contains(sign));
    // Trailing letters or digits indicate a time or a part number.
    let goes_on = text[written.len()..].trim_start_matches(':').starts_with(char::is_alphanumeric);
    if !begins || goes_on || !NUMBER_DIGITS.contains(&digits) {
        return None;
    }
    Some((written, tel_uri(written, country)?))
}

fn leading(text: &str, chars_max: usize, belongs: impl Fn(char) -> bool) -> &str {
    let length: usize =
        text.chars().take(chars_max).take_while(|sign| belongs(*sign)).map(char::len_utf8).sum();
    &text[..length]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_street_needs_a_house_number_and_may_have_a_town() {
        for (text, found) in [
            ("12 Dock Street, Portland. Side door", Some("12 Dock Street, Portland")),
            ("350 5th Ave. please", Some("350 5th Ave")),
            ("9 Elm Close, I am in", Some("9 Elm Close")),
            ("Hauptstraße 12a, 10115 Berlin bitte", Some("Hauptstraße 12a, 10115 Berlin")),
            ("9 m from the road", None),
            ("Hauptstraße", None),
            ("", None),
        ] {
            assert_eq!(street(text).map(|(written, _)| written), found, "{text}");
        }
    }

    #[test]
    fn an_order_number_is_not_called() {
        let links = |text| tappable(text, Country::US).into_string().matches("tel:").count();
        assert_eq!((links("Ring 2024-123456"), links("Order no. 2024-123456")), (1, 0));
    }
}
