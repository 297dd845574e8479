//! Converts single fields. Protobuf has no null, so an empty string stands for a missing value.

use std::str::FromStr;

use deskbell_domain::notice_facts::Customer;

/// Limit for stored names and previews.
const STORED_CHARS_MAX: usize = 200;

#[derive(Debug, thiserror::Error)]
#[error("the event's {0} is not valid")]
pub(crate) struct InvalidField(&'static str);

pub(crate) fn or_empty(value: Option<impl ToString>) -> String {
    value.map_or_default(|value| value.to_string())
}

pub(crate) fn parse_id<Id: FromStr>(text: &str, field: &'static str) -> Result<Id, InvalidField> {
    text.parse().map_err(|_| InvalidField(field))
}

pub(crate) fn parse_optional_id<Id: FromStr>(
    text: &str,
    field: &'static str,
) -> Result<Option<Id>, InvalidField> {
    if text.is_empty() { Ok(None) } else { parse_id(text, field).map(Some) }
}

pub(crate) fn customer(name: &str, opening: &str) -> Customer {
    Customer { name: optional_text(name), opening: optional_text(opening) }
}

pub(crate) fn optional_text(text: &str) -> Option<String> {
    Some(truncate_for_storage(text)).filter(|name| !name.is_empty())
}

pub(crate) fn truncate_for_storage(text: &str) -> String {
    truncate(text, STORED_CHARS_MAX)
}

/// Truncates untrusted text and strips NUL, which PostgreSQL rejects.
pub(crate) fn truncate(text: &str, chars: usize) -> String {
    text.chars().filter(|letter| *letter != '\0').take(chars).collect()
}
