//! Summarizes a vCard as message text. Phones use vCards to share both contacts and locations by MMS.

mod properties;

use percent_encoding::percent_decode_str;

use super::Author;
use crate::text::line::preview;

/// Each ends in a no-break space, which tells it apart from the same words typed by a customer.
const CONTACT_LABEL: &str = "(Contact)\u{a0}";
const LOCATION_LABEL: &str = "(Location)\u{a0}";
const CARDS_MAX: usize = 5;
const DETAIL_CHARS_MAX: usize = 300;
const CARD_CHARS_MAX: usize = 800;

pub fn is_vcard_type(media_type: &str) -> bool {
    let media_type = media_type.to_ascii_lowercase();
    ["text/vcard", "text/x-vcard", "text/x-vlocation", "text/directory", "application/vcard"]
        .iter()
        .any(|known| media_type.starts_with(known))
}

/// One line per card, such as `(Contact) Ada Example, +1 415 555 0123`. `None` if no card has anything to show.
pub fn summarize(file: &[u8], author: Author) -> Option<String> {
    let properties = properties::read(file);
    let cards = properties.split(|(name, _)| name == "END").filter_map(|card| summarize_card(card, author));
    cards.take(CARDS_MAX).reduce(|all, card| format!("{all}\n{card}"))
}

/// What the sender wrote, without the card summaries that follow it. A card for "Emergency Plumbing" is no emergency.
pub fn without_summaries(message: &str) -> &str {
    let start = [CONTACT_LABEL, LOCATION_LABEL].iter().filter_map(|label| message.find(label)).min();
    start.map_or(message, |start| &message[..start])
}

fn summarize_card(card: &[(String, String)], author: Author) -> Option<String> {
    let values = |wanted: &'static str| {
        card.iter().filter(move |(name, _)| name == wanted).map(|(_, value)| value.as_str())
    };
    // The family name comes first.
    let structured_name = || {
        let mut parts = values("N").next()?.split(';');
        let family = parts.next();
        join_parts(parts.next().into_iter().chain(family), " ")
    };
    let name = values("FN").find_map(|name| join_parts(name.split(';'), " ")).or_else(structured_name);

    let address = if values("ADR").next().is_some() { "ADR" } else { "LABEL" };
    let shown: &[&str] = match author {
        // What a technician needs most comes first, in case the line is cut.
        Author::Visitor => &[address, "NOTE", "TEL", "EMAIL", "ORG"],
        // The rest of a teammate's address book entry is private.
        Author::Agent => &["ORG", "TEL", "EMAIL"],
    };
    let others = shown.iter().copied().flat_map(values);
    let others = others.filter_map(|value| join_parts(value.trim_start_matches("tel:").split(';'), ", "));
    let mut details: Vec<String> = name.into_iter().chain(others).collect();
    details.dedup();

    let position = values("GEO")
        .find_map(|value| coordinates(value.trim_start_matches("geo:")))
        .or_else(|| values("URL").find_map(coordinates_in_url));
    let map = position
        .map(|(north, east)| format!("https://maps.google.com/?q={north:.6},{east:.6}"))
        .or_else(|| values("URL").find(|url| url.contains("maps")).map(str::to_owned));
    let is_location = map.is_some() && values("TEL").chain(values("EMAIL")).next().is_none();
    let link = map.as_deref().or_else(|| values("URL").next());
    let shows_link = is_location || author == Author::Visitor;
    let link = if shows_link { link.unwrap_or_default().replace('\\', "") } else { String::new() };

    let text =
        format!("{} {}", preview(&details.join(", "), CARD_CHARS_MAX), preview(&link, DETAIL_CHARS_MAX));
    let label = if is_location { LOCATION_LABEL } else { CONTACT_LABEL };
    (!text.trim().is_empty()).then(|| format!("{label}{}", text.trim()))
}

fn join_parts<'a>(parts: impl Iterator<Item = &'a str>, separator: &str) -> Option<String> {
    let parts: Vec<&str> = parts.map(str::trim).filter(|part| !part.is_empty()).collect();
    (!parts.is_empty()).then(|| preview(&parts.join(separator), DETAIL_CHARS_MAX))
}

/// Reads Apple Maps and Google Maps links.
fn coordinates_in_url(url: &str) -> Option<(f64, f64)> {
    let url = percent_decode_str(url).decode_utf8_lossy().replace('\\', "");
    let keys = ["ll=", "coordinate=", "q=loc:", "q=", "query=", "@"];
    let mut parts = url.split(['?', '&', '/']);
    parts.find_map(|part| keys.iter().find_map(|key| coordinates(part.strip_prefix(key)?)))
}

