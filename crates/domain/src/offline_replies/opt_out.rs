//! Recognizes a customer's request to stop texting when it isn't a carrier keyword.
//!
//! A request may start anywhere, but it has to end where its clause does, so "Can you stop by later?" and "Don't text
//! my wife" are ordinary messages. Requests have a maximum length, so the time is linear.
//!
//! When in doubt, it's an opt-out. The customer gets a confirmation that says how to undo it.

use std::collections::HashSet;
use std::sync::LazyLock;

use crate::conversations::vcard::without_summaries;
use crate::text::simplify::simplify;

/// Words that don't change a request's meaning. All lists are in the form that [`simplify`] produces.
const FILLER: &str = "please pls plz kindly just again anymore any more further ever immediately now thanks thank thx you \
    can could would will i d like want wish to said me us my this these the your all number phone at on from hi hey ok okay \
    por favor gracias ya mas svp merci bitte danke mir mich sie mehr obrigado obrigada mais damn fucking";
const NEGATIONS: &str = "stop|quit|don t|dont|do not|never|no longer";
const CONTACT: &str = "text|texting|txt|txting|message|messaging|contact|contacting|be texted|be contacted|\
    sending|spamming|harass|harassing|bothering|bugging|pestering|blowing up";
const VERBS: &str = "send|sending|receive|get|with";
const TEXTS: &str = "texts|messages|text messages|sms|texting|spam";
const REQUESTS: &str = "opt out|optout|opting out|m opting out|opt out of texts|opt out of messages|unsubscribe|\
    unsubscribe texts|unsubscribe messages|unsubscribe list|\
    revoke consent|\
    no envien mensajes|no envie mensajes|no manden mensajes|no quiero mensajes|no quiero recibir mensajes|no escriban|\
    dejen de escribirme|dejen de enviarme mensajes|darme de baja|quiero darme de baja|\
    ne m envoyez plus de sms|ne m envoyez plus de messages|ne contactez plus|desabonner|desinscrire|\
    schicken keine sms|schreiben nicht|nao mande mensagens|nao envie mensagens|nao quero receber mensagens|\
    pare de mandar mensagens|descadastrar|الغاء الاشتراك|لا ترسلوا لي رسايل";
/// These need "me" or "number": "Take this off the list" is about the job.
const REMOVALS: &str = "remove|delete|erase|drop|take off of|take off|take out of";
const LIST_KINDS: &str = "text|texting|sms|mailing|contact|call|marketing";
const LISTS: &str = "list|lists|system|database|records|contacts";
/// These keep their filler: "no texts" may be a complaint, and "remove this" a job.
const EXACT_REQUESTS: &str = "no more texts|no more messages|no more text messages|no more texting|no more spam|remove me|remove my number|\
    remove this number|delete this number|delete my number|lose my number|leave me alone|no mas mensajes|keine sms mehr|keine nachrichten mehr";
/// These count only as the entire message: "Stop, I found the valve" is about the job.
const ENTIRE_MESSAGES: &str =
    "stop|stop all|stop stop|stop now|just stop|i said stop|stopp|baja|arret|abmelden";
const COURTESIES: &str = "please pls plz thanks thank you por favor gracias bitte danke";
const REASONS: &str = "wrong number|not interested|no thanks";
const CONJUNCTIONS: &str = "and because";
/// People leave out punctuation before these.
const CLAUSE_OPENERS: &str = "i|im|we|or i|you have|you ve|you got|you re|you are|this is|it s|its|wrong number|not interested|thanks|thank you|bye";
const IMPERATIVES: &str = "stop quit remove delete take lose leave unsubscribe";
/// Directly before a request, these make it a complaint or a question: "Why did you stop texting me?"
const BLOCKERS: &str = "t dont wont cant didnt not never why should did how he she they him her them";
const REQUEST_WORDS_MAX: usize = 14;

static FILLER_WORDS: LazyLock<HashSet<&str>> = LazyLock::new(|| FILLER.split(' ').collect());
/// Apart from filler, every request starts with one of these.
static FIRST_WORDS: LazyLock<HashSet<&str>> = LazyLock::new(|| {
    let phrases =
        [NEGATIONS, REQUESTS, REMOVALS, EXACT_REQUESTS].into_iter().flat_map(|list| list.split('|'));
    phrases.filter_map(|phrase| phrase.split(' ').next()).collect()
});

