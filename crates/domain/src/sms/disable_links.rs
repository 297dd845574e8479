//! Makes links in untrusted text unclickable.
//!
//! Phones auto-link URL schemes, dotted host names, and IPv4 addresses. All need a `.` or `:` directly
//! followed by another character, so we insert a space: `evil.com` becomes `evil. com`, and
//! `https://evil.com` becomes `https: //evil. com`. This costs one septet and stays readable. Prices
//! (`9.30`), times (`9:30`), dates (`24.12.2026`), phone numbers, and email addresses are unchanged.

/// A run of digits with this many dots counts as an IPv4 address.
const IPV4_DOTS: usize = 3;

pub(crate) fn unlink(text: &str) -> String {
    text.split_inclusive(' ')
        .map(|word| if is_email(word) { word.to_owned() } else { break_links(word) })
        .collect()
}

/// A plain address opens the mail app. With a scheme, port or path it could open a website.
pub(crate) fn is_email(word: &str) -> bool {
    let address = word
        .trim_start_matches(['(', '<', '"'])
        .trim_end_matches([' ', '.', ',', ':', ';', '!', '?', ')', '>', '"']);
    let is_dotted = |part: &str, symbols: &str| {
        part.split('.').all(|label| {
            label.starts_with(|c: char| c.is_ascii_alphanumeric())
                && label.chars().all(|c| c.is_ascii_alphanumeric() || symbols.contains(c))
        })
    };
    address.split_once('@').is_some_and(|(user, host)| {
        let has_domain = host
            .rsplit_once('.')
            .is_some_and(|(_, top)| top.len() > 1 && top.chars().all(char::is_alphabetic));
        has_domain && is_dotted(user, "_+-") && is_dotted(host, "-")
    })
}

fn break_links(text: &str) -> String {
    let mut out = String::with_capacity(text.len() + 8);
    let mut before = ' ';
    for (at, c) in text.char_indices() {
        out.push(c);
        let after = text[at + c.len_utf8()..].chars().next().unwrap_or(' ');
        if could_form_link(text, at, before, c, after) {
            out.push(' ');
        }
        before = c;
    }
    out
}

/// Whether `c` joins its neighbors into something that looks like a URL.
fn could_form_link(text: &str, at: usize, before: char, c: char, after: char) -> bool {
    // Roman numerals are numeric and letters too: browsers read `ⅽⅾ.ⅽⅽ` as `cd.cc`.
    let between_digits = [before, after].iter().all(|c| c.is_numeric() && !c.is_alphabetic());
    match c {
        '.' if matches!(after, ' ' | '.' | '"') => false,
        // ".5" and "$.50"
        '.' if after.is_ascii_digit() && !before.is_alphanumeric() && before != '.' => false,
        '.' if between_digits => count_dots_in_digit_run(text, at) >= IPV4_DOTS,
        '.' => true,
        // Browsers read these as dots in a host name.
        '。' | '．' | '｡' | '﹒' | '․' => !after.is_whitespace(),
        ':' => after != ' ' && !between_digits,
        _ => false,
    }
}

/// Counts the dots in the run of digits and dots around byte offset `at`.
fn count_dots_in_digit_run(text: &str, at: usize) -> usize {
    let in_run = |byte: &&u8| byte.is_ascii_digit() || **byte == b'.';
    let is_dot = |byte: &&u8| **byte == b'.';
    let (before, after) = text.as_bytes().split_at(at);
    let dots_before = before.iter().rev().take_while(in_run).filter(is_dot).count();
    dots_before + after.iter().take_while(in_run).filter(is_dot).count()
}

#[cfg(test)]
pub(crate) mod tests {
    use proptest::prelude::*;

    use super::*;

