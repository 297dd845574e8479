use actix_web::web::{Data, Json};
use deskbell_domain::connections::AfterChat;
use deskbell_http::Problem;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use validator::Validate;

use crate::problems::store_problem;
use crate::state::AppState;

/// What happens after a chat.
#[derive(Deserialize, Serialize, Validate, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = AfterChat)]
pub(crate) struct AfterChatBody {
    /// Send back what you have read: 409 if somebody has changed it meanwhile.
    pub(super) version: i64,
    /// Whether customers are asked "Did we help you?" when a chat that was answered is closed.
    pub(super) ask_rating: bool,
    /// Offered after any rating, good or bad.
    pub(super) review_url: Option<String>,
    /// Whether customers can have their chat mailed to them.
    pub(super) customer_transcripts: bool,
    /// Where every closed chat is mailed.
    pub(super) copies_to: Option<String>,
    /// Whether this server can mail transcripts. It is not changed by sending it.
    #[serde(default)]
    has_mail: bool,
}

/// Show what happens after a chat
#[utoipa::path(get, path = "/api/v1/after-chat", operation_id = "show_after_chat", tag = "connections",
    responses((status = 200, description = "The settings.", body = AfterChatBody))
)]
pub(crate) async fn handle(state: Data<AppState>) -> Result<Json<AfterChatBody>, Problem> {
    let (AfterChat { ask_rating, review_url, customer_transcripts, copies_to }, version) =
        state.store.after_chat().await.map_err(store_problem)?;
    let has_mail = state.courier.has_mail();
    Ok(Json(AfterChatBody { version, ask_rating, review_url, customer_transcripts, copies_to, has_mail }))
}
