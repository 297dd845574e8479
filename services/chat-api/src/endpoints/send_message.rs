//! `POST /api/v1/conversations/{id}/messages`

use actix_web::HttpResponse;
use actix_web::web::{Data, Path};
use deskbell_domain::conversations::files::Attachment;
use deskbell_domain::{ClientMessageId, ConversationId};
use deskbell_http::{ClientIp, JsonBody, Problem, RequestTrace};
use serde::Deserialize;
use utoipa::ToSchema;
use validator::Validate;

use super::message::MessageView;
use crate::openapi::{MessageProblems, OriginProblem, VisitorProblems};
use crate::state::AppState;
use crate::store_message::{Draft, Sender, Stored, send};
use crate::visitor_auth::VisitorAuth;

/// A further message.
#[derive(Deserialize, Validate, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = SendMessage)]
pub(crate) struct SendMessageRequest {
    /// Chosen by the client; sent again, it means the same message.
    client_message_id: ClientMessageId,
    /// The text: up to 4,000 characters after trimming, without NUL. It may be empty only beside files.
    #[schema(max_length = 4000, example = "It is getting worse.")]
    body: String,
    /// Photos, PDFs and voice messages whose bytes follow.
    #[serde(default)]
    #[schema(max_items = 10)]
    files: Vec<Attachment>,
    /// Whether the visitor says that it is urgent.
    #[serde(default)]
    urgent: bool,
}

/// Adds a message to the visitor's conversation.
#[utoipa::path(
    post,
    path = "/api/v1/conversations/{conversation_id}/messages",
    operation_id = "send_message",
    tag = "conversations",
    params(("conversation_id" = String, Path, format = Uuid, description = "The conversation")),
    request_body = SendMessageRequest,
    responses(
        (status = 201, description = "Stored", body = MessageView),
        (status = 200, description = "It had been stored before; nothing changed", body = MessageView),
        VisitorProblems,
        MessageProblems,
        OriginProblem,
    ),
    security(("visitor_token" = [])),
)]
pub(crate) async fn handle(
    state: Data<AppState>,
    VisitorAuth(token_hash): VisitorAuth,
    conversation_id: Path<ConversationId>,
    client: ClientIp,
    trace: RequestTrace,
    JsonBody(request): JsonBody<SendMessageRequest>,
) -> Result<HttpResponse, Problem> {
    let SendMessageRequest { client_message_id, body, files, urgent } = request;
    let sender = Sender {
        conversation_id: conversation_id.into_inner(),
        token_hash,
        network: client.network(),
        trace,
    };
    let draft = Draft { client_message_id, body: &body, files, urgent };
    let Stored { message, status } = send(&state, sender, draft).await?;
    Ok(HttpResponse::build(status).json(MessageView::new(&message, &state.files.addresses)))
}
