//! Deliveries, and the texts that recipients send back.

use deskbell_domain::conversations::recovery::PollHistory;
use deskbell_domain::delivery::{Delivery, DeliveryPolicy};
use deskbell_domain::notices::budget::SenderBudget;
use deskbell_domain::notices::call_limits::CallCapability;
use deskbell_domain::notices::dispatch::ClaimRequest;
use deskbell_domain::notices::staff_reachability::ChannelStatus;
use deskbell_domain::offline_replies::{EmailAudience, SenderKind};
use deskbell_domain::{AttemptId, ConversationId, DeliveryId, EventId, RecipientId, Timestamp};

use crate::backend::{Store, methods};
use crate::error::StoreResult;
use crate::model::delivery::{Attempt, DeliveryFilter, NoticeHealth};
use crate::model::delivery_claim::{AppliedChange, Claim, DeliveryChange, PlanEvent, RecordedEvent};
use crate::model::event::OutboxEvent;
use crate::model::inbound_sms::{InboundSmsOutcome, Recovered, SmsKeyword};
use crate::model::settings_and_audit::AuditEntry;
use crate::model::sms_reply::{InboundSms, SettleSmsReply, SmsReply};

methods! {
    in notices:

    /// `None` if the notifier has no SMTP server.
    pub read email_audience() -> Option<EmailAudience> => budgets;
    /// None if the notifier has no number to call from.
    pub read call_capability() -> Option<CallCapability> => budgets;
    pub change announce_calling(calling: Option<CallCapability>) -> () => calls;
    /// Also returns the call's script.
    pub read call(attempt: AttemptId) -> Option<(Delivery, String)> => calls;
    /// Records that the recipient pressed 1. Idempotent.
    pub change record_keypress(attempt: AttemptId, call: &Delivery, now: Timestamp) -> () => calls;
    /// Whether another sender has used this database or is about to.
    pub read has_other_sender(sender: &str) -> bool => budgets;
    pub change budget(sender: &str) -> SenderBudget => budgets;
    /// Records a sender's capabilities for texting customers. `is_only_sender` clears those of other senders.
    pub change announce_sender(sender: &str, kind: Option<SenderKind>, is_only_sender: bool) -> () => budgets;
    /// `None` if the notifier cannot text customers.
    pub read sender_kind() -> Option<SenderKind> => budgets;
    /// The number that customers can text, in E.164 form. Unknown for a Messaging Service.
    pub read business_number() -> Option<String> => budgets;

    /// Chat numbers whose text failed but then got through from the main number, with error codes; newest first.
    pub read chat_number_failures(since: Timestamp) -> Vec<(String, i32)> => chat_numbers;

    pub change claim(request: &ClaimRequest<'_>) -> Claim => claim;
    pub change record_and_claim(
        consumer: &str, events: &[EventId], plan: &PlanEvent<'_>, request: &ClaimRequest<'_>,
    ) -> (Vec<RecordedEvent>, Claim) => claim;

    /// Returns false unless the delivery exists and ended as unknown.
    pub change acknowledge_delivery(id: DeliveryId, now: Timestamp, entry: &AuditEntry) -> bool => deliveries;
    /// Attempts whose lease expired while their request was in flight.
    pub read lost_attempts(now: Timestamp, limit: i64) -> Vec<AttemptId> => deliveries;
    /// Returns a past time if something is due now.
    pub read next_due_at(now: Timestamp, urgent_only: bool) -> Option<Timestamp> => deliveries;
    pub read notice_health(now: Timestamp) -> NoticeHealth => deliveries;
    /// Considers only texts and emails to recipients.
    pub read has_overdue_notice(due_before: Timestamp) -> bool => deliveries;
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

    /// Stores an SMS until it is settled. Returns false if it is a duplicate or belongs to no chat.
    pub change store_inbound_sms(sms: &InboundSms<'_>) -> bool => inbound_sms;
    /// Applies a keyword such as STOP, unless the sender has sent a later one.
    pub change apply_sms_keyword(sms: &InboundSms<'_>, keyword: SmsKeyword) -> InboundSmsOutcome => inbound_sms;

    pub read poll_history() -> PollHistory => inbound_recovery;
    pub heartbeat finish_poll(complete_until: Timestamp, now: Timestamp) -> () => inbound_recovery;
    /// The texts and calls among `ids` that were already processed.
    pub read recorded_inbound_ids(ids: Vec<String>) -> Vec<String> => inbound_recovery;
    /// Keeps a call from being recovered as a missed one.
    pub change ignore_call(sid: &str, now: Timestamp) -> () => inbound_recovery;
    /// Uses one transaction, so that staff get one text about the whole batch.
    pub change store_recovered(batch: &[Recovered<'_>]) -> () => inbound_recovery;
    pub change purge_inbound_sms(before: Timestamp) -> usize => inbound_recovery;
    /// When a backup was last restored.
    pub read restored_at(now: Timestamp) -> Option<Timestamp> => last_restore;
    pub read restore_awaiting_opt_outs(now: Timestamp) -> Option<Timestamp> => last_restore;
    /// Applies only a text's opt-out or opt-in, without storing it. Safe to repeat, in any order.
    pub change replay_opt_out(phone: &str, is_stop: bool, at: Timestamp, now: Timestamp) -> () => inbound_sms;

    pub change reschedule(now: Timestamp) -> usize => reschedule;

    /// Each notifier calls this every few seconds with the audience it can email. Returns whether any
    /// notifier can send email; if none can, pending emails are abandoned.
    pub heartbeat announce_email(audience: Option<EmailAudience>, now: Timestamp) -> bool => email_deliveries;
    /// Reschedules emails that were rejected under a notifier's earlier configuration.
    pub change retry_rejected_emails(now: Timestamp) -> () => email_deliveries;
    /// Prefers emails to recipients. Includes the server's last response.
    pub read oldest_overdue_email(due_before: Timestamp) -> Option<(Delivery, Option<String>)> => email_deliveries;
    /// The names of recipients whose latest email failed.
    pub read recipients_with_failing_email() -> Vec<String> => email_deliveries;

    /// Ids of the oldest unprocessed SMS.
    pub read pending_sms_replies(limit: i64) -> Vec<String> => sms_replies;
    /// Ids of held SMS whose question has expired, or was asked by an earlier release.
    pub read overdue_sms_replies(now: Timestamp) -> Vec<String> => sms_threads;
    /// Records that a call rings a recipient, whose next text may be for the caller. Idempotent.
    pub change start_forwarded_call(sid: &str, to: RecipientId, from: Option<&str>, now: Timestamp) -> () => reply_topics;
    pub change end_forwarded_call(sid: &str, now: Timestamp) -> () => reply_topics;
    pub change purge_reply_topics(now: Timestamp) -> usize => reply_topics;
    /// Acts on a new or overdue SMS in one transaction with its effects. `None` if it is already settled.
    pub change settle_sms_reply(sid: &str, options: &SettleSmsReply<'_>) -> Option<(SmsReply, Option<OutboxEvent>)> => sms_replies;
    /// Deletes only settled SMS.
    pub change purge_sms_replies(before: Timestamp) -> usize => sms_replies;

    change apply_transitions(sender: &str, changes: &[DeliveryChange]) -> Vec<Option<AppliedChange>> => transitions;

    /// Ambiguous deliveries due for a lookup, with their latest attempts. Leased until `lease_until`, so that
    /// only one process looks each up.
    pub change claim_ambiguous(
        providers: &[&str], now: Timestamp, lease_until: Timestamp, limit: i64,
    ) -> Vec<(Delivery, Attempt)> => status_lookups;
    /// Latest attempts of deliveries that the provider accepted but whose final status is overdue. Schedules
    /// each one's next poll, with backoff.
    pub change claim_unconfirmed(
        providers: &[&str], now: Timestamp, policy: &DeliveryPolicy, limit: i64,
    ) -> Vec<Attempt> => status_lookups;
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
