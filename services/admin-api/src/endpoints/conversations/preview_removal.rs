use actix_web::web::{Data, Json, Path};
use deskbell_domain::{ConversationId, MessageId};
use deskbell_http::Problem;
use serde::Serialize;
use utoipa::ToSchema;

use super::remove_message::no_such_message;
use crate::state::AppState;

/// What removing a message would do to its chat.
#[derive(Serialize, ToSchema)]
pub(crate) struct RemovalPreview {
    /// Whether the chat would be left without the reply that ended the customer's wait. If not, `needs_reply`
    /// doesn't change the wait.
    can_restart_wait: bool,
    /// The removal's default for `needs_reply`.
    needs_reply: bool,
}

/// Preview removing a message
#[utoipa::path(get, path = "/api/v1/conversations/{id}/messages/{message_id}/removal", operation_id = "preview_message_removal",
    params(("id" = Uuid, Path), ("message_id" = Uuid, Path)),
    responses((status = 200, description = "What removing the message would do.", body = RemovalPreview))
)]
pub(crate) async fn handle(
    state: Data<AppState>,
    path: Path<(ConversationId, MessageId)>,
) -> Result<Json<RemovalPreview>, Problem> {
    let (chat, id) = path.into_inner();
    let message = state.store.message(chat, id).await?.ok_or_else(no_such_message)?;

    let preview = state.store.preview_removal(&message, state.now()).await?;
    Ok(Json(RemovalPreview { can_restart_wait: preview.can_restart_wait, needs_reply: preview.needs_reply }))
}
