//! Routes a teammate's text to a chat, or asks which one it's for.

use deskbell_domain::Timestamp;

use crate::backend::methods;
use crate::model::staff_text::{SettleStaffText, SettledText};

methods! {
    in staff_texts:

    /// Ids of the oldest unprocessed SMS.
    pub read pending_staff_texts(limit: i64) -> Vec<String> => settle;
    /// Ids of held SMS whose question has expired, or was asked by an earlier release.
    pub read overdue_staff_texts(now: Timestamp) -> Vec<String> => sms_threads;
    /// Acts on a new or overdue SMS in one transaction with its effects. `None` if it is already settled.
    pub change settle_staff_text(sid: &str, options: &SettleStaffText<'_>) -> Option<SettledText> => settle;
    /// Deletes only settled SMS.
    pub change purge_staff_texts(before: Timestamp) -> usize => settle;
}
