//! `POST /api/v1/conversations/{id}/messages`

use actix_web::web::{Data, Path};
use actix_web::{HttpRequest, HttpResponse};
use deskbell_domain::conversations::files::Attachment;
use deskbell_domain::{ClientMessageId, ConversationId};
use deskbell_http::{ClientIp, JsonBody, Problem, RequestTrace};
use serde::Deserialize;
use utoipa::ToSchema;
use validator::Validate;

use super::message_view::MessageView;
use super::rollover_query::RolloverQuery;
use crate::intake::store_message::{Draft, Sender, StoredMessage, send};
use crate::openapi::{OriginProblem, SendProblems, VisitorProblems};
use crate::state::AppState;
use crate::widget::visitor_auth::VisitorAuth;

/// A message to add to an existing chat.
#[derive(Deserialize, Validate, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct SendMessageRequest {
    /// A client-generated ID. Reuse it when you retry to avoid creating a duplicate message.
    client_message_id: ClientMessageId,
    /// The message text, up to 4,000 characters after trimming. It can't contain NUL characters, and can be
    /// empty only if the message has attachments.
    #[schema(max_length = 4000, example = "It's getting worse.")]
    body: String,
    /// Photos, PDFs, and voice messages to attach. Upload each file after sending the message.
    #[serde(default)]
    #[schema(max_items = 10)]
    files: Vec<Attachment>,
    /// Whether the customer marked the message as urgent. Ignored unless the widget settings have `urgent_allowed`.
    #[serde(default)]
    urgent: bool,
    /// Whether the customer is calling off an emergency, in any words. Offer this only while the contact details have
    /// `offer_can_wait` or `offer_no_danger`. Ignored if the message has `urgent` or attachments, or
    /// reports a hazard such as gas.
    #[serde(default)]
    not_urgent: bool,
}

/// Send a message
///
/// Adds a message from the customer to an existing chat.
#[utoipa::path(
    post,
    path = "/api/v1/conversations/{conversation_id}/messages",
    operation_id = "send_message",
    tag = "conversations",
    params(("conversation_id" = String, Path, format = Uuid, description = "The chat ID"), RolloverQuery),
    request_body = SendMessageRequest,
    responses(
        (status = 201, description = "The message was created", body = MessageView),
        (status = 200, description = "Duplicate request; nothing changed", body = MessageView),
        VisitorProblems,
        SendProblems,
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
    http_request: HttpRequest,
    JsonBody(request): JsonBody<SendMessageRequest>,
) -> Result<HttpResponse, Problem> {
    let SendMessageRequest { client_message_id, body, files, urgent, not_urgent } = request;
    let sender = Sender {
        conversation_id: conversation_id.into_inner(),
        token_hash,
        network: client.network(),
        trace,
        can_roll_over: RolloverQuery::is_set(&http_request),
    };
    let draft = Draft { client_message_id, body: &body, files, urgent, not_urgent };

    let StoredMessage { message, status } = send(&state, sender, draft).await?;
    Ok(HttpResponse::build(status).json(MessageView::new(&message, &state.files.addresses)))
}
