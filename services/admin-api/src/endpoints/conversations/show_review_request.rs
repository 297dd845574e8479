use actix_web::web::{Data, Json, Path};
use deskbell_domain::ConversationId;
use deskbell_http::Problem;
use serde::Serialize;
use utoipa::ToSchema;

use crate::conversations::review_request;
use crate::problems::no_such_conversation;
use crate::state::AppState;

/// A suggested reply that asks the customer for a review.
#[derive(Serialize, ToSchema)]
pub(crate) struct ReviewRequest {
    /// The text, with your review link, in the customer's language. Null if no review link is set.
    #[schema(required = true)]
    body: Option<String>,
}

/// Draft a review request
///
/// Nothing is sent. To ask for the review, send the text as a reply.
#[utoipa::path(get, path = "/api/v1/conversations/{id}/review-request", operation_id = "get_review_request",
    params(("id" = Uuid, Path)),
    responses((status = 200, description = "The suggested reply.", body = ReviewRequest))
)]
pub(crate) async fn handle(
    state: Data<AppState>,
    id: Path<ConversationId>,
) -> Result<Json<ReviewRequest>, Problem> {
    let chat = state.store.conversation(*id).await?.ok_or_else(no_such_conversation)?;
    Ok(Json(ReviewRequest { body: review_request::draft(&state.store, &chat).await? }))
}
