//! The self-check's memory, its alerts, and the heartbeat URL.

use deskbell_domain::self_check::{Alert, EmailedChat, FailedEmail, SelfCheckState};
use deskbell_domain::{Clock, RecipientId, Timestamp};

use crate::backend::methods;
use crate::model::settings_and_audit::AuditEntry;

methods! {
    in self_check:

    /// With its version.
    pub read self_check_state() -> (SelfCheckState, i64);
    /// Returns the new version, or `None` if `version` is stale.
    pub heartbeat save_self_check_state(state: &SelfCheckState, version: i64, now: Timestamp) -> Option<i64>;
    pub read emailed_chats() -> Vec<EmailedChat>;
    pub heartbeat save_emailed_chats(chats: Vec<EmailedChat>, now: Timestamp) -> ();
    /// `None` once any email has been sent since.
    pub read failed_email() -> Option<FailedEmail>;
    /// Pass `None` for an email that was sent.
    pub heartbeat record_email_outcome(failure: Option<FailedEmail>, now: Timestamp) -> ();
    /// Queues the alert with one provider. Returns false if that reaches no one.
    pub change enqueue_alert(alert: &Alert, provider: &str, to: &[RecipientId], clock: &dyn Clock) -> bool;
    /// Once a broken sender works again, retries its texts and stops blaming the recipients' phones.
    pub change record_sender_status(is_usable: bool, now: Timestamp) -> ();
    pub read heartbeat_url() -> Option<String>;
    /// Why the latest ping of the heartbeat URL failed.
    pub read failed_ping() -> Option<String>;
    /// Pass `None` for a ping that succeeded.
    pub heartbeat record_ping_outcome(url: &str, failure: Option<String>, now: Timestamp) -> ();
    pub change set_heartbeat_url(url: Option<String>, entry: &AuditEntry) -> ();
}
