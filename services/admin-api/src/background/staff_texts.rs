//! Forwards staff SMS replies to customers. If the outcome isn't obvious, the sender gets a receipt with a
//! link.

mod labels;
mod question;
mod receipt;

use deskbell_domain::business::local_time::BusinessClock;
use deskbell_domain::conversations::files::FileKind;
use deskbell_domain::conversations::{Author, ConversationStatus};
use deskbell_domain::phone::Country;
use deskbell_domain::{Clock, ConversationId, EventId, Timestamp};
use deskbell_events::admin::reply_receipt;
use deskbell_live::hint;
use deskbell_live::hint::ConversationActivity;
use deskbell_store::model::conversation::{Assignee, ConversationChange};
use deskbell_store::model::event::OutboxEvent;
use deskbell_store::model::settings_and_audit::AuditEntry;
use deskbell_store::model::staff_text::{SettleStaffText, StaffText, StaffTextOutcome};
use deskbell_store::{Store, StoreResult};
use serde_json::json;

use crate::audit;
use crate::audit::Actor;
use crate::conversations::{change_state, reply};
use crate::state::AppState;
use crate::view::user::Names;

const BATCH: i64 = 100;

/// One failed reply doesn't block the others.
pub(super) async fn settle_all(state: &AppState) -> StoreResult<()> {
    let mut result = Ok(());
    for sid in state.store.pending_staff_texts(BATCH).await? {
        result = settle(state, &sid).await.and(result);
    }
    for sid in state.store.overdue_staff_texts(state.now()).await? {
        result = settle(state, &sid).await.and(result);
    }
    notify_undelivered_file(state).await.and(result)
}

/// Files are fetched after their text is forwarded, so a failed file needs a separate receipt.
async fn notify_undelivered_file(state: &AppState) -> StoreResult<()> {
    let Some((file, id, seq)) = state.store.next_missed_mms().await? else { return Ok(()) };

    let message = state.store.messages(id, seq - 1, 1).await?.messages.pop();
    if let Some(message) = message
        && let Some(sender) = message.recipient_id
    {
        let is_photo = message.files.iter().all(|file| file.kind == FileKind::Photo);
        let name = state.store.conversation(id).await?.map(|chat| chat.display_name());
        let receipt = format!(
            "{} not delivered to {}. Send it in the chat:",
            if is_photo { "photo" } else { "file" },
            name.as_deref().unwrap_or("the customer")
        );

        // Using the file key as the event ID makes this idempotent.
        let event = reply_receipt(
            &*state.clock,
            EventId::from_uuid(file.as_uuid()),
            sender,
            Some(id),
            receipt,
            false,
        )
        .into();
        if state.store.write_unaudited_event(&event, state.now(), state.lease_until()).await? {
            state.publish(event);
        }
    }

    state.store.settle_missed_mms(id, seq).await.map(drop)
}

/// Processes a staff text and writes its receipt in one transaction. Returns `None` if it was already
/// settled.
pub async fn settle_staff_text(
    store: &Store,
    clock: &dyn Clock,
    default_country: Country,
    lease_until: Timestamp,
    sid: &str,
) -> StoreResult<Option<(StaffText, Option<OutboxEvent>)>> {
    let names = Names::load(store).await?;
    let business_clock = store.settings().await?.settings.clock(default_country, clock.now());
    let describe = &|sms: &StaffText| receipt_and_audit_entry(clock, &names, &business_clock, sms);
    store.settle_staff_text(sid, &SettleStaffText { clock, default_country, lease_until, describe }).await
}

async fn settle(state: &AppState, sid: &str) -> StoreResult<()> {
    let country = state.site.default_country;
    let settled = settle_staff_text(&state.store, &*state.clock, country, state.lease_until(), sid).await?;
    let Some((sms, event)) = settled else { return Ok(()) };

    if let Some(event) = event {
        state.publish(event);
    }

    let by = Assignee::Recipient(sms.sender.id);
    match &sms.outcome {
        // Its sender hasn't seen the chat, so teammates' notifications stand.
        StaffTextOutcome::Sent { customer, messages, .. }
            if !customer.may_open || customer.conversation.status == ConversationStatus::Waiting =>
        {
            for message in messages {
                reply::publish(state, message);
            }
        }
        StaffTextOutcome::Sent { customer, messages, .. } => {
            reply::broadcast(state, customer.conversation.id, messages, by).await;
        }
        StaffTextOutcome::Claimed { customer, by: None, .. } => {
            let id = customer.conversation.id;
            let seq = customer.conversation.seen_by_agent;
            hint::publish_activity(&state.bus, id, ConversationActivity::Seen { author: Author::Agent, seq });
        }
        _ => {}
    }

    if let Some((id, change)) = change_made(&sms) {
        change_state::broadcast(state, id, change, by).await;
    }
    Ok(())
}

fn receipt_and_audit_entry(
    clock: &dyn Clock,
    names: &Names,
    business_clock: &BusinessClock,
    sms: &StaffText,
) -> (Option<OutboxEvent>, Option<AuditEntry>) {
    let receipt = receipt::build(sms, names, business_clock);
    let event = receipt.map(|(chat, receipt)| {
        reply_receipt(
            clock,
            EventId::mint(clock),
            sms.sender.id,
            chat.map(|chat| chat.id),
            receipt,
            sms.is_in_thread,
        )
        .into()
    });

    let name = &sms.sender.name;
    let actor = if sms.is_keypress { Actor::call_recipient(name) } else { Actor::sms_sender(name) };
    let entry =
        change_made(sms).map(|(id, change)| audit::conversation_entry(clock, &actor, id, change, json!({})));

    (event, entry)
}

const fn change_made(sms: &StaffText) -> Option<(ConversationId, ConversationChange)> {
    match &sms.outcome {
        StaffTextOutcome::Claimed { customer, by: None, .. } => {
            Some((customer.conversation.id, ConversationChange::ClaimByLink(sms.sender.id)))
        }
        StaffTextOutcome::NoReplyNeeded(customer) => {
            let chat = &customer.conversation;
            Some((chat.id, ConversationChange::NoReplyNeeded { seen: chat.last_seq }))
        }
        StaffTextOutcome::Blocked { customer, .. } => {
            Some((customer.conversation.id, ConversationChange::Block))
        }
        StaffTextOutcome::Passed(customer) => {
            Some((customer.conversation.id, ConversationChange::Pass(Assignee::Recipient(sms.sender.id))))
        }
        StaffTextOutcome::MarkedNotUrgent { customer, was_urgent: true, .. } => {
            let chat = &customer.conversation;
            Some((chat.id, ConversationChange::NotUrgent { seen: chat.last_seq }))
        }
        _ => None,
    }
}
