//! Where built-in phrases match more strictly, because stems, synonyms, and gaps would match ordinary requests.
//!
//! Owners' saved lists hold copies of the built-in phrases, so narrow a phrase here instead of rewording it.

use super::clauses::{Clauses, Mention, is_among, strip_prefix, strip_suffix};
use super::negation::is_negated;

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
    ("flame", "sensor rollout retardant"),
    ("burning", "stove fireplace insert"),
    ("spark", "plug arrestor igniter ignitor ignition electrode module"),
    ("heat", "tape gun shield"),
    ("hot", "tub water"),
    ("power", "washer wash washing tool strip cord vent outlet"),
    ("water", "softener filter hammer damage stain repellent repellant shield"),
    ("overflow", "drain pipe tube valve gasket plate cover pan hole switch"),
    ("sewage", "pump ejector grinder pipe line"),
    ("soaking", "tub"),
    ("flood", "lamp light sensor vent insurance zone"),
    ("leak", "inspection detection test testing"),
    ("monoxide", "inspection test testing"),
    ("drip", "edge pan tray irrigation"),
    ("rim", "joist"),
    ("backup", "valve preventer prevention insurance coverage"),
    ("emergency", "shutoff disconnect generator switch"),
];
/// A part that leaks or has failed is still an emergency, so its name only counts in a clause without these.
const FAILURES: [&str; 6] = ["leak", "fail", "backing", "backed", "pour", "broke"];

/// After "fire" or "smoke", these name a thing or a service. Even a broken one isn't a fire.
const FIRE_THINGS: &str = "pit place brick sprinkler extinguisher door rated block blocking caulk table box wood code hydrant \
    alarm detector damage safety hazard risk inspection marshal station escape protection suppression insurance resistant ant island";
const SMOKE_THINGS: &str = "detector alarm test damage stain free chamber shop co carbon";

/// It's ordinary for these to buzz.
const APPLIANCES: &str = "fan light bulb fixture dimmer doorbell thermostat fridge refrigerator freezer dryer washer \
    dishwasher disposal microwave oven furnace heater ac pump";
/// In the same clause as an appliance, these make its buzzing worrying after all.
const WORRYING: &str = "alarm detector breaker panel fuse fusebox box meter outlet socket receptacle plug switch \
    wire wiring wall water hot dripping";
/// After these, an appliance only says where: "the alarm by the furnace".
const PLACES: &str = "by to near behind beside under above";

const GAS_PARTS: &str = "line pipe piping hose tubing flex main supply connector connection coupling fitting valve shutoff meter regulator flue vent propane";
/// After "cracked", these say that it isn't a gas part.
const FIXTURES: &str = "toilet sink tub bathtub shower tile faucet drain window";

const DETECTORS: &str = "detector detectors alarm alarms sensor sensors monitor detectores detetor";
const SHOPPING_WORDS: &str = "need want buy sell replace replacing install installing fit add test for are \
    necesito instalar instalan venden";
/// These may come between a shopping word and what a detector detects.
const DETECTOR_FILLERS: &str = "a the my our new two three some smoke and carbon gas water un de";
const STREETS: &str = "lane ln road rd street st drive dr avenue ave court ct trail";

/// After "emergency", these make it a service, unless the customer asks for it.
const EMERGENCY_SERVICES: &str = "callout callouts service services repairs work";
const EMERGENCY_THINGS: &str =
    "fee fees rate rates line number light lighting lights exit contact fund heat release";
