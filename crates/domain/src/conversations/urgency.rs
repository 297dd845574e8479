//! Detects urgent messages by the owner's words and phrases, kept as one list per language.
//!
//! In English, Spanish, French, German, Portuguese and Arabic a phrase matches in any inflection and with a few
//! words between ("pipe burst" in "the pipe has burst"), but not when negated ("it is not an emergency"). Other
//! languages match literally. Case and accents are ignored (`Überschwemmung`, `uberschwemmung`), and only whole
//! words match (`gas leak`, not `Vegas leakage`). All lists are searched whatever the customer's locale, because
//! people in a panic may write in another language.
//!
//! Built-in phrases also match synonyms and typos, and do not match when the customer speaks of another
//! time or only asks a question (`calm`). Neither applies to an owner's own phrases.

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

/// The owner's urgent words and phrases, ready to search with.
///
/// As JSON a map from language tag to list: `{"en": ["burst pipe", "flood"], "es": ["fuga de gas"]}`.
#[derive(Clone, Serialize, Deserialize)]
#[serde(try_from = "BTreeMap<String, Vec<String>>", into = "BTreeMap<String, Vec<String>>")]
pub struct UrgentWords(Arc<Lists>);

struct Lists {
    by_language: BTreeMap<String, Vec<String>>,
    /// Built on the first search: most readers of the settings never search.
    matcher: OnceLock<Matcher>,
}

struct Matcher {
    /// A prefilter that finds the signs of all rules in one pass.
    signs: AhoCorasick,
    rules: Vec<Candidate>,
}

struct Candidate {
    /// As the owner wrote it.
    word: String,
    rule: Rule,
    /// Pattern indexes of its signs: a matching text contains at least one from each row.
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
    /// A word that is empty, without letters or digits, with control characters, or longer than [`WORD_MAX_CHARS`].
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

    /// The first urgent word or phrase of the lists that is in the text, as the owner wrote it.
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

/// Whether the text reports gas, carbon monoxide or fire. Uses the built-in phrases, whatever the owner's are.
pub fn is_hazard(text: &str) -> bool {
    DEFAULT.matcher().find(text, defaults::is_hazard).is_some()
}

/// The language in which the text reports a hazard: `usual` or English if either fits. An SMS has no locale.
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

    /// The first matching phrase among those that `is_sought` accepts.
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
    /// Words for emergencies in a household, in English, Spanish, French, German, Portuguese and Arabic.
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
