//! Arabic stemming: words inflect at the start and in the middle, and spelling varies by country.

/// The part shared by all spellings of "water" and "electricity", which occur in most emergencies.
pub(super) fn shared_stem(word: &str) -> Option<&'static str> {
    match word.strip_prefix("ال").unwrap_or(word) {
        "ماء" | "مياه" | "مي" | "ميه" | "مية" | "موية" | "مويه" => Some("م"),
        "كهرباء" | "كهربا" => Some("كهربا"),
        _ => None,
    }
}

/// The three-letter root of a stem that follows a common pattern, so "comes down", "coming down", and "came
/// down" all match.
pub(super) fn root(stem: String) -> String {
    let letters: Vec<char> = stem.chars().collect();
    match letters[..] {
        [a, 'ا', b, c] | ['ي' | 'ت' | 'ن', a, b, c] => [a, b, c].iter().collect(),
        ['ا', 'ن' | 'ت', a, b, c] | ['م', a, b, 'و', c] | ['ت', a, b, 'ي', c] => {
            [a, b, c].iter().collect()
        }
        _ => stem,
    }
}
