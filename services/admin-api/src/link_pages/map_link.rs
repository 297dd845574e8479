//! Finds a street address at the start of a text, and builds its map URL.

use url::Url;

const ADDRESS_MAX_CHARS: usize = 100;
const STREET_TYPES: &str =
    "street road avenue lane drive close way court place crescent terrace gardens boulevard";
const ABBREVIATIONS: &str = "st rd ave ln dr blvd";
const STREET_SUFFIXES: [&str; 7] = ["straße", "strasse", "str.", "weg", "platz", "allee", "gasse"];

/// Matches an address such as "418 Elm St Oak Park" or "Hauptstraße 12, 10115 Berlin". The town may have the next line
/// to itself.
pub(super) fn match_street(text: &str) -> Option<(&str, String)> {
    let line = address_characters(text);
    let words = split_words(line);

    let street_length = street_length(&words)?;
    let length = street_length + town_length(words[street_length - 1], &words[street_length..]);
    let end = words[..length].iter().map(|word| word.0.len() + 1).sum::<usize>() - 1;

    let next_line = text[end..].strip_prefix('\n').and_then(|rest| rest.lines().next()).unwrap_or_default();
    let next_words = split_words(next_line);
    let is_town_line = town_length(words[length - 1], &next_words) == next_words.len();
    with_map(&text[..if is_town_line { end + 1 + next_line.len() } else { end }])
}

/// Job details start with the address, so a house number is enough, unless they have a street that we recognize.
pub(super) fn match_job_address(details: &str) -> Option<(&str, String)> {
    let word_starts = details.match_indices(char::is_whitespace).map(|(at, space)| at + space.len());
    if word_starts.chain([0]).any(|start| match_street(&details[start..]).is_some()) {
        return None;
    }

    let line = address_characters(details);
    let (number, street) = line.split_once(' ')?;
    let has_house_number = Word(number).is_number() && street.starts_with(char::is_alphabetic);
    has_house_number.then(|| with_map(line)).flatten()
}

fn split_words(line: &str) -> Vec<Word<'_>> {
    line.split(' ').map(Word).collect()
}

fn address_characters(text: &str) -> &str {
    let fits = |ch: &char| ch.is_alphanumeric() || " ,.#'’-".contains(*ch);
    &text[..text.chars().take(ADDRESS_MAX_CHARS).take_while(fits).map(char::len_utf8).sum()]
}

fn with_map(address: &str) -> Option<(&str, String)> {
    let address = address.trim_end_matches([',', '.', ' ']);
    let query = address.replace('\n', " ");
    let map = Url::parse_with_params("https://www.google.com/maps/search/?api=1", [("query", query)]).ok()?;
    Some((address, map.into()))
}

/// The number of words in the street and its house number.
fn street_length(words: &[Word<'_>]) -> Option<usize> {
    let [first, second, ..] = words else { return None };
    if first.is_name() && STREET_SUFFIXES.iter().any(|ending| first.0.ends_with(ending)) {
        return second.is_house_number().then_some(2);
    }
    if !first.is_house_number() || first.0.ends_with(',') {
        return None;
    }

    let is_in_name = |word: Word<'_>| word.is_capitalized() || word.is_house_number();
    let candidates = (2..words.len().min(5)).take_while(|index| is_in_name(words[index - 1]));
    candidates.into_iter().find(|index| words[*index].is_street_type()).map(|index| index + 1)
}

/// The number of words in the unit, town, state, and postal code that follow a street.
fn town_length<'a>(street_end: Word<'a>, words: &[Word<'a>]) -> usize {
    let mut length = 0;
    let mut previous = street_end;

    for (index, word) in words.iter().copied().enumerate() {
        let ends_sentence = previous.0.ends_with('.') && !previous.is_one_of(ABBREVIATIONS);
        let ends_town = length > 0 && previous.is_town() && previous.0.ends_with(',') && !word.is_initials();
        if ends_sentence || ends_town || !(word.is_name() || word.is_unit()) || word.is_weekday() {
            break;
        }

        // A postal code ends the address, unless it comes before the town.
        if word.is_postal_code() && index > 0 {
            return index + 1;
        }
        if word.is_name() {
            length = index + 1;
        }
        previous = word;
    }
    length
}

#[derive(Clone, Copy)]
struct Word<'a>(&'a str);

