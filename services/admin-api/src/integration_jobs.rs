//! Makes one attempt to send a webhook or transcript. A background task schedules the attempts.

mod transcript;
mod webhook;
mod webhook_format;

use deskbell_domain::ConversationId;
use deskbell_store::StoreResult;
use deskbell_store::model::export::{ChatSelection, FullConversation};
use deskbell_store::model::integration::{AttemptResult, OutboundJob};

use crate::state::AppState;

pub(crate) use webhook::WebhookPayload;

pub(crate) async fn attempt(state: &AppState, job: &OutboundJob) -> StoreResult<AttemptResult> {
    match job.hook_id {
        Some(webhook) => webhook::send(state, webhook, job).await,
        None => transcript::send(state, job).await,
    }
}

async fn load_chat(
    state: &AppState,
    id: Option<ConversationId>,
    messages_max: i64,
) -> StoreResult<Option<FullConversation>> {
    let Some(id) = id else { return Ok(None) };
    Ok(state.store.export_chats(ChatSelection::One(id), messages_max).await?.pop())
}

fn failed(error: impl Into<String>) -> AttemptResult {
    AttemptResult { error: Some(error.into()), ..AttemptResult::default() }
}

fn failed_permanently(error: impl Into<String>) -> AttemptResult {
    AttemptResult { is_final: true, ..failed(error) }
}

fn chat_deleted() -> AttemptResult {
    failed_permanently("This chat no longer exists.")
}
