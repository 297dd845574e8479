//! Detects urgent messages using the owner's keywords, kept as one list per language.
//!
//! In English, Spanish, French, German, Portuguese, and Arabic, a phrase matches in any inflection and with a
//! few words between ("pipe burst" in "the pipe has burst"), but not when negated ("it is not an emergency").
//! Other languages match literally. Case and accents are ignored (`Überschwemmung`, `uberschwemmung`), and
//! only whole words match (`gas leak`, not `Vegas leakage`). All lists are searched regardless of locale,
//! because people in a panic may switch languages.
//!
//! Built-in phrases also match synonyms and typos, and are suppressed when the customer refers to another
//! time or only asks a question (see `false_positives`). Neither applies to custom phrases.

mod arabic;
mod calm;
mod defaults;
mod language;
mod rule;
mod situations;
mod spelling;
mod synonyms;

use std::borrow::Cow;
use std::cell::LazyCell;
use std::collections::{BTreeMap, HashMap};
use std::fmt;
use std::sync::{Arc, LazyLock, OnceLock};

use aho_corasick::AhoCorasick;
use serde::{Deserialize, Serialize};

use crate::text::simplify::{simplify, simplify_phrase};
use language::without_digraphs;
use rule::{Parts, Rule};

pub const LANGUAGES_MAX: usize = 32;
/// Across all languages.
pub const WORDS_MAX: usize = 1_000;
pub const WORD_MAX_CHARS: usize = 60;

/// The owner's urgent keywords and their matcher.
///
/// Serialized as a map from language tag to list: `{"en": ["burst pipe", "flood"], "es": ["fuga de gas"]}`.
#[derive(Clone, Serialize, Deserialize)]
#[serde(try_from = "BTreeMap<String, Vec<String>>", into = "BTreeMap<String, Vec<String>>")]
pub struct UrgentWords(Arc<Lists>);

struct Lists {
    by_language: BTreeMap<String, Vec<String>>,
    /// Built on the first search: most readers of the settings never search.
    matcher: OnceLock<Matcher>,
}

struct Matcher {
    /// A prefilter that finds every rule's required substrings in one pass.
    signs: AhoCorasick,
    rules: Vec<Candidate>,
}

struct Candidate {
    /// As the owner wrote it.
    word: String,
    rule: Rule,
    /// Prefilter pattern indexes. A matching text contains at least one from each row.
    signs: Vec<Vec<usize>>,
}

#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum UrgentWordsError {
    #[error("urgent_words: can't have more than 32 languages")]
    TooManyLanguages,
    #[error("urgent_words: the keys must be language tags such as en or pt-BR")]
    Language,
    #[error("urgent_words: can't have more than 1,000 keywords")]
    TooManyWords,
    /// Empty, longer than [`KEYWORD_MAX_CHARS`], lacking letters and digits, or containing control
    /// characters.
    #[error("urgent_words: {word:?} ({language}) must be a word or phrase of 1 to 60 characters")]
    Word { language: String, word: String },
}

impl UrgentWords {
    pub fn new(by_language: BTreeMap<String, Vec<String>>) -> Result<Self, UrgentWordsError> {
        if by_language.len() > LANGUAGES_MAX {
            return Err(UrgentWordsError::TooManyLanguages);
        }
        if by_language.values().map(Vec::len).sum::<usize>() > WORDS_MAX {
            return Err(UrgentWordsError::TooManyWords);
        }
        for (language, words) in &by_language {
            crate::conversations::body::Locale::parse(language).map_err(|_| UrgentWordsError::Language)?;
            if let Some(word) = words.iter().find(|word| !is_word(word)) {
                return Err(UrgentWordsError::Word { language: language.clone(), word: word.clone() });
            }
        }
        Ok(Self(Arc::new(Lists { by_language, matcher: OnceLock::new() })))
    }

    /// The first keyword that matches the text, as the owner wrote it.
    pub fn matches(&self, text: &str) -> Option<&str> {
        self.matcher().find(text, |_| true)
    }

    fn matcher(&self) -> &Matcher {
        self.0.matcher.get_or_init(|| Matcher::new(&self.0.by_language))
    }

    pub fn by_language(&self) -> &BTreeMap<String, Vec<String>> {
        &self.0.by_language
    }

    pub fn is_default(&self) -> bool {
        *self == *DEFAULT
    }
}

/// Whether the text reports gas, carbon monoxide, or fire. Always uses the built-in phrases.
pub fn is_hazard(text: &str) -> bool {
    DEFAULT.matcher().find(text, defaults::is_hazard).is_some()
}

