use actix_web::http::StatusCode;
use actix_web::web::{Data, Json, Path};
use deskbell_domain::team::user::UserRole;
use deskbell_domain::{ConversationId, NoteId};
use deskbell_http::Problem;
use deskbell_live::hint::{self, ConversationActivity};
use serde_json::json;

use super::remove_message::AUDIT_ACTION;
use crate::audit;
use crate::principal::CurrentUser;
use crate::state::AppState;
use crate::view::note::NoteView;
use crate::view::user::Names;

/// Remove a note
///
/// Permanently replaces the note's text with "(Note removed)". Agents can remove only their own notes. Removing a note
/// again changes nothing.
#[utoipa::path(delete, path = "/api/v1/conversations/{id}/notes/{note_id}", operation_id = "remove_note",
    params(("id" = Uuid, Path), ("note_id" = Uuid, Path)),
    responses((status = 200, description = "The note as it is now.", body = NoteView))
)]
pub(crate) async fn handle(
    state: Data<AppState>,
    user: CurrentUser,
    path: Path<(ConversationId, NoteId)>,
) -> Result<Json<NoteView>, Problem> {
    let (chat, id) = path.into_inner();
    let note = state.store.note(chat, id).await?.ok_or_else(no_such_note)?;
    let names = Names::load(&state.store).await?;
    let is_own = names.teammate_id(note.author.id.as_uuid()) == user.id.as_uuid();
    if user.role != UserRole::Admin && !is_own {
        return Err(Problem::forbidden("You can remove only your own notes. Ask an administrator."));
    }

    let detail = json!({ "note_id": id });
    let entry = state.audit_entry(&user.actor(), AUDIT_ACTION, audit::conversation_target(chat), detail);
    let removed = state.store.remove_note(&note, &entry).await?;

    hint::publish_activity(&state.bus, chat, ConversationActivity::Noted);
    Ok(Json(NoteView::new(removed, &names)))
}

fn no_such_note() -> Problem {
    Problem::new(StatusCode::NOT_FOUND, "note_not_found", "Note not found")
}