fn coordinates(text: &str) -> Option<(f64, f64)> {
    let mut numbers =
        text.split([',', ';']).map(|number| number.trim_matches(['\\', ' ', '+']).parse::<f64>().ok());
    let north = numbers.next()??;
    let east = numbers.next()??;
    (north.abs() <= 90.0 && east.abs() <= 180.0).then_some((north, east))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn summary(properties: &[u8]) -> Option<String> {
        let file = [b"BEGIN:VCARD\r\nVERSION:2.1\r\n", properties, b"\r\nEND:VCARD\r\n"].concat();
        summarize(&file, Author::Visitor).map(|text| text.replace('\u{a0}', " "))
    }

    #[test]
    fn cards_become_one_line_each() {
        let map = "https://maps.google.com/?q=37.774900,-122.419400";
        for (properties, expected) in [
            (
                "N:;Current Location;;;\r\nFN:Current Location\r\nitem1.URL;type=pref:http://maps.apple.com/?ll=37.7749\r\n \\,-122.4194&q=Pin",
                Some(format!("(Location) Current Location {map}")),
            ),
            (
                "URL:https://www.google.com/maps/search/?api=1&query=37.7749%2C-122.4194",
                Some(format!("(Location) {map}")),
            ),
            (
                "GEO:geo:37.7749,-122.4194\nADR:;;1 Main St\\nApt 2;Springfield;;;",
                Some(format!("(Location) 1 Main St Apt 2, Springfield {map}")),
            ),
            (
                "N;CHARSET=UTF-8;ENCODING=QUOTED-PRINTABLE:Pe=C3=\r\n=B1a;Jos=C3=A9;;;\r\nTEL;CELL:+1 415 555 0123\r\nPHOTO;ENCODING=BASE64:AA==\r\nEMAIL:j@example.com",
                Some("(Contact) José Peña, +1 415 555 0123, j@example.com".to_owned()),
            ),
            (
                "FN:Ada\nURL:https://example.com/?q=NaN,inf\nEND:VCARD\nBEGIN:VCARD\nfn:Ben\0",
                Some("(Contact) Ada https://example.com/?q=NaN,inf\n(Contact) Ben".to_owned()),
            ),
            ("GEO:91;0", None),
        ] {
            assert_eq!(summary(properties.as_bytes()), expected);
        }
        assert_eq!(summarize(b"<html>", Author::Visitor), None);
    }

    #[test]
    fn old_encodings_and_malformed_lines_lose_nothing() {
        for properties in [
            &b"FN;CHARSET=Windows-1252:Ren\xe9e\r\nTEL:555"[..],
            b"FN;CHARSET=Windows-1252;QUOTED-PRINTABLE:Ren=E9e\r\nTEL:555",
            b"FN;ENCODING=QUOTED-PRINTABLE:Ren=C3=A9e=\r\n\r\nTEL:555",
            b"FN;ENCODING=QUOTED-PRINTABLE:Ren=C3=A9e=\r\nTEL;CELL:555",
            b"FN:Ren\xc3\xa9e\rno colon\rTEL:555",
        ] {
            assert_eq!(summary(properties).unwrap(), "(Contact) Renée, 555", "{}", properties.escape_ascii());
        }
    }

    #[test]
    fn address_note_and_map_link_survive_a_long_card() {
        let phones = (0..200).map(|number| format!("TEL:555 {number}")).collect::<Vec<_>>().join("\n");
        let card = format!("{phones}\nADR:;;1 Main St\nNOTE:Gate code 4411\nURL:https\\://maps.example/x7");
        let text = summary(card.as_bytes()).unwrap();
        assert!(text.starts_with("(Contact) 1 Main St, Gate code 4411, 555 0"), "{text}");
        assert!(text.ends_with("... https://maps.example/x7"), "{text}");
    }

    #[test]
    fn card_is_never_mistaken_for_a_reaction() {
        use crate::phone_auto_replies::should_ignore;

        let card =
            summarize(b"FN:Joe's Electric\nURL:https://reviews.example/r/abc", Author::Visitor).unwrap();
        for text in [format!("Here's our electrician\n{card}"), card] {
            assert!(!should_ignore(&text, "Acme"), "{text}");
        }
    }

    #[test]
    fn only_the_start_of_a_huge_file_is_read() {
        for filler in ["X:\n", "a\n", ";", " a"] {
            let card = format!("FN:Ada\nX{}\nTEL:555", filler.repeat(1_600_000));
            assert_eq!(summary(card.as_bytes()).unwrap(), "(Contact) Ada");
        }
    }

    #[test]
    fn malformed_line_is_skipped_with_all_of_its_continuations() {
        let card = format!("FN:Ada\nno colon{}\nTEL:555", "\n a".repeat(80_000));
        assert_eq!(summary(card.as_bytes()).unwrap(), "(Contact) Ada, 555");
    }

    #[test]
    fn teammates_card_shows_only_name_company_phone_and_email() {
        let card = b"FN:Joe\nNOTE:Pays late\nADR:;;1 Elm St\nGEO:1;2\nTEL:555\nORG:Volt\nEMAIL:j@example.com\nURL:https://example.com";
        assert_eq!(
            summarize(card, Author::Agent).unwrap(),
            format!("{CONTACT_LABEL}Joe, Volt, 555, j@example.com")
        );
        let pin = summarize(b"GEO:1;2\nNOTE:Key under the mat", Author::Agent).unwrap();
        assert_eq!(pin, format!("{LOCATION_LABEL}https://maps.google.com/?q=1.000000,2.000000"));
    }
}
