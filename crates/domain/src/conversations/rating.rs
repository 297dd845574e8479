//! Post-chat ratings.

use serde::{Deserialize, Serialize};

const WORDS_MAX: usize = 500;
/// Enough for a rating, a correction, and a comment. Each change triggers webhooks.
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

pub fn words(typed: &str) -> Option<String> {
    let kept: String =
        typed.trim().chars().filter(|c| *c == '\n' || !c.is_control()).take(WORDS_MAX).collect();
    Some(kept).filter(|kept| !kept.is_empty())
}
