//! Turns URLs, phone numbers, email addresses, and street addresses in a message into links.

use deskbell_domain::conversations::message_input::mailto_uri;
use deskbell_domain::phone::{Country, find_numbers, tel_uri};
use maud::{Html, html};
use url::Url;

use super::map_link::{match_job_address, match_street};

const LINKS_MAX: usize = 5;
const EMAIL_MAX_CHARS: usize = 254;

pub(super) fn linkify(text: &str, country: Country) -> Html {
    let mut links = Vec::new();
    let mut consumed = 0;
    let mut before = ' ';
    let numbers = find_numbers(text, country);

    for (at, ch) in text.char_indices() {
        let begins_word = before.is_whitespace() || "(<:,\"“‘«".contains(before);
        before = ch;
        if !begins_word || at < consumed || links.len() == LINKS_MAX {
            continue;
        }

        let rest = &text[at..];
        let number = || {
            let found = numbers.iter().find(|number| number.at == at)?;
            Some((found.as_written, tel_uri(found.as_written, country)?))
        };
        if let Some((matched, uri)) =
            match_url(rest).or_else(|| match_email(rest)).or_else(number).or_else(|| match_street(rest))
        {
            links.push((&text[consumed..at], matched, uri));
            consumed = at + matched.len();
        }
    }

    let rest = &text[consumed..];
    html! {
        @for (words, matched, uri) in &links { (words) a href=(uri) dir="ltr" { (matched) } }
        (rest)
    }
}

/// Job details start with the address, so their first line opens a map even if we don't recognize its street.
pub(super) fn linkify_job_details(details: &str, country: Country) -> Html {
    match match_job_address(details) {
        Some((address, map)) => {
            html! { a href=(map) { (address) } (linkify(&details[address.len()..], country)) }
        }
        None => linkify(details, country),
    }
}

/// Returns the leading web address and its URL.
fn match_url(text: &str) -> Option<(&str, String)> {
    let starts_with =
        |prefix: &str| text.get(..prefix.len()).is_some_and(|start| start.eq_ignore_ascii_case(prefix));
    let has_scheme = starts_with("https://") || starts_with("http://");
    if !has_scheme && !starts_with("www.") {
        return None;
    }

    // Punctuation at the end belongs to the sentence, except for a parenthesis that the URL opened.
    let word = text.split(|ch: char| ch.is_whitespace() || "<>\"“”«»".contains(ch)).next()?;
    let bare = word.trim_end_matches(|ch| ".,;:!?)]}'‘’…".contains(ch));
    let closes_own_parenthesis = bare.rfind('(') > bare.rfind(')') && word[bare.len()..].starts_with(')');
    let matched = &word[..bare.len() + usize::from(closes_own_parenthesis)];

    let url = if has_scheme { Url::parse(matched) } else { Url::parse(&format!("https://{matched}")) };
    matched.contains('.').then_some((matched, url.ok()?.into()))
}

/// Returns the leading email address and its `mailto:` URI.
fn match_email(text: &str) -> Option<(&str, String)> {
    let matched = take_prefix(text, EMAIL_MAX_CHARS, |ch| ch.is_alphanumeric() || "@._+-'".contains(ch));
    let matched = matched.trim_end_matches(|ch: char| !ch.is_alphanumeric());
    matched.split_once('@').filter(|(name, host)| !name.is_empty() && host.contains('.'))?;
    Some((matched, mailto_uri(matched)?))
}

fn take_prefix(text: &str, chars_max: usize, predicate: impl Fn(char) -> bool) -> &str {
    let length: usize =
        text.chars().take(chars_max).take_while(|ch| predicate(*ch)).map(char::len_utf8).sum();
    &text[..length]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn url_is_linked_without_the_punctuation_around_it() {
        for (text, expected) in [
            ("Open “https://a.example/pay”.", Some("https://a.example/pay")),
            ("(see https://a.example/Trap_(plumbing))", Some("https://a.example/Trap_(plumbing)")),
            ("(Www.a.example)", Some("https://www.a.example/")),
            ("javascript:alert(1) www. https://", None),
        ] {
            let html = linkify(text, Country::US).into_string();
            assert_eq!(html.split('"').nth(1), expected, "{html}");
        }
    }

    #[test]
    fn zip_code_is_not_part_of_a_phone_number() {
        for zip in ["94601", "94601-1234", "02134"] {
            let html = linkify(&format!("{zip}, or {zip} 415-555-0145"), Country::US).into_string();
            assert_eq!(
                html,
                format!(r#"{zip}, or {zip} <a href="tel:+14155550145" dir="ltr">415-555-0145</a>"#)
            );
        }
    }

    #[test]
    fn order_number_is_not_linked() {
        let links = |text| linkify(text, Country::US).into_string().matches("tel:").count();
        assert_eq!((links("Ring 2024-123456"), links("Order no. 2024-123456")), (1, 0));
    }
}
