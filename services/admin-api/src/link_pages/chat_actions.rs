//! `POST /r/chat/{id}/take`, `…/close` and the other actions on a chat.

use actix_web::HttpResponse;
use actix_web::web::Data;
use deskbell_domain::conversations::job::Outcome;
use deskbell_http::{BoundedBody, Problem};
use deskbell_store::model::conversation::{Assignee, ChangeOutcome, ConversationChange};
use serde::Deserialize;
use serde_json::json;

use super::layout::{problem_page, see_other};
use super::{chat_path, parse_form};
use crate::audit::Actor;
use crate::conversations::{change_state, job, log_call, opt_out, reply};
use crate::principal::LinkHolder;
use crate::problems::{no_one_to_alert, no_such_conversation};
use crate::state::AppState;

pub(crate) async fn claim(state: Data<AppState>, holder: LinkHolder) -> HttpResponse {
    change(&state, holder, ConversationChange::ClaimByLink(holder.recipient_id)).await
}

/// The last message the page displayed, so the action doesn't apply to unread messages.
#[derive(Deserialize)]
struct SeenForm {
    seen: i64,
}

pub(crate) async fn mark_no_reply_needed(
    state: Data<AppState>,
    holder: LinkHolder,
    body: BoundedBody,
) -> HttpResponse {
    match parse_form::parse(&body) {
        Ok(SeenForm { seen }) => change(&state, holder, ConversationChange::NoReplyNeeded { seen }).await,
        Err(problem) => problem_page(&problem),
    }
}

pub(crate) async fn mark_urgent(state: Data<AppState>, holder: LinkHolder) -> HttpResponse {
    change(&state, holder, ConversationChange::MarkUrgent).await
}

pub(crate) async fn mark_not_urgent(
    state: Data<AppState>,
    holder: LinkHolder,
    body: BoundedBody,
) -> HttpResponse {
    match parse_form::parse(&body) {
        Ok(SeenForm { seen }) => change(&state, holder, ConversationChange::NotUrgent { seen }).await,
        Err(problem) => problem_page(&problem),
    }
}

pub(crate) async fn pass(state: Data<AppState>, holder: LinkHolder) -> HttpResponse {
    change(&state, holder, ConversationChange::Pass(Assignee::Recipient(holder.recipient_id))).await
}

pub(crate) async fn close(state: Data<AppState>, holder: LinkHolder, body: BoundedBody) -> HttpResponse {
    match parse_form::parse(&body) {
        Ok(SeenForm { seen }) => {
            change(&state, holder, ConversationChange::Close { seen: Some(seen), request_rating: true }).await
        }
        Err(problem) => problem_page(&problem),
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
        async { reply::send_now(&state, &actor(&state, holder).await?, id).await.map_err(Problem::from) };
    sent.await.map_or_else(|problem| problem_page(&problem), |()| see_other(&chat_path(id)))
}

pub(crate) async fn stop_texting(state: Data<AppState>, holder: LinkHolder) -> HttpResponse {
    let id = holder.conversation_id;
    let stopped = async { opt_out::stop_texting(&state, &actor(&state, holder).await?, id).await };
    stopped.await.map_or_else(|problem| problem_page(&problem), |()| see_other(&chat_path(id)))
}

pub(crate) async fn log_call(state: Data<AppState>, holder: LinkHolder, body: BoundedBody) -> HttpResponse {
    let id = holder.conversation_id;
    let by = Assignee::Recipient(holder.recipient_id);
    let logged = async { log_call::log_call(&state, id, by, parse_form::parse(&body)?).await };
    logged.await.map_or_else(|problem| problem_page(&problem), |_| see_other(&chat_path(id)))
}

/// Tapping the current outcome sends none, which clears it.
#[derive(Deserialize)]
struct OutcomeForm {
    outcome: Option<Outcome>,
}

pub(crate) async fn set_outcome(
    state: Data<AppState>,
    holder: LinkHolder,
    body: BoundedBody,
) -> HttpResponse {
    let id = holder.conversation_id;
    let set = async {
        let OutcomeForm { outcome } = parse_form::parse(&body)?;
        job::set_outcome(&state, id, outcome, &actor(&state, holder).await?).await
    };
    set.await.map_or_else(|problem| problem_page(&problem), |_| see_other(&chat_path(id)))
}

async fn actor(state: &AppState, holder: LinkHolder) -> Result<Actor, Problem> {
    let recipients = state.store.recipients().await?;
    let recipient = recipients.iter().find(|recipient| recipient.id == holder.recipient_id);
    Ok(Actor::link_recipient(recipient.map_or("a former recipient", |recipient| &recipient.name)))
}

async fn change(state: &AppState, holder: LinkHolder, change: ConversationChange) -> HttpResponse {
    match apply(state, holder, change).await {
        Ok(()) => see_other(&chat_path(holder.conversation_id)),
        Err(problem) => problem_page(&problem),
    }
}

/// Conflicts (someone else has the chat, it isn't urgent, or a message is unread) are not errors: the page shows them.
async fn apply(state: &AppState, holder: LinkHolder, change: ConversationChange) -> Result<(), Problem> {
    let by = Assignee::Recipient(holder.recipient_id);
    let actor = actor(state, holder).await?;
    match change_state::change(state, holder.conversation_id, change, by, &actor, json!({})).await? {
        ChangeOutcome::Done(_)
        | ChangeOutcome::ClaimedBy(_)
        | ChangeOutcome::UnseenMessages
        | ChangeOutcome::NotUrgent => Ok(()),
        ChangeOutcome::NoOneToAlert => Err(no_one_to_alert()),
        ChangeOutcome::NoCustomerMessage => Err(Problem::invalid("The customer hasn't written yet.")),
        ChangeOutcome::NotFound => Err(no_such_conversation()),
    }
}
