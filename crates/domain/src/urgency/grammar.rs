//! Stemming, negation and language detection for the languages with grammar support.

use std::borrow::Cow;

use rust_stemmers::{Algorithm, Stemmer};

use super::arabic;

/// All word lists are simplified: lower case, no accents, apostrophes as spaces.
pub(super) struct Language {
    pub(super) tag: &'static str,
    algorithm: Algorithm,
    /// Very common words that occur in none of the other languages.
    stop_words: &'static [&'static str],
}

#[rustfmt::skip]
pub(super) static LANGUAGES: [Language; 6] = [
    Language {
        tag: "en", algorithm: Algorithm::English,
        stop_words: &["the", "and", "is", "are", "it", "i", "you", "your", "my", "we", "our", "have", "with", "for", "of", "which", "what", "how", "can", "there"],
    },
    Language {
        tag: "es", algorithm: Algorithm::Spanish,
        stop_words: &["el", "los", "las", "y", "una", "con", "del", "al", "mi", "tengo", "hay", "quiero", "muy", "se", "ya", "cuanto", "estoy"],
    },
    Language {
        tag: "fr", algorithm: Algorithm::French,
        stop_words: &["le", "les", "des", "et", "est", "une", "je", "nous", "vous", "avec", "pour", "dans", "mon", "ma", "du", "au", "ce", "votre", "il"],
    },
    Language {
        tag: "de", algorithm: Algorithm::German,
        stop_words: &["der", "das", "und", "ist", "ich", "wir", "sie", "ihr", "mit", "ein", "eine", "einen", "im", "bei", "uns", "nicht", "auf", "mein", "meine", "bitte", "den", "dem", "es"],
    },
    Language {
        tag: "pt", algorithm: Algorithm::Portuguese,
        stop_words: &["um", "uma", "com", "meu", "minha", "nao", "eu", "os", "voces", "vcs", "tenho", "na", "ta", "em", "ao"],
    },
    Language {
        tag: "ar", algorithm: Algorithm::Arabic,
        stop_words: &[],
    },
];

/// Words that negate the next one: "not urgent".
#[rustfmt::skip]
const NEGATIONS: &[&str] = &[
    "no", "non", "not", "nothing", "never", "hardly", "without", "nobody",
    "ni", "nada", "ninguna", "ningun", "sin", "tampoco",
    "pas", "rien", "aucun", "aucune", "sans", "jamais",
    "nicht", "nichts", "nix", "kein", "keine", "keinen", "keinerlei", "ohne", "nie",
    "nao", "nem", "nenhum", "nenhuma", "sem",
    "لا", "ليس", "ليست", "مو", "مش", "ما", "غير", "بدون", "مب", "مافي",
];

/// Words that make the next one a past job or a service: "you fixed a burst pipe", "servicio de urgencias".
#[rustfmt::skip]
const JOBS: &[&str] = &[
    "fixed", "repaired", "replaced", "sorted", "service", "services", "servicio", "servicios", "servico", "atendimento",
    "خدمة", "خدمات",
];
/// After these, the customer is asking for that job or service: "I need this fixed ASAP".
const REQUESTS: &[&str] = &["need", "needs", "requesting", "necesito", "necesitamos", "preciso", "besoin"];

/// Words that may come between a negation and the phrase: "not an emergency", "nothing really urgent".
#[rustfmt::skip]
const FILLERS: &[&str] = &[
    "a", "an", "the", "any", "at", "all", "so", "such", "that", "too", "very", "really", "super", "more", "yet", "s",
    "es", "era", "de", "un", "una", "muy", "tan", "hay", "que", "sea",
    "d", "l", "du", "une", "le", "la", "tres", "si", "trop", "vraiment", "bien", "forcement",
    "sehr", "ganz", "wirklich", "besonders", "direkt", "der", "die", "das", "ein", "eine", "einen",
    "e", "um", "uma", "muito", "tao", "ha", "seja",
    "حالة", "في", "شي", "شيء", "هو", "هي", "جدا", "كثير",
];

/// Words after "emergency" that make it a service, unless the customer asks for it.
const SERVICE_NOUNS: &[&str] = &["callout", "callouts", "service", "services", "repairs", "work"];
/// Words after "emergency" that make it a thing.
const OTHER_NOUNS: &[&str] = &[
    "fee", "fees", "line", "number", "light", "lighting", "lights", "exit", "contact", "fund", "heat",
    "release",
];

/// Words before "urgent" that make it a question.
const QUESTION_PREFIXES: [(&str, &str); 3] = [("is", "it"), ("est", "ce"), ("ist", "es")];

