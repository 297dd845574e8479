//! Matches one urgent keyword or phrase.

use std::cell::OnceCell;
use std::iter;

use super::calm::{is_calm, is_routine};
use super::language::{LANGUAGES, Language, deny, words};
use super::situations::SITUATIONS;
use super::{defaults, synonyms};
use crate::text::simplify::{simplify, simplify_phrase};

/// Maximum words between two words of a phrase: "pipe burst" matches "the pipe has just now burst".
const BETWEEN_MAX: usize = 3;
const SIGN_CHARS: usize = 5;

pub(super) enum Rule {
    /// A literal match on simplified text: for unsupported languages, unspaced scripts and phrases with punctuation.
    Exact(String),
    /// The words in order, in any inflection and with a few others between them, within one clause.
    Words(Phrase),
    /// One of the [`SITUATIONS`].
    Situation(&'static [&'static str]),
}

pub(super) struct Phrase {
    language: &'static Language,
    /// Each word, paired with its synonyms.
    words: Vec<(Word, &'static [Word])>,
    /// Built-in phrases also match synonyms, and are ignored when not about the present.
    is_built_in: bool,
}

pub(super) struct Word {
    pub(super) stem: String,
    /// A prefix of every inflection (one letter in Arabic). Prefiltering on it is cheaper than stemming the
    /// text.
    sign: String,
}

/// A text split into clauses.
pub(super) struct Parts(Vec<Part>);

struct Part {
    words: Vec<String>,
    /// The stems in each language, computed on first use.
    stems: [OnceCell<Vec<String>>; LANGUAGES.len()],
}

const fn is_break(c: char) -> bool {
    matches!(c, '.' | ',' | ';' | ':' | '!' | '?' | '\n' | '(' | ')' | '…' | '،' | '؛' | '؟')
}

impl Parts {
    pub(super) fn of(text: &str) -> Self {
        let part = |part| Part { words: words(&simplify(part)), stems: Default::default() };
        Self(text.split(is_break).map(part).collect())
    }
}

impl Part {
    fn stems(&self, language: &Language) -> &[String] {
        let stems = || self.words.iter().map(|word| language.stem(word)).collect();
        self.stems[language.place()].get_or_init(stems)
    }
}

impl Rule {
    /// Returns `None` if the phrase has no letters or digits.
    pub(super) fn new(language: &str, phrase: &str) -> Option<Self> {
        if let Some((_, rows)) = SITUATIONS.iter().find(|(example, _)| *example == phrase) {
            return Some(Self::Situation(rows));
        }
        let simplified = simplify_phrase(phrase)?;
        let is_row_of_words = simplified.starts_with(' ') && !phrase.contains(is_break);
        Some(match Language::find(language) {
            Some(language) if is_row_of_words => {
                Self::Words(Phrase::new(language, phrase, &words(&simplified)))
            }
            _ => Self::Exact(simplified),
        })
    }

    /// Substrings for the prefilter: a simplified text can match only if it contains one from each row.
    pub(super) fn signs(&self) -> Vec<Vec<String>> {
        match self {
            Self::Exact(simplified) => vec![vec![simplified.clone()]],
            Self::Situation(rows) => {
                rows.iter().map(|row| row.split('|').map(|words| format!(" {words} ")).collect()).collect()
            }
            Self::Words(phrase) => {
                let before = if phrase.language.has_prefixes() { "" } else { " " };
                let sign = |word: &Word| format!("{before}{}", word.sign);
                let signs =
                    |(word, others): &(Word, &[Word])| iter::once(word).chain(*others).map(sign).collect();
                phrase.words.iter().map(signs).collect()
            }
        }
    }

    pub(super) const fn is_built_in(&self) -> bool {
        matches!(self, Self::Situation(_) | Self::Words(Phrase { is_built_in: true, .. }))
    }

    /// Assumes that the text has passed the prefilter.
    pub(super) fn is_in(&self, Parts(parts): &Parts, simplified: &str) -> bool {
        let phrase = match self {
            Self::Exact(_) => return true,
            Self::Situation(_) => {
                return !is_routine(simplified);
            }
            Self::Words(phrase) => phrase,
        };
        // One word alone may mean something else in another language: "brand" is a fire in German.
        let may_be_in = |part: &Part| phrase.words.len() > 1 || phrase.language.may_have(&part.words);
        parts.iter().any(|part| phrase.is_said(part) && may_be_in(part))
    }
}

impl Phrase {
    fn new(language: &'static Language, phrase: &str, words: &[String]) -> Self {
        let is_built_in = defaults::of(language.tag).contains(&phrase);
        let says_more = is_built_in && words.len() > 1;
        let meant = |word: &String| {
            let word = Word::new(language, word);
            let others = if says_more { synonyms::of(language, &word.stem) } else { &[] };
            (word, others)
        };
        Self { language, words: words.iter().map(meant).collect(), is_built_in }
    }

    /// Whether the clause contains the phrase, not negated and not about another time.
    fn is_said(&self, part: &Part) -> bool {
        let Some((first, rest)) = self.words.split_first() else { return false };
        let (words, stems) = (&part.words, part.stems(self.language));
        (0..words.len()).any(|place| {
            is_one(first, &stems[place])
                && goes_on(rest, &stems[place + 1..])
                && !deny(&words[..place], &words[place..])
                && !(self.is_built_in && is_calm(words, place, rest.is_empty()))
        })
    }
}

fn goes_on(phrase: &[(Word, &[Word])], stems: &[String]) -> bool {
    let Some((next, rest)) = phrase.split_first() else { return true };
    let near = stems.iter().enumerate().take(BETWEEN_MAX + 1);
    near.filter(|(_, stem)| is_one(next, stem)).any(|(place, _)| goes_on(rest, &stems[place + 1..]))
}

fn is_one((word, others): &(Word, &[Word]), stem: &str) -> bool {
    word.stem == stem || others.iter().any(|other| other.stem == stem)
}

impl Word {
    pub(super) fn new(language: &Language, word: &str) -> Self {
        let stem = language.stem(word);
        let common = stem.chars().zip(word.chars()).take_while(|(one, other)| one == other);
        let sign = if language.has_prefixes() {
            stem.chars().take(1).collect()
        } else {
            common.map(|(c, _)| c).take(SIGN_CHARS).collect()
        };
        Self { stem, sign }
    }
}
