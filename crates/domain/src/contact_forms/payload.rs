//! Parses JSON and form data into one kind of tree, in linear time and bounded memory.

use std::borrow::Cow;
use std::fmt;

use base64::prelude::{BASE64_STANDARD, Engine as _};
use indexmap::IndexMap;
use percent_encoding::percent_decode;
use serde::de::{DeserializeSeed, Deserializer, IgnoredAny, MapAccess, SeqAccess, Visitor};

use super::charset::{Decoder, FormField};
use super::field::is_among;
use super::text_budget::{TextBudget, cut_json_strings};

/// Values beyond these limits are skipped.
const NODES_MAX: usize = 20_000;
const LIST_ITEMS_MAX: usize = 500;
const NAME_DEPTH_MAX: usize = 8;
const KEY_BYTES_MAX: usize = 500;

/// A request body, or a part of one. Entries keep their order.
#[derive(Debug)]
pub enum Payload {
    Text(String),
    /// A list is a group whose keys count from 0.
    Group(IndexMap<String, Payload>),
}

/// A whole request body.
#[derive(Debug)]
pub struct FormBody {
    pub payload: Payload,
    /// Whether some characters were lost, because the sender didn't use UTF-8 or the charset that it declared.
    pub has_encoding_errors: bool,
}

impl FormBody {
    /// Recognizes JSON by its content, because many scripts send it with the wrong type.
    pub fn parse(body: &[u8], charset: Option<&str>) -> serde_json::Result<Self> {
        let body = body.strip_prefix("\u{feff}".as_bytes()).unwrap_or(body).trim_ascii();
        if matches!(body, [b'{' | b'[', ..]) {
            let mut decoder = Decoder::default();
            let payload = Payload::from_json(&decoder.json(&cut_json_strings(body)))?;
            return Ok(Self { payload, has_encoding_errors: decoder.has_errors });
        }

        let mut budget = TextBudget::default();
        let fields =
            body.split(|byte| *byte == b'&').take(NODES_MAX).map(|pair| url_field(pair, &mut budget));
        Ok(Self::from_fields(fields.collect(), charset))
    }

    pub fn from_fields(fields: Vec<FormField>, charset: Option<&str>) -> Self {
        let mut decoder = Decoder::default();
        let payload = Payload::from_pairs(decoder.fields(fields, charset));
        Self { payload, has_encoding_errors: decoder.has_errors }
    }
}

impl Payload {
    pub(super) fn from_json(json: &str) -> serde_json::Result<Self> {
        let json = without_cut_emoji(json);
        let mut deserializer = serde_json::Deserializer::from_str(&json);
        let payload = JsonReader { nodes_left: NODES_MAX }.deserialize(&mut deserializer)?;
        deserializer.end()?;
        Ok(payload)
    }

    /// Takes names and values, with nested names in brackets. A repeated name makes a list.
    pub(super) fn from_pairs(pairs: impl IntoIterator<Item = (String, String)>) -> Self {
        let mut root = Self::Group(IndexMap::new());
        let mut nodes = 0;
        for (name, value) in pairs.into_iter().take(NODES_MAX) {
            let name = short_key(&name);
            let mut node = &mut root;
            for key in name.split(['[', ']']).filter(|key| !key.is_empty()).take(NAME_DEPTH_MAX) {
                node = node.make_group().entry(key.to_owned()).or_insert_with(|| {
                    nodes += 1;
                    Self::Text(String::new())
                });
            }

            match node {
                Self::Text(text) if text.is_empty() && !name.ends_with("[]") => *text = value,
                _ => push(node.make_group(), Self::Text(value)),
            }

            if nodes >= NODES_MAX {
                break;
            }
        }
        root
    }

    /// Turns a text into a list of that text.
    fn make_group(&mut self) -> &mut IndexMap<String, Self> {
        match self {
            Self::Group(entries) => entries,
            Self::Text(text) => {
                let mut entries = IndexMap::new();
                if !text.is_empty() {
                    push(&mut entries, Self::Text(std::mem::take(text)));
                }
                *self = Self::Group(entries);
                self.make_group()
            }
        }
    }

