//! Tells the other notified recipients who claimed, replied to, or closed an urgent chat.

use std::time::Duration;

use deskbell_domain::conversations::ConversationStatus;
use deskbell_domain::{ConversationId, DeliveryId, RecipientId};
use deskbell_http::Problem;
use deskbell_store::model::conversation::Assignee;

use crate::events;
use crate::problems::{no_such_conversation, store_problem};
use crate::state::AppState;
use crate::view::user::Names;

/// Recipients notified earlier than this are skipped, since they may have gone back to sleep.
const RUNG_WITHIN: Duration = Duration::from_secs(60 * 60);

/// The change is already committed, so a failure is only logged.
pub(super) async fn tell_others(state: &AppState, id: ConversationId, taker: Assignee) {
    if let Err(problem) = tell(state, id, taker).await {
        tracing::warn!(error = %problem, "failed to notify teammates that an urgent chat was claimed");
    }
}

async fn tell(state: &AppState, id: ConversationId, taker: Assignee) -> Result<(), Problem> {
    let since = state.now().minus(RUNG_WITHIN);
    let rung = state.store.rung_by(id, since).await.map_err(store_problem)?;
    if rung.is_empty() {
        return Ok(());
    }
    let names = Names::read(&state.store).await?;
    let conversation = state.store.conversation(id).await.map_err(store_problem)?;
    let conversation = conversation.ok_or_else(no_such_conversation)?;
    // A teammate's reply doesn't reassign the chat.
    let holder = conversation.assignee().filter(|_| conversation.status != ConversationStatus::Closed);
    if holder.is_some_and(|holder| person(holder, &names) != person(taker, &names)) {
        return Ok(());
    }
    let taken_by = match taker {
        Assignee::User(user) => names.of(user),
        Assignee::Recipient(recipient) => names.recipient(recipient),
    };
    for (recipient, rang) in others(&rung, taker, &names) {
        let event = events::chat_taken(&*state.clock, rang, recipient, &conversation, taken_by);
        let lease_until = state.lease_until();
        if state.store.write_unaudited_event(&event, state.now(), lease_until).await.map_err(store_problem)? {
            state.publish(event);
        }
    }
    Ok(())
}

/// Maps a recipient to their linked user, so that both count as one person.
fn person(assignee: Assignee, names: &Names) -> Assignee {
    match assignee {
        Assignee::Recipient(phone) => names.user_of(phone).map_or(assignee, Assignee::User),
        Assignee::User(_) => assignee,
    }
}

/// Excludes the claimer's phone. An unlinked phone counts as theirs if it has their name or was the only one
/// notified.
fn others(
    rung: &[(RecipientId, DeliveryId)],
    taker: Assignee,
    names: &Names,
) -> impl Iterator<Item = (RecipientId, DeliveryId)> {
    let is_taker = move |phone| match taker {
        Assignee::Recipient(recipient) => phone == recipient,
        Assignee::User(user) => match names.user_of(phone) {
            Some(owner) => owner == user,
            None => rung.len() == 1 || names.recipient(phone) == names.of(user),
        },
    };
    rung.iter().copied().filter(move |(phone, _)| !is_taker(*phone))
}
