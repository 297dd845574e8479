//! Turns a vCard into message text. Phones use vCards to share both contacts and locations by MMS.

use percent_encoding::percent_decode_str;

use super::message_input::single_line;

const CARDS_MAX: usize = 5;
const DETAILS_MAX: usize = 8;
const DETAIL_CHARS_MAX: usize = 100;

pub fn is_vcard_type(media_type: &str) -> bool {
    let media_type = media_type.to_ascii_lowercase();
    ["text/vcard", "text/x-vcard", "text/x-vlocation", "text/directory", "application/vcard"]
        .iter()
        .any(|known| media_type.starts_with(known))
}

/// One line per card, such as `(Contact) Ada Example, +1 415 555 0123`. `None` if no card has anything to show.
pub fn to_text(file: &str) -> Option<String> {
    let (mut cards, mut card) = (Vec::new(), Card::default());
    for line in unfold(file) {
        let Some((head, value)) = line.split_once(':') else { continue };
        let head = head.to_ascii_uppercase();
        // Apple groups properties, as in `item1.URL;type=pref`.
        let name = head.split(';').next().and_then(|name| name.rsplit('.').next()).unwrap_or_default();
        match name {
            "END" => cards.extend(std::mem::take(&mut card).into_text()),
            _ if head.contains("QUOTED-PRINTABLE") => card.add(name, &decode_quoted_printable(value)),
            _ => card.add(name, value),
        }
    }
    cards.truncate(CARDS_MAX);
    (!cards.is_empty()).then(|| cards.join("\n"))
}

#[derive(Default)]
struct Card {
    full_name: Option<String>,
    structured_name: Option<String>,
    details: Vec<String>,
    has_contact_method: bool,
    position: Option<(f64, f64)>,
}

impl Card {
    fn add(&mut self, property: &str, value: &str) {
        match property {
            "FN" => self.full_name = join_parts(value.split(';'), " "),
            // The family name comes first.
            "N" => {
                self.structured_name =
                    join_parts(value.split(';').take(2).collect::<Vec<_>>().into_iter().rev(), " ");
            }
            "TEL" | "EMAIL" | "ORG" | "ADR" => {
                self.has_contact_method |= matches!(property, "TEL" | "EMAIL");
                self.details.extend(join_parts(value.trim_start_matches("tel:").split(';'), ", "));
            }
            "GEO" => self.position = coordinates(value.trim_start_matches("geo:")).or(self.position),
            "URL" => self.position = self.position.or_else(|| coordinates_in_url(value)),
            _ => {}
        }
    }

    /// The map link is built from the coordinates, so a card can't disguise another link as one.
    fn into_text(self) -> Option<String> {
        let label =
            if self.position.is_some() && !self.has_contact_method { "(Location)" } else { "(Contact)" };
        let mut details: Vec<String> =
            self.full_name.or(self.structured_name).into_iter().chain(self.details).collect();
        details.dedup();
        details.truncate(DETAILS_MAX);
        let link =
            self.position.map(|(north, east)| format!("https://maps.google.com/?q={north:.6},{east:.6}"));
        let parts: Vec<String> =
            (!details.is_empty()).then(|| details.join(", ")).into_iter().chain(link).collect();
        (!parts.is_empty()).then(|| format!("{label} {}", parts.join(" ")))
    }
}

/// A line continues if the next starts with whitespace, or if it's quoted-printable and ends with `=`.
fn unfold(file: &str) -> Vec<String> {
    let (mut lines, mut is_quoted) = (Vec::<String>::new(), false);
    for line in file.split(['\r', '\n']).filter(|line| !line.is_empty()) {
        match (lines.last_mut(), line.strip_prefix([' ', '\t'])) {
            (Some(last), _) if is_quoted && last.ends_with('=') => last.replace_range(last.len() - 1.., line),
            (Some(last), Some(rest)) => last.push_str(rest),
            _ => {
                is_quoted = line.to_ascii_uppercase().contains("QUOTED-PRINTABLE");
                lines.push(line.to_owned());
            }
        }
    }
    lines
}

fn decode_quoted_printable(value: &str) -> String {
    percent_decode_str(&value.replace('%', "%25").replace('=', "%")).decode_utf8_lossy().into_owned()
}

fn join_parts<'a>(parts: impl Iterator<Item = &'a str>, separator: &str) -> Option<String> {
    let clean = |part: &str| {
        single_line(&part.replace("\\n", " ").replace('\\', "")).collect::<String>().trim().to_owned()
    };
    let parts: Vec<String> = parts.map(clean).filter(|part| !part.is_empty()).collect();
    (!parts.is_empty()).then(|| parts.join(separator).chars().take(DETAIL_CHARS_MAX).collect())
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
    let (north, east) = (numbers.next()??, numbers.next()??);
    (north.abs() <= 90.0 && east.abs() <= 180.0).then_some((north, east))
}

#[cfg(test)]
mod tests {
    use super::*;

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
                Some("(Contact) Ada\n(Contact) Ben".to_owned()),
            ),
            ("GEO:91;0", None),
        ] {
            assert_eq!(
                to_text(&format!("BEGIN:VCARD\r\nVERSION:3.0\r\n{properties}\r\nEND:VCARD\r\n")),
                expected
            );
        }
        assert_eq!(to_text("<html>"), None);
    }
}
