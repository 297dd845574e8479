//! Routes a teammate's text to a chat, or asks which one it's for.

use deskbell_domain::Timestamp;

use crate::backend::methods;
use crate::model::event::OutboxEvent;
use crate::model::sms_reply::{SettleSmsReply, SmsReply};

methods! {
    in staff_texts:

    /// Ids of the oldest unprocessed SMS.
    pub read pending_sms_replies(limit: i64) -> Vec<String> => sms_replies;
    /// Ids of held SMS whose question has expired, or was asked by an earlier release.
    pub read overdue_sms_replies(now: Timestamp) -> Vec<String> => sms_threads;
    /// Acts on a new or overdue SMS in one transaction with its effects. `None` if it is already settled.
    pub change settle_sms_reply(sid: &str, options: &SettleSmsReply<'_>) -> Option<(SmsReply, Option<OutboxEvent>)> => sms_replies;
    /// Deletes only settled SMS.
    pub change purge_sms_replies(before: Timestamp) -> usize => sms_replies;
}
