//! A new message reopens a closed conversation.

use actix_web::web::{Data, Json, Path};
use deskbell_domain::ConversationId;
use deskbell_http::{Problem, QueryParams};
use deskbell_store::model::conversation::ConversationChange;
use serde::Deserialize;
use serde_json::json;
use utoipa::IntoParams;
use validator::Validate;

use super::changed;
use crate::access::CurrentUser;
use crate::state::AppState;
use crate::view::conversation::ConversationView;

#[derive(Deserialize, IntoParams, Validate)]
#[into_params(parameter_in = Query)]
pub(crate) struct Close {
    /// Number of the last message that you have read. If the customer has written another one since and waits, nothing is
    /// changed. Absent: it is closed whatever was written.
    #[validate(range(min = 0))]
    seen: Option<i64>,
    /// `false` spares the customer the question "Did we help you?", where that is switched on.
    ask: Option<bool>,
}

/// Close a conversation
#[utoipa::path(post, path = "/api/v1/conversations/{id}/close", operation_id = "close_conversation", tag = "conversations",
    params(("id" = Uuid, Path), Close), responses((status = 200, description = "The conversation, as it is now.", body = ConversationView))
)]
pub(crate) async fn handle(
    state: Data<AppState>,
    user: CurrentUser,
    id: Path<ConversationId>,
    QueryParams(Close { seen, ask }): QueryParams<Close>,
) -> Result<Json<ConversationView>, Problem> {
    changed::apply(
        &state,
        &user,
        *id,
        ConversationChange::Close { seen, asks: ask != Some(false) },
        json!({}),
    )
    .await
}
