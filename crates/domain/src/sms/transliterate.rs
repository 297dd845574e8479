//! Converts text for SMS: `“Déjà vu – ça va?” 😀` becomes `"Déjà vu - ca va?"`.
//!
//! One character outside GSM-7 cuts segment capacity by more than half. GSM-7 characters (`é`, `ñ`, `Ω`) are
//! kept, typographic ones are replaced, and unsupported accents and emoji are dropped. Non-Latin scripts are
//! kept, since transliterations (`lm'` for `الماء`) are unreadable.

use unicode_normalization::UnicodeNormalization;
use unicode_script::{Script, UnicodeScript};

use super::gsm7;

/// Invisible characters that end a number, such as the 1 of "1 3/4".
const NUMBER_SEPARATORS: [char; 4] = ['\u{200b}', '\u{2062}', '\u{2063}', '\u{2064}'];

/// Converts text to one trimmed line, collapsing whitespace and control characters to single spaces. Stops
/// soon after `max_chars` to bound the work on long messages.
pub(crate) fn normalize_line(text: &str, max_chars: usize) -> String {
    transliterate(text, max_chars, true)
}

/// Like [`normalize_line`], but also transliterates other scripts so the result is GSM-7.
pub(crate) fn to_gsm7(text: &str, max_chars: usize) -> String {
    transliterate(text, max_chars, false)
}

/// Applies [`normalize_line`] to each line, unless a symbol would be lost or changed, as in "1½ hours ✅".
pub(crate) fn normalize_keeping_symbols(text: &str) -> String {
    let is_plain = |c: char| {
        c.is_alphabetic() || c.is_whitespace() || gsm7::septets(c).is_some() || typography(c).is_some()
    };
    if !text.chars().all(is_plain) {
        return text.to_owned();
    }
    text.lines().map(|line| normalize_line(line, usize::MAX)).collect::<Vec<_>>().join("\n")
}

/// The everyday name of the text's main script; `None` for Latin.
pub(crate) fn non_latin_script_name(text: &str) -> Option<String> {
    let (latin, other): (Vec<char>, Vec<char>) =
        text.chars().filter(|c| c.is_alphabetic()).partition(|c| !is_other_script(*c));

    if other.len() <= latin.len() {
        return None;
    }

    let is_named = |script: &Script| !matches!(script, Script::Common | Script::Inherited);
    let script = other.iter().map(UnicodeScript::script).find(is_named)?;

    let name = match script {
        Script::Han if text.chars().any(|c| matches!(c.script(), Script::Hiragana | Script::Katakana)) => {
            "Japanese"
        }
        Script::Han => "Chinese",
        Script::Hiragana | Script::Katakana => "Japanese",
        Script::Hangul => "Korean",
        Script::Devanagari => "Hindi",
        other => other.full_name(),
    };
    Some(name.replace('_', " "))
}

fn transliterate(text: &str, max_chars: usize, keeps_scripts: bool) -> String {
    let mut line = Line::default();
    for c in text.nfc() {
        if line.chars >= max_chars {
            break;
        }

        let style = DigitStyle::of(c);
        if c == '·' && line.ends_with_digit() && !line.gap {
            line.push('.');
        } else if NUMBER_SEPARATORS.contains(&c) {
            line.last_style = DigitStyle::Symbol;
        } else if let Some(plain) = typography(c) {
            line.push_str(plain, style);
        } else if c.is_control() || is_dropped_symbol(c) {
            line.gap();
        } else if gsm7::septets(c).is_some() || c.is_whitespace() || (keeps_scripts && is_other_script(c)) {
            line.push_str(c.encode_utf8(&mut [0; 4]), style);
        } else {
            line.push_str(deunicode::deunicode_char(c).unwrap_or_default(), style);
            // A character with no replacement still separates two numbers.
            line.last_style = style;
        }
    }
    line.text
}

/// False for punctuation and accents that are shared with the Latin script.
fn is_other_script(c: char) -> bool {
    !c.is_ascii() && c.script() != Script::Unknown && !c.script_extension().contains_script(Script::Latin)
}

