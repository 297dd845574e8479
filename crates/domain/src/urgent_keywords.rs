//! Detects urgent messages using the owner's keywords, kept as one list per language.
//!
//! In English, Spanish, French, German, Portuguese, and Arabic, a phrase matches in any inflection and with a
//! few words between ("pipe burst" in "the pipe has burst"), but not when negated ("it is not an emergency").
//! Other languages match literally. Case and accents are ignored (`Überschwemmung`, `uberschwemmung`), and
//! only whole words match (`gas leak`, not `Vegas leakage`). All lists are searched regardless of locale,
//! because people in a panic may switch languages.
//!
//! Built-in phrases also match synonyms, typos, and `rewordings`. Besides a negation, only the name of a part or service
//! (`narrowing`), or a past date, thanks, or "no rush" (`cancellation`) can rule one out. None of this applies to
//! custom phrases.

mod arabic;
mod cancellation;
mod clauses;
mod default_keywords;
mod grammar;
mod implied_emergencies;
mod keyword_rule;
mod narrowing;
mod negation;
mod rewordings;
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
use cancellation::Cancellation;
use clauses::Clauses;
use grammar::fold_digraphs;
use keyword_rule::Rule;

pub const LANGUAGES_MAX: usize = 32;
/// Across all languages.
pub const KEYWORDS_MAX: usize = 1_000;
pub const KEYWORD_MAX_CHARS: usize = 60;

/// The owner's urgent keywords and their matcher.
///
/// Serialized as a map from language tag to list: `{"en": ["burst pipe", "flood"], "es": ["fuga de gas"]}`.
#[derive(Clone, Serialize, Deserialize)]
#[serde(try_from = "BTreeMap<String, Vec<String>>", into = "BTreeMap<String, Vec<String>>")]
pub struct UrgentKeywords(Arc<KeywordLists>);

struct KeywordLists {
    by_language: BTreeMap<String, Vec<String>>,
    /// Built on the first search: most readers of the settings never search.
    matcher: OnceLock<Matcher>,
}

struct Matcher {
    /// A prefilter that finds every rule's required substrings in one pass.
    needles: AhoCorasick,
    rules: Vec<Candidate>,
    /// For each prefilter pattern, the indexes of the rules whose first row contains it.
    rules_by_needle: Vec<Vec<usize>>,
}

struct Candidate {
    /// As the owner wrote it.
    word: String,
    rule: Rule,
    /// Prefilter pattern indexes. A matching text contains at least one from each row.
    needles: Vec<Vec<usize>>,
}

#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum UrgentKeywordsError {
    #[error("urgent_words: can't have more than 32 languages")]
    TooManyLanguages,
    #[error("urgent_words: the keys must be language tags such as en or pt-BR")]
    Language,
    #[error("urgent_words: can't have more than 1,000 keywords")]
    TooManyKeywords,
    /// Empty, longer than [`KEYWORD_MAX_CHARS`], lacking letters and digits, or containing control
    /// characters.
    #[error("urgent_words: {word:?} ({language}) must be a word or phrase of 1 to 60 characters")]
    InvalidKeyword { language: String, word: String },
}

impl UrgentKeywords {
    pub fn new(by_language: BTreeMap<String, Vec<String>>) -> Result<Self, UrgentKeywordsError> {
        if by_language.len() > LANGUAGES_MAX {
            return Err(UrgentKeywordsError::TooManyLanguages);
        }
        if by_language.values().map(Vec::len).sum::<usize>() > KEYWORDS_MAX {
            return Err(UrgentKeywordsError::TooManyKeywords);
        }

        for (language, words) in &by_language {
            crate::conversations::message_input::Locale::parse(language)
                .map_err(|_| UrgentKeywordsError::Language)?;
            if let Some(word) = words.iter().find(|word| !is_valid_keyword(word)) {
                return Err(UrgentKeywordsError::InvalidKeyword {
                    language: language.clone(),
                    word: word.clone(),
                });
            }
        }

        Ok(Self(Arc::new(KeywordLists { by_language, matcher: OnceLock::new() })))
    }

    /// The first keyword that matches the text, as the owner wrote it.
    pub fn matches(&self, text: &str) -> Option<&str> {
        self.matcher().find(text, |_| true)
    }

    /// Like [`Self::matches`], but "urgent" and its translations don't count.
    pub fn matches_beyond_urgent(&self, text: &str) -> Option<&str> {
        self.matcher().find(text, |word| !default_keywords::URGENT.contains(&word))
    }

    /// Like [`Self::matches_beyond_urgent`], but "ASAP" doesn't count either.
    pub fn matches_beyond_haste(&self, text: &str) -> Option<&str> {
        self.matcher().find(text, |word| !is_haste(word))
    }

    /// Like [`Self::matches_beyond_haste`], but the word "emergency" doesn't count either.
    pub fn matches_description(&self, text: &str) -> Option<&str> {
        self.matcher().find(text, |word| !is_haste(word) && !default_keywords::EMERGENCY.contains(&word))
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
    DEFAULT.matcher().find(text, default_keywords::is_hazard).is_some()
}

/// Whether the `later` messages report gas, carbon monoxide, or fire, and the `earlier` ones didn't report that one.
pub fn reports_another_hazard(later: &[String], earlier: &[String]) -> bool {
    default_keywords::HAZARDS.into_iter().any(|hazard| {
        let reports_it = |text: &String| {
            DEFAULT
                .matcher()
                .find(text, |phrase| default_keywords::hazard_of(phrase) == Some(hazard))
                .is_some()
        };
        later.iter().any(reports_it) && !earlier.iter().any(reports_it)
    })
}

/// Detects the language of a hazard report, since an SMS has no locale. Tries `preferred` first, then
/// English.
pub fn hazard_language(text: &str, preferred: &str) -> Option<&'static str> {
    let mut lists: Vec<_> = DEFAULT.by_language().iter().collect();
    lists.sort_by_key(|(language, _)| (!preferred.starts_with(*language), *language != "en"));
    lists.into_iter().find_map(|(language, words)| {
        let accepts = |word: &str| default_keywords::is_hazard(word) && words.iter().any(|own| own == word);
        DEFAULT.matcher().find(text, accepts).map(|_| language.as_str())
    })
}

