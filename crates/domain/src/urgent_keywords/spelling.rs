//! Corrects typos in English emergency keywords.

use std::sync::LazyLock;

const KEYWORDS: &str = "alarm arcing backing basement boiler breaker broke broken burning burst carbon ceiling \
    collapsed coming conditioner detector dizzy elderly electrical emergency everywhere flames \
    flooded flooding freezing furnace gushing heater hissing hurry infant leaking lightning locked \
    melting monoxide newborn outlet overflowing overheating oxygen panel pouring propane ripped \
    rising rotten ruptured septic sewage shattered shocked shutoff skylight smell smells smoke \
    smoking sparking sparks spraying storm toilet trapped urgent water";
/// Typos that are too short or too distant for the edit-distance rule.
#[rustfmt::skip]
const KNOWN_TYPOS: &[(&str, &str)] = &[
    ("gss", "gas"), ("gass", "gas"), ("gsa", "gas"), ("fier", "fire"), ("frie", "fire"), ("firr", "fire"), ("haet", "heat"),
    ("heet", "heat"), ("leek", "leak"), ("laek", "leak"), ("pipr", "pipe"), ("piep", "pipe"), ("rood", "roof"), ("uo", "up"),
    ("otu", "out"), ("oit", "out"), ("thru", "through"), ("propain", "propane"), ("babby", "baby"), ("bsby", "baby"),
    ("gad", "gas"), ("gasleak", "gas leak"), ("fure", "fire"), ("heta", "heat"), ("lesk", "leak"), ("wier", "wire"),
    ("rooof", "roof"), ("egs", "eggs"), ("fluded", "flooded"), ("lockedout", "locked out"), ("tre", "tree"),
];
/// Real words that are one typo away from a keyword.
const NOT_TYPOS: &str = "baking balking banking barking basking bucking boiled bicker beaker brake bloke broker brooke burping burying burnt bust \
    coding coping combing flakes flamed flares flumes frames floored flooring heated header healer heather hater leading leaning leaping leasing leaving \
    looked lacked licked locker locket meeting outset pane pouting sell sells shell shells small spell spells swell \
    smelly smelt spoke stoke smoky smokey smoker stoking sparkling speaking sparing spanking sharks sparky straying spaying stocked \
    shocker tapped tripped trapper wafer wager waiter walter waver waster sewer freeing \
    arching arming conditioned harry lighting lightening raising riding rinsing risking store story stormy";

/// `None` if there is nothing to correct.
pub(super) fn correct_typos(text: &str) -> Option<String> {
    let text = text.to_ascii_lowercase();
    let mut has_typo = false;
    let mut corrected = String::with_capacity(text.len());
    for piece in text.split_inclusive(|c: char| !c.is_alphabetic()) {
        let word = piece.trim_end_matches(|c: char| !c.is_alphabetic());
        let correction = correction(word);
        has_typo |= correction.is_some();
        corrected.extend([correction.unwrap_or(word), &piece[word.len()..]]);
    }
    has_typo.then_some(corrected)
}

fn correction(word: &str) -> Option<&'static str> {
    static WORDS: LazyLock<Vec<&str>> = LazyLock::new(|| KEYWORDS.split(' ').collect());
    let is_near = |keyword: &&str| {
        keyword.as_bytes().first() == word.as_bytes().first()
            && keyword.len().abs_diff(word.len()) <= 1
            && shares_start_or_end(word, keyword)
            && strsim::osa_distance(word, keyword) == 1
    };
    let is_real = || WORDS.contains(&word) || NOT_TYPOS.split(' ').any(|real| real == word);

    let known = KNOWN_TYPOS.iter().find(|(typo, _)| *typo == word).map(|(_, keyword)| *keyword);
    // A trailing "s" or "d" is an inflection, not a typo.
    known.or_else(|| {
        WORDS.iter().copied().find(is_near).filter(|keyword| {
            !is_real()
                && word.strip_suffix(['s', 'd']) != Some(keyword)
                && keyword.strip_suffix('s') != Some(word)
        })
    })
}

/// A cheap prefilter. Keywords have at least five letters, so one typo leaves the first two or the last one intact.
fn shares_start_or_end(word: &str, keyword: &str) -> bool {
    word.get(..2) == keyword.get(..2) || word.as_bytes().last() == keyword.as_bytes().last()
}
