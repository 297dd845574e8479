//! Quotes, labels, and reactions.

use crate::phone_auto_replies::should_ignore;
use crate::text::labels::quote;

const BUSINESS: &str = "Acme Plumbing";

#[test]
fn quotes_are_cut_at_word_boundaries() {
    for (text, expected) in [
        ("My boiler.", "My boiler"),
        ("My boiler,\nit leaks", "My boiler..."),
        ("Überschwemmung", "Überschwem..."),
    ] {
        assert_eq!(quote(text, 10), format!("\"{expected}\""));
    }
}

#[test]
fn reactions_and_auto_replies_are_ignored() {
    let ours = "Acme Plumbing: New chat from Maria: Water is leaking! https://chat.acme.example/r/AbC";
    for reaction in [
        format!("Liked “{ours}”"),
        format!("Disliked \"{ours}\""),
        format!("👍 to “{ours}”"),
        format!("Reacted 😀 to “{ours}”"),
        format!("Hat „{ours}“ mit „Gefällt mir“ markiert"),
        format!("A aimé « {ours} »"),
        "👍 to “Acme Plumbing: New chat from M…”".to_owned(),
        "I’m driving with Driving Focus turned on. I’ll see your message when I get there.".to_owned(),
    ] {
        assert!(should_ignore(&reaction, BUSINESS), "{reaction}");
    }
    for text in ["On my way, 20 min", "Acme Plumbing here", "Say \"Acme Plumbing comes\"", "Liked it?"] {
        assert!(!should_ignore(text, BUSINESS));
        assert!(!should_ignore(text, ""));
    }
    assert!(should_ignore("„Zolw: New chat from Maria“ gefällt mir", "Żółw"), "transliterated business name");
    assert!(should_ignore("👍 to “\u{200e}שרברב\u{200e}: New chat from Ben…”", "שרברב"));
    let single_segment = "👍 to “New chat in Hebrew https://chat.acme.example/r/AbC”";
    assert!(should_ignore(single_segment, "שרברב"));
    for ours in ["Сантехник Иван: New chat", "Santekhnik Ivan: New chat in Cyrillic"] {
        assert!(should_ignore(&format!("👍 to “{ours}…”"), "Сантехник Иван"), "{ours}");
    }
    assert!(should_ignore("„New chat https://chat.acme.example/r/AbC“ gefällt mir", ""));
    assert!(should_ignore("Loved “On my way”", "Acme"), "reaction to the sender's own text");
}
