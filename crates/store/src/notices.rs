//! Deliveries, and the texts that recipients send back.

use deskbell_domain::delivery::{Delivery, DeliveryPolicy};
use deskbell_domain::notices::budget::SenderBudget;
use deskbell_domain::notices::calls::Calling;
use deskbell_domain::notices::dispatch::ClaimRequest;
use deskbell_domain::notices::staff_reach::Channels;
use deskbell_domain::reaching::{MailAudience, SenderKind};
use deskbell_domain::{AttemptId, ConversationId, DeliveryId, EventId, RecipientId, Timestamp};

use crate::backend::{Store, methods};
use crate::error::StoreResult;
use crate::model::admin::AuditEntry;
use crate::model::claim::{AppliedChange, Claim, DeliveryChange, PlanEvent, RecordedEvent};
use crate::model::delivery::{Attempt, DeliveryFilter, NoticeHealth};
use crate::model::event::OutboxEvent;
use crate::model::inbound_sms::{SmsWish, TakenIn};
use crate::model::sms_answer::{InboundSms, SettleAnswer, SmsAnswer};

methods! {
    in notices:

    /// `None` if the notifier has no SMTP server.
    pub read mail_audience() -> Option<MailAudience> = budgets::announced;
    /// None if the notifier has no number to call from.
    pub read calling() -> Option<Calling> = budgets::announced;
    pub change announce_calling(calling: Option<Calling>) -> () = calls::announce;
    /// Also returns the call's script.
    pub read call(attempt: AttemptId) -> Option<(Delivery, String)> = calls::find;
    /// Records that the recipient pressed 1. Idempotent.
    pub change keep_key(attempt: AttemptId, call: &Delivery, now: Timestamp) -> () = calls::keep_key;
    /// Whether another sender has used this database or is about to.
    pub read has_sender_besides(sender: &str) -> bool = budgets::has_sender_besides;
    pub change budget(sender: &str) -> SenderBudget = budgets::lock;
    /// Records a sender's capabilities for texting customers. `is_only_sender` clears those of other senders.
    pub change announce_sender(sender: &str, kind: Option<SenderKind>, is_alone: bool) -> () = budgets::announce;
    /// `None` if the notifier cannot text customers.
    pub read sender_kind() -> Option<SenderKind> = budgets::announced;
    /// The number that customers can text, in E.164 form. Unknown for a Messaging Service.
    pub read company_number() -> Option<String> = budgets::company_number;

    /// Chat numbers whose text failed but then got through from the main number, with error codes; newest first.
    pub read chat_number_failures(since: Timestamp) -> Vec<(String, i32)> = chat_numbers::failures;

    pub change claim(request: &ClaimRequest<'_>) -> Claim = claim::claim;
    pub change record_and_claim(
        consumer: &str, events: &[EventId], plan: &PlanEvent<'_>, request: &ClaimRequest<'_>,
    ) -> (Vec<RecordedEvent>, Claim) = claim::record_and_claim;

    /// Returns false unless the delivery exists and ended as unknown.
    pub change acknowledge_delivery(id: DeliveryId, now: Timestamp, entry: &AuditEntry) -> bool
        = deliveries::acknowledge_delivery;
    /// Attempts whose lease expired while their request was in flight.
    pub read lost_attempts(now: Timestamp, limit: i64) -> Vec<AttemptId> = deliveries::lost_attempts;
    /// Returns a past time if something is due now.
    pub read next_due_at(now: Timestamp, urgent_only: bool) -> Option<Timestamp> = deliveries::next_due_at;
    pub read notice_health(now: Timestamp) -> NoticeHealth = deliveries::health;
    pub read staff_channels(now: Timestamp) -> Channels = staff_reach::channels;
    /// Whether an urgent chat would notify anyone, as of admin-api's last check.
    pub read can_notify() -> bool = staff_reach::can_notify;
    pub change set_can_notify(urgent: bool, now: Timestamp) -> () = staff_reach::set_can_notify;
    /// Recipients notified of this urgent chat since `since`, each with their latest notice. Excludes those
    /// later notified that the chat was claimed.
    pub read rung_by(id: ConversationId, since: Timestamp) -> Vec<(RecipientId, DeliveryId)> = deliveries::rung_by;
    pub read attempt(id: AttemptId) -> Option<(Attempt, Delivery)> = deliveries::attempt;
    pub read deliveries(filter: &DeliveryFilter, limit: i64) -> Vec<Delivery> = deliveries::list;
    pub read deliveries_of_conversation(id: ConversationId, limit: i64) -> Vec<Delivery> = deliveries::of_conversation;
    pub read attempts_of(deliveries: &[Delivery]) -> Vec<Attempt> = deliveries::attempts_of;
    pub read deliveries_of_event(event: EventId, limit: i64) -> Vec<Delivery> = deliveries::of_event;

    /// Stores an SMS until it is settled. Returns false if it is a duplicate or belongs to no chat.
    pub change keep_sms_answer(sms: &InboundSms<'_>) -> bool = inbound_sms::keep;
    /// Applies a keyword such as STOP, unless the sender has sent a later one.
    pub change heed_sms(sms: &InboundSms<'_>, wish: SmsWish) -> TakenIn = inbound_sms::heed;
    /// When recording of SMS ids began; `None` if that was long ago.
    pub read inbound_sms_noted_since() -> Option<Timestamp> = inbound_sms::noted_since;
    pub change forget_inbound_sms(before: Timestamp) -> usize = inbound_sms::forget;

    pub change reschedule(now: Timestamp) -> usize = reschedule::reschedule;

    /// Each notifier calls this every few seconds with the audience it can email. Returns whether any
    /// notifier can send email; if none can, pending emails are abandoned.
    pub change announce_mail(audience: Option<MailAudience>, now: Timestamp) -> bool = mail::announce;
    /// Reschedules emails that were rejected under a notifier's earlier configuration.
    pub change retry_refused_mails(now: Timestamp) -> () = mail::retry_refused;
    /// Prefers emails to recipients. Includes the server's last response.
    pub read late_mail(due_before: Timestamp) -> Option<(Delivery, Option<String>)> = mail::late;
    /// The names of recipients whose latest email failed.
    pub read recipients_missing_mails() -> Vec<String> = mail::failing_recipients;

    /// Ids of the oldest unprocessed SMS.
    pub read new_sms_answers(limit: i64) -> Vec<String> = sms_answers::new;
    /// Acts on an SMS in one transaction with its effects. `None` if it is already settled.
    pub change settle_sms_answer(sid: &str, how: &SettleAnswer<'_>) -> Option<(SmsAnswer, Option<OutboxEvent>)>
        = sms_answers::settle;
    /// Deletes settled SMS and those still held for a choice; never unprocessed ones.
    pub change forget_sms_answers(before: Timestamp) -> usize = sms_answers::forget;

    change apply_some(sender: &str, changes: &[DeliveryChange]) -> Vec<Option<AppliedChange>> = transitions::apply;

    /// Ambiguous deliveries due for a lookup, with their latest attempts. Leased until `lease_until`, so that
    /// only one process looks each up.
    pub change take_ambiguous(
        providers: &[&str], now: Timestamp, lease_until: Timestamp, limit: i64,
    ) -> Vec<(Delivery, Attempt)> = unconfirmed::take_ambiguous;
    /// Latest attempts of deliveries that the provider accepted but whose final status is overdue. Schedules
    /// each one's next poll, with backoff.
    pub change take_unconfirmed(
        providers: &[&str], now: Timestamp, policy: &DeliveryPolicy, limit: i64,
    ) -> Vec<Attempt> = unconfirmed::take_unconfirmed;
}

impl Store {
    /// Returns one result per change; `None` if there is no such attempt.
    pub async fn apply(
        &self,
        sender: &str,
        changes: &[DeliveryChange],
    ) -> StoreResult<Vec<Option<AppliedChange>>> {
        if changes.is_empty() { Ok(Vec::new()) } else { self.apply_some(sender, changes).await }
    }
}
