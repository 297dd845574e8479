//! The audit log.

use deskbell_domain::AuditId;

use crate::backend::methods;
use crate::model::admin::AuditEntry;

methods! {
    in audit:

    /// For actions that change nothing else.
    pub change write_audit(entry: &AuditEntry) -> () = write_audit;
    /// Newest first.
    pub read audit_log(before: Option<AuditId>, limit: i64) -> Vec<AuditEntry> = audit_log;
    pub read audit_of(target: &str, limit: i64) -> Vec<AuditEntry> = audit_of;
}
