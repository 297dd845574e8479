//! Idempotent on `client_note_id`.

use actix_web::HttpResponse;
use actix_web::web::{Data, Path};
use deskbell_domain::conversations::message_input::MessageBody;
use deskbell_domain::{ClientNoteId, ConversationId, NoteId};
use deskbell_http::{JsonBody, Problem};
use deskbell_live::hint;
use deskbell_live::hint::ConversationActivity;
use deskbell_store::model::conversation::Assignee;
use deskbell_store::model::note::{Note, NoteOutcome};
use serde::Deserialize;
use utoipa::ToSchema;
use validator::Validate;

use crate::principal::CurrentUser;
use crate::problems::no_such_conversation;
use crate::state::AppState;
use crate::view::note::NoteView;
use crate::view::user::Names;

/// The note to add.
#[derive(Deserialize, Validate, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct AddNote {
    /// An ID that you generate. Retrying with the same ID doesn't create a duplicate note.
    client_note_id: ClientNoteId,
    /// The note text, 1 to 4,000 characters.
    body: String,
}

/// Add a note
///
/// Adds an internal note to the chat. Customers never see notes.
#[utoipa::path(post, path = "/api/v1/conversations/{id}/notes", operation_id = "add_note",
    params(("id" = Uuid, Path)), request_body = AddNote,
    responses(
        (status = 201, description = "The new note.", body = NoteView),
        (status = 200, description = "A note with this `client_note_id` already exists.", body = NoteView)
    )
)]
pub(crate) async fn handle(
    state: Data<AppState>,
    user: CurrentUser,
    id: Path<ConversationId>,
    JsonBody(body): JsonBody<AddNote>,
) -> Result<HttpResponse, Problem> {
    let text = MessageBody::parse(&body.body)
        .map_err(|error| Problem::invalid(error.to_string()).with_field("/body", error.to_string()))?;

    let note = Note {
        id: NoteId::mint(&*state.clock),
        conversation_id: *id,
        client_note_id: body.client_note_id,
        author: Assignee::User(user.id).into(),
        body: text.into_string(),
        created_at: state.now(),
    };
    let outcome = state.store.add_note(&note).await?;

    let names = Names::load(&state.store).await?;
    match outcome {
        NoteOutcome::Created(note) => {
            hint::publish_activity(&state.bus, *id, ConversationActivity::Noted);
            Ok(HttpResponse::Created().json(NoteView::new(note, &names)))
        }
        NoteOutcome::Duplicate(note) => Ok(HttpResponse::Ok().json(NoteView::new(note, &names))),
        NoteOutcome::Conflict => Err(Problem::conflict(
            "client_note_id_conflict",
            "this client_note_id was already used for a different note",
        )),
        NoteOutcome::NotFound => Err(no_such_conversation()),
    }
}
