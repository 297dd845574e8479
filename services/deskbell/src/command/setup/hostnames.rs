//! The two hostnames. Customers' uploads must stay away from admin cookies, so one isn't enough.

use anyhow::ensure;
use deskbell_runtime::settings::PublicSettings;
use url::Url;

use super::SetupArgs;

pub(super) struct Hostnames {
    pub(super) chat: String,
    pub(super) desk: String,
}

impl Hostnames {
    /// A rerun keeps the names that are already in use for the domain.
    pub(super) fn choose(args: &SetupArgs, current: &PublicSettings) -> anyhow::Result<Self> {
        let domain =
            args.domain.strip_prefix("www.").filter(|rest| rest.contains('.')).unwrap_or(&args.domain);
        let default = |label: &str, url: &Url| match url.domain() {
            Some(host) if url.scheme() == "https" && host.ends_with(&format!(".{domain}")) => host.to_owned(),
            _ => format!("{label}.{domain}"),
        };
        let chat = args.chat.clone().unwrap_or_else(|| default("chat", &current.chat_url));
        let desk = args.desk.clone().unwrap_or_else(|| default("desk", &current.admin_url));
        ensure!(chat != desk, "--chat and --desk must be different hostnames");
        Ok(Self { chat, desk })
    }
}

/// Also accepts a pasted URL. The result is safe to put in a configuration file.
pub(super) fn parse(text: &str) -> Result<String, &'static str> {
    const EXPECTED: &str = "expected a domain such as example.com";
    let address = text.split_once("://").map_or(text, |(_, rest)| rest).trim();
    let url = Url::parse(&format!("https://{address}")).map_err(|_| EXPECTED)?;
    let host = url.domain().ok_or(EXPECTED)?.trim_end_matches('.');
    let is_label =
        |label: &str| !label.is_empty() && label.chars().all(|c| c.is_ascii_alphanumeric() || c == '-');
    let is_bare = url.port().is_none() && url.username().is_empty();
    if is_bare && host.contains('.') && host.split('.').all(is_label) {
        Ok(host.to_owned())
    } else {
        Err(EXPECTED)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn accepts_domains_as_people_paste_them() {
        for text in
            ["example.com", " Example.COM. ", "https://example.com/contact?a=b", "http://example.com/"]
        {
            assert_eq!(parse(text).as_deref(), Ok("example.com"), "{text}");
        }
        assert_eq!(parse("müller.example").as_deref(), Ok("xn--mller-kva.example"));
        for text in
            ["", "example", "203.0.113.7", "*.example.com", "a..com", "a.com:8080", "sam@a.com", "a.com{"]
        {
            assert!(parse(text).is_err(), "{text}");
        }
    }
}
