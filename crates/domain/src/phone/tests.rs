use proptest::prelude::*;

use super::*;

fn parse_us(raw: &str) -> Result<String, PhoneError> {
    PhoneNumber::parse(raw, Country::US).map(|number| number.as_e164().to_owned())
}

#[test]
fn numbers_are_normalized_to_e164() {
    for (raw, country, expected) in [
        ("(415) 555-2671", "US", "+14155552671"),
        ("415.555.2671", "US", "+14155552671"),
        ("1 415 555 2671", "US", "+14155552671"),
        ("+1 415 555 2671", "DE", "+14155552671"),
        (" +14155552671\n", "US", "+14155552671"),
        ("415\u{a0}555\u{2011}2671", "US", "+14155552671"),
        ("011 44 20 7183 8750", "US", "+442071838750"),
        ("(+44) 20 7183 8750", "US", "+442071838750"),
        ("+44 (0)20 7183 8750", "US", "+442071838750"),
        ("+49 1512 3456789", "US", "+4915123456789"),
        ("011 49 1512 3456789", "US", "+4915123456789"),
        ("+39 06 6982 0000", "DE", "+390669820000"),
        ("0039 06 6982 0000", "DE", "+390669820000"),
        ("020 7183 8750", "GB", "+442071838750"),
        ("0151 23456789", "DE", "+4915123456789"),
        ("030/901820", "DE", "+4930901820"),
        ("0049 151 23456789", "DE", "+4915123456789"),
        ("06 12 34 56 78", "FR", "+33612345678"),
        ("06 6982 0000", "IT", "+390669820000"),
        ("(11) 96123-4567", "BR", "+5511961234567"),
        ("+376 312 345", "US", "+376312345"),
        ("٠٥٠ ١٢٣ ٤٥٦٧", "AE", "+971501234567"),
        ("\u{202a}+1 (415) 555-2671\u{202c}", "US", "+14155552671"),
        ("\u{feff}\u{2066}415 555 2671\u{2069}\u{200f}", "US", "+14155552671"),
    ] {
        let number = PhoneNumber::parse(raw, Country::parse(country).unwrap());
        assert_eq!(number.as_ref().map(PhoneNumber::as_e164), Ok(expected), "{raw} in {country}");
    }
}

#[test]
fn international_numbers_parse_regardless_of_default_country() {
    let mut countries = 0;
    for metadata in DATABASE.iter() {
        let example = metadata.descriptors().mobile().and_then(|mobile| mobile.example());
        let (Some(example), Ok(country)) = (example, Country::parse(metadata.id())) else { continue };
        let e164 = format!("+{}{example}", metadata.country_code());
        for from in ["US", "DE", "IT", metadata.id()] {
            let read = PhoneNumber::parse(&e164, Country::parse(from).unwrap());
            assert_eq!(read.as_ref().map(PhoneNumber::as_e164), Ok(e164.as_str()), "{country} from {from}");
        }
        countries += 1;
    }
    assert!(countries > 200, "{countries}");
}

#[test]
fn untextable_input_is_rejected_with_reason() {
    for (raw, reason) in [
        ("", PhoneError::Empty),
        (" \t", PhoneError::Empty),
        ("+1234567890", PhoneError::Invalid),
        ("+1987654321", PhoneError::Invalid),
        ("+", PhoneError::Invalid),
        ("12", PhoneError::Invalid),
        ("911", PhoneError::Invalid),
        ("()-", PhoneError::Invalid),
        ("+999 123 456 789", PhoneError::Invalid),
        ("555-2671", PhoneError::Invalid),
        ("1-800-FLOWERS", PhoneError::Characters),
        ("call me", PhoneError::Characters),
        ("tel:+14155552671", PhoneError::Characters),
        ("+1415555+2671", PhoneError::Characters),
        ("+14155552671,+14155552672", PhoneError::TooLong),
        ("415 555 2671 or 415 555 2672", PhoneError::TooLong),
        ("2123 4567; 2123 4568", PhoneError::TooLong),
        ("+1415555267\u{0}1", PhoneError::Characters),
        ("+1 415 555 2671 x123", PhoneError::Extension),
        ("+1 415 555 2671 ext. 123", PhoneError::Extension),
        ("+14155552671;ext=9", PhoneError::Extension),
        ("(415) 555-2671 #12", PhoneError::Extension),
        ("1234567890123456789012345678901234567890", PhoneError::TooLong),
        ("+1 900 555 0123 ", PhoneError::PremiumRate),
        ("+1 900 234 5678", PhoneError::PremiumRate),
        ("+44 909 879 0123", PhoneError::PremiumRate),
        ("+49 900 1 234567", PhoneError::PremiumRate),
        ("+33 899 12 34 56", PhoneError::PremiumRate),
        ("+44 843 123 4567", PhoneError::PremiumRate),
    ] {
        assert_eq!(parse_us(raw), Err(reason), "{raw:?}");
    }
    assert_eq!(parse_us(&"4".repeat(65)), Err(PhoneError::TooLong));
}