/// Detects the language of a hazard report, since an SMS has no locale. Tries `preferred` first, then
/// English.
pub fn hazard_language(text: &str, usual: &str) -> Option<&'static str> {
    let mut lists: Vec<_> = DEFAULT.by_language().iter().collect();
    lists.sort_by_key(|(language, _)| (!usual.starts_with(*language), *language != "en"));
    lists.into_iter().find_map(|(language, words)| {
        let is_sought = |word: &str| defaults::is_hazard(word) && words.iter().any(|own| own == word);
        DEFAULT.matcher().find(text, is_sought).map(|_| language.as_str())
    })
}

fn is_word(word: &str) -> bool {
    let is_short = word.chars().count() <= WORD_MAX_CHARS;
    is_short && !word.chars().any(char::is_control) && simplify_phrase(word).is_some()
}

impl Matcher {
    fn new(by_language: &BTreeMap<String, Vec<String>>) -> Self {
        let mut numbers = HashMap::new();
        let mut rules = Vec::new();
        for (language, words) in by_language {
            for word in words {
                let Some(rule) = Rule::new(language, word) else { continue };
                let mut number = |sign| {
                    let next = numbers.len();
                    *numbers.entry(sign).or_insert(next)
                };
                let signs = rule.signs().into_iter().map(|row| row.into_iter().map(&mut number).collect());
                rules.push(Candidate { word: word.clone(), signs: signs.collect(), rule });
            }
        }
        let mut signs: Vec<_> = numbers.into_iter().collect();
        signs.sort_unstable_by_key(|(_, number)| *number);
        let signs = AhoCorasick::new(signs.into_iter().map(|(sign, _)| sign))
            .expect("a few thousand short patterns are far below the automaton's limits");
        Self { signs, rules }
    }

    /// The first matching phrase for which `accepts` returns true.
    fn find(&self, text: &str, is_sought: impl Fn(&str) -> bool) -> Option<&str> {
        self.find_as_spelled(text, |candidate| is_sought(&candidate.word)).or_else(|| {
            self.find_as_spelled(&spelling::corrected(text)?, |candidate| {
                candidate.rule.is_built_in() && is_sought(&candidate.word)
            })
        })
    }

    fn find_as_spelled(&self, text: &str, is_sought: impl Fn(&Candidate) -> bool) -> Option<&str> {
        let simplified = simplify(text);
        let without_digraphs = match without_digraphs(&simplified) {
            Cow::Owned(other) => other,
            Cow::Borrowed(_) => String::new(),
        };
        let mut is_there = vec![false; self.signs.patterns_len()];
        for text in [&simplified, &without_digraphs] {
            self.signs.find_overlapping_iter(text).for_each(|sign| is_there[sign.pattern()] = true);
        }
        let parts = LazyCell::new(|| Parts::of(text));
        let may_be_in =
            |candidate: &&Candidate| candidate.signs.iter().all(|row| row.iter().any(|sign| is_there[*sign]));
        let mut candidates = self.rules.iter().filter(may_be_in).filter(|rule| is_sought(rule));
        let can_wait = |candidate: &Candidate| {
            candidate.rule.is_built_in() && calm::can_wait(&simplified, defaults::is_hazard(&candidate.word))
        };
        candidates
            .find(|candidate| candidate.rule.is_in(&parts, &simplified) && !can_wait(candidate))
            .map(|candidate| candidate.word.as_str())
    }
}

/// Shared, because every read of the settings uses it.
static DEFAULT: LazyLock<UrgentWords> =
    LazyLock::new(|| UrgentWords::new(defaults::by_language()).expect("the built-in lists are well-formed"));

impl Default for UrgentWords {
    /// Household emergency keywords in English, Spanish, French, German, Portuguese, and Arabic.
    fn default() -> Self {
        DEFAULT.clone()
    }
}

impl PartialEq for UrgentWords {
    fn eq(&self, other: &Self) -> bool {
        self.by_language() == other.by_language()
    }
}

impl Eq for UrgentWords {}

impl fmt::Debug for UrgentWords {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("UrgentWords").field(self.by_language()).finish()
    }
}

impl TryFrom<BTreeMap<String, Vec<String>>> for UrgentWords {
    type Error = UrgentWordsError;

    fn try_from(by_language: BTreeMap<String, Vec<String>>) -> Result<Self, Self::Error> {
        Self::new(by_language)
    }
}

impl From<UrgentWords> for BTreeMap<String, Vec<String>> {
    fn from(words: UrgentWords) -> Self {
        words.by_language().clone()
    }
}

#[cfg(test)]
mod tests;
