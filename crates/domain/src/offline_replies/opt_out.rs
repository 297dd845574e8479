//! Recognizes a customer's request to stop texting when it isn't a carrier keyword.
//!
//! A whole clause has to match, so "Can you stop by later?" and "Don't text me after 9" are ordinary messages.

use crate::conversations::vcard::without_summaries;
use crate::text::simplify::simplify;

/// Words that don't change a request's meaning. All lists are in the form that [`simplify`] produces.
const FILLER: &str = "please pls plz kindly just again anymore any more further ever immediately thanks thank thx you \
    can could would will i d like want wish to said me us my this these the your all number phone at on from hi hey ok okay \
    por favor gracias ya mas svp merci bitte danke mir mich sie mehr obrigado obrigada mais";
const NEGATIONS: &str = "stop|quit|don t|dont|do not|never|no longer";
const CONTACT: &str = "text|texting|txt|txting|message|messaging|contact|contacting|be texted|be contacted";
const VERBS: &str = "send|sending|receive|get|with";
const TEXTS: &str = "texts|messages|text messages|sms|texting";
const REQUESTS: &str = "opt out of texts|opt out of messages|unsubscribe|\
    unsubscribe texts|unsubscribe messages|unsubscribe list|\
    revoke consent|\
    no envien mensajes|no envie mensajes|no manden mensajes|no quiero mensajes|no quiero recibir mensajes|no escriban|\
    dejen de escribirme|dejen de enviarme mensajes|darme de baja|quiero darme de baja|\
    ne m envoyez plus de sms|ne m envoyez plus de messages|ne contactez plus|desabonner|desinscrire|\
    schicken keine sms|schreiben nicht|nao mande mensagens|nao envie mensagens|nao quero receber mensagens|\
    pare de mandar mensagens|descadastrar|الغاء الاشتراك|لا ترسلوا لي رسايل";
/// After a question, these may be about its subject: "The warranty? I want to opt out."
const BARE_REQUESTS: &str = "opt out|optout|opting out|m opting out";
/// These need "me" or "my": "Take this off the list" is about the job.
const LIST_REQUESTS: &str = "remove list|remove text list|remove texting list|take off list|take off of list|take off text list|take off texting list";
/// These keep their filler: "no texts" may be a complaint, and "remove this" a job.
const EXACT_REQUESTS: &str = "no more texts|no more messages|no more text messages|no more texting|remove me|remove my number|\
    delete my number|lose my number|leave me alone|no mas mensajes|keine sms mehr|keine nachrichten mehr";
/// These count only as the entire message: "Stop, I found the valve" is about the job.
const ENTIRE_MESSAGES: &str =
    "stop|stop all|stop stop|stop now|just stop|i said stop|stopp|baja|arret|abmelden";
const COURTESIES: &str = "please pls plz thanks thank you por favor gracias bitte danke";
const REASONS: &str = "wrong number|not interested|no thanks";
/// A text with one of these may only ask for a pause.
const PAUSES: &str = "until till driving meeting later";
const CLAUSE_BREAKS: [&str; 6] = [" and ", " - ", " or i", " me i ", " me we ", " because "];
/// A sentence with one of these sets a condition instead of opting out.
const CONDITIONS: &str = "if when unless until after before while tonight today tomorrow";

pub fn is_opt_out_request(text: &str) -> bool {
    let text = without_summaries(text);
    let plain = strip_words("", text);
    if is_one_of(ENTIRE_MESSAGES, &strip_words(COURTESIES, strip_any(REASONS, &plain).unwrap_or(&plain))) {
        return true;
    }
    // A reaction quotes our own text.
    let text = text.to_lowercase().split(['"', '“', '”', '„', '«', '»']).step_by(2).collect::<String>();
    let is_request = |sentence: &str| {
        let clauses = CLAUSE_BREAKS.iter().fold(sentence.to_owned(), |text, words| text.replace(words, ","));
        !has_any(CONDITIONS, sentence)
            && clauses.split([',', ';', '–', '—']).any(|clause| is_request_clause(clause, &text))
    };
    let calls = ["call or ", " or call", "calling and ", "calling or "];
    calls
        .iter()
        .fold(text.clone(), |text, words| text.replace(words, ""))
        .split(['.', '!', '?', '\n'])
        .any(is_request)
}

fn is_request_clause(clause: &str, text: &str) -> bool {
    let (words, plain) = (strip_words(FILLER, clause), strip_words("", clause));
    // "I don't get your texts" and "You never text me" are complaints.
    let is_complaint =
        strip_any("i|you|don t you|dont you", &plain).is_some() && !has_any("want wish stop again", clause);
    let is_pause = has_any(PAUSES, text) && !has_any("again anymore", clause);
    let is_negated = strip_any(NEGATIONS, &words).is_some_and(|rest| {
        let rest = rest.strip_suffix(" now").filter(|_| has_any("stop", clause)).unwrap_or(rest);
        is_one_of(CONTACT, rest) || is_one_of(TEXTS, strip_any(VERBS, rest).unwrap_or(rest))
    });
    (is_negated && !is_complaint && !is_pause)
        || is_one_of(REQUESTS, &words)
        || (is_one_of(BARE_REQUESTS, &words) && !text.trim_end_matches(['?', ' ']).contains('?'))
        || (is_one_of(LIST_REQUESTS, &words) && has_any("me my us number", clause))
        || is_one_of(EXACT_REQUESTS, &strip_words(COURTESIES, clause))
}

fn has_any(words: &str, text: &str) -> bool {
    strip_words(words, text) != strip_words("", text)
}

fn strip_words(ignored: &str, text: &str) -> String {
    let is_kept = |word: &&str| !ignored.split(' ').any(|ignored| ignored == *word);
    simplify(text).split_whitespace().filter(is_kept).collect::<Vec<_>>().join(" ")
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
            "The water won't stop",
            "The extended warranty? I want to opt out.",
            "I'm driving until 5. Don't text me. After that is fine",
            "Don't you get my texts?",
            "Don't text me now",
            "Can you take this off the list?",
            "Stop, I found the valve",
            "Can you stop this?",
            "Can you remove this?",
            "Don't text me after 9",
            "If you're late, don't text me",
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
