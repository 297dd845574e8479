//! Converts numbers in outdated or domestic-only formats, which address books and WhatsApp still contain.

use phonenumber::{ParseError, PhoneNumber};

/// `digits` starts with the country code.
pub(super) fn parse(digits: &str) -> Result<PhoneNumber, ParseError> {
    let number = phonenumber::parse(None, format!("+{digits}"));
    if number.as_ref().is_ok_and(PhoneNumber::is_valid) {
        return number;
    }
    convert(digits).map_or(number, Ok)
}

/// `None` unless `digits`, which starts with the country code, is an outdated form of a valid number.
pub(super) fn convert(digits: &str) -> Option<PhoneNumber> {
    current_formats(digits)
        .into_iter()
        .filter_map(|form| phonenumber::parse(None, form).ok())
        .find(PhoneNumber::is_valid)
}

fn current_formats(digits: &str) -> Vec<String> {
    let Some((country, rest)) = digits.split_at_checked(2) else { return Vec::new() };
    match country {
        // Mexico: until 2019, numbers were dialed with 01, 044, or 045, and mobile ones with 1 from abroad.
        "52" => {
            let current = |prefix| Some(format!("+52{}", rest.trim_start_matches('0').strip_prefix(prefix)?));
            ["1", "44", "45"].into_iter().filter_map(current).collect()
        }
        // Brazil: mobile numbers had no leading 9 until 2016.
        "55" if rest.len() == 10 => vec![format!("+55{}9{}", &rest[..2], &rest[2..])],
        // Argentina: domestic calls put 15 after the area code (2 to 4 digits), international ones 9 before it.
        "54" => {
            let rest = rest.strip_prefix('9').unwrap_or(rest);
            let mobile = |area: usize| {
                let (area, local) = rest.split_at_checked(area)?;
                Some(format!("+549{area}{}", local.strip_prefix("15")?))
            };
            (2..=4).filter_map(mobile).collect()
        }
        _ => Vec::new(),
    }
}

#[cfg(test)]
mod tests {
    use crate::phone::{Country, PhoneNumber};

    #[test]
    fn old_trunk_prefixes_are_dropped() {
        for (country, typed, expected) in [
            ("MX", "045 55 1234 5678", "+525512345678"),
            ("MX", "(044) 55-1234-5678", "+525512345678"),
            ("MX", "01 55 1234 5678", "+525512345678"),
            ("MX", "442 123 4567", "+524421234567"),
            ("US", "+52 045 55 1234 5678", "+525512345678"),
            ("BR", "(011) 8765-4321", "+5511987654321"),
            ("AR", "011 15 2345 6789", "+5491123456789"),
        ] {
            let number = PhoneNumber::parse(typed, country.parse().unwrap());
            assert_eq!(number.as_ref().map(PhoneNumber::as_e164), Ok(expected), "{typed}");
        }
    }

    #[test]
    fn legacy_formats_convert_to_current() {
        for (typed, expected) in [
            ("+52 1 55 1234 5678", "+525512345678"),
            ("+52 55 1234 5678", "+525512345678"),
            ("0052 1 55 1234 5678", "+525512345678"),
            ("+55 11 8765 4321", "+5511987654321"),
            ("+55 11 98765-4321", "+5511987654321"),
            ("+54 9 11 2345 6789", "+5491123456789"),
            ("+54 11 15 2345 6789", "+5491123456789"),
            ("+54 9 11 15 2345 6789", "+5491123456789"),
        ] {
            let number = PhoneNumber::parse(typed, "DE".parse().unwrap())
                .unwrap_or_else(|error| panic!("{typed}: {error}"));
            assert_eq!(number.as_e164(), expected, "{typed}");
        }
        for wrong in ["+52 1 55 1234 567", "+55 11 1234 567", "+54 15"] {
            assert!(PhoneNumber::parse(wrong, Country::US).is_err(), "{wrong}");
        }
    }
}