/// Works in three steps: recognize a message that's only "Stop", split any other into clauses, and look for a request
/// in each clause.
pub fn is_opt_out_request(text: &str) -> bool {
    let text = without_summaries(text);
    if is_only_stop(text) {
        return true;
    }

    let text = as_plain_orders(&without_quotations(text));
    text.split(['.', '!', '?', '\n', ',', ';', '–', '—']).map(simplify).any(|sentence_part| {
        let words: Vec<_> = sentence_part.split_whitespace().collect();
        split_at_conjunctions(&words).into_iter().any(contains_request)
    })
}

/// Example: "Stop please", or "Wrong number. Stop".
fn is_only_stop(text: &str) -> bool {
    let simplified = simplify(text);
    let without_reason = strip_any(REASONS, simplified.trim()).unwrap_or(&simplified);
    is_one_of(ENTIRE_MESSAGES, &strip_words(COURTESIES, without_reason))
}

/// A reaction quotes our own text, which says how to opt out. Every other piece between quotation marks is theirs.
fn without_quotations(text: &str) -> String {
    text.to_lowercase().split(['"', '“', '”', '„', '«', '»']).step_by(2).collect()
}

/// Rewords a request that the lists wouldn't match, so that it's a plain order about texts in a clause of its own.
fn as_plain_orders(text: &str) -> String {
    let rewordings = [
        // Example: "I'd appreciate it if you stopped texting".
        ("it if you stopped", ", stop"),
        ("if you would stop", ", stop"),
        // A dash ends a clause, as a comma does.
        (" - ", ","),
        // Example: "Don't call or text me".
        (" or calling", ""),
        ("call or ", ""),
        (" or call", ""),
        ("calling and ", ""),
        ("calling or ", ""),
    ];
    rewordings.iter().fold(text.to_owned(), |text, (from, to)| text.replace(from, to))
}

fn split_at_conjunctions<'a>(words: &'a [&'a str]) -> Vec<&'a [&'a str]> {
    let mut clauses = Vec::new();
    let mut start = 0;
    for (at, word) in words.iter().enumerate() {
        if has_any(CONJUNCTIONS, word) && !is_one_activity(&words[at.saturating_sub(1)..]) {
            clauses.push(&words[start..at]);
            start = at + 1;
        }
    }
    clauses.push(&words[start..]);
    clauses
}

/// Whether the words start with two things done at once, as in "text and drive", but not "text and call".
fn is_one_activity(words: &[&str]) -> bool {
    match words {
        [_, "and", "drive" | "driving", ..] => true,
        ["text" | "txt", "and", verb, ..] => {
            let is_contact = has_any("call email annoy bother waste", verb) || is_one_of(CONTACT, verb);
            !is_contact && !FILLER_WORDS.contains(verb) && !FIRST_WORDS.contains(verb)
        }
        _ => false,
    }
}

/// People leave out punctuation, so this tries each run of words that could stand alone as a request.
fn contains_request(words: &[&str]) -> bool {
    let clause = Clause::new(words);
    let mut starts = (0..words.len()).filter(|start| clause.has_request_word_from(*start));

    starts.any(|start| {
        clause.phrases_from(start).any(|phrase| clause.can_stand_alone(start, &phrase) && is_request(&phrase))
    })
}

/// A clause's words, with the facts about each position that the search would otherwise work out repeatedly.
struct Clause<'a> {
    words: &'a [&'a str],
    is_filler: Vec<bool>,
    /// Whether a request may end just before this position. It has one more entry than there are words.
    is_end: Vec<bool>,
}

