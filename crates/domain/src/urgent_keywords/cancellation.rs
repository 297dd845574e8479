//! The three ways to say that a problem isn't an emergency today: a past date, thanks for fixing it, or "no rush".
//!
//! A false alarm is cheap to correct, and a missed emergency isn't. People in a hurry also leave out punctuation, so
//! being near a phrase isn't enough: a date or thanks counts only if it can't belong to a neighboring sentence.

use std::cell::OnceCell;

use super::clauses::{Clauses, Mention, is_among, strip_prefix, strip_suffix};
use super::negation::is_negated;

/// Anywhere in a message, these override all three. Like every list here, they're simplified.
#[rustfmt::skip]
const NOW: &[&str] = &[
    "now", "tonight", "still", "again", "since", "help", "urgent", "urgently", "asap", "is it safe",
    "is an emergency", "its an emergency", "s an emergency",
    "ahora", "ahorita", "ya", "esta noche", "desde", "otra vez", "ayuda", "urgente", "es una emergencia", "es una urgencia",
    "maintenant", "cette nuit", "ce soir", "depuis", "encore", "vite", "c est une urgence",
    "jetzt", "gerade", "grad", "heute", "seit", "wieder geplatzt", "schon wieder", "hilfe", "dringend", "ist ein notfall",
    "agora", "hoje", "esta noite", "de novo", "ajuda", "socorro", "uma emergencia",
    "الان", "الحين", "دلوقتي", "هلق", "الليلة", "من الصبح", "لسه", "مرة ثانية", "ضروري", "عاجل", "مستعجل",
    "حالة طارية",
];

const NO_RUSH: &[&str] = &["no rush", "no hurry", "sin prisa", "no hay prisa"];
const SOMEONE_ELSE_IS: &[&str] = &["is in", "s in", "seems in", "they re in", "are in"];

/// At least a season ago. Dates such as "two years ago" are parsed instead.
#[rustfmt::skip]
const DISTANT_DATES: &[&str] = &[
    "last year", "last winter", "last spring", "last summer", "last fall", "last autumn",
    "ano pasado", "invierno pasado", "verano pasado", "annee derniere", "an dernier", "hiver dernier",
    "letztes jahr", "letzten winter", "ano passado", "inverno passado", "السنة الماضية",
];
/// Too recent to rule out a hazard.
#[rustfmt::skip]
const RECENT_DATES: &[&str] = &[
    "last week", "last month", "semana pasada", "mes pasado", "semaine derniere", "mois dernier",
    "letzte woche", "letzten monat", "semana passada", "mes passado", "الاسبوع الماضي", "الشهر الماضي",
];
/// These may lead up to a date: "burst pipe last year", "inundación del año pasado".
const DATE_LINKS: &str = "pipe pipes del de el la le l do da no na";
const QUANTITIES: &str = "a about couple of few several one two three four five six seven eight nine ten";

const THANKS: &str = "thanks thank thx gracias merci danke obrigado obrigada";
#[rustfmt::skip]
const FOR_FIXING: &[&str] = &[
    "for fixing", "for repairing", "for stopping", "for handling", "for sorting out", "for taking care of",
    "por arreglar", "por reparar", "avoir repare", "por consertar",
];

const DEFINITE_ARTICLES: &str = "the that my our el la mi le l der die das o";
const CONJUNCTIONS: &str = "and but so y pero et mais und aber e mas";

/// Searches the whole message at most once for each kind of cue, and only after a phrase has matched.
pub(super) struct Cancellation<'a> {
    clauses: &'a Clauses,
    is_happening_now: OnceCell<bool>,
    says_no_rush: OnceCell<bool>,
}

impl<'a> Cancellation<'a> {
    pub(super) const fn new(clauses: &'a Clauses) -> Self {
        Self { clauses, is_happening_now: OnceCell::new(), says_no_rush: OnceCell::new() }
    }

    /// "No rush" doesn't make a gas leak safe.
    pub(super) fn can_wait(&self, is_hazard: bool) -> bool {
        !is_hazard && self.says_no_rush() && !self.is_happening_now()
    }

    pub(super) fn is_over(&self, problem: Mention<'_>, is_hazard: bool) -> bool {
        let is_dated = follows_date(problem, is_hazard) || precedes_date(problem, is_hazard);
        (is_dated || follows_thanks(problem)) && !self.is_happening_now()
    }

