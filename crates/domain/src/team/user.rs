use serde::{Deserialize, Serialize};

/// A user's role, which determines their permissions.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema, strum::EnumMessage, strum::VariantArray))]
#[cfg_attr(feature = "diesel", derive(diesel::expression::AsExpression, diesel::deserialize::FromSqlRow))]
#[cfg_attr(feature = "diesel", diesel(sql_type = diesel::sql_types::Text))]
pub enum UserRole {
    /// Can reply to chats.
    Agent,
    /// Has full access.
    Admin,
}

crate::stable_names!(UserRole { Agent = "agent", Admin = "admin" });
