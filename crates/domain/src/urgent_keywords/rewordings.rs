//! Other plain ways to say a built-in phrase.
//!
//! Owners' saved lists hold copies of the built-in phrases, so a new phrase would never reach them. A rewording does,
//! and an owner who removes the phrase removes its rewordings too.

use super::clauses::{Clause, Mention};
use super::narrowing::{is_lookalike, starts_with_lookalike};

/// Simplified words, matched as written. `|` separates alternatives, and [`GAP`] allows other words in between.
#[rustfmt::skip]
const REWORDINGS: &[(&str, &[&str])] = &[
    ("house fire", &["fire|flames|ablaze", "furnace|heater|boiler|stove|oven|tank exploded", "fire is spreading"]),
    ("full of smoke", &["smoke|smoking|smoldering", "smoke everywhere", "is|s smokey"]),
    ("alarm going off", &[
        "smoke|fire|co|co2|gas|monoxide detector|detectors|alarm|alarms|monitor ... going|goes|went|gone off",
        "smoke|fire|co|co2|gas|monoxide detector|detectors|alarm|alarms|monitor ... \
            beeping|buzzing|sounding|ringing|blaring|screaming|triggered|tripped|activated",
        "smoke|fire|co|co2|gas|monoxide detector|detectors|alarm|alarms|monitor ... not stop|shut|quit|turn",
        "set|setting off ... smoke|fire|co|co2|gas detector|detectors|alarm|alarms",
    ]),
    ("monoxide leak", &["monoxide", "co leak|leaking|poisoning|levels|detected", "is|s|theres|have|leaking co in|into"]),
    ("gas leak", &[
        "filled|filling|full with|of gas",
        "filled|filling up with gas",
        "gas|propane everywhere|fumes|filled|filling|pouring|spewing",
        "gas|propane is everywhere|filling|pouring|spewing|leaking",
        "gas|propane coming|blowing out|from",
        "gas|propane is coming|blowing out|from",
        "gas|propane line|pipe|main|tank ... broke|broken|break|burst|leaking",
        "broken|burst gas|propane line|pipe|main",
        "broke|cut|through the|a|our|my gas|propane line|pipe|main",
        "there is|s gas in",
        "theres gas in",
    ]),
    ("flood", &[
        "water in|into basement|cellar",
        "water in|into the|my|our|his|her|their basement|cellar",
        "water ... coming|pouring|seeping into the|my|our basement|cellar",
        "water is|s in the|my|our basement|cellar",
        "water on the|my|our basement|cellar floor",
        "water on basement|cellar floor",
        "basement|cellar has water in|on",
        "basement|cellar has standing water",
        "basement|cellar full of water",
        "basement|cellar is|s full of water",
    ]),
    ("sewer coming up", &[
        "sewer|septic backup",
        "sewer|septic back up",
        "sewer|sewers ... backed|backing up",
        "backed up sewer",
    ]),
    ("no power", &[
        "without power|electricity",
        "without any power|electricity",
        "not have|had|got power|electricity",
        "not have|had|got any power|electricity",
        "no lights|heat|water or power|electricity",
        "heat or power",
    ]),
    ("no heating", &[
        "without|lost heat|heating",
        "without any heat|heating",
        "not have|had|got|getting heat|heating",
        "not have|had|got|getting any heat|heating",
        "not have ... or heat|heating",
        "no hot water or|and heat|heating",
    ]),
    ("no water", &[
        "no hot or|and cold water",
        "no hot water or|and cold",
        "without water",
        "without any|running water",
        "not have|had|got water",
        "not have|had|got|getting any|running water",
    ]),
    ("no hay agua", &["no tenemos|tengo agua"]),
    ("no hay electricidad", &["no tenemos|tengo electricidad|corriente"]),
    ("no hay calefacción", &["no tengo calefaccion"]),
    ("hay humo", &["lleno|llena de humo", "mucho humo"]),
    ("fuego", &["fuego", "en llamas"]),
    ("fuga de gas", &["lleno|llena de gas"]),
    ("en feu", &["au feu", "y a le|un feu"]),
    ("plus d'électricité", &["sans electricite|courant"]),
    ("plus de chauffage", &["sans chauffage"]),
    ("keine Heizung", &["ohne heizung"]),
    ("pegando fogo", &["fogo"]),
    ("sem água", &["nao temos|tenho agua"]),
    ("sem luz", &["nao temos|tenho luz|energia"]),
];

const GAP: &str = "...";
const GAP_WORDS_MAX: usize = 8;

pub(super) struct Rewording(Vec<&'static str>);

impl Rewording {
    pub(super) fn all_of(phrase: &str) -> impl Iterator<Item = Self> {
        let rows = REWORDINGS.iter().filter(move |(original, _)| *original == phrase);
        rows.flat_map(|(_, patterns)| *patterns).map(|pattern| Self(pattern.split(' ').collect()))
    }

    /// Leaves out "not", because the prefilter sees it before "don't" is split.
    pub(super) fn required_words(&self) -> impl Iterator<Item = &'static str> {
        self.0.iter().copied().filter(|step| !matches!(*step, GAP | "not"))
    }

    pub(super) fn mentions<'a>(&self, Clause { words, .. }: &'a Clause) -> impl Iterator<Item = Mention<'a>> {
        (0..words.len()).filter_map(|start| {
            let end = match_end(&self.0, words, start)?;
            let mention = Mention::new(words, start..end);

            // The last word can be the start of something else, as in "without power tools".
            let is_something_else = is_lookalike(words, end - 1) || starts_with_lookalike(mention);
            (!is_something_else).then_some(mention)
        })
    }
}

fn match_end(steps: &[&str], words: &[String], index: usize) -> Option<usize> {
    match steps {
        [] => Some(index),
        [GAP, rest @ ..] => (0..=GAP_WORDS_MAX).find_map(|skipped| match_end(rest, words, index + skipped)),
        [alternatives, rest @ ..] => {
            let word = words.get(index)?;
            let is_match = alternatives.split('|').any(|alternative| alternative == word);
            if is_match { match_end(rest, words, index + 1) } else { None }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::urgent_keywords::default_keywords;

    #[test]
    fn every_rewording_belongs_to_a_built_in_phrase() {
        let built_in: Vec<String> = default_keywords::by_language().into_values().flatten().collect();
        for (phrase, _) in REWORDINGS {
            assert!(built_in.iter().any(|other| other == phrase), "{phrase}");
        }
    }
}