/// Whether the context negates a phrase; `from` starts at its first word. Uses the lists of all languages,
/// since "urgent" is a word in several.
pub(super) fn is_negated(before: &[String], from: &[String]) -> bool {
    // The "no" in "no sparks or smoke" covers both.
    let in_negated_list =
        matches!(before, [.., no, _, or] if or == "or" && matches!(no.as_str(), "no" | "not"));
    let mut preceding = before.iter().rev().map(String::as_str).skip_while(|word| FILLERS.contains(word));
    let has_negation = preceding
        .next()
        .is_some_and(|word| NEGATIONS.contains(&word) || (JOBS.contains(&word) && !asks_for(before, from)));
    let is_exclamation = preceding.next().is_some_and(|word| matches!(word, "oh" | "ay" | "ah"));
    let is_noun = |word: &str| {
        OTHER_NOUNS.contains(&word) || (SERVICE_NOUNS.contains(&word) && !asks_for(before, from))
    };
    let is_service = matches!(from, [first, next, ..] if first == "emergency" && is_noun(next));
    let is_question = matches!(before, [.., verb, it] if QUESTION_PREFIXES.contains(&(verb.as_str(), it.as_str())))
        && matches!(from, [first, ..] if matches!(first.as_str(), "urgent" | "dringend"));
    let is_clinic = matches!(from, [first, next, ..] if first == "urgent" && next == "care");
    in_negated_list || is_clinic || is_service || is_question || (has_negation && !is_exclamation)
}

/// Whether the words lead up to a request, as in "we need" or "get it fixed ASAP".
fn asks_for(before: &[String], from: &[String]) -> bool {
    const REQUEST_WORDS_MAX: usize = 5;
    let near = &before[before.len().saturating_sub(REQUEST_WORDS_MAX)..];
    match near.iter().rposition(|word| REQUESTS.contains(&word.as_str())) {
        Some(verb) => !near[..verb].last().is_some_and(|word| NEGATIONS.contains(&word.as_str())),
        None => from.first().is_some_and(|word| matches!(word.as_str(), "asap" | "urgently")),
    }
}

/// Splits a simplified text into words; "cannot", "can't" and "cant" all become "can", "not".
pub(super) fn words(simplified: &str) -> Vec<String> {
    let split_contraction = |word| match word {
        "cant" | "cannot" => ["can", "not"],
        "wont" => ["won", "not"],
        "isnt" => ["isn", "not"],
        "t" => ["not", ""],
        _ => [word, ""],
    };
    let words = simplified.split_whitespace().flat_map(split_contraction);
    words.filter(|word| !word.is_empty()).map(str::to_owned).collect()
}

impl Language {
    /// Looks up a language by BCP 47 tag, ignoring the region.
    pub(super) fn find(tag: &str) -> Option<&'static Self> {
        let primary = tag.split('-').next().unwrap_or_default();
        LANGUAGES.iter().find(|language| language.tag.eq_ignore_ascii_case(primary))
    }

    /// The index into [`LANGUAGES`].
    pub(super) fn index(&self) -> usize {
        LANGUAGES.iter().take_while(|language| language.tag != self.tag).count()
    }

    pub(super) fn stem(&self, word: &str) -> String {
        let word = match self.tag {
            "de" => fold_digraphs(word),
            // The stem "t" shares no prefix with "not", so its needle is empty and "cant" passes the
            // prefilter.
            "en" if word == "not" => "t".into(),
            // Arabic attaches "and the" to the next word.
            "ar" => word.strip_prefix('و').filter(|rest| rest.starts_with("ال")).unwrap_or(word).into(),
            _ => word.into(),
        };
        if let Some(common) = arabic::shared_stem(&word) {
            return common.to_owned();
        }
        let stemmer = Stemmer::create(self.algorithm);
        // Stem twice: without accents some endings only come off in steps: inondee, inonde, inond.
        let stem = stemmer.stem(&stemmer.stem(&word)).into_owned();
        if self.tag == "ar" { arabic::root(stem) } else { stem }
    }

    /// Whether stems can start inside a word: Arabic prefixes articles and person markers.
    pub(super) fn has_prefixes(&self) -> bool {
        self.tag == "ar"
    }

    /// False only if the words are clearly in another language.
    pub(super) fn could_match(&self, words: &[String]) -> bool {
        let count = |language: &Self| {
            words.iter().filter(|word| language.stop_words.contains(&word.as_str())).count()
        };
        count(self) > 0 || LANGUAGES.iter().all(|other| count(other) < MIN_STOP_WORDS)
    }
}

/// The number of stop words needed to identify a language.
const MIN_STOP_WORDS: usize = 2;

/// Folds German typed without umlauts, so that "ueber" matches "über".
pub(super) fn fold_digraphs(word: &str) -> Cow<'_, str> {
    if ["ae", "oe", "ue"].iter().any(|digraph| word.contains(digraph)) {
        word.replace("ae", "a").replace("oe", "o").replace("ue", "u").into()
    } else {
        word.into()
    }
}
