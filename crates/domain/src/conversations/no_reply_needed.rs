//! Detects messages that need no reply, and so start no wait: "Thank you!", "OK", a thumbs-up.
//!
//! A message counts only if it consists entirely of such phrases, in any of the widget's languages. The lists
//! are conservative: a missing phrase only causes an extra text, but a missed question can lose a customer.

use crate::text::simplify::simplify;

/// Simplified as by [`simplify`]: lower case, no accents, apostrophes as spaces.
#[rustfmt::skip]
const THANKS_AND_GOODBYES: &[&str] = &[
    "bye", "cheers", "good bye", "goodbye", "have a good day", "have a great day", "have a nice day", "many thanks",
    "much appreciated", "see you", "see you later", "see you soon", "thank you", "thank you so much",
    "thank you very much", "thanks", "thanks a lot", "thanks so much", "thx",
    "adios", "gracias", "hasta luego", "mil gracias", "muchas gracias", "muy amable",
    "a bientot", "au revoir", "bonne journee", "bonne soiree", "merci", "merci beaucoup",
    "besten dank", "bis spater", "danke", "danke schon", "dankeschon", "herzlichen dank", "schonen abend",
    "schonen tag", "tschuss", "vielen dank",
    "ate logo", "muito obrigada", "muito obrigado", "obrigada", "obrigado", "tchau", "valeu",
    "شكرا", "شكرا جزيلا", "شكرا لك", "مع السلامة",
];
/// These may accept an offer.
#[rustfmt::skip]
const ACKNOWLEDGMENTS: &[&str] = &[
    "all good", "all right", "alright", "awesome", "brilliant", "cool", "fine", "good", "got it", "great", "lovely",
    "no problem", "ok", "okay", "perfect", "see you then", "see you tomorrow", "sounds good", "sounds great", "super",
    "that s fine", "that s great", "that s perfect", "very good", "will do", "wonderful",
    "de acuerdo", "estupendo", "genial", "muy bien", "perfecto", "vale",
    "c est parfait", "d accord", "entendu", "parfait", "tres bien",
    "alles klar", "bis dann", "bis gleich", "geht klar", "gut", "in ordnung", "passt", "perfekt", "prima", "sehr gut",
    "wunderbar",
    "combinado", "esta bem", "muito bem", "otimo", "perfeito",
    "تمام", "حسنا", "ممتاز",
];
#[rustfmt::skip]
const WORDS_OF_THANKS: &[&str] = &[
    "thanks", "thank", "thankyou", "thx", "cheers", "gracias", "merci", "danke", "dank", "obrigada", "obrigado", "شكرا",
];
const REQUEST_WORDS_MIN: usize = 5;
const APPROVING_EMOJI: [char; 5] = ['👍', '👌', '🤝', '✅', '💯'];

/// Emoji that count as a courtesy, plus skin tone and presentation modifiers.
const EMOJI: &str = "👍👌🙏👏🤝💪✅💯🎉❤♥☺😊🙂😀😃😄😁😉🥰\u{fe0f}\u{200d}🏻🏼🏽🏾🏿";
const PUNCTUATION: &str = ".,;:!¡'\"()-–—…’،";

pub fn needs_no_reply(text: &str) -> bool {
    let is_plain =
        |c: char| c.is_alphanumeric() || c.is_whitespace() || PUNCTUATION.contains(c) || is_mark(c);
    let is_emoji = |c: char| EMOJI.contains(c);
    if !text.chars().all(|c| is_plain(c) || is_emoji(c)) {
        return false;
    }
    (text.contains(char::is_alphanumeric) || text.contains(is_emoji))
        && consists_of(text, &[THANKS_AND_GOODBYES, ACKNOWLEDGMENTS])
}

