//! Turns a contact form submission into a lead. No field name or value is a reason to reject one.

mod field_roles;
mod fields;

use std::time::Duration;

use serde::{Deserialize, Serialize};
use sha2::{Digest as _, Sha256};
use uuid::Uuid;

use self::field_roles::{EMAIL, FIRST_NAME, LAST_NAME, MESSAGE, NAME, PAGE, PHONE};
use self::fields::Field;
pub use self::fields::{json_pairs, url_encoded_pairs};
use crate::conversations::message_input::{
    BODY_MAX_CHARS, ContactEmail, ContactPhone, CustomerName, PageUrl, normalize_email,
};
use crate::notices::first_message::{Urgency, detect_urgency};
use crate::phone::{Country, extract_number};
use crate::settings::NotificationSettings;
use crate::team::bearer_token::{FormKey, TokenHash};
use crate::text::simplify::simplify;
use crate::{ClientMessageId, Timestamp};

pub const FORM_PREFIX: &str = "(Form)";
/// The same submission within this time is a double click or a retry.
pub const DUPLICATE_WINDOW: Duration = Duration::from_mins(10);
const URGENT_LABELS: &str = "emergency urgent emergencia urgente urgence notfall dringend";
const SHORTENED: &str = "... (shortened)";
/// In a submission that's too long, each field keeps at least this much.
const LINE_CHARS_MIN: usize = 100;

#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct FormSettings {
    /// `None` while forms are off.
    pub key_hash: Option<[u8; 32]>,
}

impl FormSettings {
    pub fn accepts(&self, key: &str) -> bool {
        FormKey::parse(key)
            .ok()
            .zip(self.key_hash)
            .is_some_and(|(key, hash)| key.hash().matches(&TokenHash::from_bytes(hash)))
    }
}

pub struct Lead {
    pub name: Option<String>,
    pub phone: Option<String>,
    pub email: Option<String>,
    pub page_url: Option<String>,
    /// Valid as a message body.
    pub body: String,
    /// The body without the form's own words, for routing.
    pub answers: String,
    pub agrees_to_texts: bool,
    pub urgency: Option<Urgency>,
}

impl Lead {
    /// Takes names and values, with nested names in brackets. `None` if nothing was filled in.
    pub fn parse(
        pairs: &[(String, String)],
        settings: &NotificationSettings,
        country: Country,
    ) -> Option<Self> {
        let mut fields = fields::collect(pairs);
        let page_url = PAGE.take(&mut fields, country).and_then(|url| PageUrl::parse(&url).ok());
        let consent: Vec<Field> = fields.extract_if(.., |field| field.is_named("sms consent")).collect();
        if fields.is_empty() {
            return None;
        }
        let [phone, email, name, first, last] =
            [PHONE, EMAIL, NAME, FIRST_NAME, LAST_NAME].map(|role| role.take(&mut fields, country));
        let name = [first, name, last].into_iter().flatten().collect::<Vec<_>>().join(" ");
        let answers: Vec<_> = fields.iter().filter(|field| !field.is_tracking()).map(answer).collect();
        // The form's own checkbox counts even if the widget's is turned off.
        let urgencies = answers.iter().filter_map(|(text, is_marked)| {
            detect_urgency(text, *is_marked, settings).or(is_marked.then_some(Urgency::MarkedByVisitor))
        });
        let urgency = urgencies.max_by_key(|urgency| *urgency == Urgency::Hazard);
        let message = MESSAGE.take(&mut fields, country);
        // "Emergency: No" would look alarming in a notification.
        fields.retain(|field| !(field.mentions(URGENT_LABELS) && field.is_no()));
        let agrees_to_texts = consent.last().is_some_and(Field::is_agreement);
        // Staff can read an unclear answer, and record consent if that's what it means.
        fields.extend(consent.into_iter().filter(|field| !field.is_agreement() && !field.is_no()));
        let others = fields.iter().map(|field| match &*field.value {
            "1" | "on" if field.mentions(URGENT_LABELS) => format!("{}: Yes", field.label),
            value => format!("{}: {value}", field.label),
        });
        Some(Self {
            name: CustomerName::new(&name).map(CustomerName::into_string),
            phone: phone.as_deref().and_then(ContactPhone::new).map(ContactPhone::into_string),
            email: email.as_deref().and_then(ContactEmail::new).map(ContactEmail::into_string),
            page_url: page_url.map(PageUrl::into_string),
            body: body(&message.into_iter().chain(others).collect::<Vec<_>>()),
            agrees_to_texts,
            answers: answers.into_iter().map(|(text, _)| text + "\n").collect(),
            urgency,
        })
    }

    /// The same for equal submissions in the same [`DUPLICATE_WINDOW`]. Depends on the form's key, so that it
    /// can't be used to guess what was submitted.
    pub fn id(&self, key: &str, at: Timestamp) -> ClientMessageId {
        let window = at.since(Timestamp::default()).as_secs() / DUPLICATE_WINDOW.as_secs();
        let parts = serde_json::json!([
            key,
            window,
            self.name,
            self.phone,
            self.email,
            self.body,
            self.agrees_to_texts
        ]);
        ClientMessageId::from_uuid(Uuid::from_bytes(digest(&parts.to_string())))
    }

    /// Takes the place of the customer's IP address in limits, since every lead comes from the web host.
    pub fn sender(&self, country: Country) -> u64 {
        let phone = self.phone.as_ref().and_then(|phone| extract_number(phone, country));
        u64::from_be_bytes(digest(
            &phone.or_else(|| normalize_email(self.email.as_ref()?)).unwrap_or_default(),
        ))
    }
}

fn digest<const BYTES: usize>(text: &str) -> [u8; BYTES] {
    let hash = Sha256::digest(text);
    std::array::from_fn(|index| hash[index])
}

/// What the customer said in a field, and whether it marks the chat urgent. A label counts only if they said yes to
/// it, and it isn't a disclaimer.
fn answer(field: &Field) -> (String, bool) {
    let is_marked = field.mentions(URGENT_LABELS);
    let label = simplify(&field.label);
    let mut lead_in =
        label.split_whitespace().take_while(|word| !URGENT_LABELS.split(' ').any(|urgent| urgent == *word));
    let is_disclaimer = lead_in.any(|word| {
        matches!(word, "understand" | "agree" | "accept") || (is_marked && matches!(word, "not" | "non"))
    });
    if !field.is_yes() || is_disclaimer {
        return (field.value.clone(), false);
    }
    (format!("{}. {}", field.label.replace('?', ""), field.value), is_marked)
}

/// Shortens the longest lines first, so that a long message doesn't push out the address.
fn body(lines: &[String]) -> String {
    if lines.is_empty() {
        return format!("{FORM_PREFIX} No message");
    }
    let joined = |limit| {
        format!(
            "{FORM_PREFIX} {}",
            lines.iter().map(|line| shorten(line, limit)).collect::<Vec<_>>().join("\n")
        )
    };
    let mut versions = (LINE_CHARS_MIN..=BODY_MAX_CHARS).rev().step_by(LINE_CHARS_MIN).map(joined);
    versions
        .find(|body| body.chars().count() <= BODY_MAX_CHARS)
        .unwrap_or_else(|| shorten(&joined(LINE_CHARS_MIN), BODY_MAX_CHARS))
}

fn shorten(text: &str, max_chars: usize) -> String {
    if text.chars().count() <= max_chars {
        return text.to_owned();
    }
    text.chars().take(max_chars - SHORTENED.len()).chain(SHORTENED.chars()).collect()
}

#[cfg(test)]
mod tests;
