//! `POST /r/chat/{id}/take`, `…/close` and the other actions on a chat.

use actix_web::HttpResponse;
use actix_web::web::Data;
use deskbell_http::{BoundedBody, Problem};
use deskbell_store::model::conversation::{Assignee, Changed, ConversationChange};
use serde::Deserialize;
use serde_json::json;

use super::layout::{refusal, see_other};
use super::{address, form};
use crate::access::LinkHolder;
use crate::audit::Actor;
use crate::conversations::{answer, change};
use crate::problems::{no_such_conversation, store_problem};
use crate::state::AppState;

pub(crate) async fn take(state: Data<AppState>, holder: LinkHolder) -> HttpResponse {
    change(&state, holder, ConversationChange::ClaimByLink(holder.recipient_id)).await
}

/// The last message the page displayed, so the action doesn't apply to unread messages.
#[derive(Deserialize)]
struct Shown {
    seen: i64,
}

pub(crate) async fn end_wait(state: Data<AppState>, holder: LinkHolder, body: BoundedBody) -> HttpResponse {
    match form::read(&body) {
        Ok(Shown { seen }) => change(&state, holder, ConversationChange::EndWait { seen }).await,
        Err(problem) => refusal(&problem),
    }
}

pub(crate) async fn close(state: Data<AppState>, holder: LinkHolder, body: BoundedBody) -> HttpResponse {
    match form::read(&body) {
        Ok(Shown { seen }) => {
            change(&state, holder, ConversationChange::Close { seen: Some(seen), asks: true }).await
        }
        Err(problem) => refusal(&problem),
    }
}

pub(crate) async fn block(state: Data<AppState>, holder: LinkHolder) -> HttpResponse {
    change(&state, holder, ConversationChange::Block).await
}

pub(crate) async fn reopen(state: Data<AppState>, holder: LinkHolder) -> HttpResponse {
    change(&state, holder, ConversationChange::Reopen).await
}

pub(crate) async fn send_now(state: Data<AppState>, holder: LinkHolder) -> HttpResponse {
    let id = holder.conversation_id;
    let sent =
        async { answer::send_now(&state, &actor(&state, holder).await?, id).await.map_err(store_problem) };
    sent.await.map_or_else(|problem| refusal(&problem), |()| see_other(&address(id)))
}

async fn actor(state: &AppState, holder: LinkHolder) -> Result<Actor, Problem> {
    let recipients = state.store.recipients().await.map_err(store_problem)?;
    let recipient = recipients.iter().find(|recipient| recipient.id == holder.recipient_id);
    Ok(Actor::link_recipient(recipient.map_or("a former recipient", |recipient| &recipient.name)))
}

async fn change(state: &AppState, holder: LinkHolder, change: ConversationChange) -> HttpResponse {
    match apply(state, holder, change).await {
        Ok(()) => see_other(&address(holder.conversation_id)),
        Err(problem) => refusal(&problem),
    }
}

/// Conflicts (someone else has the chat, or a message is unread) are not errors: the page shows them.
async fn apply(state: &AppState, holder: LinkHolder, change: ConversationChange) -> Result<(), Problem> {
    let by = (Assignee::Recipient(holder.recipient_id), &actor(state, holder).await?);
    match change::change(state, holder.conversation_id, change, by, json!({})).await? {
        Changed::Done(_) | Changed::TakenBy(_) | Changed::Unread => Ok(()),
        Changed::NotFound => Err(no_such_conversation()),
    }
}