#[test]
fn unknown_north_american_area_code_is_a_mobile_number() {
    for typed in ["+1 274 555 0188", "(274) 555-0188", "1-274-555-0188"] {
        let number = PhoneNumber::parse(typed, Country::US).unwrap();
        assert!(number.may_be_mobile() && number.may_be_in(Country::US) && number.may_be_in(Country::CANADA));
        assert!(!number.may_be_in(Country::parse("JM").unwrap()));
        assert_eq!(number.format_for(Country::US), "(274) 555-0188");
        assert_eq!(extract_number(&format!("{typed}, after five"), Country::US).unwrap(), "+12745550188");
        assert!(find_numbers(&format!("Call {typed}"), Country::US).is_empty(), "it may be an order number");
    }
}

#[test]
fn unknown_number_is_refused_if_malformed_foreign_or_a_service() {
    for typed in [
        "+1 274 055 0188",
        "+1 174 555 0188",
        "+1 274 555 018",
        // Grenada and Antigua.
        "+1 473 555 0100",
        "+1 268 555 0100",
        // Set aside for toll-free and other services.
        "+1 822 555 0100",
        "+1 880 555 0100",
        "+1 911 555 0100",
        "+1 555 555 5555",
        // Reserved for expansion.
        "+1 495 555 0145",
        "+1 371 555 0145",
        "+1 962 555 0145",
    ] {
        assert_eq!(parse_us(typed), Err(PhoneError::Invalid), "{typed}");
    }
}

/// libphonenumber treats the provider's magic test numbers as personal numbers in area code 500, so they can be
/// used as recipients to test the provider's responses.
#[test]
fn magic_test_numbers_are_valid() {
    for last in 1..=9 {
        let magic = format!("+1500555000{last}");
        assert_eq!(parse_us(&magic), Ok(magic));
    }
}

#[test]
fn mask_shows_only_country_code_and_last_two_digits() {
    for (stored, masked) in [
        ("+14155552671", "+1••••••••71"),
        ("+442071838750", "+44••••••••50"),
        ("+376312345", "+376••••45"),
        ("+79161234567", "+7••••••••67"),
        ("+2901234", "+290••34"),
    ] {
        let number = PhoneNumber::from_e164_stored(stored).unwrap();
        assert_eq!(number.masked(), masked);
        assert_eq!(format!("{number:?}"), format!("PhoneNumber({masked})"));
        assert_eq!(serde_json::to_string(&number).unwrap(), format!("\"{stored}\""));
    }
}

#[test]
fn stored_numbers_must_be_e164() {
    for broken in
        ["", "+", "14155552671", "+0123456789", "+1415555267a", "+123456", "+1234567890123456", "+١٢٣٤٥٦٧"]
    {
        assert_eq!(PhoneNumber::from_e164_stored(broken), Err(PhoneError::NotE164), "{broken}");
    }
}

#[test]
fn country_requires_known_two_letter_code() {
    assert_eq!(Country::parse(" de ").unwrap().code(), "DE");
    assert_eq!(Country::parse("uk").unwrap().code(), "GB");
    assert_eq!(Country::default().to_string(), "US");
    for broken in ["", "U", "USA", "ZZ", "U1", "ÜS", "001"] {
        assert_eq!(Country::parse(broken), Err(CountryError), "{broken}");
    }
    assert_eq!(serde_json::from_str::<Country>("\"gb\"").unwrap().code(), "GB");
}

#[test]
fn extra_leading_zeros_are_invalid() {
    assert_eq!(PhoneNumber::parse("+2500006000000", Country::US), Err(PhoneError::Invalid));
}

proptest! {
    #[test]
    fn parsing_never_panics_and_gives_stable_e164(raw in r"[+]?[0-9 ()./x#-]{0,30}|\PC{0,70}|\+[1-9][0-9]{6,14}") {
        if let Ok(number) = PhoneNumber::parse(&raw, Country::US) {
            let e164 = number.as_e164();
            prop_assert!(PhoneNumber::from_e164_stored(e164).is_ok());
            prop_assert_eq!(PhoneNumber::parse(e164, Country::parse("DE").unwrap()), Ok(number.clone()));
            let shown = format!("{number:?}");
            prop_assert!(!shown.contains(&e164[e164.len() - 4..]), "all digits but two are hidden");
        }
    }
}

#[test]
fn national_format_follows_country() {
    for (typed, national, country) in [
        ("+14155552671", "(415) 555-2671", "US"),
        ("+442071838750", "020 7183 8750", "GB"),
        ("+4915123456789", "01512 3456789", "DE"),
    ] {
        let number = PhoneNumber::parse(typed, Country::US).unwrap();
        assert_eq!((number.national().as_str(), number.country().unwrap().code()), (national, country));
    }
}