/// Plain equivalents of typographic characters; empty for invisible ones.
fn typography(c: char) -> Option<&'static str> {
    Some(match c {
        '\u{2018}'..='\u{201b}' | '\u{2032}' | '\u{2035}' | '`' | '´' | 'ʼ' => "'",
        '\u{201c}'..='\u{201f}' | '\u{2033}' | '\u{2036}' | '«' | '»' => "\"",
        '\u{2010}'..='\u{2015}' | '\u{2212}' | '•' | '·' => "-",
        '…' => "...",
        '➖' => "-",
        '⁻' => "^-",
        '‰' => " per mille",
        '∕' => "/",
        '∶' => ":",
        '≤' => "<=",
        '≥' => ">=",
        '≈' => "~",
        // Browsers treat these as dots in a host name.
        '。' | '｡' => ".",
        // Zero-width and direction marks, soft hyphen, variation selectors, skin tones, keycap frame, tags.
        '\u{ad}'
        | '\u{61c}'
        | '\u{200b}'..='\u{200f}'
        | '\u{202a}'..='\u{202e}'
        | '\u{2060}'..='\u{206f}' => "",
        '\u{feff}' | '\u{fe00}'..='\u{fe0f}' | '\u{20e3}' | '\u{1f3fb}'..='\u{1f3ff}' => "",
        '\u{e0000}'..='\u{e0fff}' => "",
        _ => return None,
    })
}

/// Symbols and emoji, whose names would read as part of the sentence.
pub(crate) fn is_dropped_symbol(c: char) -> bool {
    let is_pictograph = matches!(c, '\u{2190}'..='\u{2bff}' | '\u{1f000}'..='\u{1faff}');
    is_pictograph && !c.is_numeric() && typography(c).is_none()
}

/// Only digits in the same style form one number: "1¼" isn't "11/4", and "10²" isn't "102".
#[derive(Clone, Copy, Default, PartialEq)]
enum DigitStyle {
    Plain,
    Superscript,
    Subscript,
    /// Anything else, such as a fraction or a circled number. It joins no other digits.
    #[default]
    Symbol,
}

impl DigitStyle {
    fn of(c: char) -> Self {
        let is_one_digit = || deunicode::deunicode_char(c).is_some_and(|plain| plain.len() == 1);
        match c {
            '0'..='9' | '０'..='９' | '𝟎'..='𝟿' => Self::Plain,
            '⁰' | '¹' | '²' | '³' | '⁴'..='⁹' => Self::Superscript,
            '₀'..='₉' => Self::Subscript,
            _ if c.is_numeric() && is_other_script(c) && is_one_digit() => Self::Plain,
            _ => Self::Symbol,
        }
    }
}

/// Collects characters, with single spaces between words.
#[derive(Default)]
struct Line {
    text: String,
    chars: usize,
    gap: bool,
    last_style: DigitStyle,
}

impl Line {
    fn gap(&mut self) {
        self.gap = true;
    }

    fn ends_with_digit(&self) -> bool {
        self.text.ends_with(|c: char| c.is_ascii_digit())
    }

    /// Adds what one character became.
    fn push_str(&mut self, text: &str, style: DigitStyle) {
        let is_new_number = style != self.last_style || style == DigitStyle::Symbol;
        if is_new_number && self.ends_with_digit() && text.starts_with(|c: char| c.is_ascii_digit()) {
            self.gap();
        }
        for c in text.chars() {
            self.push(c);
            self.last_style = style;
        }
    }

    fn push(&mut self, c: char) {
        let c = if c == '`' { '\'' } else { c };
        if c.is_whitespace() {
            self.gap();
            return;
        }
        if self.gap && !self.text.is_empty() && (c != ',' || self.ends_with_digit()) {
            self.text.push(' ');
            self.chars += 1;
        }
        self.gap = false;
        self.text.push(c);
        self.chars += 1;
    }
}

#[cfg(test)]
mod tests {
    use std::assert_matches;

    use proptest::prelude::*;

    use super::*;

    #[test]
    fn text_stays_readable() {
        for (from, to) in [
            ("Can you come tomorrow at 9am?", "Can you come tomorrow at 9am?"),
            ("“It’s” ‘here’ – now…", "\"It's\" 'here' - now..."),
            ("«Ça va, être, aquí»", "\"Ça va, etre, aqui\""),
            ("ça", "ca"),
            ("Señor Müller à Ålesund, Øre, æ, ß", "Señor Müller à Ålesund, Øre, æ, ß"),
            ("e\u{301}n\u{303}o", "éño"),
            ("a\u{a0}b\tc\r\n\nd\u{2003}e\u{0}f", "a b c d e f"),
            ("5 € [net] ~ 20%", "5 € [net] ~ 20%"),
            ("`code`", "'code'"),
            ("zero\u{200b}width\u{feff}\u{ad}", "zerowidth"),
            ("Łódź", "Lodz"),
            ("Help🔥now 😀", "Help now"),
            ("👍🏽 ok 🇩🇪", "ok"),
            ("1\u{fe0f}\u{20e3}", "1"),
            ("ｅｘａｍｐｌｅ．ｃｏｍ", "example.com"),
            ("one , two", "one, two"),
            ("", ""),
            (" \u{7}\u{1b} ", ""),
            ("\u{e000}\u{fffff}", ""),
            ("10 kΩ", "10 kΩ"),
        ] {
            assert_eq!(normalize_line(from, usize::MAX), to, "{from:?}");
            assert_eq!(to_gsm7(from, usize::MAX), to, "{from:?}");
        }
    }

