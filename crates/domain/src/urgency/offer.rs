//! Keywords miss some emergencies, so a customer whom no one will see soon is offered a way to make their chat
//! urgent: a button in the widget, or a word to text.

use std::sync::LazyLock;
use std::time::Duration;

use crate::business::business_hours::is_open;
use crate::conversations::markers::WORDLESS_EMERGENCY;
use crate::conversations::no_reply_needed::needs_no_reply;
use crate::conversations::owner::OWNERSHIP;
use crate::quiet_hours::is_business_quiet;
use crate::settings::NotificationSettings;
use crate::text::language::{is_yes, language};
use crate::text::simplify::simplify;
use crate::time::Timestamp;
use crate::urgent_keywords::is_hazard;

/// For this long after a chat is marked not urgent, "It can't wait" makes it urgent again, even without an offer.
pub const UNDO_WINDOW: Duration = Duration::from_hours(24);

/// The words that our texts ask for, and the messages that the widget's button and the emergency key send.
#[rustfmt::skip]
const ACCEPTANCES: [&str; 11] = [
    "urgent", "urgente", "dringend", "عاجل",
    "This is an emergency", "Es una emergencia", "C'est une urgence", "Das ist ein Notfall", "É uma emergência",
    "هذه حالة طارئة", WORDLESS_EMERGENCY,
];
const ACCEPTANCE_BYTES_MAX: usize = 64;
/// Enough for "Yes please".
const YES_WORDS_MAX: usize = 2;
/// How many of the offer's last words state its condition, in each language.
const CONDITION_WORDS: [(&str, usize); 6] =
    [("en", 2), ("es", 3), ("fr", 2), ("de", 2), ("pt", 2), ("ar", 3)];

pub(crate) fn offer_sentence(locale: &str) -> &'static str {
    match &*language(locale) {
        "es" => "Responde URGENTE si no puede esperar.",
        "fr" => "Répondez URGENT si cela ne peut pas attendre.",
        "de" => "Antworten Sie DRINGEND, wenn es eilt.",
        "pt" => "Responda URGENTE se precisar de ajuda agora.",
        "ar" => "أرسل كلمة عاجل إذا كان الأمر لا يحتمل الانتظار.",
        _ => "Reply URGENT if this can't wait.",
    }
}

/// Such a customer is in the middle of a conversation, so an offer by text would mostly confuse them.
pub fn had_recent_reply(replied_at: Timestamp, at: Timestamp) -> bool {
    at.since(replied_at) < OWNERSHIP
}

/// Whether the message only accepts the offer, and says nothing about the problem.
pub fn is_acceptance(text: &str) -> bool {
    text.len() <= ACCEPTANCE_BYTES_MAX && ACCEPTANCES.map(simplify).contains(&simplify(text))
}

/// Whether a text says yes to the offer that it follows, or repeats the offer's condition: "It can't wait". A longer
/// yes counts only if it can't be for an earlier question, as "Yes, book it" may be.
pub fn accepts_offer(text: &str, allows_longer_yes: bool) -> bool {
    let typed = words(text);
    let starts_with_yes =
        typed.first().is_some_and(|first| is_yes(first) && (first.len() > 1 || typed.len() == 1));
    (starts_with_yes && (allows_longer_yes || typed.len() <= YES_WORDS_MAX)) || says_it_cannot_wait(text)
}

/// Whether a text repeats the offer's condition, in any language.
pub fn says_it_cannot_wait(text: &str) -> bool {
    static CONDITIONS: LazyLock<[String; 6]> = LazyLock::new(|| {
        CONDITION_WORDS.map(|(language, length)| {
            let offer = words(offer_sentence(language));
            format!(" {} ", offer[offer.len() - length..].join(" "))
        })
    });

    let typed = format!(" {} ", words(text).join(" "));
    let typed = [" cannot ", " can not ", " dont think it can "]
        .iter()
        .fold(typed, |typed, form| typed.replace(form, " cant "));
    let mut matches = CONDITIONS.iter().filter_map(|condition| typed.split_once(condition));
    matches.any(|(before, after)| !is_figure_of_speech(before, after))
}

/// Takes the words around "can't wait", as in "Great, can't wait!" or "Nothing that can't wait".
fn is_figure_of_speech(before: &str, after: &str) -> bool {
    let is_about_the_problem = before.rsplit(' ').take(2).any(|word| matches!(word, "it" | "this"));
    let is_eager = after.starts_with("to ") || (after.is_empty() && needs_no_reply(before));

    (is_eager && !is_about_the_problem) || before.ends_with("nothing that")
}

/// Whether the message that made a chat urgent leaves it to an earlier one to say what's wrong.
pub fn says_only_urgent(text: &str) -> bool {
    let is_short = text.len() <= ACCEPTANCE_BYTES_MAX / 2;
    let allows_longer_yes = false;
    is_acceptance(text) || (is_short && accepts_offer(text, allows_longer_yes) && !is_hazard(text))
}

fn words(text: &str) -> Vec<String> {
    simplify(&text.replace(['\'', '’'], "")).split_whitespace().map(str::to_owned).collect()
}

pub fn is_away(settings: &NotificationSettings, at: Timestamp) -> bool {
    !is_open(settings.opening_hours.as_ref(), at) || is_business_quiet(settings, at)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn acceptance_is_recognized_as_people_type_it() {
        for text in ["URGENT", " urgent!! ", "“Urgente”", "C’est une urgence", "عاجل"] {
            assert!(is_acceptance(text), "{text}");
        }
        for text in ["Not urgent", "URGENT, the tank split", ""] {
            assert!(!is_acceptance(text), "{text}");
        }
    }

    #[test]
    fn yes_or_the_offers_own_words_accept_it() {
        for text in [
            "Yes",
            "yes please!",
            "Sí",
            "It can’t wait",
            "this cant wait until morning",
            "Actually it cannot wait",
            "It really can't wait to be fixed",
            "I don't think it can wait",
            "Can't wait",
            "No puede esperar",
            "Es eilt",
        ] {
            assert!(accepts_offer(text, false), "{text}");
        }
        for text in [
            "OK",
            "No",
            "It can wait",
            "Puede esperar",
            "Y el precio?",
            "Great, can't wait!",
            "Nothing that can't wait",
            "Can't wait to see it",
            "",
        ] {
            assert!(!accepts_offer(text, true), "{text}");
        }
        assert!(accepts_offer("Yes, it's our only toilet", true) && !accepts_offer("Yes, book it", false));
    }
}
