//! Splits a message at its punctuation, and gives access to the words around a phrase.

use std::cell::OnceCell;
use std::ops::Range;

use super::grammar::{LANGUAGES, Language, words};
use crate::text::simplify::{SIMPLIFIED_MAX, simplify};

/// A text split into clauses.
pub(super) struct Clauses(Vec<Clause>);

pub(super) struct Clause {
    pub(super) words: Vec<String>,
    /// The stems in each language, computed on first use.
    stems: [OnceCell<Vec<String>>; LANGUAGES.len()],
}

pub(super) const fn is_clause_break(c: char) -> bool {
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

    pub(super) fn iter(&self) -> impl Iterator<Item = &Clause> {
        self.0.iter()
    }

    /// Each place where exactly these simplified words occur.
    pub(super) fn mentions_of<'a>(&'a self, phrase: &'a str) -> impl Iterator<Item = Mention<'a>> {
        self.iter().flat_map(move |Clause { words, .. }| {
            (0..words.len()).filter_map(move |start| {
                let after = strip_prefix(&words[start..], phrase)?;
                Some(Mention::new(words, start..words.len() - after.len()))
            })
        })
    }
}

impl Clause {
    pub(super) fn stems(&self, language: &Language) -> &[String] {
        let stems = || self.words.iter().map(|word| language.stem(word)).collect();
        self.stems[language.index()].get_or_init(stems)
    }
}

/// One or more words, with the rest of their clause.
#[derive(Clone, Copy)]
pub(super) struct Mention<'a> {
    pub(super) before: &'a [String],
    pub(super) words: &'a [String],
    pub(super) after: &'a [String],
}

/// Each accessor returns "" if there is no such word.
impl<'a> Mention<'a> {
    pub(super) fn new(clause: &'a [String], span: Range<usize>) -> Self {
        Self { before: &clause[..span.start], after: &clause[span.end..], words: &clause[span] }
    }

    pub(super) fn previous(self) -> &'a str {
        self.before.last().map_or("", String::as_str)
    }

    pub(super) fn first(self) -> &'a str {
        self.words.first().map_or("", String::as_str)
    }

    pub(super) fn last(self) -> &'a str {
        self.words.last().map_or("", String::as_str)
    }

    pub(super) fn next(self) -> &'a str {
        self.after.first().map_or("", String::as_str)
    }
}

/// `list` is separated by spaces.
pub(super) fn is_among(word: &str, list: &str) -> bool {
    list.split(' ').any(|listed| listed == word)
}

pub(super) fn strip_prefix<'a>(words: &'a [String], phrase: &str) -> Option<&'a [String]> {
    phrase.split(' ').try_fold(words, |words, expected| match words {
        [first, rest @ ..] if first == expected => Some(rest),
        _ => None,
    })
}

pub(super) fn strip_suffix<'a>(words: &'a [String], phrase: &str) -> Option<&'a [String]> {
    phrase.rsplit(' ').try_fold(words, |words, expected| match words {
        [rest @ .., last] if last == expected => Some(rest),
        _ => None,
    })
}