    /// Removes and decodes the files that were sent as `data:` URLs. A damaged one is empty.
    pub fn take_inline_files(&mut self) -> Vec<Vec<u8>> {
        let text = match self {
            Self::Group(entries) => return entries.values_mut().flat_map(Self::take_inline_files).collect(),
            Self::Text(text) => text,
        };
        let Some((_, data)) = text.strip_prefix("data:").and_then(|url| url.split_once(";base64,")) else {
            return Vec::new();
        };
        let file = BASE64_STANDARD.decode(data.trim_end()).unwrap_or_default();
        *text = String::new();
        vec![file]
    }

    /// Whether it's large enough that values may have been skipped.
    pub(super) fn is_at_limit(&self) -> bool {
        self.has_full_group() || self.node_count() >= NODES_MAX
    }

    fn has_full_group(&self) -> bool {
        self.entries().count() >= LIST_ITEMS_MAX || self.entries().any(|(_, node)| node.has_full_group())
    }

    fn node_count(&self) -> usize {
        1 + self.entries().map(|(_, node)| node.node_count()).sum::<usize>()
    }

    /// Follows a path such as `data/fields`.
    pub(super) fn get(&self, path: &str) -> Option<&Self> {
        path.split('/').try_fold(self, |node, key| match node {
            Self::Group(entries) => entries.get(key),
            Self::Text(_) => None,
        })
    }

    /// Whether any of the space-separated paths exists.
    pub(super) fn has(&self, paths: &str) -> bool {
        paths.split_whitespace().any(|path| self.get(path).is_some())
    }

    /// Whether every key is among the space-separated `keys`.
    pub(super) fn has_only(&self, keys: &str) -> bool {
        self.entries().all(|(key, _)| is_among(key, keys))
    }

    /// Whether the keys suggest a whole lead, rather than one answer.
    pub(super) fn has_lead_keys(&self) -> bool {
        self.entries().any(|(key, _)| {
            is_among(&key.to_ascii_lowercase(), "phone tel mobile email message comments notes")
        })
    }

    /// The first text that's filled in, among space-separated paths.
    pub(super) fn text(&self, paths: &str) -> Option<&str> {
        paths.split_whitespace().find_map(|path| self.get(path)?.as_text().filter(|text| !text.is_empty()))
    }

    pub(super) fn as_text(&self) -> Option<&str> {
        match self {
            Self::Text(text) => Some(text),
            Self::Group(_) => None,
        }
    }

    pub(super) fn entries(&self) -> impl Iterator<Item = (&str, &Self)> {
        let entries = match self {
            Self::Group(entries) => Some(entries),
            Self::Text(_) => None,
        };
        entries.into_iter().flatten().map(|(key, node)| (key.as_str(), node))
    }

    pub(super) fn items(&self, path: &str) -> impl Iterator<Item = &Self> {
        self.get(path).into_iter().flat_map(Self::entries).map(|(_, item)| item)
    }

    pub(super) fn is_list(&self) -> bool {
        self.has("0") && self.entries().all(|(key, _)| key.parse::<u32>().is_ok())
    }

    /// Every text that's filled in. An uploaded file counts as its URL, and an unchecked option as nothing.
    pub(super) fn texts(&self) -> Vec<&str> {
        let is_unchecked = self.has("checked selected")
            && !matches!(
                self.text("checked selected"),
                Some("Yes" | "true" | "1" | "on" | "checked" | "selected")
            );
        if is_unchecked {
            return Vec::new();
        }

        let is_option = self.has_only("id ref label text value checked selected");
        let text = self.as_text().or_else(|| self.text(if is_option { "label text" } else { "url" }));
        match text.map(str::trim) {
            Some("") => Vec::new(),
            Some(text) => vec![text],
            None => self.entries().flat_map(|(_, node)| node.texts()).collect(),
        }
    }
}

fn push(list: &mut IndexMap<String, Payload>, item: Payload) {
    if list.len() < LIST_ITEMS_MAX {
        list.entry(list.len().to_string()).or_insert(item);
    }
}

pub(super) fn short_key(key: &str) -> &str {
    &key[..key.floor_char_boundary(KEY_BYTES_MAX)]
}

