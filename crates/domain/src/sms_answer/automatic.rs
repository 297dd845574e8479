//! What phones write by themselves.

use std::time::Duration;

use crate::conversation::urgency_of;
use crate::settings::NotificationSettings;

use crate::fold::fold_text;
use crate::sms::{self, LEFT_TO_RIGHT};

/// How much of the company's name tells a text of ours that is quoted.
const TELLING_CHARS: usize = 12;
/// What English phones write before a text that somebody likes or dislikes.
const REACTIONS: [&str; 7] =
    ["Liked ", "Loved ", "Disliked ", "Laughed at ", "Emphasized ", "Emphasised ", "Questioned "];
const OBJECTIONS: [&str; 4] = ["Disliked ", "Questioned ", "👎", "Reacted 👎"];

const QUOTES: [char; 9] = ['"', '“', '”', '„', '«', '»', '‘', '’', '\''];
/// What iPhones answer for somebody who drives, or is not to be disturbed; nobody else writes that.
const CERTAIN: [&str; 3] = [
    "with Driving Focus turned on",
    "with Do Not Disturb While Driving turned on",
    "I'm not receiving notifications. If this is urgent",
];
/// Most words that a phone writes around a text that somebody likes.
const REACTION_WORDS_MAX: usize = 5;

/// What phones in cars and answering services write. People may, too, so they are asked.
#[rustfmt::skip]
const LIKELY: &[&str] = &[
    "driving right now", "driving at the moment", "currently driving", "driving mode", "auto-reply", "autoreply",
    "automatic reply", "automatic response", "automatic message", "automated reply", "automated response",
    "automated message", "out of office", "do not disturb",
    "I'm driving", "I am driving", "sent from my car", "behind the wheel", "can't talk right now", "can't talk now", "am Steuer",
    "kann gerade nicht sprechen", "ne peux pas parler", "no puedo hablar", "al volante", "não posso falar", "ao volante",
    "je conduis", "au volant", "réponse automatique", "message automatique", "absent du bureau",
    "estoy conduciendo", "estoy manejando", "respuesta automática", "mensaje automático", "fuera de la oficina",
    "ich fahre gerade", "automatische Antwort", "automatische Nachricht", "Abwesenheitsnotiz",
    "estou dirigindo", "estou conduzindo", "estou a conduzir", "resposta automática", "mensagem automática",
    "fora do escritório",
    "أقود الآن", "أقود السيارة", "أقود حاليا", "رد تلقائي", "رد آلي", "رسالة تلقائية",
];

/// What strangers write whose number was typed by mistake.
#[rustfmt::skip]
const OF_STRANGERS: &[&str] = &[
    "wrong number", "who is this", "who's this", "stop texting", "stop messaging", "número equivocado", "quién es",
    "mauvais numéro", "faux numéro", "qui est-ce", "falsche Nummer", "wer ist da", "número errado", "quem é",
    "الرقم غلط", "مين معي",
];

/// A phone that answers by itself does so within this time of being texted.
const AT_ONCE: Duration = Duration::from_secs(20);

/// Whether a customer's phone has written this by itself, so long after it was texted. In doubt it was the customer: a text that
/// rings in vain costs less than one that is missed. Whoever objects to an answer needs another.
pub fn is_automatic(words: &str, settings: &NotificationSettings, after: Duration) -> bool {
    if is_reaction(words, &settings.business_name) {
        let own = around_quotation(words);
        // Phones quote all of our text, or mark where they cut it. People quote what they mean.
        let is_whole = ["/c/", "STOP", "…", "..."].iter().any(|end| words.contains(end))
            || REACTIONS.iter().any(|reaction| words.starts_with(reaction));
        return is_whole
            && urgency_of(&own, false, settings).is_none()
            && !own.trim_end_matches('.').contains(['.', ',', '!', ':', '?', '؟'])
            && own.split_whitespace().count() <= REACTION_WORDS_MAX
            && !OBJECTIONS.iter().any(|objection| words.starts_with(objection));
    }
    is_certain(words) || (after <= AT_ONCE && says(words, LIKELY) && says_no_more(words))
}

/// "I'm driving back, please cancel" has words that no phone uses.
fn says_no_more(words: &str) -> bool {
    let of_phones = fold_text(&LIKELY.join(" "));
    fold_text(words).split_whitespace().all(|word| of_phones.contains(&format!(" {word} ")))
}

/// What stands before the first quotation mark and behind the last. Apostrophes do not count.
fn around_quotation(words: &str) -> String {
    let is_mark = |c: char| QUOTES.contains(&c) && !matches!(c, '\'' | '’');
    let (before, rest) = words.split_once(is_mark).unwrap_or((words, ""));
    format!("{before} {}", rest.rsplit(is_mark).next().unwrap_or(rest))
}

/// Whether nobody has written it, or only that they like a text.
pub(super) fn is_nothing(words: &str, company: &str) -> bool {
    is_certain(words) || is_reaction(words, company)
}

fn is_certain(words: &str) -> bool {
    let straight = words.replace('’', "'");
    CERTAIN.iter().any(|automatic| straight.contains(automatic))
}

/// Whether it may be a machine's.
pub(super) fn is_likely(words: &str) -> bool {
    says(words, LIKELY) || says(words, OF_STRANGERS)
}

fn says(words: &str, phrases: &[&str]) -> bool {
    let words = fold_text(words);
    phrases.iter().any(|phrase| words.contains(&fold_text(phrase)))
}

/// A text of ours in quotation marks is what phones write when somebody likes or dislikes it, whatever their language. Ours
/// begin with the company's name and a colon; those of a company without a name have at least a link.
fn is_reaction(words: &str, company: &str) -> bool {
    let mut quoted = REACTIONS.iter().filter_map(|reaction| words.strip_prefix(reaction));
    if quoted.any(|quoted| quoted.starts_with(QUOTES) && quoted.ends_with(QUOTES)) {
        return true;
    }
    let companies = sms::as_sent(company).map(|name| name.chars().take(TELLING_CHARS).collect::<String>());
    let telling = if companies[0].is_empty() { "://" } else { ": " };
    // A company whose name cannot be spelt out is left out of cheap texts.
    let has_link = |quoted: &str| quoted.contains("://") && quoted.contains("/r/");
    words.match_indices(QUOTES).any(|(at, mark)| {
        let quoted = words[at + mark.len()..].trim_start_matches([' ', LEFT_TO_RIGHT]);
        has_link(quoted)
            || (companies.iter().any(|company| quoted.starts_with(company)) && quoted.contains(telling))
    })
}
