//! Data export and import.

use deskbell_domain::team::time_off::TimeOff;
use deskbell_domain::{RecipientId, Timestamp};
use serde_json::Value;

use crate::backend::methods;
use crate::model::conversation::Message;
use crate::model::export::{ChatSelection, FullConversation};
use crate::model::offline_reply::OptOutReason;

methods! {
    in export:

    /// Returns a batch small enough to hold in memory; empty only when no chats remain.
    pub read export_chats(selection: ChatSelection<'_>, messages_max: i64) -> Vec<FullConversation> = read::export_chats;
    /// The named settings sections, as stored.
    pub read export_sections(names: &[&str]) -> Vec<(String, Value)> = read::export_sections;
    /// A page in address order: address, reason, and time. No reason means opted back in.
    pub read opt_outs_after(address: &str) -> Vec<(String, Option<String>, Timestamp)> = opt_outs::opt_outs_after;
    /// A page in number order.
    pub read blocked_numbers_after(phone: &str) -> Vec<(String, Timestamp)> = opt_outs::blocked_numbers_after;

    /// Skips chats that already exist. Returns how many were new.
    pub change import_chats(chats: &[FullConversation], now: Timestamp) -> usize = write::import_chats;
    /// Fills in the missing messages of one chat, up to its stored length.
    pub change import_messages(messages: &[Message]) -> () = write::import_messages;
    pub change import_section(name: &str, value: &Value, now: Timestamp) -> usize = write::import_section;
    /// Does nothing if it exists or its recipient doesn't.
    pub change import_time_off(recipient: RecipientId, time_off: &TimeOff, now: Timestamp) -> () = write::import_time_off;
    /// A later STOP or START wins.
    pub change import_opt_out(address: &str, reason: Option<OptOutReason>, at: Timestamp) -> usize = opt_outs::import_opt_out;
    /// A later START wins.
    pub change import_recipient_opt_out(id: RecipientId, at: Timestamp) -> usize = opt_outs::import_recipient_opt_out;
    pub change import_blocked_number(phone: &str, at: Timestamp) -> usize = opt_outs::import_blocked;
}