const REQUESTS: &str = "need needs send requesting necesito necesitamos preciso besoin";
const REQUEST_WORDS_MAX: usize = 5;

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
    let word = Mention::new(words, index..index + 1);
    let is_other_meaning = match word.first() {
        "fire" => is_harmless_fire(word) || is_street_name(word),
        "smoke" => is_harmless_smoke(word) || is_street_name(word),
        "monoxide" | "monoxido" | "leak" => is_wanted_detector(word),
        "emergency" => is_emergency_service(word),
        "urgencia" | "urgencias" | "emergencia" | "emergencias" | "urgence" => {
            let names_service =
                matches!(word.before, [.., noun, of] if noun.starts_with("servic") && is_among(of, "de d"));
            names_service && !is_requested(word)
        }
        "urgent" | "dringend" => word.next() == "care" || follows_any(word, &["is it", "est ce", "ist es"]),
        "buzzing" | "buzzes" | "buzzed" => is_buzzing_appliance(word),
        "no" => is_lesser_outage(word),
        "burned" | "burnt" | "burns" => word.next() == "out",
        other => UNRELATED_FORMS.contains(&other),
    };

    is_other_meaning || names_working_part(word)
}

/// "No hot water in the basement" isn't a flood, and "prevent a sewer backup" isn't a backup.
pub(super) fn starts_with_lookalike(rewording: Mention<'_>) -> bool {
    match rewording.first() {
        "water" => follows_any(rewording, &["hot", "cold", "running", "prevent", "off", "off the"]),
        "sewer" | "septic" => follows_any(rewording, &["prevent", "prevent a", "prevent another"]),
        _ => false,
    }
}

fn follows_any(word: Mention<'_>, phrases: &[&str]) -> bool {
    phrases.iter().any(|phrase| strip_suffix(word.before, phrase).is_some())
}

fn is_followed_by(word: Mention<'_>, nouns: &str) -> bool {
    is_among(word.next().trim_end_matches('s'), nouns)
}

fn names_working_part(word: Mention<'_>) -> bool {
    let names_part =
        PART_NAMES.iter().any(|(first, parts)| *first == word.first() && is_followed_by(word, parts));
    let is_failure = |other: &String| FAILURES.iter().any(|failure| other.starts_with(failure));

    names_part && !word.before.iter().chain(word.after).any(is_failure)
}

/// Whether it's a "cracked" that can't be about the gas: "a gas water heater, and a cracked toilet".
pub(super) fn is_other_crack(event: Mention<'_>, clauses: &Clauses) -> bool {
    let mut words = clauses.iter().flat_map(|clause| &clause.words);
    let names_gas_part = words.any(|word| is_among(word.trim_end_matches('s'), GAS_PARTS));

    event.words == ["cracked"] && (!names_gas_part || is_followed_by(event, FIXTURES))
}

fn is_buzzing_appliance(buzzing: Mention<'_>) -> bool {
    let is_any = |word: &String, things| is_among(word.trim_end_matches('s'), things);
    let is_water_heater = |rest: &[String]| {
        ["water heater", "hot water heater"].iter().any(|name| strip_prefix(rest, name).is_some())
    };
    let has_worrying_word = |words: &[String]| {
        (0..words.len()).any(|at| is_any(&words[at], WORRYING) && !is_water_heater(&words[at..]))
    };
    let is_worrying = has_worrying_word(buzzing.before) || has_worrying_word(buzzing.after);

    // In "The lights are out and the wall is buzzing", the lights belong to another sentence.
    let is_conjunction = |word: &String| is_among(word, "and but");
    let before = buzzing.before.rsplit(is_conjunction).next().unwrap_or_default();
    let after = buzzing.after.split(is_conjunction).next().unwrap_or_default();
    let mut subject = before.iter().chain(after).take_while(|word| !is_among(word, PLACES));

    !is_worrying && subject.any(|word| is_any(word, APPLIANCES))
}

/// "No hot water", or "no water pressure in the shower".
fn is_lesser_outage(no: Mention<'_>) -> bool {
    let is_one_fixture = strip_prefix(no.after, "water pressure in")
        .is_some_and(|place| !place.iter().any(|word| is_among(word, "house home building any anywhere")));

    is_one_fixture || strip_prefix(no.after, "hot water").is_some()
}

