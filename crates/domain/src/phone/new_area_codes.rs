//! Recognizes US and Canadian numbers that are newer than the library's metadata, which can be many months old.

use phonenumber::PhoneNumber;
use phonenumber::metadata::{DATABASE, Metadata};

use super::Country;

/// The calling code of the North American Numbering Plan.
const NANP: u16 = 1;

/// Whether the number is unknown, but well formed and in an area code that may belong to the US or Canada.
pub(super) fn may_be_in_new_area_code(number: &PhoneNumber) -> bool {
    if number.code().value() != NANP || number.is_valid() {
        return false;
    }

    let digits = number.national().to_string();
    let [b'2'..=b'9', second, third, b'2'..=b'9', _, _, _, _, _, _] = *digits.as_bytes() else {
        return false;
    };

    // The plan keeps codes such as 800, 822, 900, and 911 for services, and 88X for toll-free numbers.
    let is_service_code = second == third || digits.starts_with("88");
    // These are held back for the day when the plan runs out of numbers.
    let is_reserved = second == b'9' || digits.starts_with("37") || digits.starts_with("96");
    !is_service_code && !is_reserved && !belongs_to_another_country(&digits)
}

fn belongs_to_another_country(digits: &str) -> bool {
    let has_area_code = |region: &&Metadata| {
        let found = region.leading_digits().and_then(|pattern| pattern.find(digits));
        found.is_some_and(|found| found.start() == 0)
    };
    let is_foreign =
        |region: &Metadata| !Country::parse(region.id()).is_ok_and(|country| country.is_part_of(Country::US));

    DATABASE.by_code(&NANP).into_iter().flatten().filter(has_area_code).any(is_foreign)
}
