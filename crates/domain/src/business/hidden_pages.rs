//! Patterns for the pages where the widget's launcher is hidden.

use std::str::FromStr;

use percent_encoding::percent_decode_str;
use serde::{Deserialize, Serialize};
use url::Url;

const CHARS_MAX: usize = 200;

/// A decoded, lowercase path that matches a page and its subpages, except that `/` matches only the home
/// page. `*` is a wildcard. The widget does the matching.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(transparent)]
pub struct PagePattern(String);

#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum PagePatternError {
    #[error("a path such as /checkout or a full URL, up to {CHARS_MAX} characters")]
    Invalid,
    #[error("a path such as /checkout (a URL with only ? or # would match the home page)")]
    OnlyQuery,
}

/// Accepts `/shop`, `shop`, `example.com/shop`, or `https://example.com/Shop/?a=1`.
impl FromStr for PagePattern {
    type Err = PagePatternError;

    fn from_str(text: &str) -> Result<Self, PagePatternError> {
        let text = text.trim();
        if text.is_empty() {
            return Err(PagePatternError::Invalid);
        }

        let starts_with_host =
            text.starts_with("www.") || text.split_once('/').is_some_and(|(first, _)| first.contains('.'));
        let address = if text.contains("://") {
            text.to_owned()
        } else if starts_with_host {
            format!("https://{text}")
        } else {
            format!("https://example.com/{}", text.trim_start_matches('/'))
        };

        let url = Url::parse(&address).map_err(|_| PagePatternError::Invalid)?;
        let path = percent_decode_str(url.path().trim_matches('/')).decode_utf8_lossy().to_lowercase();
        if path.is_empty() && url.query().or(url.fragment()).is_some() {
            return Err(PagePatternError::OnlyQuery);
        }

        let is_page = matches!(url.scheme(), "http" | "https")
            && path.chars().count() < CHARS_MAX
            && !path.contains(char::is_control);
        if is_page { Ok(Self(format!("/{path}"))) } else { Err(PagePatternError::Invalid) }
    }
}

impl PagePattern {
    /// Compares only the part of this pattern before any `*`.
    pub fn is_prefix_of(&self, page: &Self) -> bool {
        if self.0 == "/" {
            page == self
        } else {
            page.0.starts_with(self.0.split('*').next().unwrap_or_default())
        }
    }
}

impl From<PagePattern> for String {
    fn from(pattern: PagePattern) -> Self {
        pattern.0
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parse_normalizes_paths_and_urls() {
        for (input, path) in [
            ("/checkout", "/checkout"),
            (" checkout/ ", "/checkout"),
            ("thanks.html", "/thanks.html"),
            ("example.com/Shop/*", "/shop/*"),
            ("www.example.com", "/"),
            ("https://example.com/Shop/?a=1#b", "/shop"),
            ("/%C3%9Cber uns", "/über uns"),
            ("/", "/"),
        ] {
            assert_eq!(input.parse().map(|page: PagePattern| page.0), Ok(path.to_owned()), "{input}");
            assert_eq!(
                path.parse().map(|page: PagePattern| page.0),
                Ok(path.to_owned()),
                "parsing is idempotent"
            );
        }
        for invalid in ["", " ", "https://", "ftp://example.com/a", "/a%00", &"a".repeat(200)] {
            assert_eq!(invalid.parse::<PagePattern>(), Err(PagePatternError::Invalid), "{invalid:?}");
        }
        for home in ["?page_id=7", "https://example.com/?page_id=12", "example.com/#/basket"] {
            assert_eq!(home.parse::<PagePattern>(), Err(PagePatternError::OnlyQuery), "{home}");
        }
    }
}
