//! Data exports. Only one runs at a time; concurrent requests get 409 `export_running`.

pub(crate) mod all_data;
pub(crate) mod chats;
pub(crate) mod messages;

use serde::Deserialize;
use utoipa::ToSchema;

/// The CSV field separator.
#[derive(Clone, Copy, Default, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
enum Separator {
    #[default]
    Comma,
    /// For Excel in regions that use a decimal comma.
    Semicolon,
}

fn separator(chosen: Option<Separator>) -> char {
    match chosen.unwrap_or_default() {
        Separator::Comma => ',',
        Separator::Semicolon => ';',
    }
}
