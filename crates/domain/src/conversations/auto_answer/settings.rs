//! Auto-reply toggles and custom templates, stored as one JSON document.

use std::collections::BTreeMap;
use std::ops::RangeInclusive;

use serde::{Deserialize, Serialize};

use super::AutoKind;
use super::language::language_tags;
use super::wording::{EMERGENCY, OPENS, PHONE};

const TEXT_CHARS_MAX: usize = 500;
const LATE_AFTER_MIN: RangeInclusive<u32> = 2..=120;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct AutoAnswers {
    pub closed: AutoText,
    pub urgent: AutoText,
    pub late: AutoText,
    pub safety: AutoText,
    pub late_after_min: u32,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AutoText {
    pub on: bool,
    /// Custom templates by language. Other languages use the default, which may change between releases.
    #[serde(default)]
    pub texts: BTreeMap<String, String>,
}

#[derive(Debug, PartialEq, Eq, thiserror::Error)]
#[error("{field} {expected}")]
pub struct InvalidAutoAnswer {
    /// The field's slash-separated path.
    pub field: String,
    pub expected: String,
}

impl Default for AutoAnswers {
    fn default() -> Self {
        Self::all(true)
    }
}

impl AutoAnswers {
    /// Default templates, all enabled or all disabled.
    pub fn all(on: bool) -> Self {
        let standard = || AutoText { on, texts: BTreeMap::new() };
        Self {
            closed: standard(),
            urgent: standard(),
            late: standard(),
            safety: standard(),
            late_after_min: 10,
        }
    }

    pub const fn of(&self, kind: AutoKind) -> &AutoText {
        match kind {
            AutoKind::Closed => &self.closed,
            AutoKind::Urgent => &self.urgent,
            AutoKind::Late => &self.late,
            AutoKind::Safety => &self.safety,
        }
    }

    pub const fn is_any_on(&self) -> bool {
        self.closed.on || self.urgent.on || self.late.on || self.safety.on
    }

    pub fn validate(&self) -> Result<(), InvalidAutoAnswer> {
        let refuse = |field, expected| Err(InvalidAutoAnswer { field, expected });
        if !LATE_AFTER_MIN.contains(&self.late_after_min) {
            let (least, most) = (LATE_AFTER_MIN.start(), LATE_AFTER_MIN.end());
            return refuse("late_after_min".to_owned(), format!("must be {least} to {most} minutes"));
        }
        for kind in AutoKind::ALL {
            for (language, text) in &self.of(kind).texts {
                if !language_tags().contains(&language.as_str()) {
                    let known = language_tags().join(", ");
                    return refuse(
                        format!("{kind}/texts"),
                        format!("must use a supported language: {known}"),
                    );
                }
                if let Some(expected) = fault(kind, text) {
                    return refuse(format!("{kind}/texts/{language}"), expected);
                }
            }
        }
        Ok(())
    }
}

fn fault(kind: AutoKind, text: &str) -> Option<String> {
    let has_controls = text.chars().any(|c| c.is_control() && c != '\n');
    if text.trim().is_empty() || text.chars().count() > TEXT_CHARS_MAX || has_controls {
        return Some(format!("must be 1 to {TEXT_CHARS_MAX} characters of plain text"));
    }
    let blanks: &[&str] = match kind {
        AutoKind::Closed => &[OPENS, PHONE],
        AutoKind::Safety => &[EMERGENCY, PHONE],
        AutoKind::Urgent | AutoKind::Late => &[PHONE],
    };
    let rest = blanks.iter().fold(text.to_owned(), |text, blank| text.replace(*blank, ""));
    rest.contains(['{', '}'])
        .then(|| format!("can't include placeholders or braces other than {}", blanks.join(" and ")))
}
