//! Decides whether a submission is urgent, from what the customer typed or chose.

use super::FieldRole;
use super::field::{Field, InputKind, is_among, without_street};
use super::field_roles::{Entry, MESSAGE_WORDS};
use crate::urgency::detect::Urgency;
use crate::urgent_keywords::{UrgentKeywords, is_hazard};

const URGENT_LABELS: &str = "emergency urgent emergencia urgente urgence notfall dringend";
/// After "emergency", these make a label ask something else.
const OTHER_TOPICS: &str = "contact phone number rate rates fee fees terms plan";
const TERMS: &str =
    "understand agree accept acknowledge terms privacy policy disclaimer consent agreement acknowledgment";
const CONTACT_DETAILS: &str = "name firstname lastname surname company contact phone number email website address addr street city \
    town state province county neighborhood zip postcode postal direccion adresse strasse endereco";
const NEGATIONS: &str = "no not non nein nicht kein nao pas";
/// A longer answer was probably typed.
const OPTION_WORDS_MAX: usize = 3;
const DETAIL_WORDS_MAX: usize = 3;

pub(super) fn detect(entries: &[Entry<'_>], keywords: &UrgentKeywords) -> Option<Urgency> {
    let questions = || entries.iter().filter(|entry| entry.role == FieldRole::Emergency);
    let is_marked = questions().any(marks_urgent);
    let is_denied = !is_marked && questions().any(|entry| is_denial(entry.field));

    let mut has_keyword = false;
    for entry in entries {
        let Some(text) = own_words(entry) else { continue };
        let may_be_terms = entry.role == FieldRole::Other && leads_with_terms(&entry.field.choice());
        let keyword = if is_denied || may_be_terms {
            keywords.matches_description(&text)
        } else if is_option(entry) {
            keywords.matches(&text)
        } else {
            // Sales pitches say "urgent" and "ASAP".
            keywords.matches_beyond_haste(&text)
        };

        if (is_marked || keyword.is_some()) && is_hazard(&text) {
            return Some(Urgency::hazard(is_marked));
        }
        has_keyword |= keyword.is_some();
    }

    Urgency::from_signals(has_keyword, is_marked)
}

/// What the customer said about the job in this field, if anything.
fn own_words(entry: &Entry<'_>) -> Option<String> {
    let field = entry.field;
    let is_about_job = match entry.role {
        FieldRole::Message | FieldRole::Emergency => true,
        FieldRole::Other => {
            entry.chosen.is_none() && !is_contact_detail(field) && !is_terms(field) && !field.is_link()
        }
        _ => false,
    };
    if !is_about_job {
        return None;
    }

    // A checked box's label is the option that they chose. A yes to "Do you smell gas?" is too serious to skip.
    let label = field.label.replace('?', "");
    let is_checked_option = (field.is_checked() || field.kind == InputKind::Checkbox)
        && label == field.label
        && !field.mentions(URGENT_LABELS);
    if field.is_yes() && (is_checked_option || is_hazard(&label)) {
        return Some(format!("{label}. {}", field.value));
    }
    Some(without_street(&field.value).to_owned())
}

fn is_option(entry: &Entry<'_>) -> bool {
    let field = entry.field;
    let is_short = field.value.split_whitespace().nth(OPTION_WORDS_MAX).is_none();
    let is_message = entry.role == FieldRole::Message
        || field.kind == InputKind::LongText
        || field.mentions(MESSAGE_WORDS);
    entry.role == FieldRole::Emergency
        || field.is_choice()
        || field.mentions("urgency priority when")
        || (is_short && !is_message)
}

/// A checkbox may send any text as its value.
fn marks_urgent(entry: &Entry<'_>) -> bool {
    let field = entry.field;
    let is_statement =
        field.is_named("emergency,urgent") && field.value.split(' ').nth(OPTION_WORDS_MAX).is_some();
    let is_checkbox =
        (field.kind == InputKind::Checkbox || is_statement) && !field.mentions("how level when or");
    field.is_yes()
        || ((is_checkbox || entry.chosen.is_some()) && !field.value.is_empty() && !is_denial(field))
}

fn is_denial(field: &Field) -> bool {
    let choice = field.choice();
    let words: Vec<&str> = choice.split(' ').collect();
    let starts_negative = is_among(words[0], NEGATIONS) && !words.contains(&"sure");
    let negates_urgent = words
        .iter()
        .skip_while(|word| !is_among(word, NEGATIONS))
        .take(3)
        .any(|word| is_among(word, URGENT_LABELS));
    let can_wait = choice.contains("can wait") && !words.iter().any(|word| is_among(word, "not don dont"));
    field.is_no() || starts_negative || negates_urgent || can_wait
}

pub(super) fn asks_if_urgent(field: &Field) -> bool {
    let asks_something_else = |name: &String| {
        let words: Vec<&str> = name.split(' ').collect();
        words.iter().position(|word| is_among(word, URGENT_LABELS)).is_some_and(|index| {
            words[..index].iter().any(|word| is_among(word, "not non describe"))
                || words.get(index + 1).is_some_and(|word| is_among(word, OTHER_TOPICS))
        })
    };
    field.mentions(URGENT_LABELS)
        && field.kind != InputKind::LongText
        && !field.names.iter().any(asks_something_else)
        && !is_terms(field)
}

fn leads_with_terms(text: &str) -> bool {
    text.split(' ').take_while(|word| !is_among(word, URGENT_LABELS)).any(|word| is_among(word, TERMS))
}

/// "I accept emergency rates" is, but "This is an emergency, and I accept the rates" isn't.
fn is_terms(field: &Field) -> bool {
    let is_chosen = field.is_choice() || field.mentions("checkbox acceptance");
    field.kind == InputKind::Terms
        || (field.names[0].starts_with("if ") && field.is_checked() && !field.mentions("check"))
        || (leads_with_terms(&field.names[0]) && (field.is_yes() || !field.mentions(MESSAGE_WORDS)))
        || (is_chosen && !field.is_yes() && leads_with_terms(&field.choice()))
}

/// A label's last word is its subject: "contact notes" isn't a detail, and neither is "What should we address?"
pub(super) fn is_contact_detail(field: &Field) -> bool {
    let has_detail_label = field.names.iter().any(|name| {
        name.split(' ').count() <= DETAIL_WORDS_MAX
            && name.rsplit(' ').next().is_some_and(|word| is_among(word, CONTACT_DETAILS))
    });
    let is_job_title = field.is_named("task name,category name,service name");
    matches!(field.kind, InputKind::Name | InputKind::Phone | InputKind::Email | InputKind::Address)
        || (has_detail_label
            && !is_job_title
            && !field.mentions(MESSAGE_WORDS)
            && !field.mentions("reason we us"))
        || (field.value.contains('@') && !field.value.contains(' '))
}
