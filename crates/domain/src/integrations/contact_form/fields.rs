//! Reads a submission's fields, however the form plugin nests them, and leaves out its metadata.

use std::collections::HashMap;

use percent_encoding::percent_decode;
use serde_json::Value;

use crate::Timestamp;
use crate::text::simplify::simplify;

/// Words in a field's name that say nothing about it.
const FILLER: [&str; 10] =
    ["your", "ihr", "ihre", "votre", "su", "tu", "customer", "field", "required", "optional"];
const METADATA: &str = "form id,form name,entry id,submission id,id,submit,remote ip,ip,ip address,user agent,powered by,page title,\
    timestamp,submitted at,created at,date created,date updated,token,authenticity token,password";
const SECRETS: &str = "captcha recaptcha turnstile nonce wpnonce csrf csrfmiddlewaretoken";
const YES: [&str; 8] = ["yes", "y", "si", "oui", "ja", "sim", "نعم", "true"];
const CHECKED: [&str; 3] = ["1", "on", "checked"];
const NO: [&str; 4] = ["no", "0", "false", "off"];
/// How the suggested wording begins. Some checkboxes send their label as the value.
const CONSENT_LABEL: &str = "text me about this request texts come from";
/// Keeps deeply nested JSON from multiplying in size.
const NAME_BYTES_MAX: usize = 500;

pub(super) struct Field {
    pub(super) label: String,
    pub(super) value: String,
    /// The input type, if the sender includes it.
    pub(super) kind: String,
    /// The label and the ID, as lowercase words.
    names: [String; 2],
}

impl Field {
    /// `names` are separated by commas.
    pub(super) fn is_named(&self, names: &str) -> bool {
        names.split(',').any(|name| self.names.iter().any(|own| own == name))
    }

    /// `words` are separated by spaces.
    pub(super) fn mentions(&self, words: &str) -> bool {
        self.names
            .iter()
            .flat_map(|name| name.split_whitespace())
            .any(|own| words.split(' ').any(|word| word == own))
    }

    /// Some frameworks send a hidden 0 before a checked box.
    fn choice(&self) -> String {
        simplify(self.value.trim_start_matches("0, ")).trim().to_owned()
    }

    pub(super) fn is_no(&self) -> bool {
        NO.contains(&&*self.choice())
    }

    pub(super) fn is_yes(&self) -> bool {
        let choice = self.choice();
        CHECKED.contains(&&*choice) || choice.split(' ').next().is_some_and(|word| YES.contains(&word))
    }

    /// Stricter than [`Self::is_yes`], because an answer may go on with "but only by email".
    pub(super) fn is_agreement(&self) -> bool {
        let choice = self.choice();
        CHECKED.contains(&&*choice) || YES.contains(&&*choice) || choice.starts_with(CONSENT_LABEL)
    }

    /// Whether the website filled it in. An ad campaign may well be called "emergency".
    pub(super) fn is_tracking(&self) -> bool {
        self.kind == "hidden"
            || self.mentions("utm campaign referrer referer")
            || (self.value.starts_with("http") && !self.value.contains(' '))
    }
}

/// Values that aren't UTF-8 are read as Latin-1, which older servers send.
pub fn url_encoded_pairs(body: &[u8]) -> Vec<(String, String)> {
    let decode = |part: Option<&[u8]>| {
        let spaced: Vec<u8> =
            part.unwrap_or_default().iter().map(|byte| if *byte == b'+' { b' ' } else { *byte }).collect();
        String::from_utf8(percent_decode(&spaced).collect())
            .unwrap_or_else(|error| error.into_bytes().into_iter().map(char::from).collect())
    };
    let pairs = body.split(|byte| *byte == b'&').map(|pair| pair.splitn(2, |byte| *byte == b'='));
    pairs.map(|mut parts| (decode(parts.next()), decode(parts.next()))).collect()
}

/// Flattens JSON to the names that a URL-encoded body would have, below `name`.
pub fn json_pairs(name: &str, value: &Value) -> Vec<(String, String)> {
    let name = &name[name.floor_char_boundary(name.len().saturating_sub(NAME_BYTES_MAX))..];
    let text = match value {
        Value::Object(fields) => {
            return fields
                .iter()
                .flat_map(|(key, value)| json_pairs(&format!("{name}[{key}]"), value))
                .collect();
        }
        Value::Array(items) => {
            return items
                .iter()
                .enumerate()
                .flat_map(|(index, item)| json_pairs(&format!("{name}[{index}]"), item))
                .collect();
        }
        Value::Null => String::new(),
        Value::Bool(is_true) => if *is_true { "Yes" } else { "No" }.to_owned(),
        Value::Number(number) => number.to_string(),
        Value::String(text) => text.clone(),
    };
    vec![(name.to_owned(), text)]
}

