use actix_web::http::StatusCode;
use actix_web::web::{Data, Json, Path};
use deskbell_domain::team::user::UserRole;
use deskbell_domain::{ConversationId, MessageId};
use deskbell_http::{Problem, QueryParams};
use deskbell_live::hint::{self, ConversationActivity};
use deskbell_store::model::removal::RemoveMessage;
use serde::{Deserialize, Serialize};
use serde_json::json;
use utoipa::{IntoParams, ToSchema};
use validator::Validate;

use crate::audit;
use crate::principal::CurrentUser;
use crate::state::AppState;
use crate::view::conversation::MessageView;
use crate::view::user::Names;

/// Also used for notes. A SQLite database is rewritten after this action, to erase stale copies of the text.
pub(super) const AUDIT_ACTION: &str = "conversation.remove_message";

#[derive(Deserialize, Validate, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub(crate) struct Removal {
    /// Whether the customer still needs a reply, if this one ended their wait and nothing follows it. Defaults to
    /// `true` if the reply is under 15 minutes old or never arrived.
    needs_reply: Option<bool>,
}

/// The result of removing a message.
#[derive(Serialize, ToSchema)]
pub(crate) struct MessageRemoved {
    /// The message as it is now.
    message: MessageView,
    /// Whether this request removed a reply that had already been texted or emailed, which can't be recalled.
    was_sent: bool,
}

/// Remove a message
///
/// Permanently replaces the message's text with "(Message removed)", and deletes its files. A reply is left out of
/// any text or email that hasn't been sent yet. Staff notifications are still sent, without the text, and the chat
/// stays with whoever has it.
///
/// Agents can remove only their own replies. Removing a message again changes nothing.
#[utoipa::path(delete, path = "/api/v1/conversations/{id}/messages/{message_id}", operation_id = "remove_message",
    params(("id" = Uuid, Path), ("message_id" = Uuid, Path), Removal),
    responses((status = 200, description = "The message was removed.", body = MessageRemoved))
)]
pub(crate) async fn handle(
    state: Data<AppState>,
    user: CurrentUser,
    path: Path<(ConversationId, MessageId)>,
    QueryParams(Removal { needs_reply }): QueryParams<Removal>,
) -> Result<Json<MessageRemoved>, Problem> {
    let (chat, id) = path.into_inner();
    let message = state.store.message(chat, id).await?.ok_or_else(no_such_message)?;
    let names = Names::load(&state.store).await?;

    if user.role != UserRole::Admin && names.author_account(&message) != Some(user.id) {
        return Err(Problem::forbidden("You can remove only your own replies. Ask an administrator."));
    }

    let detail = json!({ "seq": message.seq, "author": message.author });
    let entry = state.audit_entry(&user.actor(), AUDIT_ACTION, audit::conversation_target(chat), detail);
    let request = RemoveMessage { chat, id, needs_reply, entry: &entry, clock: &*state.clock };
    let removed = state.store.remove_message(&request).await?.ok_or_else(no_such_message)?;

    if removed.message.is_removed() {
        hint::publish_activity(&state.bus, chat, ConversationActivity::Removed { seq: message.seq });
        hint::publish_activity(&state.bus, chat, ConversationActivity::Changed);
    }
    let message = MessageView::new(&removed.message, &names, &state.files.addresses);
    Ok(Json(MessageRemoved { message, was_sent: removed.was_sent }))
}

pub(super) fn no_such_message() -> Problem {
    Problem::new(StatusCode::NOT_FOUND, "message_not_found", "Message not found")
}
