//! `PUT /api/v1/conversations/{id}/rating`

use actix_web::web::{Data, Json, Path};
use deskbell_domain::ConversationId;
use deskbell_domain::conversations::rating::{self, Rating};
use deskbell_http::{ClientIp, JsonBody, Problem};
use deskbell_live::hint::{self, ConversationActivity};
use deskbell_store::model::integration::RatingOutcome;
use serde::Deserialize;
use utoipa::ToSchema;
use validator::Validate;

use super::show_post_chat::PostChatOptions;
use crate::openapi::{OriginProblem, RatingProblems, VisitorProblems};
use crate::problems::run_query;
use crate::state::AppState;
use crate::widget::visitor_auth::VisitorAuth;

/// The customer's response to "Was this chat helpful?"
#[derive(Deserialize, Validate, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct RatingRequest {
    rating: Rating,
    /// A comment, truncated to 500 characters. If omitted or blank, any existing comment is kept.
    words: Option<String>,
}

/// Rate a chat
///
/// Saves the customer's rating, or adds a comment to it.
#[utoipa::path(
    put,
    path = "/api/v1/conversations/{conversation_id}/rating",
    operation_id = "rate_conversation",
    tag = "conversations",
    params(("conversation_id" = String, Path, format = Uuid, description = "The chat ID")),
    request_body = RatingRequest,
    responses(
        (status = 200, description = "The rating was saved", body = PostChatOptions),
        VisitorProblems,
        RatingProblems,
        OriginProblem,
    ),
    security(("visitor_token" = [])),
)]
pub(crate) async fn handle(
    state: Data<AppState>,
    client: ClientIp,
    visitor: VisitorAuth,
    id: Path<ConversationId>,
    JsonBody(body): JsonBody<RatingRequest>,
) -> Result<Json<PostChatOptions>, Problem> {
    state.limits.count_message(client.network(), visitor.0)?;
    visitor.check(&state, *id).await?;

    let comment = body.words.as_deref().and_then(rating::sanitize_comment);
    let outcome =
        run_query(state.store.rate_conversation(*id, body.rating, comment.as_deref(), state.clock.now()))
            .await?;
    match outcome {
        RatingOutcome::Done => hint::publish_activity(&state.bus, *id, ConversationActivity::Changed),
        RatingOutcome::NotRequested => {
            return Err(Problem::conflict(
                "not_asked",
                "this chat can't be rated right now; send your feedback in a message instead",
            ));
        }
        RatingOutcome::LimitReached => {
            return Err(Problem::conflict(
                "too_many_corrections",
                "this rating can no longer be changed; send more feedback in a message",
            ));
        }
    }

    PostChatOptions::load(&state, *id).await.map(Json)
}
