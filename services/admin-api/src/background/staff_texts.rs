//! Forwards staff SMS replies to customers. If the outcome isn't obvious, the sender gets a receipt with a
//! link.

use deskbell_domain::EventId;
use deskbell_domain::conversations::{Author, ConversationStatus};
use deskbell_domain::staff_texts::outcome::StaffTextOutcome;
use deskbell_domain::staff_texts::receipt::file_not_delivered;
use deskbell_events::admin::reply_receipt;
use deskbell_live::hint;
use deskbell_live::hint::ConversationActivity;
use deskbell_store::StoreResult;
use deskbell_store::model::conversation::Assignee;
use deskbell_store::model::staff_text::SettleStaffText;

use crate::conversations::{change_state, reply};
use crate::state::AppState;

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

async fn notify_undelivered_file(state: &AppState) -> StoreResult<()> {
    let Some((file, id, seq)) = state.store.next_missed_mms().await? else { return Ok(()) };

    let message = state.store.messages(id, seq - 1, 1).await?.messages.pop();
    if let Some(message) = message
        && let Some(sender) = message.recipient_id
    {
        let name = state.store.conversation(id).await?.map(|chat| chat.display_name());
        let receipt = file_not_delivered(id, name.as_deref(), &message.files);

        // Using the file key as the event ID makes this idempotent.
        let event_id = EventId::from_uuid(file.as_uuid());
        let in_thread = false;
        let event = reply_receipt(&*state.clock, event_id, sender, receipt, in_thread).into();
        if state.store.write_unaudited_event(&event, state.now(), state.lease_until()).await? {
            state.publish(event);
        }
    }

    state.store.settle_missed_mms(id, seq).await.map(drop)
}

async fn settle(state: &AppState, sid: &str) -> StoreResult<()> {
    let options = SettleStaffText {
        clock: &*state.clock,
        default_country: state.site.default_country,
        lease_until: state.lease_until(),
    };
    let Some(mut settled) = state.store.settle_staff_text(sid, &options).await? else { return Ok(()) };

    if let Some(receipt) = settled.receipt.take() {
        state.publish(receipt);
    }

    let by = Assignee::Recipient(settled.text.sender.id);
    match &settled.text.outcome {
        // Its sender hasn't seen the chat, so teammates' notifications stand.
        StaffTextOutcome::Sent { customer, .. }
            if !customer.may_open || customer.chat.status == ConversationStatus::Waiting =>
        {
            for message in &settled.messages {
                reply::publish(state, message);
            }
        }
        StaffTextOutcome::Sent { customer, .. } => {
            reply::broadcast(state, customer.id, &settled.messages, by).await;
        }
        StaffTextOutcome::Claimed { customer, by: None, .. } => {
            let id = customer.id;
            let seq = customer.chat.seen_by_agent;
            hint::publish_activity(&state.bus, id, ConversationActivity::Seen { author: Author::Agent, seq });
        }
        _ => {}
    }

    if let Some((id, change)) = settled.change() {
        change_state::broadcast(state, id, change, by).await;
    }
    Ok(())
}
