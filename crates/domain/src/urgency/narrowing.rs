//! Where built-in phrases match more strictly, because stems, synonyms, and gaps would match ordinary requests.
//!
//! Owners' saved lists hold copies of the built-in phrases, so narrow a phrase here instead of rewording it.

/// "Pipe burst" matches "the pipe has just now burst".
pub(super) const USUAL_GAP: usize = 3;

#[rustfmt::skip]
const WITHOUT_GAP: &[&str] = &["on fire", "house fire", "break in", "raining in", "monoxide in"];
#[rustfmt::skip]
const WITH_ONE_WORD_GAP: &[&str] = &[
    "no water", "no power", "no heating", "locked out", "come now", "come quickly", "small fire", "electrical fire",
    "is burning", "live wire", "cable down", "filling up", "broke in", "frozen pipe",
];

/// These share a stem with a keyword, but not its meaning.
#[rustfmt::skip]
const UNRELATED_FORMS: &[&str] = &[
    "trap", "traps", "trapping", "soak", "soaks", "melt", "melts", "buzz", "emerge", "emerges", "emerged", "emerging",
    "fired", "firing", "flashing", "living", "powered", "watering", "heated",
];

/// Words that only describe a part when one of these follows: "fire pit", "heat pump".
#[rustfmt::skip]
const PART_NAMES: &[(&str, &str)] = &[
    ("fire", "pit place brick sprinkler extinguisher door rated block blocking caulk table box wood code hydrant"),
    ("flame", "sensor rollout retardant"),
    ("burning", "stove fireplace insert"),
    ("spark", "igniter ignitor ignition electrode module"),
    ("heat", "tape gun shield"),
    ("hot", "tub water"),
    ("power", "washer wash washing tool strip cord vent outlet"),
    ("water", "softener filter hammer damage stain repellent repellant shield"),
    ("overflow", "drain pipe tube valve gasket plate cover pan hole switch"),
    ("sewage", "pump ejector grinder pipe line"),
    ("soaking", "tub"),
    ("flood", "lamp sensor vent insurance"),
    ("drip", "edge pan tray irrigation"),
    ("rim", "joist"),
    ("emergency", "shutoff disconnect generator switch"),
];
/// A part that leaks or has failed is still an emergency, so its name only counts in a clause without these.
const FAILURES: [&str; 6] = ["leak", "fail", "backing", "backed", "pour", "broke"];

const DETECTORS: [&str; 3] = ["detector", "alarm", "sensor"];
const SHOPPING_VERBS: [&str; 6] = ["need", "want", "buy", "replace", "install", "necesito"];
const ARTICLES: [&str; 5] = ["a", "new", "my", "our", "un"];
/// "Detector de monóxido de carbono"
const DETECTOR_WORDS_MAX: usize = 5;

/// The most words that may come between two words of the phrase.
pub(super) fn gap(phrase: &str) -> usize {
    if WITHOUT_GAP.contains(&phrase) {
        0
    } else if WITH_ONE_WORD_GAP.contains(&phrase) {
        1
    } else {
        USUAL_GAP
    }
}

pub(super) fn has_synonyms(phrase: &str, word: &str) -> bool {
    match word {
        "come" => false,
        "ceiling" => {
            ["water coming ceiling", "ceiling leaking", "ceiling collapsed", "ceiling fell"].contains(&phrase)
        }
        _ => true,
    }
}

/// Whether the clause's word at `index` only looks like a word of a built-in phrase.
pub(super) fn is_lookalike(words: &[String], index: usize) -> bool {
    let word = words[index].as_str();
    let next = words.get(index + 1).map_or("", |next| next.trim_end_matches('s'));
    let names_part =
        |(first, parts): &(&str, &str)| *first == word && parts.split(' ').any(|part| part == next);
    let is_failure = |word: &String| FAILURES.iter().any(|failure| word.starts_with(failure));
    // People in a hurry leave out punctuation: "stove on fire extinguisher empty".
    let is_ablaze = match &words[..index] {
        [.., before, _] if matches!(before.as_str(), "quote" | "price" | "estimate") => false,
        [.., last] => matches!(last.as_str(), "on" | "caught") && word == "fire" && next != "pit",
        [] => false,
    };
    UNRELATED_FORMS.contains(&word)
        || (matches!(word, "burned" | "burnt" | "burns") && next == "out")
        || (PART_NAMES.iter().any(names_part) && !is_ablaze && !words.iter().any(is_failure))
}

/// Whether a one-word keyword only names what the customer wants: "Need a carbon monoxide detector".
pub(super) fn is_wanted_detector(words: &[String], index: usize) -> bool {
    let asks = |pair: &[String]| SHOPPING_VERBS.contains(&&*pair[0]) && ARTICLES.contains(&&*pair[1]);
    let before = &words[index.saturating_sub(DETECTOR_WORDS_MAX)..index];
    before.windows(2).any(asks)
        && before.iter().chain(words.get(index + 1)).any(|word| DETECTORS.contains(&word.as_str()))
}
