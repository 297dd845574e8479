//! The audit log.

use deskbell_domain::{AuditId, UserId};

use crate::backend::methods;
use crate::model::settings_and_audit::AuditEntry;

methods! {
    in audit:

    /// For actions that change nothing else.
    pub change write_audit(entry: &AuditEntry) -> ();
    /// Newest first.
    pub read audit_log(before: Option<AuditId>, limit: i64) -> Vec<AuditEntry>;
    pub read audit_for_target(target: &str, limit: i64) -> Vec<AuditEntry>;
    /// A user's entries with these actions, newest first.
    pub read audit_by_user(user: UserId, actions: &[&str], limit: i64) -> Vec<AuditEntry>;
}
