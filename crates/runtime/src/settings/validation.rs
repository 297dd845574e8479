//! Validation of settings beyond their types.

use std::fmt::Display;

use secrecy::{ExposeSecret, SecretString};
use url::Url;

use super::layers::Layers;

pub(super) trait Section {
    fn check(&self, check: &mut Validator<'_>);
}

/// Collects the problems of one section under the keys' full names.
pub(super) struct Validator<'a> {
    section: &'static str,
    layers: &'a mut Layers,
}

impl<'a> Validator<'a> {
    pub(super) fn new(section: &'static str, layers: &'a mut Layers) -> Self {
        Self { section, layers }
    }

    /// Reports `detail` for this key unless `is_valid`.
    pub(super) fn expect(&mut self, key: &str, is_valid: bool, detail: impl Into<String>) {
        if !is_valid {
            self.layers.report(&format!("{}.{key}", self.section), detail);
        }
    }

    pub(super) fn positive(&mut self, key: &str, value: u64) {
        self.expect(key, value > 0, "expected a whole number of at least 1, not 0");
    }

    pub(super) fn in_range<T: Copy + PartialOrd + Display>(&mut self, key: &str, value: T, min: T, max: T) {
        let is_valid = min <= value && value <= max;
        self.expect(key, is_valid, format!("expected {min} to {max}, not {value}"));
    }

    /// Reports only the URL's scheme, since the rest may hold a password.
    pub(super) fn scheme(&mut self, key: &str, url: &SecretString, expected: &[&str]) {
        let url = url.expose_secret();
        let is_valid = expected.iter().any(|scheme| url.starts_with(scheme));
        let given = match url.split_once(':') {
            Some((scheme, _)) if scheme.chars().all(|c| c.is_ascii_alphanumeric() || "+-.".contains(c)) => {
                format!("not the scheme {scheme:?}")
            }
            _ => "but the value has no scheme".to_owned(),
        };
        self.expect(
            key,
            is_valid,
            format!("expected a URL that begins with {}, {given}", expected.join(" or ")),
        );
    }

    /// Requires a URL that paths can be appended to: http or https, no query, no fragment.
    pub(super) fn base_url(&mut self, key: &str, url: &Url) {
        let is_valid = matches!(url.scheme(), "http" | "https")
            && url.has_host()
            && url.query().is_none()
            && url.fragment().is_none();
        self.expect(key, is_valid, format!("expected a URL such as https://chat.example.com, not {url}"));
    }
}