fn is_harmless_fire(fire: Mention<'_>) -> bool {
    // People in a hurry leave out punctuation: "stove on fire extinguisher empty".
    let is_quote = matches!(fire.before, [.., noun, _] if is_among(noun, "quote price estimate"));
    let is_ablaze = is_among(fire.previous(), "on caught") && !is_quote;
    let is_reported = follows_any(fire, &["there is a", "there s a", "theres a"]);
    if (is_ablaze || is_reported) && !is_followed_by(fire, "pit hydrant") {
        return false;
    }

    // Boilers fire up.
    let is_verb = match fire.before {
        [.., verb, not] if not == "not" => is_among(verb, "won will doesn does didn did wouldn"),
        [.., verb, to] if to == "to" => is_among(verb, "fails failed failing tries trying refuses slow it"),
        _ => false,
    };
    let fires_up =
        fire.next() == "up" && fire.after.get(1).is_none_or(|next| !is_among(next, "in on stairs here"));
    // In British English, a gas fire is a heater.
    let is_heater = is_among(fire.previous(), "gas electric log")
        && match fire.before {
            [.., verb, article, _] if is_among(article, "a an") => {
                is_among(verb, SHOPPING_WORDS) || verb == "service"
            }
            [.., owner, _] => is_among(owner, "the my our new"),
            _ => false,
        };
    let is_combined_detector = strip_prefix(fire.after, "and smoke").is_some();

    is_verb || fires_up || is_heater || is_combined_detector || is_followed_by(fire, FIRE_THINGS)
}

fn is_harmless_smoke(smoke: Mention<'_>) -> bool {
    if follows_any(smoke, &["smell", "smells like", "see", "full of", "filled with", "there is", "there s"]) {
        return false;
    }

    let is_tobacco =
        follows_any(smoke, &["i", "we", "don not", "doesn not", "do you", "does anyone", "cigarette"]);
    let is_combined_detector =
        matches!(smoke.after, [and, co, ..] if and == "and" && is_among(co, "co carbon"));

    is_tobacco || is_combined_detector || is_followed_by(smoke, SMOKE_THINGS)
}

/// "Need a carbon monoxide detector". Any other mention of one may mean that it's going off.
fn is_wanted_detector(danger: Mention<'_>) -> bool {
    // In Spanish, the noun comes first.
    let before_name = match danger.before {
        [before @ .., noun, of] if of == "de" && is_among(noun, DETECTORS) => before,
        before if is_among(danger.next(), DETECTORS) => before,
        _ => return false,
    };

    let lead_in = before_name.iter().rfind(|word| !is_among(word, DETECTOR_FILLERS));
    let is_shopping = lead_in.is_some_and(|word| is_among(word, SHOPPING_WORDS));
    let is_service = danger
        .after
        .get(1)
        .is_some_and(|word| is_among(word, "install installation installed replacement replaced battery"));
    // A contact form may ask this.
    let is_question = follows_any(danger, &["you have carbon", "you have a carbon"]);
    is_shopping || is_service || is_question
}

/// "12 Smoke Tree Lane"
fn is_street_name(word: Mention<'_>) -> bool {
    word.previous().parse::<u32>().is_ok() && word.after.iter().take(2).any(|next| is_among(next, STREETS))
}

fn is_emergency_service(emergency: Mention<'_>) -> bool {
    let is_declared = matches!(emergency.before, [.., verb, an] if an == "an" && is_among(verb, "is s its"));
    let is_service = is_among(emergency.next(), EMERGENCY_SERVICES) && !is_requested(emergency);

    !is_declared && (is_service || is_among(emergency.next(), EMERGENCY_THINGS))
}

fn is_requested(service: Mention<'_>) -> bool {
    let near = &service.before[service.before.len().saturating_sub(REQUEST_WORDS_MAX)..];
    let verb = near.iter().rposition(|word| is_among(word, REQUESTS));
    let is_needed = service.after.get(1).is_some_and(|word| word == "needed");
    is_needed || verb.is_some_and(|verb| !is_negated(Mention::new(near, verb..verb + 1)))
}
