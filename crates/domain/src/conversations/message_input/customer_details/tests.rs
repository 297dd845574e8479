use proptest::prelude::*;

use super::*;

fn name(input: &str) -> Option<String> {
    CustomerName::new(input).map(CustomerName::into_string)
}

#[test]
fn name_is_collapsed_to_one_line() {
    let some = |name: &str| Some(name.to_owned());
    assert_eq!(name(" Maria\r\n\tGarcía "), some("Maria García"));
    assert_eq!(name("Bob\u{202e}evil\u{2069}"), some("Bobevil"));
    assert_eq!(name("علی\u{200c}رضا"), some("علی\u{200c}رضا"), "zero-width joiners and non-joiners are kept");
    assert_eq!(name(" \u{0}\u{200f}\n"), None);
    assert_eq!(name(&"é".repeat(1_000_000)), Some("é".repeat(100)));
}

#[test]
fn email_is_trimmed_and_other_text_is_kept() {
    for (input, expected) in [
        (" Maria.G+chat@Example.COM ", "Maria.G+chat@example.com"),
        ("maria@example.com.", "maria@example.com"),
        ("<maria@example.com>,", "maria@example.com"),
        ("jörg@münchen.example", "jörg@münchen.example"),
        ("maria at example.com", "maria at example.com"),
        ("a@b.com or a@c.com", "a@b.com or a@c.com"),
        ("415 555 0101", "415 555 0101"),
        ("a@b.com\nBcc: c@d.com", "a@b.com Bcc: c@d.com"),
        ("a\0@b.com", "a @b.com"),
    ] {
        assert_eq!(ContactEmail::new(input).unwrap().as_str(), expected, "{input:?}");
    }
    assert_eq!(ContactEmail::new(" \n"), None);
}

#[test]
fn phone_keeps_formatting_and_converts_digits_to_ascii() {
    for (input, expected) in [
        (" (415) 555-2671 ext 4 ", "(415) 555-2671 ext 4"),
        ("415–5550101", "415–5550101"),
        ("415 555 0101, after 5", "415 555 0101, after 5"),
        ("\u{202a}+1 415\u{a0}555 0101\u{202c}", "+1 415 555 0101"),
        ("٠٥٠ ١٢٣٤٥٦٧", "050 1234567"),
        ("۰۹۱۲۳۴۵۶۷۸۹", "09123456789"),
        ("０３-１２３４", "03-1234"),
        ("ask next door", "ask next door"),
        ("1½", "1½"),
    ] {
        assert_eq!(ContactPhone::new(input).unwrap().as_str(), expected, "{input:?}");
    }
    assert_eq!(ContactPhone::new("\u{200b}"), None);
}

#[test]
fn page_url_drops_credentials_and_fragment() {
    let parse = |raw: &str| PageUrl::parse(raw).map(PageUrl::into_string);
    assert_eq!(
        parse("https://user:secret@shop.example/a b?x=1#access_token=z"),
        Ok("https://shop.example/a%20b?x=1".to_owned())
    );
    assert_eq!(parse("http://localhost:3000"), Ok("http://localhost:3000/".to_owned()));
    let long = format!("https://shop.example/{}", "a".repeat(2_048));
    let long_when_escaped = format!("https://shop.example/{}", "é".repeat(1_000));
    for invalid in [
        "",
        "/page",
        "shop.example",
        "javascript:alert(1)",
        "data:text/html,x",
        "ftp://a.b/",
        "https://",
        &long,
        &long_when_escaped,
    ] {
        assert_eq!(parse(invalid), Err(DetailError::PageUrl), "{invalid:.40}");
    }
}

#[test]
fn locale_case_is_canonicalized() {
    let parse = |raw: &str| Locale::parse(raw).map(Locale::into_string);
    for (raw, canonical) in [
        ("EN", "en"),
        ("pt-br", "pt-BR"),
        ("ZH-hant-tw", "zh-Hant-TW"),
        ("es-419", "es-419"),
        ("sl-rozaj-biske", "sl-rozaj-biske"),
        ("de-DE-U-CO-PHONEBK", "de-DE-u-co-phonebk"),
    ] {
        assert_eq!(parse(raw), Ok(canonical.to_owned()));
    }
    for invalid in ["", "e", "en_US", "-en", "en-", "en--US", "123", "abcdefghi", "en-abcdefghi", "日本", "*"]
    {
        assert_eq!(parse(invalid), Err(DetailError::Locale), "{invalid:?}");
    }
    assert_eq!(parse(&format!("en{}", "-aaaaaaaa".repeat(4))), Err(DetailError::Locale));
    assert_eq!(Locale::parse("pt-BR").unwrap().language(), "pt");
}

#[test]
fn debug_output_is_redacted() {
    assert_eq!(format!("{:?}", ContactEmail::new("a@b.com").unwrap()), "ContactEmail(…)");
}

proptest! {
    #[test]
    fn parsing_is_stable_and_bounded(raw in "\\PC{0,120}|https?://\\PC{0,40}|[a-zA-Z-]{0,40}|\\PC{1,9}@[a-z.-]{1,20}") {
        if let Some(name) = CustomerName::new(&raw) {
            prop_assert!(name.as_str().chars().count() <= NAME_MAX_CHARS);
            prop_assert_eq!(CustomerName::new(name.as_str()), Some(name.clone()));
        }
        if let Some(email) = ContactEmail::new(&raw) {
            prop_assert!(email.as_str().chars().count() <= EMAIL_MAX_CHARS * 3);
            prop_assert!(!email.as_str().chars().any(char::is_control));
        }
        if let Some(phone) = ContactPhone::new(&raw) {
            prop_assert_eq!(ContactPhone::new(phone.as_str()), Some(phone.clone()));
        }
        if let Ok(page) = PageUrl::parse(&raw) {
            prop_assert_eq!(PageUrl::parse(page.as_str()), Ok(page.clone()));
        }
        if let Ok(locale) = Locale::parse(&raw) {
            prop_assert_eq!(Locale::parse(locale.as_str()), Ok(locale.clone()));
        }
    }
}