impl<'a> Clause<'a> {
    fn new(words: &'a [&'a str]) -> Self {
        let is_end = |at: usize| {
            let rest = &words[at..];
            let opens_clause =
                |length: usize| is_one_of(CLAUSE_OPENERS, &rest[..length.min(rest.len())].join(" "));
            rest.is_empty() || opens_clause(1) || opens_clause(2)
        };

        Self {
            words,
            is_filler: words.iter().map(|word| FILLER_WORDS.contains(word)).collect(),
            is_end: (0..=words.len()).map(is_end).collect(),
        }
    }

    /// A cheap test that rules out most positions.
    fn has_request_word_from(&self, start: usize) -> bool {
        let mut positions = (start..self.words.len()).take(REQUEST_WORDS_MAX);
        let first_meaningful = positions.find(|at| !self.is_filler[*at]);
        first_meaningful.is_some_and(|at| FIRST_WORDS.contains(self.words[at]))
    }

    /// The phrases that begin at `start`, end where a request may, and are more than filler.
    fn phrases_from(&self, start: usize) -> impl Iterator<Item = String> {
        let ends = (start + 1..=self.words.len()).take(REQUEST_WORDS_MAX);
        ends.filter(move |end| self.is_end[*end] && self.is_filler[start..*end].contains(&false))
            .map(move |end| self.words[start..end].join(" "))
    }

    /// Whether the phrase at `start` is a sentence of its own, rather than the end of the words before it.
    fn can_stand_alone(&self, start: usize, phrase: &str) -> bool {
        let before = &self.words[..start];
        let first_word = self.words[start];

        // Example: "Wrong number stop texting".
        let follows_reason = is_one_of(REASONS, &before[start.saturating_sub(2)..].join(" "));
        if before.is_empty() || follows_reason || has_any("please pls plz", first_word) {
            return true;
        }

        // In the middle of a clause, it takes an unmistakable form: "stop texting me", "never text again", or "I ...".
        let is_order = has_any(IMPERATIVES, first_word) && has_any("me us number", phrase);
        let is_final = strip_any("don t|dont|do not|never", phrase).is_some() && has_any("again", phrase);
        (is_order || is_final || first_word == "i") && !is_blocked(before)
    }
}

/// Whether the words before a request negate it, ask about it, or direct it at someone or something else.
fn is_blocked(before: &[&str]) -> bool {
    let mut nearest = before.iter().rev().take(4);
    matches!(before, [.., subject, "to" | "will"] if *subject != "you")
        || matches!(before, [.., "make", _] | [.., "make", _, _])
        || nearest.find(|word| !has_any(FILLER, word)).is_some_and(|word| has_any(BLOCKERS, word))
}

fn is_request(phrase: &str) -> bool {
    let meaningful: Vec<_> = phrase.split(' ').filter(|word| !FILLER_WORDS.contains(word)).collect();
    let meaningful = meaningful.join(" ");

    is_one_of(REQUESTS, &meaningful)
        || is_one_of(EXACT_REQUESTS, &strip_words(COURTESIES, phrase))
        || forbids_contact(phrase, &meaningful)
        || asks_for_removal(phrase, &meaningful)
}

/// Example: "Stop texting me", or "Don't send me messages". `meaningful` is the phrase without filler.
fn forbids_contact(phrase: &str, meaningful: &str) -> bool {
    let Some(forbidden) = strip_any(NEGATIONS, meaningful) else { return false };
    let object = strip_any(VERBS, forbidden).unwrap_or(forbidden);
    let is_about_texts = is_one_of(CONTACT, forbidden) || is_one_of(TEXTS, object);

    // Example: "I don't get your texts", or "You never text me".
    let has_subject = strip_any("i|you|don t you|dont you", phrase).is_some();
    let is_complaint = has_subject && !has_any("want wish stop again", phrase);

    // Example: "OK I will stop bugging you".
    let is_promise = strip_any("i will|i can", &strip_words("ok okay", phrase)).is_some();

    is_about_texts && !is_complaint && !is_promise
}

/// Example: "Take me off your mailing list". `meaningful` is the phrase without filler.
fn asks_for_removal(phrase: &str, meaningful: &str) -> bool {
    let Some(place) = strip_any(REMOVALS, meaningful) else { return false };
    let is_from_a_list = is_one_of(LISTS, strip_any(LIST_KINDS, place).unwrap_or(place));
    let is_about_sender = has_any("me us number phone", phrase);

    is_from_a_list && is_about_sender && has_any("from off out", phrase)
}

fn has_any(words: &str, simplified: &str) -> bool {
    simplified.split_whitespace().any(|word| words.split(' ').any(|listed| listed == word))
}

