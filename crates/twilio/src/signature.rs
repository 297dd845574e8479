//! The `X-Twilio-Signature` header: HMAC-SHA1 over the public URL and the sorted form parameters, keyed with the
//! account's auth token (never with an API key's secret).
//!
//! Source: <https://www.twilio.com/docs/usage/security#validating-requests>. Twilio sometimes signs the URL with the
//! scheme's port and sometimes without, so both spellings are tried.

use std::borrow::Cow;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD as BASE64;
use hmac::{Hmac, KeyInit as _, Mac as _};
use secrecy::{ExposeSecret as _, SecretString};
use sha1::Sha1;
use subtle::ConstantTimeEq as _;

pub const HEADER: &str = "X-Twilio-Signature";

/// Checks the signature of a form post, comparing in constant time.
///
/// `url` is the public URL as Twilio was given it, query included; `params` are all decoded form parameters,
/// untrimmed.
pub fn validate(auth_token: &SecretString, signature: &str, url: &str, params: &[(String, String)]) -> bool {
    let variants = [without_port(url), with_port(url)];
    let mut valid = subtle::Choice::from(0);
    for variant in variants {
        let expected = sign(auth_token, &variant, params);
        valid |= expected.as_bytes().ct_eq(signature.as_bytes());
    }
    valid.into()
}

/// Signs exactly `url`, without trying port variants.
pub fn sign(auth_token: &SecretString, url: &str, params: &[(String, String)]) -> String {
    let mut sorted: Vec<(&str, &str)> = params.iter().map(|(key, value)| (&**key, &**value)).collect();
    sorted.sort_unstable();
    sorted.dedup();

    let mut mac = Hmac::<Sha1>::new_from_slice(auth_token.expose_secret().as_bytes())
        .expect("HMAC takes a key of any length");
    mac.update(url.as_bytes());
    for (key, value) in sorted {
        mac.update(key.as_bytes());
        mac.update(value.as_bytes());
    }
    BASE64.encode(mac.finalize().into_bytes())
}

/// Splits a URL into scheme (with `://`), user and host, port (with `:`, or empty), and the rest, byte for
/// byte. A URL library would normalize characters and break the signature.
fn split(url: &str) -> Option<[&str; 4]> {
    let scheme_end = url.find("://")? + 3;
    let (scheme, rest) = url.split_at(scheme_end);
    let (authority, tail) = rest.split_at(rest.find(['/', '?', '#']).unwrap_or(rest.len()));
    let host_start = authority.rfind('@').map_or(0, |at| at + 1);
    let after_ipv6 = authority.rfind(']').map_or(host_start, |bracket| bracket + 1);
    let host_end = authority[after_ipv6..].find(':').map_or(authority.len(), |colon| after_ipv6 + colon);
    let (host, port) = authority.split_at(host_end);
    Some([scheme, host, port, tail])
}

fn without_port(url: &str) -> Cow<'_, str> {
    match split(url) {
        Some([scheme, host, port, tail]) if !port.is_empty() => Cow::Owned([scheme, host, tail].concat()),
        _ => Cow::Borrowed(url),
    }
}

fn with_port(url: &str) -> Cow<'_, str> {
    match split(url) {
        Some([scheme, host, "", tail]) => {
            let port = if scheme.eq_ignore_ascii_case("https://") { ":443" } else { ":80" };
            Cow::Owned([scheme, host, port, tail].concat())
        }
        _ => Cow::Borrowed(url),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn port_variants_handle_userinfo_and_ipv6() {
        for (with, without) in [
            ("https://a.example:443/x?y=1:2", "https://a.example/x?y=1:2"),
            ("http://u:p@a.example:80", "http://u:p@a.example"),
            ("https://[::1]:443/", "https://[::1]/"),
        ] {
            assert_eq!(without_port(with), without);
            assert_eq!(with_port(without), with);
            assert_eq!(with_port(with), with);
            assert_eq!(without_port(without), without);
        }
    }

    #[test]
    fn non_url_is_unchanged() {
        assert_eq!(without_port("no url: at all"), "no url: at all");
        assert_eq!(with_port(""), "");
    }
}
