//! Texts unseen answers to the customer immediately, even at night.

use actix_web::web::{Data, Json, Path};
use deskbell_domain::ConversationId;
use deskbell_http::Problem;

use super::show;
use crate::access::CurrentUser;
use crate::conversations::answer;
use crate::problems::store_problem;
use crate::state::AppState;
use crate::view::conversation::ConversationView;

/// Text unseen answers now
///
/// Nothing is sent a second time.
#[utoipa::path(post, path = "/api/v1/conversations/{id}/send-now", operation_id = "send_now", tag = "conversations",
    params(("id" = Uuid, Path)),
    responses((status = 200, description = "The conversation, as it is now.", body = ConversationView))
)]
pub(crate) async fn handle(
    state: Data<AppState>,
    user: CurrentUser,
    id: Path<ConversationId>,
) -> Result<Json<ConversationView>, Problem> {
    answer::send_now(&state, &user.actor(), *id).await.map_err(store_problem)?;
    show::handle(state, id).await
}
