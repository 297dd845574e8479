//! `POST /api/v1/conversations/{id}/transcript`

use actix_web::HttpResponse;
use actix_web::web::{Data, Path};
use deskbell_domain::ConversationId;
use deskbell_domain::conversations::message_input::normalize_email;
use deskbell_http::{ClientIp, JsonBody, Problem};
use deskbell_store::model::integration::TranscriptRequestOutcome;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use validator::Validate;

use crate::openapi::{OriginProblem, TranscriptProblems, VisitorProblems};
use crate::problems::run_query;
use crate::state::AppState;
use crate::widget::visitor_auth::VisitorAuth;

/// The email address to send a transcript to.
#[derive(Deserialize, Serialize, Validate, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct TranscriptRequest {
    #[schema(example = "maria@example.com")]
    address: String,
}

/// Email a transcript
///
/// Emails a copy of the chat to the address the customer provides.
#[utoipa::path(
    post,
    path = "/api/v1/conversations/{conversation_id}/transcript",
    operation_id = "email_transcript",
    tag = "conversations",
    params(("conversation_id" = String, Path, format = Uuid, description = "The chat ID")),
    request_body = TranscriptRequest,
    responses(
        (status = 202, description = "The transcript is queued for sending", body = TranscriptRequest),
        VisitorProblems,
        TranscriptProblems,
        OriginProblem,
    ),
    security(("visitor_token" = [])),
)]
pub(crate) async fn handle(
    state: Data<AppState>,
    client: ClientIp,
    visitor: VisitorAuth,
    id: Path<ConversationId>,
    JsonBody(body): JsonBody<TranscriptRequest>,
) -> Result<HttpResponse, Problem> {
    state.limits.count_message(client.network(), visitor.0)?;
    visitor.check(&state, *id).await?;

    let address = normalize_email(&body.address).ok_or_else(|| {
        Problem::invalid_field("/address", "must be an email address, such as maria@example.com")
    })?;

    match run_query(state.store.request_transcript(*id, &address, state.clock.now())).await? {
        TranscriptRequestOutcome::Queued => Ok(HttpResponse::Accepted().json(TranscriptRequest { address })),
        TranscriptRequestOutcome::NotOffered => {
            Err(Problem::conflict("not_offered", "a transcript isn't available; ask for one in the chat"))
        }
        TranscriptRequestOutcome::LimitReached => Err(Problem::conflict(
            "too_many_transcripts",
            "too many transcript requests; try again later or ask for one in the chat",
        )),
    }
}
