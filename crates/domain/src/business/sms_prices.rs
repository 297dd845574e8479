//! Prices of text messages. Amounts are integer millionths, never floats: a segment costs fractions of a cent.

use std::fmt;
use std::str::FromStr;

use serde::{Deserialize, Serialize};

const UNIT: u64 = 1_000_000;
const DECIMALS: usize = 6;
/// Highest price of a segment, in whole units; the most expensive destinations cost less than one.
const PRICE_MAX: u64 = 1_000;

/// In millionths of a currency unit.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct Amount(u64);

#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("a number from 0 to {PRICE_MAX} with up to {DECIMALS} decimal places, such as 0.0083")]
pub struct AmountError;

impl Amount {
    pub const fn from_millionths(millionths: u64) -> Self {
        Self(millionths)
    }

    #[must_use]
    pub const fn times(self, count: u64) -> Self {
        Self(self.0.saturating_mul(count))
    }
}

impl FromStr for Amount {
    type Err = AmountError;

    fn from_str(text: &str) -> Result<Self, AmountError> {
        let (whole, fraction) = text.split_once('.').unwrap_or((text, "0"));
        let is_number = |digits: &str| !digits.is_empty() && digits.bytes().all(|byte| byte.is_ascii_digit());
        if !is_number(whole) || !is_number(fraction) || fraction.len() > DECIMALS {
            return Err(AmountError);
        }
        let whole: u64 = whole.parse().map_err(|_| AmountError)?;
        let fraction: u64 = format!("{fraction:0<DECIMALS$}").parse().map_err(|_| AmountError)?;
        let amount =
            whole.checked_mul(UNIT).and_then(|whole| whole.checked_add(fraction)).ok_or(AmountError)?;
        if amount <= PRICE_MAX * UNIT { Ok(Self(amount)) } else { Err(AmountError) }
    }
}

/// Trims trailing zeros but keeps two decimals: `0.0083`, `12.50`.
impl fmt::Display for Amount {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let fraction = format!("{:0DECIMALS$}", self.0 % UNIT);
        let fraction = fraction.trim_end_matches('0');
        write!(f, "{}.{fraction:0<2}", self.0 / UNIT)
    }
}

impl TryFrom<String> for Amount {
    type Error = AmountError;

    fn try_from(text: String) -> Result<Self, AmountError> {
        text.parse()
    }
}

impl From<Amount> for String {
    fn from(amount: Amount) -> Self {
        amount.to_string()
    }
}

/// An ISO 4217 code.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct Currency([u8; 3]);

#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("a three-letter uppercase currency code, such as USD")]
pub struct CurrencyError;

impl Currency {
    /// The currency of Twilio's price list.
    pub const USD: Self = Self(*b"USD");

    pub fn as_str(&self) -> &str {
        std::str::from_utf8(&self.0).expect("currency codes are ASCII")
    }
}

impl FromStr for Currency {
    type Err = CurrencyError;

    fn from_str(text: &str) -> Result<Self, CurrencyError> {
        match text.as_bytes().try_into() {
            Ok(letters) if text.bytes().all(|byte| byte.is_ascii_uppercase()) => Ok(Self(letters)),
            _ => Err(CurrencyError),
        }
    }
}

impl TryFrom<String> for Currency {
    type Error = CurrencyError;

    fn try_from(text: String) -> Result<Self, CurrencyError> {
        text.parse()
    }
}

impl From<Currency> for String {
    fn from(currency: Currency) -> Self {
        currency.as_str().to_owned()
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    #[test]
    fn amounts_parse_and_format_as_decimals() {
        for (input, formatted) in [
            ("0.0083", "0.0083"),
            ("0", "0.00"),
            ("1", "1.00"),
            ("0.5", "0.50"),
            ("1000", "1000.00"),
            ("0.000001", "0.000001"),
        ] {
            assert_eq!(input.parse::<Amount>().unwrap().to_string(), formatted, "{input}");
        }
        for invalid in ["", ".", ".5", "1.", "-1", "+1", "1,5", "1e3", "0.0000001", "1000.000001", "1 ", "٣"]
        {
            assert_eq!(invalid.parse::<Amount>(), Err(AmountError), "{invalid:?}");
        }
        assert_eq!("0.0083".parse::<Amount>().unwrap().times(3).to_string(), "0.0249");
    }

    #[test]
    fn currency_requires_three_uppercase_letters() {
        assert_eq!("EUR".parse::<Currency>().unwrap().as_str(), "EUR");
        for invalid in ["", "EU", "eur", "EURO", "E1R", "€€€"] {
            assert_eq!(invalid.parse::<Currency>(), Err(CurrencyError), "{invalid:?}");
        }
    }

    proptest! {
        #[test]
        fn amount_round_trips_through_string(millionths in 0..=PRICE_MAX * UNIT) {
            let amount = Amount::from_millionths(millionths);
            prop_assert_eq!(amount.to_string().parse::<Amount>().unwrap(), amount);
        }

        #[test]
        fn parsing_never_panics(text in "(?s).{0,30}") {
            let _read = text.parse::<Amount>();
        }
    }
}
