//! Detects a negated phrase. The lists of all languages apply, since "urgent" is a word in several.

use super::clauses::{Mention, is_among};

/// Words that negate the next one: "not urgent".
#[rustfmt::skip]
const NEGATIONS: &[&str] = &[
    "no", "non", "not", "nothing", "never", "hardly", "without", "nobody",
    "ni", "nada", "ninguna", "ningun", "sin", "tampoco",
    "pas", "rien", "aucun", "aucune", "sans", "jamais",
    "nicht", "nichts", "nix", "kein", "keine", "keinen", "keinerlei", "ohne", "nie",
    "nao", "nem", "nenhum", "nenhuma", "sem",
    "لا", "ليس", "ليست", "مو", "مش", "ما", "غير", "بدون", "مب", "مافي",
];

/// Words that may come between a negation and the phrase: "not an emergency", "nothing really urgent".
#[rustfmt::skip]
const FILLERS: &[&str] = &[
    "a", "an", "any", "at", "all", "so", "such", "that", "too", "very", "really", "super", "more", "yet", "s",
    "es", "era", "de", "un", "una", "muy", "tan", "hay", "que", "sea",
    "d", "l", "du", "une", "le", "la", "tres", "si", "trop", "vraiment", "bien", "forcement",
    "sehr", "ganz", "wirklich", "besonders", "direkt", "der", "die", "das", "ein", "eine", "einen",
    "e", "um", "uma", "muito", "tao", "ha", "seja",
    "حالة", "في", "شي", "شيء", "هو", "هي", "جدا", "كثير",
];

/// These need no other word to be an emergency, so a denial reaches further: "I don't see any smoke".
const BARE_HAZARDS: &str = "fire flames smoke monoxide";
const HAZARD_FILLERS: &str = "have see smell visible sign signs of on catch carbon";

/// "No gas leak" is a denial, but in "I tried and I can't gas leak", a new sentence starts at the noun.
const NOUNS: &str = "gas water smoke fire flames carbon co power pipe sewage sparks";
const VERB_NEGATIONS: &str = "not nothing never nobody";

pub(super) fn is_negated(phrase: Mention<'_>) -> bool {
    let is_negative_itself = NEGATIONS.contains(&phrase.first());
    if is_negative_itself {
        return false;
    }

    // The "no" in "no sparks or smoke" covers both.
    let before = match phrase.before {
        [before_list @ .., _, or] if or == "or" => before_list,
        before => before,
    };
    let is_bare_hazard = phrase.words.len() == 1 && is_among(phrase.first(), BARE_HAZARDS);
    let is_filler =
        |word: &str| FILLERS.contains(&word) || (is_bare_hazard && is_among(word, HAZARD_FILLERS));
    let Some(index) = before.iter().rposition(|word| !is_filler(word)) else { return false };

    NEGATIONS.contains(&before[index].as_str()) && !ends_another_sentence(phrase, index)
}

/// Whether the negation at `index` belongs to the words before it.
fn ends_another_sentence(phrase: Mention<'_>, index: usize) -> bool {
    let negation = phrase.before[index].as_str();
    let previous = phrase.before[..index].last().map_or("", String::as_str);
    let next = phrase.before.get(index + 1).map_or(phrase.first(), String::as_str);

    match (previous, negation) {
        ("oh" | "ay" | "ah", _) | ("or" | "hope" | "guess", "not") | ("did" | "does", "nothing") => true,
        // Only a verb can follow "can't".
        ("can", "not") => !is_among(next, "smell see"),
        _ => is_among(negation, VERB_NEGATIONS) && is_among(next, NOUNS),
    }
}