    fn says_no_rush(&self) -> bool {
        // "No rush on the invoice" is about something else, and "I said no rush" leads up to a "but".
        let is_about_the_problem = |cue: Mention<'_>| match cue.after {
            [preposition, object, _, ..] if is_among(preposition, "on for with about") => {
                is_among(object, "it this")
            }
            _ => cue.previous() != "said",
        };
        // "My landlord is in no rush" is a complaint.
        let is_their_own = |cue: Mention<'_>| {
            let follows = |lead_in: &&str| strip_suffix(cue.before, lead_in).is_some();
            follows(&"we are in") || !SOMEONE_ELSE_IS.iter().any(follows)
        };

        let counts = |cue| is_about_the_problem(cue) && is_their_own(cue);
        *self.says_no_rush.get_or_init(|| self.mentions(NO_RUSH).any(counts))
    }

    fn is_happening_now(&self) -> bool {
        let counts = |cue: Mention<'_>| match cue.first() {
            "again" => {
                !["thanks", "thank you"].iter().any(|thanks| strip_suffix(cue.before, thanks).is_some())
            }
            "urgent" | "urgente" => !is_negated(cue),
            _ => true,
        };
        *self.is_happening_now.get_or_init(|| self.mentions(NOW).any(counts))
    }

    fn mentions(&self, cues: &'static [&str]) -> impl Iterator<Item = Mention<'a>> {
        cues.iter().flat_map(|cue| self.clauses.mentions_of(cue))
    }
}

/// "Thanks for fixing the gas leak", but not "Thanks for fixing the furnace it's dead".
fn follows_thanks(problem: Mention<'_>) -> bool {
    let [before_article @ .., _] = problem.before else { return false };
    let before_verb = FOR_FIXING.iter().find_map(|verb| strip_suffix(before_article, verb));

    is_definite_noun(problem)
        && before_verb.is_some_and(|words| words.iter().any(|word| is_among(word, THANKS)))
}

/// "Last year's flood" or "Last year we had a flood", but not "We moved in last year gas leak".
fn follows_date(problem: Mention<'_>, is_hazard: bool) -> bool {
    if let Some(owner) = strip_suffix(problem.before, "s") {
        return named_dates(is_hazard).any(|date| strip_suffix(owner, date).is_some());
    }

    strip_date(problem.before, is_hazard).is_some_and(|between| {
        follows_past_verb(problem) && between.iter().all(|word| is_among(word, "i we there had was a an"))
    })
}

/// "A gas leak last year", but not "Gas leak last year you replaced the valve".
fn precedes_date(problem: Mention<'_>, is_hazard: bool) -> bool {
    let links = problem.after.iter().take_while(|word| is_among(word, DATE_LINKS)).count();
    let Some(rest) = strip_date(&problem.after[links..], is_hazard) else { return false };

    let ends_sentence = rest.first().is_none_or(|next| is_among(next, CONJUNCTIONS));
    // "The flood last year damaged my fence." Two words could be a whole sentence, as in "The pipe broke".
    let is_subject = is_definite_noun(problem) && (problem.words.len() == 1 || problem.last() == "leak");
    ends_sentence || is_subject || follows_past_verb(problem)
}

fn is_definite_noun(problem: Mention<'_>) -> bool {
    // "Fuga de gas" is as short as "gas leak".
    let length = problem.words.iter().filter(|word| !is_among(word, "de d")).count();
    is_among(problem.previous(), DEFINITE_ARTICLES) && length <= 2
}

fn follows_past_verb(problem: Mention<'_>) -> bool {
    let verb = problem.before.iter().rfind(|word| !is_among(word, "a an un una"));
    verb.is_some_and(|verb| is_among(verb, "had was tuvimos"))
}

fn named_dates(is_hazard: bool) -> impl Iterator<Item = &'static str> {
    let recent = if is_hazard { &[] } else { RECENT_DATES };
    DISTANT_DATES.iter().chain(recent).copied()
}

/// The words after a leading date, if it's old enough.
fn strip_date(words: &[String], is_hazard: bool) -> Option<&[String]> {
    if let Some(rest) = named_dates(is_hazard).find_map(|date| strip_prefix(words, date)) {
        return Some(rest);
    }

    let is_quantity = |word: &&String| is_among(word, QUANTITIES) || word.parse::<u8>().is_ok();
    let (quantity, rest) = words.split_at(words.iter().take_while(is_quantity).count());
    let (unit, rest) = rest.split_first()?;
    let is_distant = match unit.as_str() {
        "year" | "years" => true,
        "months" => !quantity.iter().any(|word| is_among(word, "2 two couple")),
        "month" | "week" | "weeks" => false,
        _ => return None,
    };

    if is_hazard && !is_distant { None } else { strip_prefix(rest, "ago") }
}