fn strip_words(ignored: &str, simplified: &str) -> String {
    simplified.split_whitespace().filter(|word| !has_any(ignored, word)).collect::<Vec<_>>().join(" ")
}

fn is_one_of(phrases: &str, words: &str) -> bool {
    phrases.split('|').any(|phrase| phrase == words)
}

fn strip_any<'a>(prefixes: &str, words: &'a str) -> Option<&'a str> {
    prefixes.split('|').find_map(|prefix| words.strip_prefix(prefix)?.strip_prefix(' '))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn clear_requests_opt_out() {
        let missed: Vec<_> = [
            "Opt out",
            "OPT-OUT",
            "Stop texting and wasting my time",
            "stop spamming me",
            "Quit bothering us",
            "Stop sending me spam",
            "Stop texting and calling me",
            "Don't text and don't call",
            "Stop texting and go away",
            "Please stop texting, we found someone else today",
            "Stop texting me, I'll call if I need you",
            "Who is this? I want to opt out",
            "Don't text, just knock",
            "I would appreciate it if you stopped texting me",
            "I don't know you stop texting me",
            "I'm not Dana stop texting me",
            "Take my phone off your list",
            "Wrong number please stop texting",
            "Please remove my number from your system",
            "we went with someone else stop texting me thanks",
            "I already told you to stop texting this number",
            "stop texting me you have the wrong person",
            "who is this dont text me again",
            "Take me off your mailing list",
            "no thanks i dont want any more texts",
            "I don't want any more texts from you",
            "Wrong number, stop",
            "Stop calling and texting me",
            "Not interested. STOP",
            "Stop texting me or I'll report you",
            "Stop texting me I found another plumber",
            "\"STOP\"",
            "Stop texting me now",
            "Remove my number from your list",
            "I'd like to opt out, thanks",
            "don't text this number again",
            "Don’t text me anymore!",
            "Please stop",
            "STOP!!!",
            "Can you stop texting me?",
            "Wrong number. Do not call or text me again",
            "We hired someone else, please stop sending me messages",
            "I don't want any more texts",
            "No more texts please",
            "I no longer wish to receive these messages",
            "take me off your list and have a nice day",
            "Unsubscribe me",
            "No me envíen más mensajes, por favor",
            "Ne m'envoyez plus de SMS",
            "Bitte keine SMS mehr",
            "Não me mande mais mensagens",
            "إلغاء الاشتراك",
            "لا ترسلوا لي رسائل",
        ]
        .into_iter()
        .filter(|text| !is_opt_out_request(text))
        .collect();
        assert_eq!(missed, [""; 0]);
    }

    #[test]
    fn ordinary_messages_do_not_opt_out() {
        let false_positives: Vec<_> = [
            "Can you stop by later?",
            "Stop by at five",
            "Ok I will stop bugging you. See you at 3",
            "I hope the drip will stop bothering me",
            "Don't text and drive",
            "Never text and climb lol",
            "Stop texting and driving!",
            "Don't bother",
            "Stop ignoring me",
            "That noise won't stop bugging me",
            "The water won't stop",
            "Should I opt out?",
            "I need the thermostat to stop sending me messages",
            "Can you make it stop texting me",
            "No need to stop texting me",
            "It won't stop leaking please stop by",
            "Why did you stop texting me?",
            "My tenant won't stop texting me",
            "I have to stop texting I'm at work",
            "Please remove my system",
            "Please remove my number from the invoice",
            "Please don't stop texting me",
            "Don't you get my texts?",
            "Can you take this off the list?",
            "Stop, I found the valve",
            "Can you stop this?",
            "Can you remove this?",
            "Don't text me after 9",
            "Don't text my wife",
            "Don't stop texting me",
            "Can I opt out of the service plan?",
            "I don't want to opt out",
            "I don't get your texts",
            "You never text me",
            "Please cancel my appointment",
            "I'm driving. Reply STOP to opt out",
            "Liked “Got it. No more texts. Bye”",
            "Thanks",
            "",
        ]
        .into_iter()
        .filter(|text| is_opt_out_request(text))
        .collect();
        assert_eq!(false_positives, [""; 0]);
    }
}
