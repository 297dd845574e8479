use actix_web::web::{Data, Json, Path};
use deskbell_domain::ConversationId;
use deskbell_http::Problem;
use deskbell_store::model::conversation::ConversationChange;
use serde_json::json;

use super::apply_change;
use crate::principal::CurrentUser;
use crate::state::AppState;
use crate::view::conversation::ConversationView;

/// Block a chat
///
/// Closes the chat. Further messages from the customer are saved but notify no one, except that a safety hazard
/// causes one alert a day. If the chat started by text, the phone number is also blocked. Reopening, claiming,
/// assigning, or replying to the chat unblocks both.
#[utoipa::path(post, path = "/api/v1/conversations/{id}/block", operation_id = "block_conversation",
    params(("id" = Uuid, Path)),
    responses((status = 200, description = "The updated chat.", body = ConversationView))
)]
pub(crate) async fn handle(
    state: Data<AppState>,
    user: CurrentUser,
    id: Path<ConversationId>,
) -> Result<Json<ConversationView>, Problem> {
    apply_change::apply(&state, &user, *id, ConversationChange::Block, json!({})).await
}
