//! Taking everything out, and bringing it back.

use deskbell_domain::Timestamp;
use serde_json::Value;

use crate::backend::methods;
use crate::model::export::{WhichChats, WholeChat};

methods! {
    in export:

    /// As many as are comfortable to hold; none only if there are no more.
    pub read whole_chats(which: WhichChats<'_>, messages_max: i64) -> Vec<WholeChat> = read::chats;
    /// The sections of the settings with these names, as they are stored.
    pub read sections(names: &[&str]) -> Vec<(String, Value)> = read::sections;

    /// Passes over those whose id is there already. Returns how many were new.
    pub change import_chats(chats: &[WholeChat], now: Timestamp) -> usize = write::chats;
    pub change import_section(name: &str, value: &Value, now: Timestamp) -> usize = write::section;
}
