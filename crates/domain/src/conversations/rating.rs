//! The question after a chat: "Did we help you?"

use serde::{Deserialize, Serialize};

const WORDS_MAX: usize = 500;
/// Enough for a thumb, a slip of it and some words. Each change is told to other programs.
pub const CHANGES_MAX: i32 = 4;

/// A thumbs-up or thumbs-down rating.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub enum Rating {
    Good,
    Bad,
}

crate::stable_names!(Rating { Good = "good", Bad = "bad" });

/// What is kept of the words beside a rating.
pub fn words(typed: &str) -> Option<String> {
    let kept: String =
        typed.trim().chars().filter(|c| *c == '\n' || !c.is_control()).take(WORDS_MAX).collect();
    Some(kept).filter(|kept| !kept.is_empty())
}