impl<'a> Word<'a> {
    fn bare(self) -> &'a str {
        self.0.trim_start_matches('#').trim_end_matches([',', '.'])
    }

    fn is_capitalized(self) -> bool {
        self.bare().starts_with(char::is_uppercase)
    }

    /// "I" and "I'm" start a new thought.
    fn is_name(self) -> bool {
        self.is_capitalized() && self.bare().chars().nth(1).is_some_and(char::is_alphabetic)
    }

    fn is_town(self) -> bool {
        self.is_name() && !self.is_initials()
    }

    /// A state, or a quadrant such as "NW".
    fn is_initials(self) -> bool {
        self.bare().len() == 2 && self.bare().chars().all(|ch| ch.is_ascii_uppercase())
    }

    /// "4", "4B", or "B", but not "2pm".
    fn is_unit(self) -> bool {
        let letters = self.bare().trim_start_matches(|ch: char| ch.is_ascii_digit());
        let has_letter = letters.len() == 1 && letters.starts_with(char::is_uppercase) && self.bare() != "I";
        self.is_number() || has_letter
    }

    fn is_weekday(self) -> bool {
        jiff::fmt::strtime::parse("%A", self.bare()).is_ok()
    }

    fn is_house_number(self) -> bool {
        self.bare().starts_with(|ch: char| ch.is_ascii_digit()) && self.bare().len() <= 6
    }

    fn is_number(self) -> bool {
        self.is_house_number() && self.bare().chars().all(|ch| ch.is_ascii_digit())
    }

    fn is_postal_code(self) -> bool {
        self.is_number() && self.bare().len() == 5
    }

    fn is_street_type(self) -> bool {
        self.is_one_of(STREET_TYPES) || self.is_one_of(ABBREVIATIONS)
    }

    fn is_one_of(self, list: &str) -> bool {
        list.split(' ').any(|word| word.eq_ignore_ascii_case(self.bare()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn street_requires_house_number_and_keeps_its_town() {
        for (text, found) in [
            ("418 Elm St Oak Park", Some("418 Elm St Oak Park")),
            ("418 Elm St. Oak Park, Thursday at 2", Some("418 Elm St. Oak Park")),
            ("1200 N Main St #4, Oak Park, IL 60302 Thanks", Some("1200 N Main St #4, Oak Park, IL 60302")),
            ("12 Shore Dr Apt 4B, Chicago, IL 60610", Some("12 Shore Dr Apt 4B, Chicago, IL 60610")),
            ("418 Elm St Unit B Oak Park Thursday at 2", Some("418 Elm St Unit B Oak Park")),
            ("418 Elm St NW, Washington DC", Some("418 Elm St NW, Washington DC")),
            ("418 Elm St\nOak Park\nAt 2", Some("418 Elm St\nOak Park")),
            ("418 Elm St\nSide door", Some("418 Elm St")),
            ("418 Elm St\n", Some("418 Elm St")),
            ("3pm, 77 W Peña Blvd", None),
            ("418 Elm St 415-555-0145", Some("418 Elm St")),
            ("12 Dock Street, Portland. Side door", Some("12 Dock Street, Portland")),
            ("350 5th Ave. please", Some("350 5th Ave")),
            ("9 Elm Close, I'm in", Some("9 Elm Close")),
            ("Hauptstraße 12a, 10115 Berlin bitte", Some("Hauptstraße 12a, 10115 Berlin")),
            ("9 m from the road", None),
            ("Hauptstraße", None),
            ("", None),
        ] {
            assert_eq!(match_street(text).map(|(matched, _)| matched), found, "{text}");
        }
    }

    #[test]
    fn job_address_needs_only_a_house_number() {
        for (details, found) in [
            ("77 broadway, oak park\nThursday at 2", Some("77 broadway, oak park")),
            ("10 am Thursday, 7 Mill Road", None),
            ("2pm Thursday", None),
            ("415 555 0145", None),
        ] {
            assert_eq!(match_job_address(details).map(|(matched, _)| matched), found, "{details}");
        }
    }
}
