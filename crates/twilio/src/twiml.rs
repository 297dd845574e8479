//! Builds TwiML for voice calls.

mod incoming;
mod voices;

use url::Url;

pub use self::incoming::{CONNECT, Forward, REJECT, ask_for_key, ask_for_speech, forward, say_all, screen};

/// Twilio limits the `Twiml` parameter to 4,000 characters. Counting bytes is safe however it counts
/// characters.
const BYTES_MAX: usize = 4_000;
const PART_CHARS_MAX: usize = 1_000;
const TRUNCATE_STEP_CHARS: usize = 20;

#[derive(Clone, Copy)]
pub struct Speech<'a> {
    pub text: &'a str,
    /// A BCP 47 tag. Falls back to English if unset or unsupported.
    pub locale: Option<&'a str>,
}

/// Speaks all parts twice, then hangs up. With `action`, a keypress interrupts the speech and is posted
/// there.
///
/// The longest parts are truncated as needed to fit Twilio's limit.
pub fn announce(parts: &[Speech<'_>], action: Option<&Url>) -> String {
    let mut chars_max = PART_CHARS_MAX;
    loop {
        let twiml = announcement(parts, action, chars_max);
        if twiml.len() <= BYTES_MAX || chars_max == 0 {
            return twiml;
        }
        chars_max = chars_max.saturating_sub(TRUNCATE_STEP_CHARS);
    }
}

/// Speaks `text` once in English, then hangs up.
pub fn say(text: &str) -> String {
    say_all(&[Speech { text, locale: None }])
}

fn announcement(parts: &[Speech<'_>], action: Option<&Url>, chars_max: usize) -> String {
    let round: String = parts.iter().map(|part| say_verb(*part, chars_max)).collect();
    let rounds = format!(r#"{round}<Pause length="1"/>{round}"#);
    let Some(action) = action else { return response(&rounds) };
    let action = attribute(action.as_str());
    response(&format!(
        r#"<Gather numDigits="1" actionOnEmptyResult="false" action="{action}">{rounds}</Gather>"#
    ))
}

fn response(verbs: &str) -> String {
    format!(r#"<?xml version="1.0" encoding="UTF-8"?><Response>{verbs}<Hangup/></Response>"#)
}

/// Empty if there is nothing to say.
fn say_verb(speech: Speech<'_>, chars_max: usize) -> String {
    let text: String = speech.text.chars().filter(|c| is_allowed_in_xml(*c)).take(chars_max).collect();
    if text.trim().is_empty() {
        return String::new();
    }
    let text = escape(&text);
    match speech.locale.and_then(voices::find) {
        Some((language, voice)) => format!(r#"<Say language="{language}" voice="{voice}">{text}</Say>"#),
        None => format!(r#"<Say language="en-US">{text}</Say>"#),
    }
}

/// <https://www.w3.org/TR/xml/#charsets>
fn is_allowed_in_xml(c: char) -> bool {
    matches!(c, '\t' | '\n' | '\r' | ' '..='\u{FFFD}' | '\u{10000}'..)
}

/// Escapes the text of an XML element.
pub fn escape(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;")
}

fn attribute(text: &str) -> String {
    escape(text).replace('"', "&quot;")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn english(text: &str) -> Speech<'_> {
        Speech { text, locale: None }
    }

    #[test]
    fn announcement_repeats_inside_optional_gather() {
        let parts = [english("Urgent."), english(" "), Speech { text: "Hilfe", locale: Some("de-CH") }];
        let action: Url = "https://chat.example/key?a=1&b=2".parse().unwrap();
        let round =
            r#"<Say language="en-US">Urgent.</Say><Say language="de-DE" voice="Polly.Marlene">Hilfe</Say>"#;
        let rounds = format!(r#"{round}<Pause length="1"/>{round}"#);
        let gather = r#"<Gather numDigits="1" actionOnEmptyResult="false" action="https://chat.example/key?a=1&amp;b=2">"#;
        let with_key = format!("<Response>{gather}{rounds}</Gather><Hangup/></Response>");
        assert!(announce(&parts, Some(&action)).ends_with(&with_key));
        assert!(announce(&parts, None).ends_with(&format!("<Response>{rounds}<Hangup/></Response>")));
    }

    #[test]
    fn speech_is_xml_escaped() {
        let twiml = say("</Say><Dial>1\u{0}\u{1b}\u{FFFF} & 😀");
        assert!(twiml.contains(">&lt;/Say&gt;&lt;Dial&gt;1 &amp; 😀</Say>"), "{twiml}");
    }

    #[test]
    fn only_oversized_parts_are_truncated() {
        for (length, is_complete) in [(200, true), (5_000, false)] {
            let twiml = announce(&[english(&"&".repeat(length)), english("Press 1 to take it.")], None);
            assert!(twiml.len() <= BYTES_MAX);
            assert_eq!(twiml.matches("&amp;").count() == 2 * length, is_complete);
            assert_eq!(twiml.matches(">Press 1 to take it.<").count(), 2);
        }
    }
}
