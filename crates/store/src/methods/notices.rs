//! The delivery queue and its budgets.

use deskbell_domain::delivery::{Delivery, DeliveryPolicy, NewDelivery};
use deskbell_domain::notices::budget::SenderBudget;
use deskbell_domain::notices::call_limits::CallCapability;
use deskbell_domain::notices::planner::PlannerOptions;
use deskbell_domain::notices::staff_reachability::ChannelStatus;
use deskbell_domain::offline_replies::{EmailAudience, SenderKind};
use deskbell_domain::{AttemptId, Clock, ConversationId, DeliveryId, EventId, RecipientId, Timestamp};

use crate::backend::{Store, methods};
use crate::error::StoreResult;
use crate::model::conversation::Conversation;
use crate::model::delivery::{Attempt, DeliveryFilter, NoticeHealth};
use crate::model::delivery_lease::{AppliedChange, DeliveryChange};
use crate::model::settings_and_audit::AuditEntry;

methods! {
    in notices:

    /// `None` if the notifier has no SMTP server.
    pub read email_audience() -> Option<EmailAudience> => budgets;
    /// None if the notifier has no number to call from.
    pub read call_capability() -> Option<CallCapability> => budgets;
    pub change announce_calling(calling: Option<CallCapability>) -> () => calls;
    /// How many urgent calls were skipped in the last day because of a limit.
    pub read calls_over_limit(now: Timestamp) -> i64 => calls;
    /// Also returns the call's script.
    pub read call(attempt: AttemptId) -> Option<(Delivery, String)> => calls;
    /// Records that the recipient pressed 1. Idempotent.
    pub change record_keypress(attempt: AttemptId, call: &Delivery, now: Timestamp) -> () => calls;
    /// Whether another sender has used this database or is about to.
    pub read has_other_sender(sender: &str) -> bool => budgets;
    /// Whether a notifier has announced this sender.
    pub read is_known_sender(sender: &str) -> bool => budgets;
    pub change budget(sender: &str) -> SenderBudget => budgets;
    /// Records a sender's capabilities for texting customers. `is_only_sender` clears those of other senders.
    pub change announce_sender(sender: &str, kind: Option<SenderKind>, is_only_sender: bool) -> () => budgets;
    /// `None` if the notifier cannot text customers.
    pub read sender_kind() -> Option<SenderKind> => budgets;
    /// The number that customers can text, in E.164 form. Unknown for a Messaging Service.
    pub read business_number() -> Option<String> => budgets;

    /// Chat numbers whose text failed but then got through from the main number, with error codes; newest first.
    pub read chat_number_failures(since: Timestamp) -> Vec<(String, i32)> => chat_numbers;

    /// Returns false unless the delivery exists and ended as unknown.
    pub change acknowledge_delivery(id: DeliveryId, now: Timestamp, entry: &AuditEntry) -> bool => deliveries;
    /// Attempts whose lease expired while their request was in flight.
    pub read lost_attempts(now: Timestamp, limit: i64) -> Vec<AttemptId> => deliveries;
    /// Returns a past time if something is due now.
    pub read next_due_at(urgent_only: bool) -> Option<Timestamp> => deliveries;
    pub read notice_health(now: Timestamp) -> NoticeHealth => deliveries;
    /// Considers only texts and emails to recipients.
    pub read has_overdue_notice(due_before: Timestamp) -> bool => deliveries;
    /// The waiting chats that are urgent, or that no text has announced.
    pub read chats_to_email(now: Timestamp) -> Vec<Conversation> => outage_backlog;
    /// The waiting chats whose texts failed, and that no other notification told anyone about.
    pub read chats_with_only_failed_texts(now: Timestamp) -> Vec<Conversation> => outage_backlog;
    /// Texts each recipient about the waiting chats whose latest text to them failed.
    pub change repeat_failed_notices(clock: &dyn Clock) -> () => outage_backlog;
    pub read staff_channels(now: Timestamp) -> ChannelStatus => staff_reachability;
    /// Whether an urgent chat would notify anyone, as of admin-api's last check.
    pub read can_notify() -> bool => staff_reachability;
    pub change set_can_notify(urgent: bool, now: Timestamp) -> () => staff_reachability;
    /// Recipients notified of this urgent chat since `since`, each with their latest notice. Excludes those
    /// later notified that the chat was claimed.
    pub read urgent_notice_recipients(id: ConversationId, since: Timestamp) -> Vec<(RecipientId, DeliveryId)> => deliveries;
    pub read attempt(id: AttemptId) -> Option<(Attempt, Delivery)> => deliveries;
    pub read deliveries(filter: &DeliveryFilter, limit: i64) -> Vec<Delivery> => deliveries;
    pub read conversation_deliveries(id: ConversationId, limit: i64) -> Vec<Delivery> => deliveries;
    pub read delivery_attempts(deliveries: &[Delivery]) -> Vec<Attempt> => deliveries;
    pub read event_deliveries(event: EventId, limit: i64) -> Vec<Delivery> => deliveries;

    /// Logs a text that was sent without the queue. Idempotent.
    pub change record_direct_text(delivery: &Delivery, attempt: &Attempt) -> () => direct_texts;

    /// When a backup was last restored.
    pub read restored_at(now: Timestamp) -> Option<Timestamp> => last_restore;
    pub read restore_awaiting_opt_outs(now: Timestamp) -> Option<Timestamp> => last_restore;

    pub change reschedule(now: Timestamp) -> usize => reschedule;

    /// Each notifier calls this every few seconds with the audience it can email. Returns whether any
    /// notifier can send email; if none can, pending emails are abandoned.
    pub heartbeat announce_email(audience: Option<EmailAudience>, now: Timestamp) -> bool => email_deliveries;
    /// Reschedules emails that were rejected under a notifier's earlier configuration.
    pub change retry_rejected_emails(now: Timestamp) -> () => email_deliveries;
    /// The email server's response to the latest email to a customer, if it rejected that email after `since`.
    pub read customer_email_rejection(since: Timestamp) -> Option<String> => email_deliveries;
    /// Prefers emails to recipients. Includes the server's last response.
    pub read oldest_overdue_email(due_before: Timestamp) -> Option<(Delivery, Option<String>)> => email_deliveries;
    /// The names of recipients whose latest email failed.
    pub read recipients_with_failing_email() -> Vec<String> => email_deliveries;

    /// Records that a call rings a recipient, whose next text may be for the caller. Idempotent.
    pub change start_forwarded_call(sid: &str, to: RecipientId, from: Option<&str>, now: Timestamp) -> () => reply_topics;
    pub change end_forwarded_call(sid: &str, now: Timestamp) -> () => reply_topics;
    pub change purge_reply_topics(now: Timestamp) -> usize => reply_topics;

    change apply_transitions(sender: &str, changes: &[DeliveryChange]) -> Vec<Option<AppliedChange>> => transitions;

    /// Ambiguous deliveries due for a lookup, with their latest attempts. Leased until `lease_until`, so that
    /// only one process looks each up.
    pub change lease_ambiguous(
        providers: &[&str], now: Timestamp, lease_until: Timestamp, limit: i64,
    ) -> Vec<(Delivery, Attempt)> => status_lookups;
    /// Latest attempts of deliveries that the provider accepted but whose final status is overdue. Schedules
    /// each one's next poll, with backoff.
    pub change lease_unconfirmed(
        providers: &[&str], now: Timestamp, policy: &DeliveryPolicy, limit: i64,
    ) -> Vec<Attempt> => status_lookups;

    pub change plan_unreachable_notices(options: PlannerOptions<'_>) -> usize => staff_reachability;

    /// For deliveries that go with no other change. The rest are stored by the query that makes theirs.
    pub change enqueue_planned(planned: &[NewDelivery], now: Timestamp) -> () => enqueue;
}

impl Store {
    /// Returns one result per change; `None` if there is no such attempt.
    pub async fn apply_delivery_changes(
        &self,
        sender: &str,
        changes: &[DeliveryChange],
    ) -> StoreResult<Vec<Option<AppliedChange>>> {
        if changes.is_empty() { Ok(Vec::new()) } else { self.apply_transitions(sender, changes).await }
    }
}
