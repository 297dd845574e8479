use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};

/// Everything except characters that are safe in the address of a `mailto:` link (RFC 6068 §2).
const ESCAPED: &AsciiSet =
    &NON_ALPHANUMERIC.remove(b'@').remove(b'-').remove(b'.').remove(b'_').remove(b'~').remove(b'+');

/// The first email address in text such as `Ada <ada@example.com> (work)`.
pub fn find_email_address(text: &str) -> Option<&str> {
    text.split(|c: char| c.is_whitespace() || "/,;:<>()[]\"".contains(c))
        .map(|word| word.trim_matches(['.', '\'']))
        .find(|word| word.split_once('@').is_some_and(|(name, host)| is_address(name, host)))
}

/// An RFC 6068 link to the first address in the text.
pub fn mailto_uri(text: &str) -> Option<String> {
    find_email_address(text).map(|address| format!("mailto:{}", utf8_percent_encode(address, ESCAPED)))
}

/// The first address in the text, in a form every email server accepts: lowercase ASCII with a dotted domain.
pub fn normalize_email(text: &str) -> Option<String> {
    let text = text.replace(crate::text::clean_input::is_invisible, "");
    // International domains take quadratic time to parse.
    let (name, host) =
        find_email_address(&text).filter(|address| address.chars().count() < 255)?.split_once('@')?;
    let url::Host::Domain(host) = url::Host::parse(host).ok()? else { return None };
    let is_made_of = |dotted: &str, symbols: &str| {
        dotted.split('.').all(|part| {
            !part.is_empty() && part.chars().all(|c| c.is_ascii_alphanumeric() || symbols.contains(c))
        })
    };
    // Length limits from RFC 5321. `%` and `!` are excluded: some servers relay such mail to another host.
    let fits = name.len() <= 64 && name.len() + host.len() < 254;
    (fits && host.contains('.') && is_made_of(name, "#$&'*+-=^_~") && is_made_of(&host, "-"))
        .then(|| format!("{}@{host}", name.to_ascii_lowercase()))
}

/// Whether two normalized addresses reach the same mailbox. Ignores plus tags, and dots at Gmail.
pub fn is_same_mailbox(one: &str, other: &str) -> bool {
    fn canonicalize(address: &str) -> Option<(String, &str)> {
        let (name, host) = address.split_once('@')?;
        let name = name.split('+').next()?;
        Some(match host {
            "gmail.com" | "googlemail.com" => (name.replace('.', ""), "gmail.com"),
            _ => (name.to_owned(), host),
        })
    }
    one == other || canonicalize(one).is_some_and(|one| Some(one) == canonicalize(other))
}

/// `s•••@example.com`.
pub fn mask_email(address: &str) -> String {
    let (name, host) = address.split_once('@').unwrap_or_default();
    format!("{}•••@{host}", name.get(..1).unwrap_or_default())
}

fn is_address(name: &str, host: &str) -> bool {
    !name.is_empty() && !host.is_empty() && !host.contains('@')
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn normalize_accepts_common_input_formats() {
        for (input, address) in [
            (" Ada@Example.COM. ", "ada@example.com"),
            ("Ada <o'neil+home@example.com> (evenings)", "o'neil+home@example.com"),
            ("mailto:\u{200e}ada@example.com, ben@example.com", "ada@example.com"),
            ("ada@müller.example", "ada@xn--mller-kva.example"),
        ] {
            assert_eq!(normalize_email(input).as_deref(), Some(address));
        }
        for input in [
            "ada",
            "root@localhost",
            "ada@10.0.0.1",
            "ada@gmail,com",
            "a..b@example.com",
            "a%b@example.com",
            "ü@example.com",
        ] {
            assert_eq!(normalize_email(input), None, "{input}");
        }
    }

    #[test]
    fn finds_address_in_free_text() {
        for (text, address) in [
            ("ada@example.com", Some("ada@example.com")),
            ("ada@example.com (work)", Some("ada@example.com")),
            ("Ada Miller <ada.miller+home@example.com>", Some("ada.miller+home@example.com")),
            ("a@b.com or a@c.com", Some("a@b.com")),
            ("a@b.com/a@c.com", Some("a@b.com")),
            ("mailto:ada@example.com.", Some("ada@example.com")),
            ("ada at example.com", None),
            ("@ada", None),
            ("a@b@c", None),
            ("", None),
        ] {
            assert_eq!(find_email_address(text), address, "{text}");
        }
    }

    #[test]
    fn mailto_uri_has_one_address_and_no_parameters() {
        let uri = |text| mailto_uri(text).unwrap();
        assert_eq!(uri("Ada <ada+home@example.com>"), "mailto:ada+home@example.com");
        assert_eq!(uri("a@b.example?bcc=c.example"), "mailto:a@b.example%3Fbcc%3Dc.example");
        assert_eq!(uri("jörg@münchen.example"), "mailto:j%C3%B6rg@m%C3%BCnchen.example");
        assert_eq!(mailto_uri("a@b.example?bcc=everyone@c.example"), None);
    }

    #[test]
    fn aliases_match_same_mailbox() {
        for (one, other, expected) in [
            ("ada+1@example.com", "ada+2+3@example.com", true),
            ("a.da+x@gmail.com", "ada@googlemail.com", true),
            ("a.da@example.com", "ada@example.com", false),
            ("ada@example.com", "ada@example.org", false),
            ("+14155550101", "+14155550102", false),
        ] {
            assert_eq!(is_same_mailbox(one, other), expected, "{one}");
        }
    }
}
