//! `GET /api/v1/conversations/{id}/after-chat`

use actix_web::web::{Data, Json, Path};
use deskbell_domain::ConversationId;
use deskbell_domain::conversations::ConversationStatus;
use deskbell_domain::conversations::rating::Rating;
use deskbell_http::{ClientIp, Problem};
use serde::Serialize;
use utoipa::ToSchema;

use crate::openapi::{OriginProblem, QueryProblems, VisitorProblems};
use crate::problems::{conversation_not_found, run_query};
use crate::state::AppState;
use crate::widget::visitor_auth::VisitorAuth;

/// The rating and transcript options available after the business replies. Fetch them again when the chat
/// closes.
#[derive(Serialize, ToSchema)]
pub(crate) struct PostChatOptions {
    /// Whether the customer can rate the chat now. It stays true after they do, so ask only while `rating` is null.
    /// It becomes false if the chat continues.
    asks: bool,
    /// The customer's rating, or null if they haven't rated the chat.
    #[schema(required = true)]
    rating: Option<Rating>,
    /// Whether the customer added a comment to their rating.
    has_words: bool,
    /// The URL of the business's review page. Returned after any rating, good or bad.
    #[schema(required = true)]
    review_url: Option<String>,
    /// Whether the customer can request a transcript by email.
    transcript: bool,
}

impl PostChatOptions {
    pub(super) async fn load(state: &AppState, id: ConversationId) -> Result<Self, Problem> {
        let chat = run_query(state.store.conversation(id)).await?.ok_or_else(conversation_not_found)?;
        let extras =
            run_query(state.store.extras_by_conversation(&[id])).await?.remove(&id).unwrap_or_default();
        let (settings, _) = run_query(state.store.post_chat_settings()).await?;
        Ok(Self {
            asks: extras.is_rating_requested()
                && chat.status == ConversationStatus::Closed
                && !chat.is_blocked,
            rating: extras.rating,
            has_words: extras.rating_words.is_some(),
            review_url: settings.review_url.filter(|_| extras.rating.is_some()),
            transcript: settings.customer_transcripts && chat.first_reply_at.is_some() && !chat.is_blocked,
        })
    }
}

/// Get post-chat options
///
/// Returns the rating and transcript options to offer the customer after the business replies.
#[utoipa::path(
    get,
    path = "/api/v1/conversations/{conversation_id}/after-chat",
    operation_id = "get_post_chat_options",
    tag = "conversations",
    params(("conversation_id" = String, Path, format = Uuid, description = "The chat ID")),
    responses(
        (status = 200, description = "The post-chat options", body = PostChatOptions),
        VisitorProblems,
        QueryProblems,
        OriginProblem,
    ),
    security(("visitor_token" = [])),
)]
pub(crate) async fn handle(
    state: Data<AppState>,
    client: ClientIp,
    visitor: VisitorAuth,
    id: Path<ConversationId>,
) -> Result<Json<PostChatOptions>, Problem> {
    state.limits.count_read(client.network())?;
    visitor.check(&state, *id).await?;
    PostChatOptions::load(&state, *id).await.map(Json)
}