/// The filled-in fields, in order.
pub(super) fn collect(pairs: &[(String, String)]) -> Vec<Field> {
    let (mut paths, mut values) = (Vec::new(), HashMap::<Vec<&str>, Vec<&str>>::new());
    for (name, value) in pairs {
        let mut path: Vec<&str> = name.split(['[', ']']).filter(|part| !part.is_empty()).collect();
        // The items of a list share one field. Numbers that don't start at 0 are field IDs.
        if matches!(path[..], [.., parent, index] if parent != "fields" && index.parse::<u32>().is_ok())
            && (path.last() == Some(&"0") || values.contains_key(&path[..path.len() - 1]))
        {
            path.pop();
        }
        if !values.contains_key(&path) {
            paths.push(path.clone());
        }
        values.entry(path).or_default().extend(Some(value.trim()).filter(|value| !value.is_empty()));
    }
    let get =
        |parent: &[&str], key: &str| values.get(&[parent, &[key]].concat()).map(|items| items.join(", "));
    let has_envelope = paths.iter().any(|path| path.first() == Some(&"fields"));
    // In other forms, "Date" and "Time" may be an appointment.
    let is_flat_elementor = get(&[], "form_name").is_some()
        && ["Remote IP", "Page URL"].iter().any(|key| get(&[], key).is_some());
    let field = |path: &Vec<&str>| {
        let (key, parent) = path.split_last()?;
        let first_of =
            |keys: &[&str]| keys.iter().find_map(|key| get(parent, key).filter(|text| !text.is_empty()));
        let (id, title, kind) = match (parent, *key) {
            (["form" | "meta", ..], _) if has_envelope && !path.contains(&"page_url") => return None,
            ([], "Date" | "Time") if is_flat_elementor => return None,
            ([.., id], "value") => (
                first_of(&["name", "id"]).unwrap_or_else(|| (*id).to_owned()),
                first_of(&["title", "label"]),
                first_of(&["type"]),
            ),
            (
                [_, ..],
                "id" | "name" | "title" | "label" | "type" | "raw_value" | "required" | "file_sizes"
                | "file_types" | "max_files" | "attachment_type",
            ) if get(parent, "value").is_some() => return None,
            // Elementor's prefix for an unlabeled field.
            _ => (key.trim_start_matches("No Label ").to_owned(), None, None),
        };
        let label = clean(&title.unwrap_or_else(|| readable(&id)));
        let field = Field {
            names: [words(&label), words(&id)],
            label,
            value: clean(&get(parent, key)?),
            kind: kind.unwrap_or_default(),
        };
        let is_metadata = id.starts_with("_wp")
            || field.is_named(METADATA)
            || field.mentions(SECRETS)
            || field.kind.starts_with("recaptcha")
            || (field.is_named("date,time") && field.value.parse::<Timestamp>().is_ok());
        (!is_metadata && !field.value.is_empty()).then_some(field)
    };
    paths.iter().filter_map(field).collect()
}

fn clean(text: &str) -> String {
    text.replace("\r\n", "\n").replace('\0', "").trim().to_owned()
}

/// `your-zip_code` becomes "Zip code".
fn readable(id: &str) -> String {
    let spaced = id.trim_start_matches("your-").trim_end_matches(':').replace(['-', '_'], " ");
    let mut letters = spaced.trim().chars();
    letters.next().into_iter().flat_map(char::to_uppercase).chain(letters).collect()
}

/// `yourPhoneNumber-12` becomes "phone number".
fn words(name: &str) -> String {
    let mut spaced = String::new();
    for letter in name.chars().filter(|letter| !letter.is_ascii_digit()) {
        spaced.extend((letter.is_uppercase() && spaced.ends_with(char::is_lowercase)).then_some(' '));
        spaced.push(letter);
    }
    simplify(&spaced).split_whitespace().filter(|word| !FILLER.contains(word)).collect::<Vec<_>>().join(" ")
}
