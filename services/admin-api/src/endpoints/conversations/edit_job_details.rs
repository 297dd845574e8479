use actix_web::web::{Data, Json, Path};
use deskbell_domain::ConversationId;
use deskbell_http::{JsonBody, Problem};
use deskbell_live::hint::{self, ConversationActivity, Work};
use serde::Deserialize;
use utoipa::ToSchema;
use validator::Validate;

use crate::conversations::{job, load_view};
use crate::principal::CurrentUser;
use crate::problems::no_such_conversation;
use crate::state::AppState;
use crate::view::conversation::ConversationView;

/// A chat's new job details.
#[derive(Deserialize, Validate, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct EditJobDetails {
    /// Where, when, and how to get in, in up to 1,000 characters. An empty string clears them.
    #[schema(example = "418 Elm St, Oak Park\nThursday at 2. Gate code 4411.")]
    job_details: String,
}

/// Set job details
///
/// If they change, they're texted to the chat's `job_assignees`, apart from you or the token's creator. Customers
/// never see them.
#[utoipa::path(put, path = "/api/v1/conversations/{id}/job-details", operation_id = "set_job_details",
    params(("id" = Uuid, Path)), request_body = EditJobDetails,
    responses((status = 200, description = "The updated chat.", body = ConversationView))
)]
pub(crate) async fn handle(
    state: Data<AppState>,
    user: CurrentUser,
    id: Path<ConversationId>,
    JsonBody(body): JsonBody<EditJobDetails>,
) -> Result<Json<ConversationView>, Problem> {
    let edit = job::details_edit(&state, &user, *id, &body.job_details)?;
    let edited = state.store.edit_job_details(*id, &edit, &*state.clock, state.site.default_country).await?;
    let chat = edited.ok_or_else(no_such_conversation)?;

    hint::publish_work(&state.bus, Work::Delivery);
    hint::publish_activity(&state.bus, *id, ConversationActivity::Changed);
    load_view(&state, chat).await.map(Json)
}
