//! Post-chat ratings.

use serde::{Deserialize, Serialize};

const COMMENT_MAX_CHARS: usize = 500;
/// Enough for a rating, a correction, and a comment. Each change triggers webhooks.
pub const CHANGES_MAX: i32 = 4;

/// A thumbs-up or thumbs-down rating.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema, strum::EnumMessage, strum::VariantArray))]
#[cfg_attr(feature = "diesel", derive(diesel::expression::AsExpression, diesel::deserialize::FromSqlRow))]
#[cfg_attr(feature = "diesel", diesel(sql_type = diesel::sql_types::Text))]
pub enum Rating {
    /// Thumbs up.
    Good,
    /// Thumbs down.
    Bad,
}

crate::stable_names!(Rating { Good = "good", Bad = "bad" });

pub fn sanitize_comment(input: &str) -> Option<String> {
    let comment: String =
        input.trim().chars().filter(|c| *c == '\n' || !c.is_control()).take(COMMENT_MAX_CHARS).collect();
    Some(comment).filter(|comment| !comment.is_empty())
}
