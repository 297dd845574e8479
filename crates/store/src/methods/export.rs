//! Data export and import.

use deskbell_domain::team::time_off::TimeOff;
use deskbell_domain::{RecipientId, Timestamp};
use serde_json::Value;

use crate::backend::methods;
use crate::model::conversation::Message;
use crate::model::export::{ChatSelection, FullConversation, SampleText};
use crate::model::offline_reply::OptOutReason;

methods! {
    in export:

    /// Returns a batch small enough to hold in memory; empty only when no chats remain.
    pub read export_chats(selection: ChatSelection<'_>, messages_max: i64) -> Vec<FullConversation> => read;
    /// The named settings sections, as stored.
    pub read export_sections(names: &[&str]) -> Vec<(String, Value)> => read;
    /// A page in address order: address, reason, and time. No reason means opted back in.
    pub read opt_outs_after(address: &str) -> Vec<(String, Option<String>, Timestamp)> => opt_outs;
    /// A page in number order.
    pub read blocked_numbers_after(phone: &str) -> Vec<(String, Timestamp)> => opt_outs;

    /// Skips chats that already exist. Returns how many were new.
    pub change import_chats(chats: &[FullConversation], now: Timestamp) -> usize => write;
    /// Logs each text as delivered to every recipient. Nothing is sent.
    pub change import_sample_texts(texts: &[SampleText]) -> () => sample_texts;
    /// Fills in the missing messages of one chat, up to its stored length.
    pub change import_messages(messages: &[Message]) -> () => write;
    pub change import_section(name: &str, value: &Value, now: Timestamp) -> usize => write;
    /// Does nothing if it exists or its recipient doesn't.
    pub change import_time_off(recipient: RecipientId, time_off: &TimeOff, now: Timestamp) -> () => write;
    /// A later STOP or START wins.
    pub change import_opt_out(address: &str, reason: Option<OptOutReason>, at: Timestamp) -> usize => opt_outs;
    /// A later START wins.
    pub change import_recipient_opt_out(id: RecipientId, at: Timestamp) -> usize => opt_outs;
    pub change import_blocked_number(phone: &str, at: Timestamp) -> usize => opt_outs;
}