fn url_field(pair: &[u8], budget: &mut TextBudget) -> FormField {
    let mut parts = pair.splitn(2, |byte| *byte == b'=');
    let mut name_bytes = url_decode(parts.next().unwrap_or_default());
    let mut value_bytes = url_decode(parts.next().unwrap_or_default());

    let value_length = budget.take(value_bytes.clone());
    let name = name_bytes.by_ref().take(KEY_BYTES_MAX).collect();
    let value = value_bytes.by_ref().take(value_length).collect();
    let is_cut = name_bytes.next().is_some() || value_bytes.next().is_some();
    FormField { name, value, charset: None, is_cut }
}

/// A plus sign stands for a space.
fn url_decode(part: &[u8]) -> impl Iterator<Item = u8> + Clone {
    let words = part.split(|byte| *byte == b'+').map(percent_decode);
    words.flat_map(|word| std::iter::once(b' ').chain(word)).skip(1)
}

/// JavaScript cuts text in the middle of an emoji, and the remaining `\ud83d` isn't valid JSON.
fn without_cut_emoji(mut json: &str) -> Cow<'_, str> {
    const ESCAPE_BYTES: usize = r"\ud83d".len();
    let code_unit = |text: &str| u16::from_str_radix(text.strip_prefix(r"\u")?.get(..4)?, 16).ok();
    let mut repaired = String::new();
    let mut checked = 0;

    while let Some(start) = json[checked..].find('\\').map(|offset| checked + offset) {
        let escape = &json[start..];
        let length = match (code_unit(escape), escape.get(ESCAPE_BYTES..).and_then(code_unit)) {
            (Some(0xD800..=0xDBFF), Some(0xDC00..=0xDFFF)) => 2 * ESCAPE_BYTES,
            (Some(0xD800..=0xDFFF), _) => {
                repaired.push_str(&json[..start]);
                json = &escape[ESCAPE_BYTES..];
                checked = 0;
                continue;
            }
            _ => escape.ceil_char_boundary(2),
        };
        checked = start + length;
    }

    if repaired.is_empty() { Cow::Borrowed(json) } else { Cow::Owned(repaired + json) }
}

struct JsonReader {
    nodes_left: usize,
}

impl<'de> DeserializeSeed<'de> for &mut JsonReader {
    type Value = Payload;

    fn deserialize<D: Deserializer<'de>>(self, deserializer: D) -> Result<Payload, D::Error> {
        self.nodes_left = self.nodes_left.saturating_sub(1);
        deserializer.deserialize_any(self)
    }
}

impl<'de> Visitor<'de> for &mut JsonReader {
    type Value = Payload;

    fn expecting(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("any JSON value")
    }

    fn visit_unit<E>(self) -> Result<Payload, E> {
        Ok(Payload::Text(String::new()))
    }

    fn visit_bool<E>(self, is_true: bool) -> Result<Payload, E> {
        Ok(Payload::Text(if is_true { "Yes" } else { "No" }.to_owned()))
    }

    fn visit_i64<E>(self, number: i64) -> Result<Payload, E> {
        Ok(Payload::Text(number.to_string()))
    }

    fn visit_u64<E>(self, number: u64) -> Result<Payload, E> {
        Ok(Payload::Text(number.to_string()))
    }

    fn visit_f64<E>(self, number: f64) -> Result<Payload, E> {
        Ok(Payload::Text(number.to_string()))
    }

    fn visit_str<E>(self, text: &str) -> Result<Payload, E> {
        Ok(Payload::Text(text.to_owned()))
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut items: A) -> Result<Payload, A::Error> {
        let mut list = IndexMap::new();
        while self.nodes_left > 0 && list.len() < LIST_ITEMS_MAX {
            let Some(item) = items.next_element_seed(&mut *self)? else { return Ok(Payload::Group(list)) };
            push(&mut list, item);
        }
        IgnoredAny.visit_seq(items)?;
        Ok(Payload::Group(list))
    }

    fn visit_map<A: MapAccess<'de>>(self, mut entries: A) -> Result<Payload, A::Error> {
        let mut group = IndexMap::new();
        while self.nodes_left > 0 {
            let Some(key) = entries.next_key::<String>()? else { return Ok(Payload::Group(group)) };
            group.insert(short_key(&key).to_owned(), entries.next_value_seed(&mut *self)?);
        }
        IgnoredAny.visit_map(entries)?;
        Ok(Payload::Group(group))
    }
}
