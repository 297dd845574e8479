//! Builds a customer's details and first message from a submission.

use serde_json::json;

use super::field::Field;
use super::field_roles::{self, Entry, FIRST_NAMES, LAST_NAMES};
use super::submission::{digest, hash_id};
use super::{ChosenRoles, DUPLICATE_WINDOW, FieldRole, Submission, urgency};
use crate::conversations::markers::FORM_PREFIX;
use crate::conversations::message_input::{
    BODY_MAX_CHARS, ContactEmail, ContactPhone, CustomerName, normalize_email,
};
use crate::phone::{Country, extract_number};
use crate::settings::NotificationSettings;
use crate::text::line::preview;
use crate::text::simplify::simplify;
use crate::urgency::detect::Urgency;
use crate::{ClientMessageId, Timestamp};

const SHORTENED: &str = "... (shortened)";
/// In a submission that's too long, each field keeps at least this much.
const LINE_CHARS_MIN: usize = 100;
/// Longer details would be cut, so they also stay in the message.
const DETAIL_CHARS_MAX: usize = 100;
const NAME_PARTS_MAX: usize = 5;
const CONSENT_LABEL_CHARS_MAX: usize = 1_000;

pub struct Lead {
    pub name: Option<String>,
    pub phone: Option<String>,
    pub email: Option<String>,
    pub page_url: Option<String>,
    /// Valid as a message body.
    pub body: String,
    /// The body without the form's own words, for routing.
    pub answers: String,
    /// The label of the checkbox, if the customer agreed to texts.
    pub consent_label: Option<String>,
    pub urgency: Option<Urgency>,
    /// The role of each of the submission's fields.
    pub roles: Vec<FieldRole>,
}

impl Lead {
    pub fn new(
        submission: &Submission,
        roles: &ChosenRoles,
        settings: &NotificationSettings,
        country: Country,
    ) -> Self {
        let entries = field_roles::assign(&submission.fields, roles, country);

        let name = CustomerName::new(&full_name(&entries));
        let phone = first_usable(&entries, FieldRole::Phone, country);
        let email = first_usable(&entries, FieldRole::Email, country);

        let lines = message_lines(&entries, [phone, email]);
        let answers: String = entries.iter().filter_map(routing_text).collect();

        let mut lead = Self {
            name: name.map(CustomerName::into_string),
            phone: phone.and_then(ContactPhone::new).map(ContactPhone::into_string),
            email: email.and_then(ContactEmail::new).map(ContactEmail::into_string),
            page_url: submission.page_url.clone(),
            body: body(&lines),
            answers: shorten(&answers, BODY_MAX_CHARS),
            consent_label: consent_label(&entries),
            urgency: urgency::detect(&entries, &settings.urgent_words),
            roles: entries.iter().map(|entry| entry.role).collect(),
        };

        if submission.is_at_limit {
            lead.add_note("This form was very long, so some fields may be missing");
        }
        lead
    }

    /// Tells staff to ask for the files that were refused.
    pub fn note_refused_files(&mut self, count: usize) {
        match count {
            0 => {}
            1 => self.add_note("1 file couldn't be saved"),
            _ => self.add_note(&format!("{count} files couldn't be saved")),
        }
    }

    fn add_note(&mut self, note: &str) {
        let note = format!("\n({note})");
        self.body = shorten(&self.body, BODY_MAX_CHARS - note.len()) + &note;
    }

    /// The same for equal submissions in the same [`DUPLICATE_WINDOW`]. Depends on the form's key, so that it
    /// can't be used to guess what was submitted.
    pub fn id(&self, key: &str, file_sizes: &[usize], at: Timestamp) -> ClientMessageId {
        let window = at.since(Timestamp::default()).as_secs() / DUPLICATE_WINDOW.as_secs();
        hash_id(&json!([
            key,
            window,
            self.name,
            self.phone,
            self.email,
            self.body,
            self.consent_label.is_some(),
            file_sizes
        ]))
    }

    /// Takes the place of the customer's IP address in limits, since every lead comes from the web host.
    pub fn sender(&self, country: Country) -> u64 {
        let phone = self.phone.as_ref().and_then(|phone| extract_number(phone, country));
        u64::from_be_bytes(digest(
            &phone.or_else(|| normalize_email(self.email.as_ref()?)).unwrap_or_default(),
        ))
    }
}

fn with_role<'a>(entries: &'a [Entry<'a>], role: FieldRole) -> impl Iterator<Item = &'a Entry<'a>> {
    entries.iter().filter(move |entry| entry.role == role)
}

