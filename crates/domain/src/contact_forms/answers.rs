//! Finds the answers in any layout: named values, nested groups, and objects that hold a question and its answer.

use std::collections::HashMap;

use super::field::{InputKind, is_among, readable};
use super::payload::{Payload, short_key};

const ANSWERS_MAX: usize = 500;
const ANSWER_KEYS: &str = "answer answers response string_value value values field_value fieldValue";
const QUESTION_KEYS: &str =
    "question title label field_label fieldLabel column_name question/title question/text";
/// With any other key, an object may hold something that the customer wrote.
const UNANSWERED_KEYS: &str = "question title label field_label fieldLabel field column_name column_id id field_id \
    fieldId key name field_name fieldName type field_type fieldType required";
const ID_KEYS: &str = "column_id name field_name fieldName id field_id fieldId key";
/// What the customer typed after choosing "Other".
const WRITE_IN_KEYS: &str = "other_text otherText other_value otherValue";
const OPTION_KEYS: &str = "options choices checked selected";
/// Groups that describe the form.
const DEFINITIONS: &str = "definition schema headers _context";
/// Groups that the website fills in.
const HIDDEN_GROUPS: &str = "meta metadata context hidden utm tracking page campaign";
/// Groups whose name and phone number aren't the customer's.
const OTHER_SUBJECTS: &str = "business company site category service product landlord tenant";

/// A field as it was sent.
#[derive(Default)]
pub(super) struct Answer {
    /// The name of the enclosing group.
    pub(super) group: String,
    /// Empty if only the label identifies it.
    pub(super) id: String,
    pub(super) label: Option<String>,
    pub(super) value: String,
    pub(super) kind: InputKind,
}

impl Answer {
    pub(super) fn new(id: &str, label: Option<&str>, value: String, kind: InputKind) -> Self {
        let label = label.map(|label| short_key(label).to_owned());
        Self { group: String::new(), id: short_key(id).to_owned(), label, value, kind }
    }
}

#[derive(Default)]
pub(super) struct Answers(pub(super) Vec<Answer>);

/// Where a value is, within a payload.
#[derive(Clone, Copy, Default)]
pub(super) struct Place<'a> {
    pub(super) group: &'a str,
    /// Applies to everything inside.
    pub(super) kind: Option<InputKind>,
}

impl Answers {
    pub(super) const fn is_full(&self) -> bool {
        self.0.len() >= ANSWERS_MAX
    }

    pub(super) fn push(&mut self, answer: Answer) {
        if !answer.value.is_empty() && !self.is_full() {
            self.0.push(answer);
        }
    }

    pub(super) fn add_entries(&mut self, place: Place<'_>, group: &Payload) {
        let is_list = group.is_list();
        // Among `{"name": …, "values": […]}` entries, one with only a name is a question that wasn't answered.
        let lists_questions = is_list && group.entries().any(|(_, node)| has_only_values(node));

        for (key, node) in group.entries() {
            let is_unanswered = lists_questions && node.has("name") && node.has_only(UNANSWERED_KEYS);
            if !is_unanswered {
                self.add(place, if is_list { "" } else { key }, node);
            }
        }
    }

    pub(super) fn add(&mut self, place: Place<'_>, key: &str, node: &Payload) {
        if self.is_full() {
            return;
        }

        let name = key.to_ascii_lowercase();
        let question = question_and_answer(key, node);
        let has_other_fields =
            question.as_ref().is_some_and(|answer| !answer.id.is_empty() || answer.label.is_some());

        if let Some(mut answer) = question.or_else(|| named_value(key, node)) {
            if answer.label.is_none() && is_among(place.group, OTHER_SUBJECTS) {
                answer.id = format!("{}_{}", place.group, answer.id);
            }
            self.push(Answer {
                group: place.group.to_owned(),
                kind: place.kind.unwrap_or(answer.kind),
                ..answer
            });
            if has_other_fields {
                self.add_other_fields(place, node);
            }
        } else if !is_among(&name, DEFINITIONS) {
            let kind = place.kind.or(is_among(&name, HIDDEN_GROUPS).then_some(InputKind::Hidden));
            self.add_entries(Place { group: if key.is_empty() { place.group } else { &name }, kind }, node);
        }
    }

    /// An object that looks like one answer may hold more: `{"name": "Ann", "value": "500", "problem": "Gas leak"}`.
    fn add_other_fields(&mut self, place: Place<'_>, node: &Payload) {
        let read_keys = [ANSWER_KEYS, UNANSWERED_KEYS, WRITE_IN_KEYS, OPTION_KEYS];
        let was_read = |key| read_keys.iter().any(|keys| is_among(key, keys));
        let answer = ANSWER_KEYS.split(' ').find_map(|key| node.get(key)).map(Payload::texts);

        for (key, field) in node.entries() {
            let repeats_answer = Some(field.texts()) == answer;
            if !was_read(key) && !repeats_answer {
                self.add(place, key, field);
            }
        }
    }
}

