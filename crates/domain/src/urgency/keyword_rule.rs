//! Matches one urgent keyword or phrase.

use std::cell::OnceCell;
use std::iter;

use super::false_positives::{is_false_positive, is_routine};
use super::grammar::{LANGUAGES, Language, is_negated, words};
use super::implied_emergencies::SITUATIONS;
use super::{default_keywords, narrowing, synonyms};
use crate::text::simplify::{SIMPLIFIED_MAX, simplify, simplify_phrase};

const NEEDLE_CHARS: usize = 5;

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
    words: Vec<PhraseWord>,
    /// The most words between two of them.
    gap: usize,
    /// Built-in phrases also match synonyms, and are ignored when not about the present.
    is_built_in: bool,
}

struct PhraseWord {
    word: Word,
    synonyms: &'static [Word],
}

pub(super) struct Word {
    pub(super) stem: String,
    /// A prefix of every inflection (one letter in Arabic). Prefiltering on it is cheaper than stemming the
    /// text.
    needle: String,
}

/// A text split into clauses.
pub(super) struct Clauses(Vec<Clause>);

struct Clause {
    words: Vec<String>,
    /// The stems in each language, computed on first use.
    stems: [OnceCell<Vec<String>>; LANGUAGES.len()],
}

const fn is_clause_break(c: char) -> bool {
    matches!(c, '.' | ',' | ';' | ':' | '!' | '?' | '\n' | '(' | ')' | '…' | '،' | '؛' | '؟')
}

impl Clauses {
    pub(super) fn parse(text: &str) -> Self {
        let mut clauses = Vec::new();
        let mut bytes = 0;
        for simplified in text.split(is_clause_break).map(simplify) {
            clauses.push(Clause { words: words(&simplified), stems: Default::default() });
            bytes += simplified.len();
            if bytes > SIMPLIFIED_MAX {
                break;
            }
        }
        Self(clauses)
    }
}

impl Clause {
    fn stems(&self, language: &Language) -> &[String] {
        let stems = || self.words.iter().map(|word| language.stem(word)).collect();
        self.stems[language.index()].get_or_init(stems)
    }
}

impl Rule {
    /// Returns `None` if the phrase has no letters or digits.
    pub(super) fn new(language: &str, phrase: &str) -> Option<Self> {
        if let Some((_, rows)) = SITUATIONS.iter().find(|(example, _)| *example == phrase) {
            return Some(Self::Situation(rows));
        }
        let simplified = simplify_phrase(phrase)?;
        let is_word_sequence = simplified.starts_with(' ') && !phrase.contains(is_clause_break);
        Some(match Language::find(language) {
            Some(language) if is_word_sequence => {
                Self::Words(Phrase::new(language, phrase, &words(&simplified)))
            }
            _ => Self::Exact(simplified),
        })
    }

    /// Substrings for the prefilter: a simplified text can match only if it contains one from each row.
    pub(super) fn needles(&self) -> Vec<Vec<String>> {
        match self {
            Self::Exact(simplified) => vec![vec![simplified.clone()]],
            Self::Situation(rows) => {
                rows.iter().map(|row| row.split('|').map(|words| format!(" {words} ")).collect()).collect()
            }
            Self::Words(phrase) => {
                let before = if phrase.language.has_prefixes() { "" } else { " " };
                let needle = |word: &Word| format!("{before}{}", word.needle);
                let needles = |word: &PhraseWord| word.variants().map(needle).collect();
                phrase.words.iter().map(needles).collect()
            }
        }
    }

    pub(super) const fn is_built_in(&self) -> bool {
        matches!(self, Self::Situation(_) | Self::Words(Phrase { is_built_in: true, .. }))
    }

    /// Assumes that the text has passed the prefilter.
    pub(super) fn matches(&self, Clauses(clauses): &Clauses, simplified: &str) -> bool {
        let phrase = match self {
            Self::Exact(_) => return true,
            Self::Situation(_) => {
                return !is_routine(simplified);
            }
            Self::Words(phrase) => phrase,
        };
        // One word alone may mean something else in another language: "brand" is a fire in German.
        let language_fits =
            |clause: &Clause| phrase.words.len() > 1 || phrase.language.could_match(&clause.words);
        clauses.iter().any(|clause| phrase.occurs_in(clause) && language_fits(clause))
    }
}

impl Phrase {
    fn new(language: &'static Language, phrase: &str, words: &[String]) -> Self {
        let is_built_in = default_keywords::for_language(language.tag).contains(&phrase);
        let with_synonyms = |word: &String| {
            let use_synonyms = is_built_in && words.len() > 1 && narrowing::has_synonyms(phrase, word);
            let word = Word::new(language, word);
            let synonyms = if use_synonyms { synonyms::lookup(language, &word.stem) } else { &[] };
            PhraseWord { word, synonyms }
        };
        let gap = if is_built_in { narrowing::gap(phrase) } else { narrowing::USUAL_GAP };
        Self { language, words: words.iter().map(with_synonyms).collect(), gap, is_built_in }
    }

    /// Whether the clause contains the phrase, not negated and not about another time.
    fn occurs_in(&self, clause: &Clause) -> bool {
        let words = &clause.words;
        (0..words.len()).any(|index| {
            self.matches_at(&self.words, clause, index)
                && !is_negated(&words[..index], &words[index..])
                && !(self.is_built_in && is_false_positive(words, index, self.words.len() == 1))
        })
    }

    /// Whether the `remaining` words of the phrase start at the clause's word `index`.
    fn matches_at(&self, remaining: &[PhraseWord], clause: &Clause, index: usize) -> bool {
        let Some((first, rest)) = remaining.split_first() else { return true };
        clause.stems(self.language).get(index).is_some_and(|stem| first.matches_stem(stem))
            && (0..=self.gap).any(|gap| self.matches_at(rest, clause, index + 1 + gap))
            && !(self.is_built_in && narrowing::is_lookalike(&clause.words, index))
    }
}

impl PhraseWord {
    fn variants(&self) -> impl Iterator<Item = &Word> {
        iter::once(&self.word).chain(self.synonyms)
    }

    fn matches_stem(&self, stem: &str) -> bool {
        self.variants().any(|variant| variant.stem == stem)
    }
}

impl Word {
    pub(super) fn new(language: &Language, word: &str) -> Self {
        let stem = language.stem(word);
        let common = stem.chars().zip(word.chars()).take_while(|(one, other)| one == other);
        let needle = if language.has_prefixes() {
            stem.chars().take(1).collect()
        } else {
            common.map(|(c, _)| c).take(NEEDLE_CHARS).collect()
        };
        Self { stem, needle }
    }
}
