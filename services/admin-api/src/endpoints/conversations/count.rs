use actix_web::web::{Data, Json};
use deskbell_http::Problem;
use serde::Serialize;
use utoipa::ToSchema;

use crate::access::CurrentUser;
use crate::problems::store_problem;
use crate::state::AppState;

/// How many conversations there are that are not closed.
#[derive(Serialize, ToSchema)]
pub(crate) struct ConversationCounts {
    /// Whose customer waits for an answer.
    waiting: i64,
    /// All others.
    answered: i64,
    /// That the caller has.
    mine: i64,
    /// That nobody has.
    unassigned: i64,
    urgent: i64,
}

/// Count conversations
#[utoipa::path(get, path = "/api/v1/conversations/counts", operation_id = "count_conversations", tag = "conversations",
    responses((status = 200, description = "How many are not closed.", body = ConversationCounts))
)]
pub(crate) async fn handle(
    state: Data<AppState>,
    user: CurrentUser,
) -> Result<Json<ConversationCounts>, Problem> {
    let counts = state.store.conversation_counts(user.id).await.map_err(store_problem)?;
    Ok(Json(ConversationCounts {
        waiting: counts.waiting,
        answered: counts.answered,
        mine: counts.mine,
        unassigned: counts.unassigned,
        urgent: counts.urgent,
    }))
}
