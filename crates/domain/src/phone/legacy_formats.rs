//! Converts numbers in outdated or domestic-only formats, which address books and WhatsApp still contain.

use phonenumber::{ParseError, PhoneNumber};

/// `digits` starts with the country code.
pub(super) fn parse(digits: &str) -> Result<PhoneNumber, ParseError> {
    let number = phonenumber::parse(None, format!("+{digits}"));
    if number.as_ref().is_ok_and(PhoneNumber::is_valid) {
        return number;
    }
    let candidates =
        current_formats(digits).into_iter().filter_map(|form| phonenumber::parse(None, form).ok());
    candidates.into_iter().find(PhoneNumber::is_valid).map_or(number, Ok)
}

fn current_formats(digits: &str) -> Vec<String> {
    let Some((country, rest)) = digits.split_at_checked(2) else { return Vec::new() };
    match country {
        // Mexico: mobile numbers had a leading 1 until 2019.
        "52" => rest.strip_prefix('1').map(|rest| format!("+52{rest}")).into_iter().collect(),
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
