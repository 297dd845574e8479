use actix_web::web::{Data, Json, Path};
use deskbell_domain::ConversationId;
use deskbell_domain::conversations::job::Outcome;
use deskbell_http::{JsonBody, Problem};
use serde::Deserialize;
use utoipa::ToSchema;
use validator::Validate;

use crate::conversations::{job, load_view};
use crate::principal::CurrentUser;
use crate::state::AppState;
use crate::view::conversation::ConversationView;

/// A chat's new outcome.
#[derive(Deserialize, Validate, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct SetOutcome {
    /// Null clears it.
    // Without this attribute, a missing field would clear it too.
    #[serde(deserialize_with = "Option::deserialize")]
    #[schema(required = true)]
    outcome: Option<Outcome>,
}

/// Set a chat's outcome
///
/// It doesn't close the chat, and has no effect on waits, reminders, or emergencies.
#[utoipa::path(put, path = "/api/v1/conversations/{id}/outcome", operation_id = "set_outcome",
    params(("id" = Uuid, Path)), request_body = SetOutcome,
    responses((status = 200, description = "The updated chat.", body = ConversationView))
)]
pub(crate) async fn handle(
    state: Data<AppState>,
    user: CurrentUser,
    id: Path<ConversationId>,
    JsonBody(SetOutcome { outcome }): JsonBody<SetOutcome>,
) -> Result<Json<ConversationView>, Problem> {
    let chat = job::set_outcome(&state, *id, outcome, &user.actor()).await?;
    load_view(&state, chat).await.map(Json)
}