/// A form can have several phone or email fields, and people put "n/a" in some.
fn first_usable<'a>(entries: &'a [Entry<'a>], role: FieldRole, country: Country) -> Option<&'a str> {
    let mut values = with_role(entries, role).map(|entry| &*entry.field.value);
    values.find(|value| role.accepts(value, country))
}

/// What the customer wrote comes first, because a notification shows only the start. The other answers follow.
fn message_lines(entries: &[Entry<'_>], saved_phone_and_email: [Option<&str>; 2]) -> Vec<String> {
    let messages = with_role(entries, FieldRole::Message).map(|entry| entry.field.value.clone());

    // Links go last, since one would push answers out of the notification.
    let mut others: Vec<_> = entries.iter().filter(|entry| is_listed(entry, saved_phone_and_email)).collect();
    others.sort_by_key(|entry| entry.field.is_link());

    messages.chain(others.into_iter().map(line)).collect()
}

/// Joins the name fields, with the first name first and the last name last.
fn full_name(entries: &[Entry<'_>]) -> String {
    let mut fields: Vec<&Field> =
        with_role(entries, FieldRole::Name).map(|entry| entry.field).take(NAME_PARTS_MAX).collect();
    fields.sort_by_key(|field| (!field.is_named(FIRST_NAMES), field.is_named(LAST_NAMES)));
    let parts: Vec<String> = fields.iter().map(|field| preview(&field.value, DETAIL_CHARS_MAX)).collect();

    // Senders often give a name both whole and in parts. Without a whole name, a repeat is real: "Lee Lee".
    let has_whole_name =
        fields.iter().any(|field| !field.is_named(FIRST_NAMES) && !field.is_named(LAST_NAMES));
    if has_whole_name { without_repeats(parts).join(" ") } else { parts.join(" ") }
}

/// Leaves out each part whose words another part has too. "Ada" and "Ada King" become "Ada King".
fn without_repeats(parts: Vec<String>) -> Vec<String> {
    let mut kept: Vec<String> = Vec::new();
    for part in parts {
        if kept.iter().any(|earlier| has_words(earlier, &part)) {
            continue;
        }

        kept.retain(|earlier| !has_words(&part, earlier));
        kept.push(part);
    }
    kept
}

/// Compares whole words, so "Adam" doesn't have "Ada".
fn has_words(text: &str, words: &str) -> bool {
    let padded = |text: &str| format!(" {} ", simplify(text).trim());
    padded(text).contains(&padded(words))
}

fn confirmed_label<'a>(entry: &Entry<'a>) -> Option<&'a str> {
    entry.chosen?.consent_label.as_deref()
}

fn agrees(entry: &Entry<'_>) -> bool {
    entry.field.is_agreement(confirmed_label(entry))
}

/// If a form asks twice, both answers must agree.
fn consent_label(entries: &[Entry<'_>]) -> Option<String> {
    let checkboxes = || with_role(entries, FieldRole::Consent);
    if !checkboxes().all(agrees) {
        return None;
    }

    let entry = checkboxes().next()?;
    let sent = if entry.field.is_yes() { &entry.field.label } else { &entry.field.value };
    Some(preview(confirmed_label(entry).unwrap_or(sent), CONSENT_LABEL_CHARS_MAX))
}

/// Whether to append this field to the message. Contact details are left out if the chat saves them whole.
fn is_listed(entry: &Entry<'_>, saved_phone_and_email: [Option<&str>; 2]) -> bool {
    let field = entry.field;
    if field.value.is_empty() {
        return false;
    }

    let is_cut = field.value.chars().nth(DETAIL_CHARS_MAX).is_some();
    match entry.role {
        FieldRole::Message | FieldRole::Ignore => false,
        FieldRole::Name => is_cut,
        // Staff can see from the label whose number or address it is.
        FieldRole::Phone | FieldRole::Email => {
            is_cut || entry.is_uncertain || !saved_phone_and_email.contains(&Some(&field.value))
        }
        // "Emergency: No" would look alarming in a notification.
        FieldRole::Emergency => !field.is_only_no(),
        // Staff can read an unclear answer, and record consent if that's what it means.
        FieldRole::Consent => !agrees(entry) && !field.is_only_no(),
        FieldRole::Other => true,
    }
}

fn line(entry: &Entry<'_>) -> String {
    let field = entry.field;
    let is_emergency = entry.role == FieldRole::Emergency;
    let is_checked = field.value == "on" || (is_emergency && field.is_checked());
    let value = if is_checked { "Yes" } else { &field.value };

    let label = &field.label;
    if is_emergency && field.is_unlabeled() {
        format!("Emergency: {value}")
    } else if label.is_empty() {
        value.to_owned()
    } else if label.ends_with('?') {
        format!("{label} {value}")
    } else {
        format!("{label}: {value}")
    }
}

/// A label counts only if the customer said yes to it.
fn routing_text(entry: &Entry<'_>) -> Option<String> {
    let Field { label, value, .. } = entry.field;
    let is_answer = matches!(entry.role, FieldRole::Message | FieldRole::Emergency | FieldRole::Other);
    if !is_answer || entry.field.is_link() {
        return None;
    }

    Some(if entry.field.is_yes() { format!("{label}. {value}\n") } else { format!("{value}\n") })
}

/// Shortens the longest lines first, so that a long message doesn't push out the address.
fn body(lines: &[String]) -> String {
    if lines.is_empty() {
        return format!("{FORM_PREFIX} No message");
    }

    let limit = longest_line_that_fits(lines);
    let lines: Vec<String> = lines.iter().map(|line| shorten(line, limit)).collect();

    // With very many fields, even the shortest limit is too long.
    shorten(&format!("{FORM_PREFIX} {}", lines.join("\n")), BODY_MAX_CHARS)
}

/// The highest limit on a line's length, in steps of [`LINE_CHARS_MIN`], at which all lines fit in one message.
fn longest_line_that_fits(lines: &[String]) -> usize {
    let lengths: Vec<usize> = lines.iter().map(|line| line.chars().count()).collect();
    let body_length = |limit: usize| {
        let with_separators = lengths.iter().map(|length| limit.min(*length) + 1);
        FORM_PREFIX.len() + with_separators.sum::<usize>()
    };

    let mut limits = (LINE_CHARS_MIN..=BODY_MAX_CHARS).rev().step_by(LINE_CHARS_MIN);
    limits.find(|limit| body_length(*limit) <= BODY_MAX_CHARS).unwrap_or(LINE_CHARS_MIN)
}

fn shorten(text: &str, max_chars: usize) -> String {
    if text.chars().count() <= max_chars {
        return text.to_owned();
    }
    text.chars().take(max_chars - SHORTENED.len()).chain(SHORTENED.chars()).collect()
}