    /// Matches anything that Android (`Patterns.WEB_URL`, `IP_ADDRESS`) or iOS might detect as a link.
    /// Stricter than both, and implemented independently of `unlink`.
    pub(crate) fn looks_like_a_link(text: &str) -> bool {
        text.split_whitespace().filter(|word| !is_email(word)).any(|word| {
            let core = word.trim_matches(|c: char| !c.is_alphanumeric());
            let labels: Vec<&str> = core.split('.').collect();
            let joined = labels.windows(2).any(|pair| {
                let tail = pair[0].chars().next_back();
                let head = pair[1].chars().next();
                tail.is_some_and(|c| c.is_alphanumeric() || c == '-') && head.is_some_and(char::is_alphabetic)
            });
            let is_number =
                |label: &&str| !label.is_empty() && label.bytes().all(|byte| byte.is_ascii_digit());
            let four_numbers = labels.windows(4).any(|four| {
                four[0].ends_with(|c: char| c.is_ascii_digit())
                    && four[1..3].iter().all(is_number)
                    && four[3].starts_with(|c: char| c.is_ascii_digit())
            });
            word.contains("://") || word.contains(":/") || joined || four_numbers
        })
    }

    #[test]
    fn links_are_broken_and_other_text_is_unchanged() {
        for (from, to) in [
            ("see evil.com now", "see evil. com now"),
            ("https://evil.com/x?y=1", "https: //evil. com/x?y=1"),
            ("www.evil.com", "www. evil. com"),
            ("HTTP://localhost:8080", "HTTP: //localhost: 8080"),
            ("Use j.doe@gmail.com, or (a@b.co.uk).", "Use j.doe@gmail.com, or (a@b.co.uk)."),
            ("From j.doe@gmail.com: it leaks", "From j.doe@gmail.com: it leaks"),
            ("a@evil.com:80 a@evil.com:/x", "a@evil. com: 80 a@evil. com: /x"),
            ("a@evil.com/x evil.com@x", "a@evil. com/x evil. com@x"),
            ("192.168.0.1/x", "192. 168. 0. 1/x"),
            ("1.2.com", "1.2. com"),
            ("t.co/1", "t. co/1"),
            ("9evil.7x", "9evil. 7x"),
            ("javascript:alert(1)", "javascript: alert(1)"),
            ("mailto:a@b.c", "mailto: a@b. c"),
            ("tel:+1900", "tel: +1900"),
            ("foo...com", "foo... com"),
            ("(.com)", "(. com)"),
            ("9.30 or 9:30 on 24.12.2026, 1,50", "9.30 or 9:30 on 24.12.2026, 1,50"),
            ("Hello. Now. (415) 555-2671.", "Hello. Now. (415) 555-2671."),
            ("Wait... what?", "Wait... what?"),
            ("Note: this", "Note: this"),
            (".5 inch, $.50, \"Wait...\"", ".5 inch, $.50, \"Wait...\""),
            ("вода.рф 見evil.com 例え.テスト", "вода. рф 見evil. com 例え. テスト"),
            ("ⅽⅾ.ⅽⅽ 1.〇", "ⅽⅾ. ⅽⅽ 1. 〇"),
            ("evil。com evil．com 1｡2 水。", "evil。 com evil． com 1｡ 2 水。"),
            ("١٠:٣٠", "١٠:٣٠"),
        ] {
            assert_eq!(unlink(from), to);
            assert!(!looks_like_a_link(to), "{to}");
        }
    }

    #[test]
    fn link_detector_matches_known_links() {
        for link in
            ["x evil.com", "https://a", "www.a.b", "a@b.co/x", "1.2.3.4", "(evil.com)", "t.co/x", "a:1.2.3.4"]
        {
            assert!(looks_like_a_link(link), "{link}");
        }
    }

    proptest! {
        #[test]
        fn output_has_no_clickable_links(text in "[a-c0-2.:/@ éÑвا見ⅽ-]{0,40}|[a ]?([0-9]{1,2}[.]){2,5}[0-9a]{1,2}") {
            let unlinked = unlink(&text);
            prop_assert!(!looks_like_a_link(&unlinked), "{unlinked}");
            prop_assert_eq!(unlink(&unlinked), unlinked.clone());
            prop_assert_eq!(unlinked.replace(' ', ""), text.replace(' ', ""));
        }
    }
}
