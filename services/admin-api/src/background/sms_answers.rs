//! Forwards staff SMS replies to customers. If the outcome isn't obvious, the sender gets a receipt with a
//! link.

mod receipt;

use std::sync::Arc;

use deskbell_domain::company::clock::CompanyClock;
use deskbell_domain::conversations::Author;
use deskbell_domain::phone::Country;
use deskbell_domain::{Clock, EventId, Timestamp};
use deskbell_live::hint;
use deskbell_live::hint::ConversationActivity;
use deskbell_runtime::CancellationToken;
use deskbell_runtime::polling::poll;
use deskbell_store::model::admin::AuditEntry;
use deskbell_store::model::conversation::{Assignee, ConversationChange};
use deskbell_store::model::event::OutboxEvent;
use deskbell_store::model::sms_answer::{SettleAnswer, SettledAnswer, SmsAnswer};
use deskbell_store::{Store, StoreResult};
use serde_json::json;

use crate::audit::Actor;
use crate::conversations::{answer, change};
use crate::state::AppState;
use crate::view::user::Names;
use crate::{audit, events};

const BATCH: i64 = 100;

pub(crate) async fn run(state: Arc<AppState>, stop: CancellationToken) {
    poll("SMS replies", &stop, || settle_all(&state)).await;
}

/// One failed reply doesn't block the others.
async fn settle_all(state: &AppState) -> StoreResult<()> {
    let mut result = Ok(());
    for sid in state.store.new_sms_answers(BATCH).await? {
        result = settle(state, &sid).await.and(result);
    }
    tell_of_missed_picture(state).await.and(result)
}

/// Photos are fetched after their text is forwarded, so a failed photo needs a separate receipt.
async fn tell_of_missed_picture(state: &AppState) -> StoreResult<()> {
    let Some((file, id, seq)) = state.store.next_missed_mms().await? else { return Ok(()) };
    let message = state.store.messages(id, seq - 1, 1).await?.messages.pop();
    if let Some(sender) = message.and_then(|message| message.recipient_id) {
        let name = state.store.conversation(id).await?.and_then(|chat| chat.name);
        let receipt = format!(
            "photo not delivered to {}. Send it in the chat:",
            name.as_deref().unwrap_or("the customer")
        );
        // Using the file key as the event ID makes this idempotent.
        let event = events::answer_receipt(
            &*state.clock,
            EventId::from_uuid(file.as_uuid()),
            sender,
            Some(id),
            receipt,
            false,
        );
        if state.store.write_unaudited_event(&event, state.now(), state.lease_until()).await? {
            state.publish(event);
        }
    }
    state.store.settle_missed_mms(id, seq).await.map(drop)
}

/// Processes a staff text and writes its receipt in one transaction. Returns `None` if it was already
/// settled.
pub async fn settle_sms_reply(
    store: &Store,
    clock: &dyn Clock,
    default_country: Country,
    lease_until: Timestamp,
    sid: &str,
) -> StoreResult<Option<(SmsAnswer, Option<OutboxEvent>)>> {
    let names = Names::look_up(store).await?;
    let local = store.settings().await?.settings.clock(default_country, clock.now());
    let describe = &|answer: &SmsAnswer| describe(clock, &names, &local, answer);
    store.settle_sms_answer(sid, &SettleAnswer { clock, default_country, lease_until, describe }).await
}

async fn settle(state: &AppState, sid: &str) -> StoreResult<()> {
    let country = state.site.default_country;
    let settled = settle_sms_reply(&state.store, &*state.clock, country, state.lease_until(), sid).await?;
    let Some((answer, event)) = settled else { return Ok(()) };
    if let Some(event) = event {
        state.publish(event);
    }
    let by = Assignee::Recipient(answer.sender.id);
    match &answer.settled {
        SettledAnswer::Sent { customer, messages, .. } => {
            answer::announce(state, customer.conversation.id, messages, by).await;
        }
        SettledAnswer::Taken { customer, by: None } => {
            let (id, seq) = (customer.conversation.id, customer.conversation.seen_by_agent);
            hint::publish_activity(&state.bus, id, ConversationActivity::Seen { author: Author::Agent, seq });
            change::announce(state, id, ConversationChange::ClaimByLink(answer.sender.id), by).await;
        }
        _ => {}
    }
    Ok(())
}

fn describe(
    clock: &dyn Clock,
    names: &Names,
    local: &CompanyClock,
    answer: &SmsAnswer,
) -> (Option<OutboxEvent>, Option<AuditEntry>) {
    let receipt = receipt::of(answer, names, local);
    let event = receipt.map(|(chat, receipt)| {
        events::answer_receipt(
            clock,
            EventId::mint(clock),
            answer.sender.id,
            chat.map(|chat| chat.id),
            receipt,
            answer.is_in_thread,
        )
    });
    let entry = match &answer.settled {
        SettledAnswer::Taken { customer, by: None } => {
            let name = &answer.sender.name;
            let actor = if answer.is_key { Actor::called(name) } else { Actor::sms_sender(name) };
            let change = ConversationChange::ClaimByLink(answer.sender.id);
            Some(audit::conversation_entry(clock, &actor, customer.conversation.id, change, json!({})))
        }
        _ => None,
    };
    (event, entry)
}
