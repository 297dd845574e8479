//! Matches one urgent keyword or phrase.

use std::cell::LazyCell;
use std::iter;

use super::cancellation::Cancellation;
use super::clauses::{Clause, Clauses, Mention, is_clause_break};
use super::grammar::{Language, words};
use super::implied_emergencies::{SITUATIONS, event_row};
use super::negation::is_negated;
use super::rewordings::Rewording;
use super::{default_keywords, narrowing, synonyms};
use crate::text::simplify::simplify_phrase;

/// A built-in word that's this long, or English, doesn't mean something else in another language.
const DISTINCTIVE_CHARS: usize = 8;
const NEEDLE_CHARS: usize = 5;

pub(super) enum Rule {
    /// A literal match on simplified text: for unsupported languages, unspaced scripts and phrases with punctuation.
    Exact(String),
    /// The words in order, in any inflection and with a few others between them, within one clause.
    Words(Phrase),
    Rewording(Rewording),
    /// One of the [`SITUATIONS`].
    Situation(&'static [&'static str]),
}

pub(super) struct Phrase {
    language: &'static Language,
    words: Vec<PhraseWord>,
    /// The most words between two of them.
    gap: usize,
    /// Built-in phrases also match synonyms, and can be canceled.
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

impl Rule {
    pub(super) fn rewordings(phrase: &str) -> impl Iterator<Item = Self> {
        Rewording::all_of(phrase).map(Self::Rewording)
    }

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
        let alternatives = |row: &str| row.split('|').map(|words| format!(" {words} ")).collect();
        match self {
            Self::Exact(simplified) => vec![vec![simplified.clone()]],
            Self::Situation(rows) => rows.iter().copied().map(alternatives).collect(),
            Self::Rewording(rewording) => rewording.required_words().map(alternatives).collect(),
            Self::Words(phrase) => {
                let before = if phrase.language.has_prefixes() { "" } else { " " };
                let needle = |word: &Word| format!("{before}{}", word.needle);
                let needles = |word: &PhraseWord| word.variants().map(needle).collect();
                phrase.words.iter().map(needles).collect()
            }
        }
    }

    pub(super) const fn is_built_in(&self) -> bool {
        matches!(
            self,
            Self::Situation(_) | Self::Rewording(_) | Self::Words(Phrase { is_built_in: true, .. })
        )
    }

    /// Assumes that the text has passed the prefilter.
    pub(super) fn matches(&self, clauses: &Clauses, cancellation: &Cancellation<'_>, keyword: &str) -> bool {
        let mut mentions = self.mentions(clauses);
        // A situation's words may be split by punctuation, so it can match without any mention.
        let is_match_already = matches!(self, Self::Exact(_) | Self::Situation(_));
        if !is_match_already {
            mentions.retain(|mention| !is_negated(*mention));
            if mentions.is_empty() {
                return false;
            }
        }
        let is_about_other_cracks = matches!(self, Self::Situation(_))
            && !mentions.is_empty()
            && mentions.iter().all(|mention| narrowing::is_other_crack(*mention, clauses));
        if is_about_other_cracks {
            return false;
        }
        if !self.is_built_in() {
            return true;
        }

        let is_hazard = default_keywords::is_hazard(keyword);
        let is_over =
            !mentions.is_empty() && mentions.iter().all(|mention| cancellation.is_over(*mention, is_hazard));
        !is_over && !cancellation.can_wait(is_hazard)
    }

    /// Where the text says what happened.
    fn mentions<'a>(&self, clauses: &'a Clauses) -> Vec<Mention<'a>> {
        match self {
            Self::Exact(_) => Vec::new(),
            Self::Words(phrase) => clauses.iter().flat_map(|clause| phrase.mentions(clause)).collect(),
            Self::Rewording(rewording) => {
                clauses.iter().flat_map(|clause| rewording.mentions(clause)).collect()
            }
            Self::Situation(rows) => {
                event_row(rows).split('|').flat_map(|event| clauses.mentions_of(event)).collect()
            }
        }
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

    fn mentions<'a>(&self, clause: &'a Clause) -> impl Iterator<Item = Mention<'a>> {
        let is_in_language = LazyCell::new(|| self.language.could_match(&clause.words));

        (0..clause.words.len()).filter_map(move |start| {
            let mention = Mention::new(&clause.words, start..self.match_end(&self.words, clause, start)?);
            // One short word may mean something else in another language: "brand" is a fire in German.
            let is_long = mention.first().chars().count() >= DISTINCTIVE_CHARS;
            let is_distinctive = self.is_built_in && (is_long || self.language.tag == "en");
            (self.words.len() > 1 || is_distinctive || *is_in_language).then_some(mention)
        })
    }

    /// Where the `remaining` words of the phrase end, if they start at the clause's word `index`.
    fn match_end(&self, remaining: &[PhraseWord], clause: &Clause, index: usize) -> Option<usize> {
        let Some((first, rest)) = remaining.split_first() else { return Some(index) };
        if !first.matches_stem(clause.stems(self.language).get(index)?) {
            return None;
        }

        let end = (0..=self.gap).find_map(|gap| self.match_end(rest, clause, index + 1 + gap))?;
        let is_lookalike = self.is_built_in && narrowing::is_lookalike(&clause.words, index);
        (!is_lookalike).then_some(end)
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
