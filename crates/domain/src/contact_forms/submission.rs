//! A payload reduced to the customer's questions and answers.

use html_escape::decode_html_entities;
use serde::{Deserialize, Serialize};
use serde_json::json;
use sha2::{Digest as _, Sha256};
use uuid::Uuid;

use super::answers::Answer;
use super::field::{Field, InputKind, key_words, readable, words};
use super::payload::{FormBody, short_key};
use super::{FieldRole, Lead, senders};
use crate::conversations::message_input::PageUrl;
use crate::text::line::preview;
use crate::{ClientMessageId, FileId, Timestamp};

const METADATA: &str = "form id,form name,form title,entry id,submission id,id,submit,remote ip,ip,ip address,user agent,powered by,\
    page title,timestamp,submitted at,created at,date created,date updated,token,authenticity token,password,api key,access key,google key,crm key";
const SECRETS: &str = "captcha recaptcha turnstile nonce wpnonce csrf csrfmiddlewaretoken";
const LINE_BREAK_TAGS: [&str; 4] = ["<br />", "<br/>", "<br>", "<BR>"];
/// For all answers together. Once it's used up, each answer keeps only its start.
const TEXT_BYTES_MAX: usize = 64_000;
const ANSWER_BYTES_MIN: usize = 100;
const LABEL_CHARS_MAX: usize = 300;
const SAMPLE_FIELDS_MAX: usize = 60;
const SAMPLE_CHARS_MAX: usize = 1_000;

#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Submission {
    pub form_name: Option<String>,
    /// Those that were filled in, in order.
    pub fields: Vec<Field>,
    /// See [`FormBody::has_encoding_errors`].
    #[serde(default)]
    pub has_encoding_errors: bool,
    #[serde(skip)]
    pub(super) page_url: Option<String>,
    /// Whether it had so many fields that some may have been skipped.
    #[serde(skip)]
    pub(super) is_at_limit: bool,
    /// Recognizes a retry, however late, if the sender identifies its submissions.
    #[serde(skip)]
    pub retry_id: Option<ClientMessageId>,
}

impl Submission {
    /// `form_key` is removed wherever the sender echoes it.
    pub fn read(body: &FormBody, form_key: &str) -> Self {
        let payload = &body.payload;
        let senders::Contents { answers, envelope, submission_id } = senders::read(payload);
        let is_at_limit = answers.is_full() || payload.is_at_limit();

        let about = |paths| envelope.text(paths).map(|text| clean(short_key(text), form_key));
        let form_name = about("form_name formName formTitle form_response/definition/title");
        let form_id =
            about("form_id formId formID _wpcf7 form/id form_response/form_id").or_else(|| form_name.clone());
        let form_id = preview(&form_id.unwrap_or_default(), LABEL_CHARS_MAX);
        let mut page_url = about("source_url pageUrl meta/page_url/value data/referrer");

        let mut fields = Vec::new();
        let mut bytes_left = TEXT_BYTES_MAX;
        for mut answer in answers.0 {
            // The key goes first, so that shortening can't leave half of it.
            if answer.value.contains(form_key) && !answer.value.contains(char::is_whitespace) {
                continue;
            }

            answer.value = answer.value.replace(form_key, "");
            answer.value.truncate(answer.value.floor_char_boundary(bytes_left.max(ANSWER_BYTES_MIN)));
            let Some(field) = field(&answer, &form_id, form_key) else { continue };
            bytes_left = bytes_left.saturating_sub(field.value.len());

            if field.is_named("page url,source url") && field.is_link() {
                page_url = Some(field.value);
            } else {
                fields.push(field);
            }
        }

        // Test leads can share an ID.
        let is_test = envelope.text("is_test") == Some("Yes");
        let submission_id = if is_test { None } else { submission_id };
        Self {
            form_name,
            has_encoding_errors: body.has_encoding_errors,
            is_at_limit,
            page_url: page_url.and_then(|url| PageUrl::parse(&url).ok()).map(PageUrl::into_string),
            retry_id: submission_id.map(|id| hash_id(&json!([form_key, id, fields]))),
            fields,
        }
    }

    /// Roughly how much text [`Lead::new`] has to read.
    pub fn bytes(&self) -> usize {
        self.fields.iter().map(|field| (field.label.len() + field.value.len()).max(ANSWER_BYTES_MIN)).sum()
    }

    pub fn is_empty(&self) -> bool {
        self.fields.iter().all(|field| field.is_named("sms consent"))
    }

    /// A small copy for the settings page, without the answers that `lead` ignored.
    #[must_use]
    pub fn into_sample(mut self, lead: &Lead) -> Self {
        self.fields.truncate(SAMPLE_FIELDS_MAX);
        for (field, role) in self.fields.iter_mut().zip(&lead.roles) {
            let chars = if *role == FieldRole::Ignore { 0 } else { SAMPLE_CHARS_MAX };
            field.value = field.value.chars().take(chars).collect();
        }
        self
    }
}

/// `None` for metadata.
fn field(answer: &Answer, form_id: &str, form_key: &str) -> Option<Field> {
    let id = clean(&answer.id, form_key);
    let label = answer.label.as_ref().map_or_else(|| readable(&id), |label| clean(label, form_key));
    let label = preview(label.replace('*', "").trim_end_matches([':', ' ']), LABEL_CHARS_MAX);

    let field = Field {
        key: format!(
            "{form_id}/{}/{}",
            clean(&answer.group, form_key),
            if id.is_empty() { &label } else { &id }
        ),
        names: [key_words(label.split('(').next().unwrap_or_default()), key_words(&id)],
        value: clean(&answer.value, form_key),
        // Form services read options such as `_subject`, and the customer's `_replyto`.
        kind: if id.starts_with('_') && id != "_replyto" { InputKind::Hidden } else { answer.kind },
        label,
    };

    let full_name = words(&field.label);
    let is_metadata = id.starts_with("_wp")
        || METADATA.split(',').any(|name| name == full_name)
        || field.mentions(SECRETS)
        || (field.is_named("date,time") && field.value.parse::<Timestamp>().is_ok());
    (!is_metadata && !field.value.is_empty()).then_some(field)
}

fn clean(text: &str, form_key: &str) -> String {
    let mut text = decode_html_entities(text).replace("\r\n", "\n");
    for tag in LINE_BREAK_TAGS {
        // PHP's `nl2br` keeps the original line break after the tag.
        text = text.replace(&format!("{tag}\n"), "\n").replace(tag, "\n");
    }
    text.replace('\0', "").replace(form_key, "").trim().to_owned()
}

/// The same for a double click, whose message must equal the first.
pub fn file_id(message: ClientMessageId, index: usize) -> FileId {
    FileId::from_uuid(Uuid::from_bytes(digest(&format!("{message}/{index}"))))
}

pub(super) fn hash_id(parts: &serde_json::Value) -> ClientMessageId {
    ClientMessageId::from_uuid(Uuid::from_bytes(digest(&parts.to_string())))
}

pub(super) fn digest<const BYTES: usize>(text: &str) -> [u8; BYTES] {
    let hash = Sha256::digest(text);
    std::array::from_fn(|index| hash[index])
}
