use std::fmt;
use std::str::FromStr;

use serde::{Deserialize, Deserializer, Serialize, Serializer};

/// The ISO 3166-1 alpha-2 code of a country or territory that has a telephone numbering plan.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Country(phonenumber::country::Id);

#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("expected a two-letter country code (ISO 3166-1), such as US, GB, or DE")]
pub struct CountryError;

impl Country {
    pub const US: Self = Self(phonenumber::country::Id::US);
    pub const CANADA: Self = Self(phonenumber::country::Id::CA);

    /// Case-insensitive. Accepts `UK` as a common alias for `GB`.
    pub fn parse(code: &str) -> Result<Self, CountryError> {
        let code = code.trim();
        if code.len() != 2 {
            return Err(CountryError);
        }
        let code = code.to_ascii_uppercase();
        let code = if code == "UK" { "GB" } else { &code };
        code.parse().map(Self).map_err(|_| CountryError)
    }

    pub fn code(&self) -> &str {
        self.0.as_ref()
    }

    /// Like `==`, but US territories count as the US, whose numbering plan and carriers they share.
    pub fn is_part_of(self, other: Self) -> bool {
        let is_us_territory = matches!(self.code(), "PR" | "VI" | "GU" | "AS" | "MP");
        self == other || (is_us_territory && other == Self::US)
    }

    pub(super) const fn from_id(id: phonenumber::country::Id) -> Self {
        Self(id)
    }

    pub(super) fn id(self) -> phonenumber::country::Id {
        self.0
    }
}

impl Default for Country {
    fn default() -> Self {
        Self::US
    }
}

impl fmt::Display for Country {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.code())
    }
}

impl FromStr for Country {
    type Err = CountryError;

    fn from_str(code: &str) -> Result<Self, Self::Err> {
        Self::parse(code)
    }
}

impl Serialize for Country {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(self.code())
    }
}

impl<'de> Deserialize<'de> for Country {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        Self::parse(&String::deserialize(deserializer)?).map_err(serde::de::Error::custom)
    }
}

/// How many of the leading digits are the country calling code (ITU-T, "List of Recommendation E.164 assigned
/// country codes": zones 1 and 7 have one digit, the listed ones two, all others three).
pub(super) fn calling_code_len(digits: &str) -> usize {
    const TWO_DIGITS: [&str; 44] = [
        "20", "27", "30", "31", "32", "33", "34", "36", "39", "40", "41", "43", "44", "45", "46", "47", "48",
        "49", "51", "52", "53", "54", "55", "56", "57", "58", "60", "61", "62", "63", "64", "65", "66", "81",
        "82", "84", "86", "90", "91", "92", "93", "94", "95", "98",
    ];
    match digits.get(..2) {
        Some(two) if two.starts_with(['1', '7']) => 1,
        Some(two) if TWO_DIGITS.contains(&two) => 2,
        _ => 3,
    }
}