fn is_haste(word: &str) -> bool {
    default_keywords::URGENT.contains(&word) || default_keywords::ASAP.contains(&word)
}

fn is_valid_keyword(word: &str) -> bool {
    let is_short = word.chars().count() <= KEYWORD_MAX_CHARS;
    is_short && !word.chars().any(char::is_control) && simplify_phrase(word).is_some()
}

impl Matcher {
    fn new(by_language: &BTreeMap<String, Vec<String>>) -> Self {
        let mut numbers = HashMap::new();
        let mut rules = Vec::new();
        let keywords =
            by_language.iter().flat_map(|(language, words)| words.iter().map(move |word| (language, word)));
        let phrases =
            keywords.clone().filter_map(|(language, word)| Some((word, Rule::new(language, word)?)));
        // These come last, so that a match is reported under the phrase that's closest to the text.
        let rewordings = keywords.flat_map(|(_, word)| Rule::rewordings(word).map(move |rule| (word, rule)));

        for (word, rule) in phrases.chain(rewordings) {
            let mut number = |needle| {
                let next = numbers.len();
                *numbers.entry(needle).or_insert(next)
            };
            let needles = rule.needles().into_iter().map(|row| row.into_iter().map(&mut number).collect());
            rules.push(Candidate { word: word.clone(), needles: needles.collect(), rule });
        }

        let mut rules_by_needle = vec![Vec::new(); numbers.len()];
        for (index, rule) in rules.iter().enumerate() {
            rule.needles.iter().take(1).flatten().for_each(|needle| rules_by_needle[*needle].push(index));
        }

        let mut needles: Vec<_> = numbers.into_iter().collect();
        needles.sort_unstable_by_key(|(_, number)| *number);
        let needles = AhoCorasick::new(needles.into_iter().map(|(needle, _)| needle))
            .expect("a few thousand short patterns are far below the automaton's limits");
        Self { needles, rules, rules_by_needle }
    }

    /// The first matching phrase for which `accepts` returns true.
    fn find(&self, text: &str, accepts: impl Fn(&str) -> bool) -> Option<&str> {
        let text = crate::conversations::vcard::without_summaries(text);
        self.find_as_spelled(text, |candidate| accepts(&candidate.word)).or_else(|| {
            self.find_as_spelled(&spelling::correct_typos(text)?, |candidate| {
                candidate.rule.is_built_in() && accepts(&candidate.word)
            })
        })
    }

    fn find_as_spelled(&self, text: &str, accepts: impl Fn(&Candidate) -> bool) -> Option<&str> {
        let simplified = simplify(text);
        let without_digraphs = match fold_digraphs(&simplified) {
            Cow::Owned(other) => other,
            Cow::Borrowed(_) => String::new(),
        };
        let mut is_present = vec![false; self.needles.patterns_len()];
        let mut is_possible: Vec<bool> = self.rules.iter().map(|rule| rule.needles.is_empty()).collect();
        for text in [&simplified, &without_digraphs] {
            for needle in self.needles.find_overlapping_iter(text).map(|found| found.pattern()) {
                is_present[needle] = true;
                self.rules_by_needle[needle].iter().for_each(|rule| is_possible[*rule] = true);
            }
        }

        let passes_prefilter = |candidate: &&Candidate| {
            candidate.needles.iter().all(|row| row.iter().any(|needle| is_present[*needle]))
        };
        let possible = self.rules.iter().zip(is_possible).filter_map(|(rule, is)| is.then_some(rule));
        let mut candidates = possible.filter(passes_prefilter).filter(|rule| accepts(rule));

        let clauses = LazyCell::new(|| Clauses::parse(text));
        let cancellation = LazyCell::new(|| Cancellation::new(&clauses));
        candidates
            .find(|candidate| candidate.rule.matches(&clauses, &cancellation, &candidate.word))
            .map(|candidate| candidate.word.as_str())
    }
}

/// Shared, because every read of the settings uses it.
static DEFAULT: LazyLock<UrgentKeywords> = LazyLock::new(|| {
    UrgentKeywords::new(default_keywords::by_language()).expect("the built-in lists are well-formed")
});

impl Default for UrgentKeywords {
    /// Household emergency keywords in English, Spanish, French, German, Portuguese, and Arabic.
    fn default() -> Self {
        DEFAULT.clone()
    }
}

impl PartialEq for UrgentKeywords {
    fn eq(&self, other: &Self) -> bool {
        self.by_language() == other.by_language()
    }
}

impl Eq for UrgentKeywords {}

impl fmt::Debug for UrgentKeywords {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("UrgentWords").field(self.by_language()).finish()
    }
}

impl TryFrom<BTreeMap<String, Vec<String>>> for UrgentKeywords {
    type Error = UrgentKeywordsError;

    fn try_from(by_language: BTreeMap<String, Vec<String>>) -> Result<Self, Self::Error> {
        Self::new(by_language)
    }
}

impl From<UrgentKeywords> for BTreeMap<String, Vec<String>> {
    fn from(words: UrgentKeywords) -> Self {
        words.by_language().clone()
    }
}

#[cfg(test)]
mod tests;
