//! Data export and import.

use deskbell_domain::people::absence::Absence;
use deskbell_domain::{RecipientId, Timestamp};
use serde_json::Value;

use crate::backend::methods;
use crate::model::conversation::Message;
use crate::model::export::{WhichChats, WholeChat};
use crate::model::reach::Silence;

methods! {
    in export:

    /// Returns a batch small enough to hold in memory; empty only when no chats remain.
    pub read whole_chats(which: WhichChats<'_>, messages_max: i64) -> Vec<WholeChat> = read::chats;
    /// The named settings sections, as stored.
    pub read sections(names: &[&str]) -> Vec<(String, Value)> = read::sections;
    /// A page in address order: address, reason, and time. No reason means opted back in.
    pub read opt_outs_after(address: &str) -> Vec<(String, Option<String>, Timestamp)> = opt_outs::page;
    /// A page in number order.
    pub read blocked_numbers_after(phone: &str) -> Vec<(String, Timestamp)> = opt_outs::blocked_page;

    /// Skips chats that already exist. Returns how many were new.
    pub change import_chats(chats: &[WholeChat], now: Timestamp) -> usize = write::chats;
    /// Fills in the missing messages of one chat, up to its stored length.
    pub change import_messages(messages: &[Message]) -> () = write::missing_messages;
    pub change import_section(name: &str, value: &Value, now: Timestamp) -> usize = write::section;
    /// Does nothing if it exists or its recipient doesn't.
    pub change import_time_off(recipient: RecipientId, time_off: &Absence, now: Timestamp) -> () = write::time_off;
    /// A later STOP or START wins.
    pub change import_opt_out(address: &str, reason: Option<Silence>, at: Timestamp) -> usize = opt_outs::import;
    /// A later START wins.
    pub change import_recipient_opt_out(id: RecipientId, at: Timestamp) -> usize = opt_outs::import_recipient;
    pub change import_blocked_number(phone: &str, at: Timestamp) -> usize = opt_outs::import_blocked;
}
