//! Recognizes form builders and lead services, and takes the customer's answers out of their envelopes.

mod gravity_forms;
mod jotform;

use std::collections::HashMap;

use super::answers::{Answer, Answers, Place};
use super::field::InputKind;
use super::payload::{Payload, short_key};

/// Paths are separated by spaces.
struct Sender {
    /// Each entry lists paths, one of which must exist.
    markers: &'static [&'static str],
    /// Where the submission's ID is.
    id: &'static str,
    layout: Layout,
}

enum Layout {
    /// The answers are at these paths.
    Paths(&'static str),
    Custom(fn(&Payload, &mut Answers)),
}

const SENDERS: [Sender; 11] = [
    Sender { markers: &["rawRequest"], id: "submissionID", layout: Layout::Custom(jotform::read) },
    Sender {
        markers: &["form_id", "date_created is_starred source_url"],
        id: "id",
        layout: Layout::Custom(gravity_forms::read),
    },
    Sender {
        markers: &["form_response/answers"],
        id: "form_response/token",
        layout: Layout::Custom(typeform),
    },
    Sender { markers: &["submissions/0/label"], id: "submissionId", layout: Layout::Custom(wix) },
    Sender { markers: &["leadOid srOid"], id: "leadOid", layout: Layout::Custom(angi_leads) },
    // Angi Ads
    Sender {
        markers: &["ALAccountId"],
        id: "CorrelationId",
        layout: Layout::Paths(
            "FirstName LastName PhoneNumber Email Description Category Urgency PostalAddress",
        ),
    },
    // Tally
    Sender {
        markers: &["fields", "responseId respondentId submissionId"],
        id: "submissionId",
        layout: Layout::Paths("fields"),
    },
    // Webflow
    Sender {
        markers: &["data", "siteId site", "submittedAt schema d _id"],
        id: "id _id",
        layout: Layout::Paths("data"),
    },
    // Netlify
    Sender {
        markers: &["data", "human_fields ordered_human_fields"],
        id: "id",
        layout: Layout::Paths("data"),
    },
    // Google Ads
    Sender { markers: &["user_column_data"], id: "lead_id", layout: Layout::Paths("user_column_data") },
    // Thumbtack
    Sender {
        markers: &["request", "leadID negotiationID"],
        id: "leadID negotiationID",
        layout: Layout::Paths(
            "customer request/description request/category request/location request/schedule request/details request/attachments",
        ),
    },
];

pub(super) struct Contents<'a> {
    pub(super) answers: Answers,
    /// The part of the payload that describes the submission.
    pub(super) envelope: &'a Payload,
    pub(super) submission_id: Option<&'a str>,
}

pub(super) fn read(payload: &Payload) -> Contents<'_> {
    for envelope in [Some(payload), payload.get("payload"), payload.get("data")].into_iter().flatten() {
        for sender in SENDERS.iter().filter(|sender| sender.markers.iter().all(|paths| envelope.has(paths))) {
            let mut answers = Answers::default();
            match sender.layout {
                Layout::Paths(paths) => add_paths(&mut answers, Place::default(), envelope, paths),
                Layout::Custom(read) => read(envelope, &mut answers),
            }
            if !answers.0.is_empty() {
                return Contents { answers, envelope, submission_id: envelope.text(sender.id) };
            }
        }
    }

    Contents {
        answers: any_sender(payload),
        envelope: payload,
        submission_id: payload.text("submission_id submissionId"),
    }
}

fn any_sender(payload: &Payload) -> Answers {
    let mut answers = Answers::default();
    // In other forms, "Date" and "Time" may be an appointment.
    let is_flat_elementor =
        payload.has("form_name") && payload.get("Remote IP").or(payload.get("Page URL")).is_some();
    let is_list = payload.is_list();

    for (key, node) in payload.entries() {
        let json = node
            .as_text()
            .filter(|text| text.starts_with('{'))
            .and_then(|text| Payload::from_json(text).ok());
        let node = json.as_ref().unwrap_or(node);
        match key {
            "form" | "meta" if payload.has("fields data") && !node.has_lead_keys() => {}
            "Date" | "Time" if is_flat_elementor => {}
            _ => answers.add(Place::default(), if is_list { "" } else { key }, node),
        }
    }
    answers
}

fn add_paths(answers: &mut Answers, place: Place<'_>, envelope: &Payload, paths: &str) {
    for path in paths.split_whitespace() {
        if let Some(node) = envelope.get(path) {
            answers.add(place, path.rsplit('/').next().unwrap_or(path), node);
        }
    }
}

/// Each answer refers to a question in the form's definition, and keeps its value under its type.
fn typeform(envelope: &Payload, answers: &mut Answers) {
    let questions = envelope.items("form_response/definition/fields");
    let titles: HashMap<&str, &str> =
        questions.filter_map(|field| field.text("id").zip(field.text("title"))).collect();

    for answer in envelope.items("form_response/answers") {
        let Some(value) = answer.text("type").and_then(|key| answer.get(key)) else { continue };
        let choices: Vec<&Payload> =
            ["label", "labels", "other"].into_iter().filter_map(|key| value.get(key)).collect();
        let texts = if choices.is_empty() {
            value.texts()
        } else {
            choices.into_iter().flat_map(Payload::texts).collect()
        };

        let id = answer.text("field/id").unwrap_or_default();
        let label = titles.get(id).copied().or_else(|| answer.text("field/ref")).map(without_placeholders);
        let kind = InputKind::from_type(answer.text("field/type type").unwrap_or_default());
        answers.push(Answer::new(id, label.as_deref(), texts.join(", "), kind));
    }
}

/// A question can quote an earlier answer: "Thanks, {{field:name}}! What's wrong?" becomes "Thanks! What's wrong?"
fn without_placeholders(title: &str) -> String {
    let mut text = String::new();
    let mut rest = short_key(title);
    while let Some((before, placeholder)) = rest.split_once("{{") {
        text.push_str(before.trim_end_matches([',', ' ']));
        rest = placeholder.split_once("}}").map_or("", |(_, after)| after);
    }
    text.push_str(rest);
    text.trim_start_matches([',', ' ']).to_owned()
}

fn wix(envelope: &Payload, answers: &mut Answers) {
    add_paths(answers, Place::default(), envelope, "submissions");
    let contact = Place { group: "contact", kind: Some(InputKind::ContactRecord) };
    add_paths(answers, contact, envelope, "contact/name contact/phone contact/email");
}

fn angi_leads(envelope: &Payload, answers: &mut Answers) {
    let paths = "name firstName lastName primaryPhone phonePrimary email comments taskName address address1 city \
        stateProvince state postalCode secondaryPhone phoneSecondary appointment";
    add_paths(answers, Place::default(), envelope, paths);
    let Some(interview) = envelope.text("interview") else {
        return add_paths(answers, Place::default(), envelope, "interview");
    };
    for (question, answer) in interview.split(';').filter_map(|pair| pair.split_once(':')) {
        answers.push(Answer::new("", Some(question), answer.to_owned(), InputKind::Choice));
    }
}
