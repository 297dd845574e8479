//! `POST /r/chat/{id}/notes`: adds a note from a link page. Idempotent on `client_note_id`.

use actix_web::HttpResponse;
use actix_web::http::StatusCode;
use actix_web::web::Data;
use deskbell_domain::conversations::message_input::MessageBody;
use deskbell_domain::{ClientNoteId, NoteId};
use deskbell_http::{BoundedBody, Problem};
use deskbell_live::hint::{self, ConversationActivity};
use deskbell_store::model::conversation::Assignee;
use deskbell_store::model::note::{Note, NoteOutcome};
use serde::Deserialize;

use super::layout::{error_page, problem_page, see_other};
use super::{chat_path, parse_form};
use crate::principal::LinkHolder;
use crate::state::AppState;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct NoteForm {
    client_note_id: ClientNoteId,
    note: String,
}

pub(crate) async fn handle(state: Data<AppState>, holder: LinkHolder, body: BoundedBody) -> HttpResponse {
    let added = async { add(&state, holder, parse_form::parse(&body)?).await };
    added.await.unwrap_or_else(|problem| problem_page(&problem))
}

async fn add(state: &AppState, holder: LinkHolder, form: NoteForm) -> Result<HttpResponse, Problem> {
    let Ok(body) = MessageBody::parse(&parse_form::normalize_newlines(&form.note)) else {
        let reason = "A note must have 1 to 4,000 characters.";
        return Ok(error_page(
            StatusCode::UNPROCESSABLE_ENTITY,
            "Note not saved",
            reason,
            "Go back and try again.",
        ));
    };

    let id = holder.conversation_id;
    let note = Note {
        id: NoteId::mint(&*state.clock),
        conversation_id: id,
        client_note_id: form.client_note_id,
        author: Assignee::Recipient(holder.recipient_id).into(),
        body: body.into_string(),
        created_at: state.now(),
    };

    // The Back button can bring back a form that was already used for another note.
    if state.store.add_note(&note).await? == NoteOutcome::Conflict {
        state.store.add_note(&Note { client_note_id: ClientNoteId::mint(&*state.clock), ..note }).await?;
    }

    hint::publish_activity(&state.bus, id, ConversationActivity::Noted);
    Ok(see_other(&chat_path(id)))
}
