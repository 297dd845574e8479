//! Idempotent on `client_message_id`.

use actix_web::HttpResponse;
use actix_web::web::{Data, Path};
use deskbell_domain::conversations::body::MessageBody;
use deskbell_domain::conversations::files::{Attachment, Attachments};
use deskbell_domain::{ClientMessageId, ConversationId};
use deskbell_http::{JsonBody, Problem};
use deskbell_store::model::conversation::{Assignee, Replied};
use serde::Deserialize;
use utoipa::ToSchema;
use validator::Validate;

use crate::access::CurrentUser;
use crate::conversations::answer::answer;
use crate::problems::no_such_conversation;
use crate::state::AppState;
use crate::view::conversation::MessageView;
use crate::view::user::Names;

/// An answer.
#[derive(Deserialize, Validate, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct Reply {
    /// Chosen by the client, so that a repeated request is recognised.
    client_message_id: ClientMessageId,
    /// Up to 4,000 characters. It may be empty only beside files.
    body: String,
    /// Photos, PDFs and voice messages whose bytes follow.
    #[serde(default)]
    #[schema(max_items = 10)]
    files: Vec<Attachment>,
}

/// Answer a customer
#[utoipa::path(post, path = "/api/v1/conversations/{id}/messages", operation_id = "reply", tag = "conversations",
    params(("id" = Uuid, Path)), request_body = Reply,
    responses(
        (status = 201, description = "Stored.", body = MessageView),
        (status = 200, description = "It had been stored before.", body = MessageView)
    )
)]
pub(crate) async fn handle(
    state: Data<AppState>,
    user: CurrentUser,
    id: Path<ConversationId>,
    JsonBody(body): JsonBody<Reply>,
) -> Result<HttpResponse, Problem> {
    let files = Attachments::parse(body.files)
        .map_err(|error| Problem::invalid(error.to_string()).with_field("/files", error.to_string()))?;
    let text = MessageBody::beside(&body.body, &files)
        .map_err(|error| Problem::invalid(error.to_string()).with_field("/body", error.to_string()))?;
    let replied = answer(&state, *id, Assignee::User(user.id), body.client_message_id, text, files).await?;
    let names = Names::read(&state.store).await?;
    match replied {
        Replied::Created(message) => {
            Ok(HttpResponse::Created().json(MessageView::new(&message, &names, &state.files.addresses)))
        }
        Replied::Repeated(message) => {
            Ok(HttpResponse::Ok().json(MessageView::new(&message, &names, &state.files.addresses)))
        }
        Replied::Conflict => Err(Problem::conflict(
            "client_message_id_conflict",
            "this client_message_id was used for something else",
        )),
        Replied::NotFound => Err(no_such_conversation()),
    }
}