/// Reads an object such as `{"label": "Name", "value": "Ada"}`.
fn question_and_answer(key: &str, node: &Payload) -> Option<Answer> {
    let answer = ANSWER_KEYS.split(' ').find_map(|key| node.get(key));
    // Beside a name, a `field` with no spaces is only an ID.
    let field = node.text("field").filter(|field| field.contains(' ') || !node.has("name"));
    let label = node.text(QUESTION_KEYS).or(field);
    // Some senders wrap every answer in a list, so one there is no sign of checkboxes.
    let has_values = label.is_none() && has_only_values(node);
    let is_question = match (label, answer) {
        (Some(_), Some(_)) => {
            node.has("question label field_label fieldLabel id") || !node.has("description answers")
        }
        (Some(_), None) => {
            node.has(OPTION_KEYS) || (node.has_only(UNANSWERED_KEYS) && (key.is_empty() || node.has("id")))
        }
        (None, _) => {
            let has_answer = node.has("answer string_value value field_value fieldValue") || has_values;
            has_answer && !node.has("description")
        }
    };
    if !is_question || node.has_lead_keys() {
        return None;
    }

    let input_type = node.text("type field_type fieldType").unwrap_or_default();
    let options = || node.items("options").chain(node.items("choices"));
    // Tally repeats each checkbox as a field of its own.
    let is_repeat = input_type == "CHECKBOXES"
        && answer.is_some_and(|answer| matches!(answer.as_text(), Some("Yes" | "No")));
    if is_repeat || input_type.contains("captcha") || input_type == "password" {
        return Some(Answer::default());
    }

    let id = node.text(ID_KEYS).unwrap_or(key);
    if node.has("checked selected") {
        let value = if node.texts().is_empty() { "" } else { "Yes" };
        return Some(Answer::new(id, label, value.to_owned(), InputKind::Checkbox));
    }

    let mut option_texts: HashMap<&str, &str> =
        options().filter_map(|option| option.text("id value").zip(option.text("text label"))).collect();
    let chosen = match answer {
        Some(answer) => answer.texts(),
        None => options().filter(|option| option.has("checked selected")).flat_map(Payload::texts).collect(),
    };
    let mut texts: Vec<&str> = chosen.into_iter().map(|id| option_texts.remove(id).unwrap_or(id)).collect();
    texts.extend(node.text(WRITE_IN_KEYS));

    let kind = match InputKind::from_type(input_type) {
        InputKind::Unknown if answer.is_some_and(|answer| answer.has("first")) => InputKind::Name,
        InputKind::Unknown if options().next().is_some() => InputKind::Choice,
        InputKind::Unknown if answer.is_some_and(Payload::is_list) && !has_values => InputKind::Checkbox,
        kind => kind,
    };
    Some(Answer::new(id, label, join(&texts, kind), kind))
}

/// Whether the object is like `{"name": "Do you smell gas?", "values": ["Yes"]}`. An empty list wasn't answered.
fn has_only_values(node: &Payload) -> bool {
    let Some(values) = node.get("values") else { return false };

    let is_group = !values.is_list() && values.entries().next().is_some();
    let has_only_texts = !is_group && values.entries().all(|(_, item)| item.as_text().is_some());
    has_only_texts && node.entries().all(|(key, _)| key == "values" || is_among(key, UNANSWERED_KEYS))
}

/// Reads a text, a list of them, or a value in several parts. `None` for a group of fields.
pub(super) fn named_value(key: &str, node: &Payload) -> Option<Answer> {
    let name = key.to_ascii_lowercase();
    let is_single = |node: &Payload| {
        node.as_text().is_some() || (node.has("url") && node.has("filename fileName mimeType size"))
    };
    let is_contact = node.has_lead_keys() || node.has("name first_name firstName");

    let kind = if is_single(node) {
        InputKind::Unknown
    } else if node.is_list() && key != "fields" && node.entries().all(|(_, item)| is_single(item)) {
        InputKind::Checkbox
    } else if node.has_only("prefix first middle last suffix") {
        let parts: Vec<&str> =
            ["first", "middle", "last"].into_iter().filter_map(|part| node.text(part)).collect();
        return Some(Answer::new(key, None, parts.join(" "), InputKind::Name));
    } else if node.has("area full") && !name.contains("name") && node.has_only("country area phone full") {
        InputKind::Phone
    } else if !is_contact && (name.ends_with("address") || name == "location" || node.has("addr_line1")) {
        InputKind::Address
    } else {
        return None;
    };

    // Elementor's prefix for an unlabeled field.
    let label = key.strip_prefix("No Label ").map(readable);
    Some(Answer::new(key, label.as_deref(), join(&node.texts(), kind), kind))
}

fn join(texts: &[&str], kind: InputKind) -> String {
    texts.join(if matches!(kind, InputKind::Name | InputKind::Phone) { " " } else { ", " })
}
