//! Gravity Forms sends an entry with numbers instead of labels. The parts of field 4 are `4.1`, `4.2`, and so on.

use std::collections::BTreeMap;

use crate::contact_forms::answers::{Answer, Answers};
use crate::contact_forms::field::{InputKind, without_street};
use crate::contact_forms::payload::Payload;

/// A field without parts has only part 0.
type Parts = BTreeMap<u16, String>;

pub(super) fn read(entry: &Payload, answers: &mut Answers) {
    // The owner may have named the fields.
    if entry.has_lead_keys() {
        return;
    }

    let mut fields = BTreeMap::<u16, Parts>::new();
    for (key, value) in entry.entries() {
        let (field, part) = key.split_once('.').unwrap_or((key, "0"));
        if let (Ok(field), Ok(part)) = (field.parse(), part.parse()) {
            fields.entry(field).or_default().insert(part, text(value));
        }
    }

    for (field, parts) in fields {
        if let Some(answer) = combine(&field.to_string(), &parts) {
            answers.push(answer);
            continue;
        }
        for (part, value) in parts {
            answers.push(match part {
                0 => Answer::new(&field.to_string(), None, value, InputKind::Unknown),
                _ => Answer::new(&format!("{field}.{part}"), None, value, InputKind::Checkbox),
            });
        }
    }
}

/// Several files or choices arrive as JSON in a string.
fn text(value: &Payload) -> String {
    let list =
        value.as_text().filter(|text| text.starts_with('[')).and_then(|text| Payload::from_json(text).ok());
    list.as_ref().unwrap_or(value).texts().join(", ")
}

/// Tells a name, an address, and a consent field from a list of checkboxes by which parts they have.
fn combine(id: &str, parts: &Parts) -> Option<Answer> {
    let part = |number| parts.get(&number).map_or("", String::as_str);
    let filled = || parts.values().map(String::as_str).filter(|text| !text.is_empty()).collect::<Vec<_>>();
    if parts.contains_key(&3) && parts.contains_key(&6) && !parts.contains_key(&1) {
        return Some(Answer::new(id, Some("Name"), filled().join(" "), InputKind::Name));
    }
    if !part(2).is_empty() && (part(1) == "1" || part(3).parse::<u32>().is_ok()) {
        let value = if part(1) == "1" { "Yes" } else { "No" };
        return Some(Answer::new(id, Some(part(2)), value.to_owned(), InputKind::Terms));
    }
    let starts_with_number =
        |text: &str| text.split([' ', '-']).next().is_some_and(|word| word.parse::<u32>().is_ok());
    let is_address =
        !part(3).is_empty() && (without_street(part(1)) != part(1) || starts_with_number(part(5)));
    is_address.then(|| Answer::new(id, Some("Address"), filled().join(", "), InputKind::Address))
}
