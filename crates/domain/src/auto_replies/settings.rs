//! Auto-reply toggles and custom templates, stored as one JSON document.

use std::collections::BTreeMap;
use std::ops::RangeInclusive;

use serde::{Deserialize, Serialize};

use super::AutoReplyKind;
use super::default_texts::language_tags;
use super::templates::{EMERGENCY, OPENS, PHONE};

const TEXT_CHARS_MAX: usize = 500;
const LATE_AFTER_MINUTES: RangeInclusive<u32> = 2..=120;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct AutoReplySettings {
    pub closed: AutoReplyTemplate,
    pub urgent: AutoReplyTemplate,
    pub late: AutoReplyTemplate,
    pub safety: AutoReplyTemplate,
    pub late_after_min: u32,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AutoReplyTemplate {
    pub on: bool,
    /// Custom templates by language. Other languages use the default, which may change between releases.
    #[serde(default)]
    pub texts: BTreeMap<String, String>,
}

#[derive(Debug, PartialEq, Eq, thiserror::Error)]
#[error("{field} {expected}")]
pub struct InvalidAutoReply {
    /// The field's slash-separated path.
    pub field: String,
    pub expected: String,
}

impl Default for AutoReplySettings {
    fn default() -> Self {
        Self::all(true)
    }
}

impl AutoReplySettings {
    /// Default templates, all enabled or all disabled.
    pub fn all(on: bool) -> Self {
        let standard = || AutoReplyTemplate { on, texts: BTreeMap::new() };
        Self {
            closed: standard(),
            urgent: standard(),
            late: standard(),
            safety: standard(),
            late_after_min: 10,
        }
    }

    pub const fn for_kind(&self, kind: AutoReplyKind) -> &AutoReplyTemplate {
        match kind {
            AutoReplyKind::Closed => &self.closed,
            AutoReplyKind::Urgent => &self.urgent,
            AutoReplyKind::Late => &self.late,
            AutoReplyKind::Safety => &self.safety,
        }
    }

    pub const fn is_any_on(&self) -> bool {
        self.closed.on || self.urgent.on || self.late.on || self.safety.on
    }

    pub fn validate(&self) -> Result<(), InvalidAutoReply> {
        let reject = |field, expected| Err(InvalidAutoReply { field, expected });
        if !LATE_AFTER_MINUTES.contains(&self.late_after_min) {
            let min = LATE_AFTER_MINUTES.start();
            let max = LATE_AFTER_MINUTES.end();
            return reject("late_after_min".to_owned(), format!("must be {min} to {max} minutes"));
        }

        for kind in AutoReplyKind::ALL {
            for (language, text) in &self.for_kind(kind).texts {
                if !language_tags().contains(&language.as_str()) {
                    let known = language_tags().join(", ");
                    return reject(
                        format!("{kind}/texts"),
                        format!("must use a supported language: {known}"),
                    );
                }
                if let Some(expected) = template_error(kind, text) {
                    return reject(format!("{kind}/texts/{language}"), expected);
                }
            }
        }

        Ok(())
    }
}

fn template_error(kind: AutoReplyKind, text: &str) -> Option<String> {
    let has_controls = text.chars().any(|c| c.is_control() && c != '\n');
    if text.trim().is_empty() || text.chars().count() > TEXT_CHARS_MAX || has_controls {
        return Some(format!("must be 1 to {TEXT_CHARS_MAX} characters of plain text"));
    }
    let placeholders: &[&str] = match kind {
        AutoReplyKind::Closed => &[OPENS, PHONE],
        AutoReplyKind::Safety => &[EMERGENCY, PHONE],
        AutoReplyKind::Urgent | AutoReplyKind::Late => &[PHONE],
    };
    let rest = placeholders.iter().fold(text.to_owned(), |text, placeholder| text.replace(*placeholder, ""));
    rest.contains(['{', '}'])
        .then(|| format!("can't include placeholders or braces other than {}", placeholders.join(" and ")))
}
