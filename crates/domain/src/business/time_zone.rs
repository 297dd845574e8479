use std::str::FromStr;

use jiff::tz::TimeZone;
use serde::{Deserialize, Serialize};

use crate::phone::Country;

/// The longest name in the IANA database has 32 characters.
const NAME_MAX_BYTES: usize = 64;
/// One country and zone per line, from IANA's `zone.tab`. A country with several zones is listed only if nearly
/// everyone lives in one of them.
const COUNTRIES: &str = include_str!("time_zone/countries.txt");

/// A time zone with an IANA name, such as `America/New_York`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct NamedTimeZone(TimeZone);

#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("expected an IANA time zone such as America/New_York or Europe/Berlin")]
pub struct TimeZoneError;

impl NamedTimeZone {
    /// `None` for countries without a dominant zone, such as the United States.
    pub fn for_country(country: Country) -> Option<Self> {
        COUNTRIES
            .lines()
            .filter_map(|line| line.split_once(' '))
            .find(|(code, _)| *code == country.code())
            .and_then(|(_, name)| name.parse().ok())
    }

    pub fn name(&self) -> &str {
        self.0.iana_name().expect("the time zone was looked up by name")
    }
}

impl FromStr for NamedTimeZone {
    type Err = TimeZoneError;

    fn from_str(name: &str) -> Result<Self, TimeZoneError> {
        if name.len() > NAME_MAX_BYTES {
            return Err(TimeZoneError);
        }
        let zone = TimeZone::get(name).map_err(|_| TimeZoneError)?;
        if zone.is_unknown() || zone.iana_name().is_none() { Err(TimeZoneError) } else { Ok(Self(zone)) }
    }
}

impl TryFrom<String> for NamedTimeZone {
    type Error = TimeZoneError;

    fn try_from(name: String) -> Result<Self, TimeZoneError> {
        name.parse()
    }
}

impl From<NamedTimeZone> for String {
    fn from(zone: NamedTimeZone) -> Self {
        zone.name().to_owned()
    }
}

impl From<NamedTimeZone> for TimeZone {
    fn from(zone: NamedTimeZone) -> Self {
        zone.0
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parses_only_iana_names() {
        let zone: NamedTimeZone = "Europe/Berlin".parse().unwrap();
        assert_eq!(zone.name(), "Europe/Berlin");
        assert_eq!("UTC".parse::<NamedTimeZone>().unwrap().name(), "UTC");
        for invalid in ["", "Berlin", "Europe/Nowhere", "+02:00", "Etc/Unknown", "../../etc/passwd"] {
            assert_eq!(invalid.parse::<NamedTimeZone>(), Err(TimeZoneError), "{invalid}");
        }
    }

    #[test]
    fn country_maps_to_its_dominant_time_zone() {
        let zone = |code: &str| NamedTimeZone::for_country(code.parse().unwrap());
        assert_eq!(zone("GB").unwrap().name(), "Europe/London");
        assert_eq!(zone("ES").unwrap().name(), "Europe/Madrid");
        assert_eq!((zone("US"), zone("AU")), (None, None));
        for (_, name) in COUNTRIES.lines().filter_map(|line| line.split_once(' ')) {
            assert!(name.parse::<NamedTimeZone>().is_ok(), "{name}");
        }
    }
}
