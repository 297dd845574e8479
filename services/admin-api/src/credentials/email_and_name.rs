//! Validated email addresses and names.

use std::fmt;

use serde::Deserialize;

/// Maximum email address length (RFC 5321 §4.5.3.1.3, without the brackets).
const ADDRESS_MAX_BYTES: usize = 254;
const NAME_MAX_CHARS: usize = 100;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct IdentityError(&'static str);

impl fmt::Display for IdentityError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.0)
    }
}

impl std::error::Error for IdentityError {}

/// A loosely validated email address, normalized by [`normalize_email`]. `admin@localhost` is valid.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(try_from = "String")]
pub(crate) struct EmailAddress(String);

/// Lowercases the address and decodes a Punycode host: browsers send `xn--mller-kva.de` for `müller.de`.
pub(crate) fn normalize_email(address: &str) -> String {
    let address = address.to_lowercase();
    match address.rsplit_once('@').map(|(name, host)| (name, idna::domain_to_unicode(host))) {
        Some((name, (host, Ok(())))) => format!("{name}@{host}"),
        _ => address,
    }
}

impl EmailAddress {
    pub(crate) fn parse(text: &str) -> Result<Self, IdentityError> {
        let text = text.trim();
        let has_both_parts =
            text.split_once('@').is_some_and(|(name, host)| !name.is_empty() && !host.is_empty());
        let plain = !text.chars().any(|c| c.is_whitespace() || c.is_control());
        if text.len() <= ADDRESS_MAX_BYTES && has_both_parts && plain {
            return Ok(Self(normalize_email(text)));
        }
        Err(IdentityError("must be an email address"))
    }

    /// The forms that may be in the database: earlier releases stored the host in Punycode, as sent.
    pub(crate) fn stored_forms(&self) -> impl Iterator<Item = String> {
        let as_sent = self.0.rsplit_once('@').and_then(|(name, host)| {
            let sent = idna::domain_to_ascii(host).ok().filter(|sent| sent != host)?;
            Some(format!("{name}@{sent}"))
        });
        std::iter::once(self.0.clone()).chain(as_sent)
    }

    /// The part before the @.
    pub(crate) fn name(&self) -> &str {
        self.0.split('@').next().unwrap_or(&self.0)
    }

    pub(crate) fn as_str(&self) -> &str {
        &self.0
    }

    pub(crate) fn into_string(self) -> String {
        self.0
    }
}

impl TryFrom<String> for EmailAddress {
    type Error = IdentityError;

    fn try_from(text: String) -> Result<Self, IdentityError> {
        Self::parse(&text)
    }
}

/// One line, not empty.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(try_from = "String")]
pub(crate) struct PersonName(String);

impl PersonName {
    pub(crate) fn as_str(&self) -> &str {
        &self.0
    }

    pub(crate) fn into_string(self) -> String {
        self.0
    }
}

impl TryFrom<String> for PersonName {
    type Error = IdentityError;

    fn try_from(text: String) -> Result<Self, IdentityError> {
        let text = text.trim();
        if text.is_empty() || text.chars().count() > NAME_MAX_CHARS || text.chars().any(char::is_control) {
            return Err(IdentityError("must be 1 to 100 characters on one line"));
        }
        Ok(Self(text.to_owned()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn addresses_are_normalized_and_validated() {
        assert_eq!(EmailAddress::parse(" Ada@Example.com ").unwrap().as_str(), "ada@example.com");
        assert_eq!(EmailAddress::parse("admin@localhost").unwrap().name(), "admin");
        for (text, stored_forms) in [
            ("Info@Müller.de", &["info@müller.de", "info@xn--mller-kva.de"][..]),
            ("info@xn--mller-kva.de", &["info@müller.de", "info@xn--mller-kva.de"]),
            ("info@xn--", &["info@xn--"]),
            ("ada@example.com", &["ada@example.com"]),
        ] {
            assert_eq!(
                EmailAddress::parse(text).unwrap().stored_forms().collect::<Vec<_>>(),
                stored_forms,
                "{text}"
            );
        }
        for invalid in ["", "ada", "@", "a@", "@b", "a b@c", "a@b\u{7}", &format!("{}@b", "a".repeat(254))] {
            assert!(EmailAddress::parse(invalid).is_err(), "{invalid}");
        }
    }

    #[test]
    fn names_must_be_one_non_empty_line() {
        assert_eq!(PersonName::try_from(" Ada L. ".to_owned()).unwrap().as_str(), "Ada L.");
        for invalid in ["", "   ", "a\nb", "a\u{0}", &"x".repeat(101)] {
            assert!(PersonName::try_from(invalid.to_owned()).is_err(), "{invalid}");
        }
    }
}
