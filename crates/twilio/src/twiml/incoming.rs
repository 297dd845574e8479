//! TwiML for the steps of an incoming call.

use std::time::Duration;

use url::Url;

use super::{PART_CHARS_MAX, Speech, attribute, escape, response, say_verb};

/// Plays a busy signal without answering, so the call isn't billed.
pub const REJECT: &str =
    r#"<?xml version="1.0" encoding="UTF-8"?><Response><Reject reason="busy"/></Response>"#;
/// Ends a dialed phone's screening without hanging up, which connects it to the caller.
pub const CONNECT: &str = r#"<?xml version="1.0" encoding="UTF-8"?><Response/>"#;

/// An estimate for the prompt and its pause.
const SCREENING_ROUND: Duration = Duration::from_millis(6_500);
const SCREENING_PAUSE: Duration = Duration::from_secs(4);
/// Twilio accepts 500 hints of up to 100 characters.
const HINTS_MAX: usize = 200;
const HINT_CHARS_MAX: usize = 100;
/// Speech recognition locales. The first for each language is its default.
const RECOGNIZED_LOCALES: [&str; 21] = [
    "en-US", "en-AU", "en-CA", "en-GB", "en-IE", "en-IN", "en-NZ", "en-ZA", "es-US", "es-AR", "es-CO",
    "es-ES", "es-MX", "fr-FR", "fr-CA", "de-DE", "pt-BR", "pt-PT", "ar-SA", "ar-AE", "ar-EG",
];

#[derive(Clone, Copy)]
pub struct Forward<'a> {
    /// E.164.
    pub to: &'a str,
    /// E.164.
    pub caller_id: &'a str,
    pub ring_time: Duration,
    pub time_limit: Duration,
    /// Returns the TwiML that the dialed phone hears before it's connected.
    pub screening_url: &'a Url,
    /// Requested when ringing or the conversation ends.
    pub action: &'a Url,
}

/// The caller hears ringing until they're connected.
pub fn forward(call: Forward<'_>) -> String {
    response(&format!(
        r#"<Dial action="{}" answerOnBridge="true" callerId="{}" timeout="{}" timeLimit="{}"><Number url="{}">{}</Number></Dial>"#,
        attribute(call.action.as_str()),
        attribute(call.caller_id),
        call.ring_time.as_secs(),
        call.time_limit.as_secs(),
        attribute(call.screening_url.as_str()),
        escape(call.to),
    ))
}

/// Speaks the parts once, then hangs up.
pub fn say_all(parts: &[Speech<'_>]) -> String {
    response(&say_verbs(parts))
}

/// Posts the first key, or no key after `pause`. Talking doesn't interrupt the prompt.
pub fn ask_for_key(prompt: Speech<'_>, pause: Duration, action: &Url) -> String {
    gather_key(&say_verbs(&[prompt]), pause, action)
}

/// Repeats the prompt while time is left, because a phone's call screening may answer before its owner does.
pub fn screen(prompt: Speech<'_>, time_left: Duration, action: &Url) -> String {
    let pause = format!(r#"<Pause length="{}"/>"#, SCREENING_PAUSE.as_secs());
    let rounds = (time_left.as_millis() / SCREENING_ROUND.as_millis()).max(1);
    let prompts: Vec<_> = (0..rounds).map(|_| say_verbs(&[prompt])).collect();
    gather_key(&prompts.join(&pause), SCREENING_PAUSE, action)
}

fn gather_key(verbs: &str, timeout: Duration, action: &Url) -> String {
    let timeout = timeout.as_secs();
    let action = attribute(action.as_str());
    response(&format!(
        r#"<Gather numDigits="1" finishOnKey="" timeout="{timeout}" actionOnEmptyResult="true" action="{action}">{verbs}</Gather>"#
    ))
}

/// Posts what the caller says, the first key, or nothing after a pause. `hints` are phrases that they're likely to
/// use. Their words also go to `partial` as they speak, because a hang-up may skip `action`.
pub fn ask_for_speech(prompt: Speech<'_>, hints: &[String], action: &Url, partial: &Url) -> String {
    let is_plain = |hint: &&str| {
        hint.chars().count() <= HINT_CHARS_MAX
            && hint.chars().all(|c| c.is_alphanumeric() || " '-".contains(c))
    };
    let hints: Vec<&str> = hints.iter().map(String::as_str).filter(is_plain).take(HINTS_MAX).collect();
    // Twilio rejects `speechTimeout="auto"` with its default model, and it would end at the first pause.
    response(&format!(
        r#"<Gather input="dtmf speech" numDigits="1" language="{}" hints="{}" speechTimeout="3" actionOnEmptyResult="true" action="{}" partialResultCallback="{}">{}</Gather>"#,
        recognized_locale(prompt.locale.unwrap_or_default()),
        attribute(&hints.join(",")),
        attribute(action.as_str()),
        attribute(partial.as_str()),
        say_verbs(&[prompt]),
    ))
}

fn say_verbs(parts: &[Speech<'_>]) -> String {
    parts.iter().map(|part| say_verb(*part, PART_CHARS_MAX)).collect()
}

fn recognized_locale(locale: &str) -> &'static str {
    let exact = RECOGNIZED_LOCALES.into_iter().find(|known| known.eq_ignore_ascii_case(locale));
    let same_language =
        || RECOGNIZED_LOCALES.into_iter().find(|known| known.split('-').next() == locale.split('-').next());
    exact.or_else(same_language).unwrap_or(RECOGNIZED_LOCALES[0])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn speech_prompt_has_a_supported_language_and_plain_hints() {
        let action: Url = "https://chat.example/speech?a=1&b=2".parse().unwrap();
        let hints = ["burst pipe", "a,b", "$MONEY", "\"><Hangup/>", "won't stop"].map(str::to_owned);
        for (locale, language) in
            [("fr-CA", "fr-CA"), ("de-CH", "de-DE"), ("en-DE", "en-US"), ("tlh", "en-US")]
        {
            let twiml = ask_for_speech(Speech { text: "Hi", locale: Some(locale) }, &hints, &action, &action);
            assert!(
                twiml.contains(&format!(r#"language="{language}" hints="burst pipe,won't stop""#)),
                "{twiml}"
            );
        }
    }

    #[test]
    fn screening_is_shorter_after_long_ringing() {
        let url = Url::parse("https://example.com").unwrap();
        let prompt = Speech { text: "Press 1", locale: None };
        let rounds = |seconds| screen(prompt, Duration::from_secs(seconds), &url).matches("Press 1").count();
        assert_eq!([30, 13, 7, 0].map(rounds), [4, 2, 1, 1]);
    }
}
