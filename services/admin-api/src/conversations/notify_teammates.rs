//! Tells the other notified recipients who claimed, replied to, finished, or closed an urgent chat, or marked it not urgent.

use std::time::Duration;

use deskbell_domain::conversations::ConversationStatus;
use deskbell_domain::conversations::owner::OWNERSHIP;
use deskbell_domain::{ConversationId, DeliveryId, RecipientId};
use deskbell_events::admin::{Resolution, chat_taken};
use deskbell_http::Problem;
use deskbell_store::StoreResult;
use deskbell_store::model::conversation::{Assignee, Conversation};

use crate::problems::no_such_conversation;
use crate::state::AppState;
use crate::view::user::Names;

/// Recipients notified earlier than this are skipped, since they may have gone back to sleep.
const NOTIFIED_WITHIN: Duration = Duration::from_secs(60 * 60);

/// How a teammate took care of the chat.
#[derive(Clone, Copy)]
pub(super) enum Action<'a> {
    Reply(&'a str),
    NoReplyNeeded,
    /// A claim, a call, or closing the chat.
    Other,
}

/// The change is already committed, so a failure is only logged.
pub(super) async fn notify_teammates(
    state: &AppState,
    id: ConversationId,
    claimer: Assignee,
    action: Action<'_>,
) {
    if let Err(problem) = try_notify(state, id, claimer, action).await {
        tracing::warn!(error = %problem, "failed to notify teammates that an urgent chat was claimed");
    }
}

async fn try_notify(
    state: &AppState,
    id: ConversationId,
    claimer: Assignee,
    action: Action<'_>,
) -> Result<(), Problem> {
    let since = state.now().minus(NOTIFIED_WITHIN);
    let notified = state.store.urgent_notice_recipients(id, since).await?;
    if notified.is_empty() {
        return Ok(());
    }

    let names = Names::load(&state.store).await?;
    let conversation = state.store.conversation(id).await?;
    let conversation = conversation.ok_or_else(no_such_conversation)?;

    // A reply that crossed the urgent message took no responsibility for it.
    let owner = state.store.owner(&conversation, state.now()).await?;
    if conversation.needs_reply_since().is_some() && !owner.is_claimed() {
        return Ok(());
    }

    // A teammate's reply doesn't reassign the chat.
    let is_closed = conversation.status == ConversationStatus::Closed;
    let is_someone_else =
        |assignee| canonical_assignee(assignee, &names) != canonical_assignee(claimer, &names);
    if !is_closed && conversation.assignee().is_some_and(is_someone_else) {
        return Ok(());
    }

    let by = name_of(claimer, &names);
    let resolution = match action {
        Action::Reply(reply) => {
            let can_be_sent =
                state.store.can_reply_reach(&conversation, state.site.default_country, state.now()).await?;
            Resolution::Replied { by, reply, can_be_sent }
        }
        Action::NoReplyNeeded | Action::Other if is_closed => Resolution::Closed { by },
        Action::NoReplyNeeded => Resolution::Done { by },
        Action::Other => Resolution::Claimed { by },
    };
    Ok(send(state, &conversation, other_recipients(&notified, claimer, &names), resolution).await?)
}

/// `by` is `None` for the customer. Safe to repeat.
pub(crate) async fn notify_not_urgent(
    state: &AppState,
    id: ConversationId,
    by: Option<Assignee>,
) -> StoreResult<()> {
    let chat = state.store.conversation(id).await?;
    let Some(chat) = chat.filter(|chat| chat.urgent_since.is_none()) else { return Ok(()) };

    // A claimant may still be on the way, long after their last notification.
    let since = state.now().minus(if by.is_some() { NOTIFIED_WITHIN } else { OWNERSHIP });
    let notified = state.store.urgent_notice_recipients(id, since).await?;

    let Some(by) = by else {
        return send(state, &chat, notified, Resolution::NotUrgent { by: None }).await;
    };

    let names = Names::load(&state.store).await?;
    let resolution = Resolution::NotUrgent { by: Some(name_of(by, &names)) };
    send(state, &chat, other_recipients(&notified, by, &names), resolution).await
}

async fn send(
    state: &AppState,
    chat: &Conversation,
    notified: impl IntoIterator<Item = (RecipientId, DeliveryId)>,
    resolution: Resolution<'_>,
) -> StoreResult<()> {
    let opening = state.store.opening_words(chat).await?;
    for (recipient, delivery_id) in notified {
        let event =
            chat_taken(&*state.clock, delivery_id, recipient, chat.details(), &opening, resolution).into();
        let lease_until = state.lease_until();
        if state.store.write_unaudited_event(&event, state.now(), lease_until).await? {
            state.publish(event);
        }
    }
    Ok(())
}

fn name_of(teammate: Assignee, names: &Names) -> &str {
    match teammate {
        Assignee::User(user) => names.user_name(user),
        Assignee::Recipient(recipient) => names.recipient(recipient),
    }
}

/// Maps a recipient to their linked user, so that both count as one person.
fn canonical_assignee(assignee: Assignee, names: &Names) -> Assignee {
    match assignee {
        Assignee::Recipient(phone) => names.linked_user(phone).map_or(assignee, Assignee::User),
        Assignee::User(_) => assignee,
    }
}

/// Excludes the claimer's phone. An unlinked phone counts as theirs if it has their name or was the only one
/// notified.
fn other_recipients(
    notified: &[(RecipientId, DeliveryId)],
    claimer: Assignee,
    names: &Names,
) -> impl Iterator<Item = (RecipientId, DeliveryId)> {
    let is_claimer = move |phone| match claimer {
        Assignee::Recipient(recipient) => phone == recipient,
        Assignee::User(user) => match names.linked_user(phone) {
            Some(owner) => owner == user,
            None => notified.len() == 1 || names.recipient(phone) == names.user_name(user),
        },
    };
    notified.iter().copied().filter(move |(phone, _)| !is_claimer(*phone))
}