    #[test]
    fn numbers_keep_their_value() {
        for (from, to) in [
            ("1¼ inch, ½ off", "1 1/4 inch, 1/2 off"),
            ("2⅜x4", "2 3/8 x4"),
            ("1¹¹⁄₁₆", "1 11/16"),
            ("1\u{200b}3⁄4", "1 3/4"),
            ("3∕4", "3/4"),
            ("$12⁵⁰ for 10 m²", "$12 50 for 10 m2"),
            ("➖5, 10⁻³, 3‰", "-5, 10^-3, 3 per mille"),
            ("1·5", "1.5"),
            ("units 10 ,200", "units 10 ,200"),
            ("≤５０", "<=50"),
            ("١٢٥", "125"),
        ] {
            assert_eq!(to_gsm7(from, usize::MAX), to);
        }
    }

    #[test]
    fn no_visible_symbol_joins_the_digits_around_it() {
        let symbols = ('\u{80}'..'\u{20000}')
            .filter(|c| DigitStyle::of(*c) != DigitStyle::Plain && typography(*c) != Some(""));
        for symbol in symbols {
            let line = to_gsm7(&format!("7{symbol}7"), usize::MAX);
            let numbers: Vec<_> = line.split(|c: char| !c.is_ascii_digit()).collect();
            assert_matches!(numbers[..], ["7", .., "7"], "{symbol:?} gives {line}");
        }
    }

    #[test]
    fn non_latin_scripts_are_kept_or_transliterated() {
        for (from, transliterated, script) in [
            ("Вода капает", "Voda kapaet", "Cyrillic"),
            ("الماء يتسرب", "lm' ytsrb", "Arabic"),
            ("天花板漏水", "Tian Hua Ban Lou Shui", "Chinese"),
            ("ボイラー", "boira", "Japanese"),
            ("保温ボイラー", "Bao Wen boira", "Japanese"),
            ("보일러", "boilreo", "Korean"),
            ("Νερό", "Nero", "Greek"),
            ("पानी", "paanii", "Hindi"),
        ] {
            assert_eq!(normalize_line(from, usize::MAX), from);
            assert_eq!(to_gsm7(from, usize::MAX), transliterated);
            assert_eq!(non_latin_script_name(from).as_deref(), Some(script), "{from}");
        }
        assert_eq!(non_latin_script_name("「天花板」漏水").as_deref(), Some("Chinese"));
        for latin in ["Ça va? 5 € 10 kΩ", "Boiler is leaking ¯\\_(ツ)_/¯", "The β version", "「」،", ""]
        {
            assert_eq!(non_latin_script_name(latin), None, "{latin}");
        }
        assert_eq!(to_gsm7("1 李明, 2 Ben", usize::MAX), "1 Li Ming, 2 Ben");
        assert_eq!(
            normalize_line("你好。example。com", usize::MAX),
            "你好.example.com",
            "ideographic periods become ASCII"
        );
    }

    #[test]
    fn conversion_stops_near_max_chars() {
        let line = normalize_line(&"ab ".repeat(10_000), 50);
        assert!((50..60).contains(&line.chars().count()));
    }

    proptest! {
        #[test]
        fn output_is_single_trimmed_line(text in "(?s).{0,80}") {
            let line = to_gsm7(&text, usize::MAX);
            prop_assert!(gsm7::is_gsm7(&line));
            for (line, convert) in [(line, to_gsm7 as fn(&str, usize) -> String), (normalize_line(&text, usize::MAX), normalize_line)] {
                prop_assert!(!line.contains(char::is_control));
                prop_assert!(!line.contains("  "));
                prop_assert_eq!(line.trim(), &line);
                prop_assert_eq!(convert(&line, usize::MAX), line);
            }
        }
    }
}
