//! Stemming and language detection for the languages with grammar support.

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

/// Splits a simplified text into words; "cannot", "can't" and "cant" all become "can", "not".
pub(super) fn words(simplified: &str) -> Vec<String> {
    let split_contraction = |word| match word {
        "cant" | "cannot" => ["can", "not"],
        "wont" => ["won", "not"],
        "dont" => ["don", "not"],
        "doesnt" => ["doesn", "not"],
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