/// Whether a message needs no reply, but is more than a bare thanks or goodbye: "OK" may accept a quote.
pub fn is_acknowledgment(text: &str) -> bool {
    let is_only_emoji = !text.contains(char::is_alphanumeric) && !text.contains('🙏');
    needs_no_reply(text)
        && (is_only_emoji || text.contains(APPROVING_EMOJI) || !consists_of(text, &[THANKS_AND_GOODBYES]))
}

/// Such a statement isn't worth a reminder. It still starts a wait.
pub fn has_word_of_thanks(statement: &str) -> bool {
    simplify(statement).split(' ').any(|word| WORDS_OF_THANKS.contains(&word))
}

/// Whether a statement is too short to be worth a reminder. It still starts a wait.
pub fn is_short_remark(statement: &str) -> bool {
    statement.split_whitespace().count() < REQUEST_WORDS_MIN
}

fn consists_of(text: &str, phrases: &[&[&str]]) -> bool {
    let simplified = simplify(text);
    let mut words = simplified.trim();
    while !words.is_empty() {
        let rests = phrases.iter().copied().flatten().filter_map(|phrase| strip_phrase(phrase, words));
        let Some(rest) = rests.min_by_key(|rest| rest.len()) else { return false };
        words = rest;
    }
    true
}

fn is_mark(c: char) -> bool {
    unicode_normalization::char::is_combining_mark(c)
}

/// Strips a leading phrase that ends at a word boundary.
fn strip_phrase<'a>(phrase: &str, words: &'a str) -> Option<&'a str> {
    let rest = words.strip_prefix(phrase)?;
    (rest.is_empty() || rest.starts_with(' ')).then(|| rest.trim_start())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn courtesy_messages_need_no_reply() {
        for text in [
            "Thanks!",
            "Thank you so much, see you then :)",
            "OK",
            "ok, perfect.",
            "👍",
            "👍🏽👍🏽",
            "❤️",
            "Great, thanks 🙏",
            "That's perfect, thank you!",
            "that’s fine",
            "¡Muchas gracias!",
            "Vale, gracias",
            "Merci beaucoup, à bientôt",
            "D'accord",
            "Vielen Dank!",
            "Alles klar, tschüß",
            "Danke schön 😊",
            "Muito obrigado!",
            "Ótimo, obrigada",
            "شكراً",
            "شكرا جزيلا!",
        ] {
            assert!(needs_no_reply(text), "{text}");
        }
    }

    #[test]
    fn only_bare_thanks_and_goodbyes_are_not_acknowledgments() {
        for text in ["OK", "Sounds good", "Great, thanks", "Thanks 👍🏽", "❤️", "See you then", "Vale", "تمام"]
        {
            assert!(is_acknowledgment(text), "{text}");
        }
        for text in ["Thanks!", "Thank you, good bye 😊", "Have a great day", "🙏", "Merci, à bientôt", "OK?"]
        {
            assert!(!is_acknowledgment(text), "{text}");
        }
    }

    #[test]
    fn short_and_grateful_statements_are_told_from_requests() {
        assert!(is_short_remark("I'll be home then"));
        for text in ["It works again, THANK you for coming", "Gracias por venir tan rápido"] {
            assert!(has_word_of_thanks(text), "{text}");
        }
        for text in ["Please move us to Friday", "We need it done before Thanksgiving"] {
            assert!(!is_short_remark(text) && !has_word_of_thanks(text), "{text}");
        }
    }

    #[test]
    fn other_messages_need_reply() {
        for text in [
            "After five.",
            "Yes",
            "No",
            "12 Elm Street",
            "Thanks, but it is still leaking",
            "OK?",
            "ok, when",
            "?",
            "!!!",
            "...",
            "🔥",
            "🌊🌊",
            "😡",
            "Thanks! And the boiler?",
            "Good morning",
            "Okay so what now",
            "Danke, aber es tropft noch",
            "Gracias, ¿a qué hora?",
            "شكرا، متى تأتي",
            "谢谢，几点",
            "thankyou note for 5 pm",
        ] {
            assert!(!needs_no_reply(text), "{text}");
        }
    }
}
