use actix_web::web::{Data, Json};
use deskbell_domain::integrations::PostChatSettings;
use deskbell_http::Problem;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use validator::Validate;

use crate::state::AppState;

/// Rating and transcript settings.
#[derive(Deserialize, Serialize, Validate, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = PostChatSettings)]
pub(crate) struct PostChatBody {
    /// The version of these settings. When updating, send the version you last retrieved. If the settings
    /// have changed since then, the request returns 409 and nothing is saved.
    pub(super) version: i64,
    /// Whether to ask the customer for a rating when a chat that received a reply is closed.
    pub(super) ask_rating: bool,
    /// The review link shown after any rating, good or bad, and used by **Ask for a review**.
    pub(super) review_url: Option<String>,
    /// Whether customers can request a transcript by email.
    pub(super) customer_transcripts: bool,
    /// The email address that receives a transcript of every closed chat.
    pub(super) copies_to: Option<String>,
    /// Whether the server can email transcripts. Ignored in requests.
    #[serde(default)]
    has_mail: bool,
}

/// Get rating and transcript settings
#[utoipa::path(get, path = "/api/v1/after-chat", operation_id = "get_post_chat_settings",
    responses((status = 200, description = "The current settings.", body = PostChatBody))
)]
pub(crate) async fn handle(state: Data<AppState>) -> Result<Json<PostChatBody>, Problem> {
    let (PostChatSettings { ask_rating, review_url, customer_transcripts, copies_to }, version) =
        state.store.post_chat_settings().await?;
    let has_email = state.outbound.has_email();
    Ok(Json(PostChatBody {
        version,
        ask_rating,
        review_url,
        customer_transcripts,
        copies_to,
        has_mail: has_email,
    }))
}
